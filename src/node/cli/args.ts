import { ok, err, type Result } from '../../base/result.ts'
import { parseRelease, type EtcdRelease } from '../../model/releases/releases.ts'
import { LANGS } from '../../base/lang.ts'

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

// Flags that several commands share, in the format of `CliCommandSpec.options`.

export const JSON_FLAG = { '--json': 'print the result as JSON' }
export const LANG_FLAG = { '--lang <code>': `language: ${LANGS.join(', ')}` }

/** Flags that describe a new run. */
export const RUN_FLAGS = {
  '--script <file>': 'lab script to play',
  '--seed <n>': 'random seed (default: 1)',
  '--members <n>': 'cluster size, 1 to 9, or names such as cp-1,cp-2,cp-3 (default: 3)',
  '--release <version>': 'etcd release, such as 3.6 or 3.5.12 (default: the newest)',
  '--set <key=value>': 'change a cluster setting; repeatable',
}

/** Flags that start a run from real data directories. */
export const DATA_DIR_FLAGS = {
  '--data-dir <path>': 'start from a real data directory, archive or snapshot; repeatable',
  '--force-new-cluster <name>': 'with --data-dir: start this member as a new one-member cluster',
}

/** The stdout and stderr of a CLI command. */
export interface CommandIo {
  readonly out: (text: string) => void
  readonly err: (text: string) => void
  /** Says how far the command is, in one line. Call it as often as you like: `ProgressLine` decides what to show. */
  readonly progress?: (text: string) => void
}

/** Prints a usage error to stderr and returns exit code 2. */
export function usageError(io: CommandIo, message: string): number {
  io.err(`etcdscope: ${message}\n`)
  return 2
}
