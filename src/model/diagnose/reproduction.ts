import { WORKLOAD_CLIENT_NAME } from '../input/client-name.ts'
import type { ClientRequest } from '../input/client-request.ts'
import { defaultClusterConfig, type ConfiguredMember } from '../recording/config.ts'
import type { Input, Name } from '../input/input.ts'
import type { Pos, SimMicros } from '../position.ts'
import { RECORDING_VERSION, type RecordedInput, type Recording } from '../recording/recording.ts'
import {
  compareReleases,
  MINOR_VERSIONS,
  DEFAULT_RELEASE,
  parseRelease,
  type EtcdRelease,
  defaultPatchRelease,
} from '../releases/releases.ts'
import { isValidMemberName, validateClusterConfig } from '../recording/settings.ts'
import { summarizeDiagnosedCluster, type PastedTextDiagnosis, type DiagnosedMember } from './diagnosis.ts'

/** A recording that reproduces the state of a diagnosed cluster, and the position at which that state is reached. */
export interface ClusterReproduction {
  readonly recording: Recording
  readonly at: Pos
}

const NO_SPACE = /NOSPACE|space exceeded/
const MAX_MEMBERS = 9
/** The maximum lag to reproduce, in entries. */
const MAX_LAG_ENTRIES = 40

const ELECTION_WAIT: SimMicros = 3_000_000
const UPGRADE_WAIT: SimMicros = 2_500_000
const SETTLE_WAIT: SimMicros = 1_500_000
const PUT_INTERVAL: SimMicros = 20_000

/** A quota small enough for a few puts to exceed it, and for compaction and defragmentation to recover. */
const SMALL_QUOTA = 60_000
const LARGE_VALUE = 'x'.repeat(12_000)

/**
 * Builds a run that reproduces a diagnosed cluster, with the same names, addresses, releases and leader. Unresponsive
 * members are down, lagging members lag and then catch up, and the db is full if the NOSPACE alarm is active. Learners
 * are omitted. Returns null if there are no voters, or more than the simulator supports.
 */
export function reproduceDiagnosedCluster(diagnosis: PastedTextDiagnosis): ClusterReproduction | null {
  const { leader, behind } = summarizeDiagnosedCluster(diagnosis)
  const voters = diagnosis.members.filter(({ learner }) => !learner)
  if (voters.length === 0 || voters.length > MAX_MEMBERS) return null
  const names = pickMemberNames(voters)
  const nameOf = (member: DiagnosedMember): Name => names[voters.indexOf(member)] ?? ''
  const known = voters.flatMap(({ version }) => closestRelease(version) ?? [])
  const base = known.toSorted(compareReleases)[0] ?? DEFAULT_RELEASE
  const initialCluster = voters.map((member, i) => toConfiguredMember(member, names[i] ?? '', i))
  const isFull = diagnosis.knownErrors.some(({ id, line }) => id === 'no-space' && NO_SPACE.test(line))
  const quota = isFull ? { quotaBytes: SMALL_QUOTA } : {}
  const config = { ...defaultClusterConfig(1, base), initialCluster, workload: 1, ...quota }
  if (validateClusterConfig(config) !== null) return null

  const inputs: RecordedInput[] = []
  let at = ELECTION_WAIT
  const act = (input: Input, duration: SimMicros): void => {
    inputs.push({ pos: { at, seq: 0 }, input })
    at += duration
  }
  for (const member of voters) {
    const release = closestRelease(member.version)
    if (release !== null && release !== base)
      act({ kind: 'upgrade', member: nameOf(member), release }, UPGRADE_WAIT)
  }
  const silent = voters.filter(({ responds }) => responds === false)
  const first = leader === null ? voters.find((member) => !silent.includes(member)) : leader
  if (first !== undefined && voters.includes(first))
    act({ kind: 'transfer', member: nameOf(first) }, SETTLE_WAIT)
  const sendRequest = (request: ClientRequest, member: DiagnosedMember): void =>
    act({ kind: 'client', client: WORKLOAD_CLIENT_NAME, request, to: [nameOf(member)] }, PUT_INTERVAL)
  if (isFull && first !== undefined) {
    for (let i = 0; i * LARGE_VALUE.length < SMALL_QUOTA; i++)
      sendRequest({ verb: 'put', key: 'load', value: LARGE_VALUE }, first)
    at += SETTLE_WAIT
  }
  for (const member of silent) act({ kind: 'crash', member: nameOf(member) }, 0)
  if (silent.length > 0) at += SETTLE_WAIT
  const lagging = voters.filter(
    (member) => member !== first && (behind[diagnosis.members.indexOf(member)] ?? 0) > 0,
  )
  if (lagging.length > 0 && first !== undefined) {
    for (const member of lagging) act({ kind: 'pause', member: nameOf(member) }, 0)
    const maxLag = Math.max(...lagging.map((member) => behind[diagnosis.members.indexOf(member)] ?? 0))
    for (let i = 0; i < Math.min(maxLag, MAX_LAG_ENTRIES); i++) {
      // A full db rejects puts, so use deletes.
      const request = isFull
        ? ({ verb: 'del', key: 'load' } as const)
        : ({ verb: 'put', key: 'load', value: String(i + 1) } as const)
      sendRequest(request, first)
    }
    at += SETTLE_WAIT / 10
  }
  const shown = { at, seq: 0 }
  at += SETTLE_WAIT / 5
  for (const member of lagging) act({ kind: 'resume', member: nameOf(member) }, 0)
  return { recording: { version: RECORDING_VERSION, seed: 1, config, inputs }, at: shown }
}

function closestRelease(version: string | null | undefined): EtcdRelease | null {
  const known = parseRelease(version ?? '')
  if (known.ok) return known.value
  // The patch release is newer than any we know, so fall back to the default patch of its minor release.
  const minor = MINOR_VERSIONS.find((one) => version?.startsWith(`${one}.`))
  return minor === undefined ? null : defaultPatchRelease(minor)
}

/**
 * Picks a name for each member: its reported name, or else the first label of its host name, or else `m1`, `m2` and so
 * on.
 */
function pickMemberNames(members: readonly DiagnosedMember[]): readonly Name[] {
  const names: Name[] = []
  for (const [i, { name, endpoint }] of members.entries()) {
    const host = /^[a-z][\w-]*/i.exec(endpoint ?? '')?.[0] ?? ''
    const free = [name ?? '', host === 'localhost' ? '' : host, `m${i + 1}`, `member-${i + 1}`]
    names.push(free.find((one) => isValidMemberName(one) && !names.includes(one)) ?? `member-${i + 1}`)
  }
  return names
}

function toConfiguredMember(
  { peerUrls, clientUrls, endpoint }: DiagnosedMember,
  name: Name,
  i: number,
): ConfiguredMember {
  const reportedUrls = clientUrls.length > 0 ? clientUrls : endpoint === null ? [] : [`http://${endpoint}`]
  const clientURLs = reportedUrls.filter(isUrl)
  const peerURLs = peerUrls.filter(isUrl)
  const [, host = '', port = ''] = /^(https?:\/\/[^\s/]+):(\d+)$/.exec(clientURLs[0] ?? '') ?? []
  const defaultPeerUrls =
    host === '' ? [`http://127.0.0.1:${(i + 1) * 1000 + 380}`] : [`${host}:${Number(port) + 1}`]
  return {
    name,
    clientURLs: clientURLs.length > 0 ? clientURLs : [`http://127.0.0.1:${(i + 1) * 1000 + 379}`],
    peerURLs: peerURLs.length > 0 ? peerURLs : defaultPeerUrls,
  }
}

function isUrl(url: string): boolean {
  return url.length <= 200 && /^https?:\/\/[^\s/]+:\d{1,5}$/.test(url)
}
