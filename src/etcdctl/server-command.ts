import { quotedText } from '../base/go-quoted.ts'
import { isSetting, PARSE_ERROR, settingOf } from '../run/recording/server-settings.ts'
import { factsOf, ofRelease, type ByRelease, type ReleaseName } from '../run/releases/releases.ts'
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

/** `argv` of `etcd …`, and the ETCD_ variables before it, which count where no flag is given: as Go's own flag package reads them. */
export function parseServerLine(
  argv: readonly string[],
  variables: ReadonlyMap<string, string>,
  release: ReleaseName,
): ServerCommand {
  const flags = new Map<string, string>()
  const misused = (text: string): ServerCommand => ({ ok: false, text, exit: 2 })
  const unverified = (text: string): ServerCommand => ({
    ok: false,
    text: ofRelease(UNVERIFIED, release)(text),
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
    if (takes === null || flags.has(name)) continue
    const problem = problemOf(name, value, takes)
    if (problem !== null)
      return unverified(`invalid value ${quotedText(value)} for ETCD_${variable}: ${problem}`)
    flags.set(name, value)
  }
  return { ok: true, flags }
}

const UNVERIFIED: ByRelease<(text: string) => string> = {
  '3.4': (text) => `error verifying flags, ${text}. See 'etcd --help'.`,
  '3.5': (text) => `failed to verify flags: ${text}`,
}
const NO_FLAG: ByRelease<(word: string) => string> = {
  '3.4': (word) => `'${word}' is not a valid flag`,
  '3.5': (word) => `${quotedText(word)} is not a valid flag`,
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
  if (name === 'quota-backend-bytes') return /^-?\d{1,18}$/.test(value) ? null : 'parse error'
  if (/^(initial-advertise-peer|advertise-client|listen-(peer|client))-urls$/.test(name))
    return badPeerUrls(value.split(','))
  return null
}
