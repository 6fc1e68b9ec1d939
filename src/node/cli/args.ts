import { ok, refuse, type Result } from '../../base/result.ts'
import { RULE_NAMES, type RuleName } from '../../model/recording/config.ts'
import { isRuleName } from '../../model/recording/settings.ts'
import { parseRelease, type Release } from '../../model/releases/releases.ts'

export interface Args {
  readonly positional: readonly string[]
  /** Values of each flag in order; a flag without a value has one empty text. */
  readonly flags: ReadonlyMap<string, readonly string[]>
}

/** `value`: takes one, the last counts; `list`: may come again; `switch`: takes none. */
export type FlagKinds = Readonly<Record<string, 'value' | 'list' | 'switch'>>

/** `--flag value` and `--flag=value`; what does not begin with `--` is positional. */
export function parseArgs(argv: readonly string[], kinds: FlagKinds): Result<Args> {
  const positional: string[] = []
  const flags = new Map<string, string[]>()
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? ''
    if (!word.startsWith('--')) {
      positional.push(word)
      continue
    }
    const equals = word.indexOf('=')
    const name = word.slice(2, equals < 0 ? undefined : equals)
    const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined
    if (kind === undefined) return refuse(`unknown flag --${name}: the flags are ${listOf(kinds)}`)
    if (kind === 'switch') {
      if (equals >= 0) return refuse(`--${name} takes no value`)
      flags.set(name, [''])
      continue
    }
    const value = equals < 0 ? argv[++i] : word.slice(equals + 1)
    if (value === undefined) return refuse(`--${name} needs a value`)
    flags.set(name, kind === 'list' ? [...(flags.get(name) ?? []), value] : [value])
  }
  return ok({ positional, flags })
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

function listOf(kinds: FlagKinds): string {
  return Object.keys(kinds)
    .map((name) => `--${name}`)
    .join(', ')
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
