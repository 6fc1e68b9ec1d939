import { ok, refuse, type Result } from '../../base/result.ts'
import { RULE_NAMES, type RuleName } from '../../model/recording/config.ts'
import { isRuleName } from '../../model/recording/settings.ts'
import { parseRelease, type Release } from '../../model/releases/releases.ts'

export interface Args {
  readonly positional: readonly string[]
  /** The values of each given flag, in order. A flag that takes no value has `''`. */
  readonly flags: ReadonlyMap<string, readonly string[]>
}

export function flagOf(args: Args, name: string): string | null {
  return args.flags.get(name)?.at(-1) ?? null
}

/** A whole number from `least` to `most`. */
export function wholeFlag(args: Args, name: string, least: number, most: number): Result<number | null> {
  const text = flagOf(args, name)
  if (text === null) return ok(null)
  const value = /^\d{1,16}$/.test(text) ? Number(text) : -1
  return value >= least && value <= most
    ? ok(value)
    : refuse(`--${name} is a whole number from ${least} to ${most}, not "${text}"`)
}

/** `--release 3.7` or `--release 3.7.2`; null when it is not given. */
export function releaseFlag(args: Args): Result<Release | null> {
  const text = flagOf(args, 'release')
  if (text === null) return ok(null)
  const release = parseRelease(text)
  return release.ok ? release : refuse(`--release: ${release.error}`)
}

/** `--off RULE`, as often as wanted: each rule once, by name. */
export function rulesFlag(args: Args): Result<readonly RuleName[]> {
  const rules = new Set<RuleName>()
  for (const name of args.flags.get('off') ?? []) {
    if (!isRuleName(name)) return refuse(`there is no rule "${name}": the rules are ${RULE_NAMES.join(', ')}`)
    rules.add(name)
  }
  return ok([...rules].sort())
}
