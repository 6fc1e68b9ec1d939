import { ok, err, type Result } from '../../base/result.ts'
import { parseRelease, type EtcdRelease } from '../../model/releases/releases.ts'

export interface ParsedArgs {
  readonly positional: readonly string[]
  /** The values of each given flag, in order. A flag that takes no value has `''`. */
  readonly flags: ReadonlyMap<string, readonly string[]>
}

export function getFlag(args: ParsedArgs, name: string): string | null {
  return args.flags.get(name)?.at(-1) ?? null
}

/** Parses an integer flag between `min` and `max` inclusive. The value is null if the flag is absent. */
export function parseIntegerFlag(
  args: ParsedArgs,
  name: string,
  min: number,
  max: number,
): Result<number | null> {
  const text = getFlag(args, name)
  if (text === null) return ok(null)
  const value = /^\d{1,16}$/.test(text) ? Number(text) : -1
  return value >= min && value <= max
    ? ok(value)
    : err(`--${name} is a whole number from ${min} to ${max}, not "${text}"`)
}

/** Parses `--release 3.7` or `--release 3.7.2`. The value is null if the flag is absent. */
export function parseReleaseFlag(args: ParsedArgs): Result<EtcdRelease | null> {
  const text = getFlag(args, 'release')
  if (text === null) return ok(null)
  const release = parseRelease(text)
  return release.ok ? release : err(`--release: ${release.error}`)
}
