import { BACKGROUND_CLIENT } from '../input/client-name.ts'
import type { ClientRequest } from '../input/client-request.ts'
import { defaultConfig, type ConfiguredMember } from '../recording/config.ts'
import type { Input, Name } from '../input/input.ts'
import type { Pos, SimMicros } from '../position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../recording/recording.ts'
import {
  compareReleases,
  MINORS,
  NEWEST,
  parseRelease,
  type Release,
  usualPatch,
} from '../releases/releases.ts'
import { isMemberName, refusesConfig } from '../recording/settings.ts'
import { clusterOf, type Pasted, type PastedMember } from './reading.ts'

/** A run that stands where the pasted cluster does, and the moment to look at. */
export interface Rehearsal {
  readonly recording: Recording
  readonly at: Pos
}

const NO_SPACE = /NOSPACE|space exceeded/
const MEMBERS_MOST = 9
/** A member that is further behind is shown so many entries behind. */
const BEHIND_MOST = 40

const ELECTED: SimMicros = 3_000_000
const REPLACED: SimMicros = 2_500_000
const SETTLED: SimMicros = 1_500_000
const A_PUT: SimMicros = 20_000

/** A db so small that some puts fill it; compacted and defragmented, it has room again. */
const SMALL_QUOTA = 60_000
const LARGE_VALUE = 'x'.repeat(12_000)

/**
 * The same names, addresses and releases; the same leader; who does not answer is down, and who was behind is behind, and catches up. Where
 * the alarm NOSPACE stands, the db is full.
 * Learners are left out. null where there are no members, or more than the lab plays.
 */
export function rehearsalOf(pasted: Pasted): Rehearsal | null {
  const { leader, behind } = clusterOf(pasted)
  const voters = pasted.members.filter(({ learner }) => !learner)
  if (voters.length === 0 || voters.length > MEMBERS_MOST) return null
  const names = labNames(voters)
  const nameOf = (member: PastedMember): Name => names[voters.indexOf(member)] ?? ''
  const known = voters.flatMap(({ version }) => releaseOf(version) ?? [])
  const base = known.toSorted(compareReleases)[0] ?? NEWEST
  const initialCluster = voters.map((member, i) => placeOf(member, names[i] ?? '', i))
  const isFull = pasted.sayings.some(({ id, line }) => id === 'no-space' && NO_SPACE.test(line))
  const quota = isFull ? { quotaBytes: SMALL_QUOTA } : {}
  const config = { ...defaultConfig(1, base), initialCluster, workload: 1, ...quota }
  if (refusesConfig(config) !== null) return null

  const inputs: RecordedInput[] = []
  let at = ELECTED
  const act = (input: Input, lasts: SimMicros): void => {
    inputs.push({ pos: { at, seq: 0 }, input })
    at += lasts
  }
  for (const member of voters) {
    const release = releaseOf(member.version)
    if (release !== null && release !== base)
      act({ kind: 'upgrade', member: nameOf(member), release }, REPLACED)
  }
  const silent = voters.filter(({ answers }) => answers === false)
  const first = leader === null ? voters.find((member) => !silent.includes(member)) : leader
  if (first !== undefined && voters.includes(first)) act({ kind: 'transfer', member: nameOf(first) }, SETTLED)
  const ask = (request: ClientRequest, member: PastedMember): void =>
    act({ kind: 'client', client: BACKGROUND_CLIENT, request, to: [nameOf(member)] }, A_PUT)
  if (isFull && first !== undefined) {
    for (let i = 0; i * LARGE_VALUE.length < SMALL_QUOTA; i++)
      ask({ verb: 'put', key: 'load', value: LARGE_VALUE }, first)
    at += SETTLED
  }
  for (const member of silent) act({ kind: 'crash', member: nameOf(member) }, 0)
  if (silent.length > 0) at += SETTLED
  const late = voters.filter(
    (member) => member !== first && (behind[pasted.members.indexOf(member)] ?? 0) > 0,
  )
  if (late.length > 0 && first !== undefined) {
    for (const member of late) act({ kind: 'pause', member: nameOf(member) }, 0)
    const most = Math.max(...late.map((member) => behind[pasted.members.indexOf(member)] ?? 0))
    for (let i = 0; i < Math.min(most, BEHIND_MOST); i++) {
      // A full db takes no puts.
      const request = isFull
        ? ({ verb: 'del', key: 'load' } as const)
        : ({ verb: 'put', key: 'load', value: String(i + 1) } as const)
      ask(request, first)
    }
    at += SETTLED / 10
  }
  const shown = { at, seq: 0 }
  at += SETTLED / 5
  for (const member of late) act({ kind: 'resume', member: nameOf(member) }, 0)
  return { recording: { version: RECORDING_VERSION, seed: 1, config, inputs }, at: shown }
}

function releaseOf(version: string | null | undefined): Release | null {
  const known = parseRelease(version ?? '')
  if (known.ok) return known.value
  // A patch that came later than this page.
  const minor = MINORS.find((one) => version?.startsWith(`${one}.`))
  return minor === undefined ? null : usualPatch(minor)
}

/** Their own, else the first part of the host's name, else `m1`. */
function labNames(members: readonly PastedMember[]): readonly Name[] {
  const names: Name[] = []
  for (const [i, { name, endpoint }] of members.entries()) {
    const host = /^[a-z][\w-]*/i.exec(endpoint ?? '')?.[0] ?? ''
    const free = [name ?? '', host === 'localhost' ? '' : host, `m${i + 1}`, `member-${i + 1}`]
    names.push(free.find((one) => isMemberName(one) && !names.includes(one)) ?? `member-${i + 1}`)
  }
  return names
}

function placeOf({ peerUrls, clientUrls, endpoint }: PastedMember, name: Name, i: number): ConfiguredMember {
  const told = clientUrls.length > 0 ? clientUrls : endpoint === null ? [] : [`http://${endpoint}`]
  const clientURLs = told.filter(isUrl)
  const peerURLs = peerUrls.filter(isUrl)
  const [, host = '', port = ''] = /^(https?:\/\/[^\s/]+):(\d+)$/.exec(clientURLs[0] ?? '') ?? []
  const beside = host === '' ? [`http://127.0.0.1:${(i + 1) * 1000 + 380}`] : [`${host}:${Number(port) + 1}`]
  return {
    name,
    clientURLs: clientURLs.length > 0 ? clientURLs : [`http://127.0.0.1:${(i + 1) * 1000 + 379}`],
    peerURLs: peerURLs.length > 0 ? peerURLs : beside,
  }
}

function isUrl(url: string): boolean {
  return url.length <= 200 && /^https?:\/\/[^\s/]+:\d{1,5}$/.test(url)
}
