import { refuse, type Result } from '../../../base/result.ts'
import { parseRelease, type Release } from '../../../model/releases/release-name.ts'

/** `empty`: nothing is typed. `partial`: no three numbers yet. `unknown`: older or newer than all that are known here. */
export type NoRelease = 'empty' | 'partial' | 'unknown'

/** The release in what somebody typed or pasted: `3.5.12`, `v3.5.12-0`, all that `etcd --version` prints. */
export function typedRelease(text: string): Result<Release, NoRelease> {
  if (text.trim() === '') return refuse('empty')
  // Not a part of an address, as in the table of `endpoint status`.
  const [numbers] = /(?<![\d.])\d+\.\d+\.\d+(?!\.?\d)/.exec(text) ?? []
  if (numbers === undefined) return refuse('partial')
  const release = parseRelease(numbers)
  return release.ok ? release : refuse('unknown')
}
