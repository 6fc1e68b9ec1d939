import { err, type Result } from '../../../base/result.ts'
import { parseRelease, type EtcdRelease } from '../../../model/releases/release-name.ts'

/**
 * Why no release was parsed: the input is blank (`empty`), has no x.y.z version (`partial`), or names an unsupported
 * release (`unknown`).
 */
export type ReleaseInputError = 'empty' | 'partial' | 'unknown'

/**
 * Extracts the etcd release from typed or pasted text, such as `3.5.12`, `v3.5.12-0` or the output of `etcd --version`.
 */
export function parseReleaseInput(text: string): Result<EtcdRelease, ReleaseInputError> {
  if (text.trim() === '') return err('empty')
  // Do not match part of an IP address, such as those in the `endpoint status` table.
  const [numbers] = /(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)/.exec(text) ?? []
  if (numbers === undefined) return err('partial')
  const release = parseRelease(numbers)
  return release.ok ? release : err('unknown')
}
