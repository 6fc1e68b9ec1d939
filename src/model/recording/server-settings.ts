import { parseGoDuration } from '../../base/go-duration.ts'
import { quotedText } from '../../base/go-quoted.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import type { SimMicros } from '../position.ts'
import { AUTO_COMPACTION_MODES, autoCompactionOf } from './auto-compaction.ts'
import type { ClusterConfig } from './config.ts'

/** What one server goes by: the configuration of its cluster, but for what its own flags say. */
export interface ServerConfig extends ClusterConfig {
  /** With a log it compares its keys with those of its peers before it serves anybody. */
  readonly checksAtStart: boolean
  /** As leader it does so again and again; 0: never. */
  readonly checkMicros: SimMicros
  /** Operations, compares and branches of one transaction, each. */
  readonly maxTxnOps: number
  readonly maxRequestBytes: number
  /** It ends no fsync with the data on the disk. */
  readonly skipsFsync: boolean
}

const USUAL = {
  checksAtStart: false,
  checkMicros: 0,
  maxTxnOps: 128,
  maxRequestBytes: 1_572_864,
  skipsFsync: false,
} as const

/** Flags of one server, by their names, with their values as they were typed. */
export type ServerFlags = Readonly<Record<string, string>>

/** Go's own words for a value that is none of its flag. */
export const PARSE_ERROR = 'parse error'

type Reads = (value: string) => Result<Partial<ServerConfig>>

type Named<T> = Extract<
  { [K in keyof ServerConfig]: ServerConfig[K] extends T ? K : never }[keyof ServerConfig],
  string
>

/** `zero`: what 0 stands for. */
const whole =
  (name: Named<number>, zero = 0): Reads =>
  (value) =>
    /^(\d{1,10}|0x[\da-f]{1,8})$/i.test(value) ? ok({ [name]: Number(value) || zero }) : refuse(PARSE_ERROR)

const truth =
  (name: Named<boolean>): Reads =>
  (value) =>
    ok({ [name]: truthOf(value) === true })

const duration =
  (name: Named<number>): Reads =>
  (value) => {
    const micros = parseGoDuration(value)
    return typeof micros === 'number' ? ok({ [name]: Math.max(0, micros) }) : refuse(PARSE_ERROR)
  }

/** Flags that decide what a server does once it runs; those that newer releases call otherwise stand without `experimental-`. */
const READS: Readonly<Record<string, Reads>> = {
  'auto-compaction-mode': (value) => {
    const mode = AUTO_COMPACTION_MODES.find((known) => known === value)
    return mode === undefined
      ? refuse(`failed to verify flags: unknown auto-compaction-mode ${quotedText(value)}`)
      : ok({ autoCompactionMode: mode })
  },
  'auto-compaction-retention': (value) => {
    const read = autoCompactionOf('periodic', value)
    return read.ok ? ok({ autoCompactionRetention: value }) : refuse(`discovery failed: ${read.error}`)
  },
  'corrupt-check-time': duration('checkMicros'),
  'feature-gates': (value) => ok({ checksAtStart: gatesIn(value).get('InitialCorruptCheck') === true }),
  'initial-corrupt-check': truth('checksAtStart'),
  'max-request-bytes': whole('maxRequestBytes'),
  'max-snapshots': whole('maxSnapshots'),
  'max-txn-ops': whole('maxTxnOps'),
  'max-wals': whole('maxWals'),
  'pre-vote': truth('preVote'),
  'snapshot-catchup-entries': whole('snapshotCatchUpEntries', 5000),
  'snapshot-count': whole('snapshotCount', 100_000),
  'strict-reconfig-check': truth('strictReconfigCheck'),
  'unsafe-no-fsync': truth('skipsFsync'),
}

export function isSetting(flag: string): boolean {
  return Object.hasOwn(READS, present(flag))
}

/** What `--flag value` changes; refuses a value that it does not take, with the line that the process dies with. */
export function settingOf(flag: string, value: string): Result<Partial<ServerConfig>> {
  return READS[present(flag)]?.(value) ?? refuse('no setting')
}

export function serverConfig(config: ClusterConfig, flags: ServerFlags): ServerConfig {
  const own = Object.entries(flags).map(([flag, value]) => settingOf(flag, value))
  return own.reduce<ServerConfig>((all, one) => (one.ok ? { ...all, ...one.value } : all), {
    ...USUAL,
    ...config,
  })
}

/** As Go's `ParseBool` reads it; null for what it refuses. */
export function truthOf(value: string): boolean | null {
  if (/^(1|t|T|true|TRUE|True)$/.test(value)) return true
  return /^(0|f|F|false|FALSE|False)$/.test(value) ? false : null
}

/** `A=true,B=false`; null for a gate that is neither. */
export function gatesIn(value: string): ReadonlyMap<string, boolean | null> {
  const pairs = value.split(',').filter((pair) => pair !== '')
  return new Map(
    pairs.map((pair) => [pair.split('=')[0]?.trim() ?? '', truthOf(pair.split('=')[1]?.trim() ?? '')]),
  )
}

/** What newer releases call a flag that once was an experiment. */
export function present(flag: string): string {
  return flag.replace(/^experimental-/, '')
}
