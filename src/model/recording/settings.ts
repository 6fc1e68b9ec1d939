import { optional } from 'valibot'

import { ok, refuse, type Result } from '../../base/result.ts'
import { AUTO_COMPACTION_MODES, autoCompactionOf } from './auto-compaction.ts'
import { isClientName } from '../input/client-name.ts'
import {
  defaultConfig,
  ENDPOINTS,
  RULE_NAMES,
  withRelease,
  type ClusterConfig,
  type ConfiguredMember,
  type RuleName,
} from './config.ts'
import * as s from '../input/schema.ts'
import type { Schema } from '../input/schema.ts'
import { CLIENT_SCHEMA, RELEASE_SCHEMA } from '../input/input-fields.ts'
import { parseRelease, type Release } from '../releases/releases.ts'

/** One field of a cluster's configuration. */
interface Setting<T> {
  /** Validates the field in a recording. */
  readonly schema: Schema<T>
  /** From a text, as an address, a script and `--set` give it; absent: nobody types it. */
  parse?(text: string, key: string): Result<T>
}

const URLS = s.list(
  s.where(s.string(200), (url) => /^https?:\/\/[^\s/]+:\d{1,5}$/.test(url), 'is not a URL with a port'),
  8,
)

/** Every field of the configuration: who adds one there is asked by the compiler for its line here. */
const SETTINGS = {
  release: {
    schema: RELEASE_SCHEMA,
    parse(text, key) {
      const release = parseRelease(text)
      return release.ok ? release : refuse(`${key}: ${release.error}`)
    },
  },
  initialCluster: {
    schema: s.list(s.object({ name: s.string(64), peerURLs: URLS, clientURLs: URLS }), 16),
    parse: parseMembers,
  },
  token: {
    schema: s.string(200),
    parse: (text, key) => (text === '' ? refuse(`${key} must not be empty`) : ok(text)),
  },
  autoStart: truth(),
  heartbeatMs: whole(1, 10_000),
  electionMs: whole(5, 50_000),
  latencyMs: whole(0, 60_000),
  jitterMs: whole(0, 60_000),
  lossPermille: whole(0, 1000),
  fsyncMs: whole(0, 60_000),
  snapshotCount: whole(1, 1_000_000_000),
  snapshotCatchUpEntries: whole(0, 1_000_000_000),
  walSegmentBytes: whole(1, 1_000_000_000),
  maxWals: whole(0, 1000),
  maxSnapshots: whole(0, 1000),
  maxSizePerMsg: whole(1, 1_000_000_000),
  maxInflightMsgs: whole(1, 100_000),
  workload: whole(0, 1000),
  workloadBytes: whole(0, 2000),
  workloadClient: { schema: CLIENT_SCHEMA },
  endpoints: {
    schema: s.oneOf(ENDPOINTS),
    parse(text, key) {
      const endpoints = ENDPOINTS.find((known) => known === text)
      return endpoints === undefined
        ? refuse(`${key} is ${ENDPOINTS.join(' or ')}, not "${text}"`)
        : ok(endpoints)
    },
  },
  epochMs: whole(0, 8_000_000_000_000),
  preVote: truth(),
  checkQuorum: truth(),
  strictReconfigCheck: truth(),
  quotaBytes: whole(0, 1_000_000_000_000),
  autoCompactionMode: {
    schema: s.oneOf(AUTO_COMPACTION_MODES),
    parse(text, key) {
      const mode = AUTO_COMPACTION_MODES.find((known) => known === text)
      return mode === undefined
        ? refuse(`${key} is ${AUTO_COMPACTION_MODES.join(' or ')}, not "${text}"`)
        : ok(mode)
    },
  },
  autoCompactionRetention: {
    schema: s.string(40),
    parse: (text, key) => (text === '' ? refuse(`${key} must not be empty`) : ok(text)),
  },
  rulesOff: {
    schema: s.parsed(s.list(s.oneOf(RULE_NAMES), RULE_NAMES.length), (rules) =>
      ok([...new Set(rules)].sort()),
    ),
    parse: parseRules,
  },
  // Only the engine unpacks it, and refuses what it cannot.
  dataDirs: { schema: optional(s.string(2 ** 24)) },
} as const satisfies { readonly [K in keyof ClusterConfig]-?: Setting<ClusterConfig[K]> }

/** Whatever can be typed: two names stand for several fields. */
export const SETTING_KEYS: readonly string[] = [
  'members',
  ...Object.entries(SETTINGS as Readonly<Record<string, Setting<unknown>>>)
    .filter(([, setting]) => 'parse' in setting)
    .map(([key]) => key),
  'etcd-defaults',
]

/** `config` with one setting changed, given as text; what it means together is judged by `refusesConfig`. */
export function applySetting(config: ClusterConfig, key: string, text: string): Result<ClusterConfig> {
  if (key === 'etcd-defaults') {
    const { snapshotCount, walSegmentBytes } = defaultConfig(1, config.release)
    return ok({ ...config, snapshotCount, walSegmentBytes })
  }
  if (key === 'members') {
    return /^[1-9]$/.test(text)
      ? ok({ ...config, initialCluster: defaultConfig(Number(text)).initialCluster })
      : refuse(`members is a whole number from 1 to 9, not "${text}"`)
  }
  const setting: Setting<unknown> | undefined = isField(key) ? SETTINGS[key] : undefined
  if (setting?.parse === undefined)
    return refuse(`there is no setting "${key}": the settings are ${SETTING_KEYS.join(', ')}`)
  const value = setting.parse(text, key)
  if (!value.ok) return value
  return ok(
    key === 'release' ? withRelease(config, value.value as Release) : { ...config, [key]: value.value },
  )
}

/** Validates a cluster configuration from an untrusted source: each field, and then their combination. */
export const CONFIG_SCHEMA = s.parsed(
  s.object(
    Object.fromEntries(Object.entries(SETTINGS).map(([key, { schema }]) => [key, schema])),
  ) as Schema<unknown> as Schema<ClusterConfig>,
  (config) => {
    const problem = refusesConfig(config)
    return problem === null ? ok(config) : refuse(problem)
  },
)

/** Settings that are whole numbers. */
export type NumberSetting = {
  [K in keyof ClusterConfig]-?: ClusterConfig[K] extends number ? K : never
}[keyof ClusterConfig]

/** The least and the most that a setting takes. */
export function rangeOf(key: NumberSetting): readonly [least: number, most: number] {
  return SETTINGS[key].range
}

/** A setting of `config` as `applySetting` takes it. */
export function settingText(config: ClusterConfig, key: string): string {
  const value: unknown = config[key as keyof ClusterConfig]
  return String(value)
}

/** `key=value` (or a bare word, as `etcd-defaults`) in one text, as `--set` and a lab script give it. */
export function applyAssignment(config: ClusterConfig, assignment: string): Result<ClusterConfig> {
  const equals = assignment.indexOf('=')
  if (equals < 0 && assignment !== 'etcd-defaults') return refuse(`"${assignment}" is not key=value`)
  return equals < 0
    ? applySetting(config, assignment, '')
    : applySetting(config, assignment.slice(0, equals), assignment.slice(equals + 1))
}

/** Why no cluster can run with this, in etcd's words where it has some; null when one can. */
export function refusesConfig(config: ClusterConfig): string | null {
  const { heartbeatMs, electionMs, initialCluster: members } = config
  if (electionMs < 5 * heartbeatMs) {
    return `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`
  }
  const compaction = autoCompactionOf(config.autoCompactionMode, config.autoCompactionRetention)
  if (!compaction.ok) return compaction.error
  if (members.length < 1 || members.length > 9) return `a cluster has 1 to 9 members, not ${members.length}`
  const names = new Set(members.map(({ name }) => name))
  if (names.size < members.length) return 'two members of initialCluster have the same name'
  const wrong = members.find(({ name }) => !isMemberName(name))
  if (wrong !== undefined) return `"${wrong.name}" cannot be a member's name`
  const urls = members.flatMap(({ peerURLs }) => peerURLs)
  if (new Set(urls).size < urls.length) return 'two members of initialCluster have the same peer URL'
  if (members.some(({ peerURLs, clientURLs }) => peerURLs.length === 0 || clientURLs.length === 0)) {
    return 'a member of initialCluster has no peer URL or no client URL'
  }
  return null
}

/** A letter, then letters, digits, `_`, `.` or `-`; not a client's, and no word that a lab script reads otherwise. */
export function isMemberName(name: string): boolean {
  return (
    /^[A-Za-z][A-Za-z0-9_.-]{0,30}$/.test(name) &&
    !['leader', 'follower', 'next', 'lease'].includes(name) &&
    !isClientName(name)
  )
}

export function isRuleName(name: string): name is RuleName {
  return (RULE_NAMES as readonly string[]).includes(name)
}

function isField(key: string): key is keyof ClusterConfig {
  return Object.hasOwn(SETTINGS, key)
}

function whole(least: number, most: number): Setting<number> & { readonly range: readonly [number, number] } {
  return {
    range: [least, most],
    schema: s.integer(least, most),
    parse(text, key) {
      const number = /^\d{1,15}$/.test(text) ? Number(text) : -1
      return number < least || number > most
        ? refuse(`${key} is a whole number from ${least} to ${most}, not "${text}"`)
        : ok(number)
    },
  }
}

function truth(): Setting<boolean> {
  return {
    schema: s.boolean,
    parse: (text, key) =>
      text === 'true' || text === 'false'
        ? ok(text === 'true')
        : refuse(`${key} is true or false, not "${text}"`),
  }
}

/** `n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380`: etcd's own form; client URLs are one port lower. */
function parseMembers(value: string): Result<readonly ConfiguredMember[]> {
  const members: ConfiguredMember[] = []
  for (const part of value.split(',')) {
    const match = /^([^=]+)=(https?:\/\/[^\s/:,]+):(\d{2,5})$/.exec(part.trim())
    if (match === null) {
      return refuse(`initialCluster is written n1=http://10.0.0.1:2380,n2=…; "${part}" is not of that form`)
    }
    const [, name = '', host = '', port = ''] = match
    const known = members.find((member) => member.name === name)
    const peer = `${host}:${port}`
    if (known === undefined) {
      members.push({ name, peerURLs: [peer], clientURLs: [`${host}:${Number(port) - 1}`] })
    } else {
      members[members.indexOf(known)] = { ...known, peerURLs: [...known.peerURLs, peer] }
    }
  }
  return ok(members)
}

function parseRules(value: string): Result<readonly RuleName[]> {
  const names: RuleName[] = []
  for (const name of value.split(',').filter((part) => part !== '')) {
    if (!isRuleName(name)) return refuse(`there is no rule "${name}": the rules are ${RULE_NAMES.join(', ')}`)
    if (!names.includes(name)) names.push(name)
  }
  return ok(names.sort())
}
