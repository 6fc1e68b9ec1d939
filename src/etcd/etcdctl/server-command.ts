import { quotedText } from '../../base/go-quoted.ts'
import { isSetting, PARSE_ERROR, settingOf } from '../../model/recording/server-settings.ts'
import { dyingLine } from '../../model/releases/dying-line.ts'
import { factsOf, ofRelease, type ByRelease, type ReleaseName } from '../../model/releases/releases.ts'
import { badGate } from './idle-flags.ts'
import { badPeerUrls } from './peer-urls.ts'
import { badValue } from './pflag.ts'
import { serverFlag } from './server-flags.ts'

/** What a process dies of before it has looked at its disk, and its exit code. */
export interface ServerEnd {
  readonly text: string
  readonly exit: number
}

export type ServerCommand =
  | { readonly ok: true; readonly flags: ReadonlyMap<string, string> }
  | ({ readonly ok: false } & ServerEnd)

/** `argv` of `etcd …`, and the ETCD_ variables before it, of which none may say what a flag says: as Go's own flag package reads them. */
export function parseServerLine(
  argv: readonly string[],
  variables: ReadonlyMap<string, string>,
  release: ReleaseName,
): ServerCommand {
  const flags = new Map<string, string>()
  const misused = (text: string): ServerCommand => ({ ok: false, text, exit: 2 })
  const unverified = (text: string): ServerCommand => ({
    ok: false,
    text: dyingLine(`failed to verify flags: ${text}`, release),
    exit: 1,
  })
  for (let i = 0; i < argv.length; i++) {
    const word = argv[i] ?? ''
    const [, name, given] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? []
    if (name === undefined) return unverified(ofRelease(NO_FLAG, release)(word))
    const takes = name === 'version' ? 'truth' : serverFlag(name, release)
    if (takes === null) return misused(`flag provided but not defined: -${name}`)
    const value = given ?? (takes === 'truth' ? 'true' : argv[++i])
    if (value === undefined) return misused(`flag needs an argument: -${name}`)
    const problem = problemOf(name, value, takes)
    if (problem !== null) {
      return misused(
        takes === 'truth'
          ? `invalid boolean value ${quotedText(value)} for -${name}: ${problem}`
          : `invalid value ${quotedText(value)} for flag -${name}: ${problem}`,
      )
    }
    flags.set(name, value)
  }
  // DIFF(etcd): it also tells of what it was built.
  if (flags.get('version') === 'true')
    return { ok: false, text: `etcd Version: ${factsOf(release).version}`, exit: 0 }
  for (const [variable, value] of variables) {
    const name = variable.toLowerCase().replaceAll('_', '-')
    const takes = serverFlag(name, release)
    // One that it does not know is passed over.
    if (takes === null) continue
    if (flags.has(name)) return { ok: false, text: ofRelease(SHADOWED, release)(`ETCD_${variable}`), exit: 1 }
    const problem = problemOf(name, value, takes)
    if (problem !== null)
      return unverified(`invalid value ${quotedText(value)} for ETCD_${variable}: ${problem}`)
    flags.set(name, value)
  }
  const untimely = problemOfTimes(flags)
  return untimely === null ? { ok: true, flags } : unverified(untimely)
}

const IS_SHADOWED =
  'is shadowed by corresponding command-line flag (either unset environment variable or disable flag)'
const SHADOWED: ByRelease<(variable: string) => string> = {
  '3.4': (variable) => `conflicting environment variable "${variable}" ${IS_SHADOWED}`,
  '3.5': (variable) => `conflicting environment variable ${IS_SHADOWED}): ${variable}`,
}

const ELECTION_MS_MOST = 50_000

/** Heartbeats and elections that no server runs with; null when they fit. */
function problemOfTimes(flags: ReadonlyMap<string, string>): string | null {
  const heartbeat = Number(flags.get('heartbeat-interval') ?? 100)
  const election = Number(flags.get('election-timeout') ?? 1000)
  if (heartbeat === 0) return '--heartbeat-interval must be >0 (set to 0ms)'
  if (election === 0) return '--election-timeout must be >0 (set to 0ms)'
  const timeout = `--election-timeout[${election}ms]`
  if (5 * heartbeat > election)
    return `${timeout} should be at least as 5 times as --heartbeat-interval[${heartbeat}ms]`
  return election > ELECTION_MS_MOST
    ? `${timeout} is too long, and should be set less than ${ELECTION_MS_MOST}ms`
    : null
}

const NO_FLAG: ByRelease<(word: string) => string> = {
  '3.4': (word) => `'${word}' is not a valid flag`,
  '3.6': (word) => `${quotedText(word)} is not a valid flag`,
}

const STATES = ['new', 'existing']

/** Of the flags that decide a start; the others are taken as they are. */
function problemOf(name: string, value: string, takes: 'value' | 'truth'): string | null {
  if (takes === 'truth')
    return badValue({ name, type: 'truth', help: '' }, value) === null ? null : 'parse error'
  if (name === 'initial-cluster-state') return STATES.includes(value) ? null : 'invalid value'
  if (name === 'feature-gates') return badGate(value)
  if (isSetting(name)) {
    const setting = settingOf(name, value)
    return setting.ok || setting.error !== PARSE_ERROR ? null : PARSE_ERROR
  }
  if (name === 'heartbeat-interval' || name === 'election-timeout')
    return /^\d{1,18}$/.test(value) ? null : PARSE_ERROR
  if (name === 'quota-backend-bytes') return /^-?\d{1,18}$/.test(value) ? null : 'parse error'
  if (/^(initial-advertise-peer|advertise-client|listen-(peer|client))-urls$/.test(name))
    return badPeerUrls(value.split(','))
  return null
}
