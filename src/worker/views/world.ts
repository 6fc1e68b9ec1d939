import { hexOf } from '../../base/id64.ts'
import { quorumIn } from '../../model/recording/quorum-in.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { WorldPatch } from '../../model/protocol/messages.ts'
import type {
  ClientView,
  ClusterView,
  JointView,
  LinksView,
  MemberView,
  MixedView,
  StandingView,
  RequestView,
  ViolationView,
  World,
} from '../../model/protocol/view/world.ts'
import { READER } from '../../model/input/client-name.ts'
import type { WriteCame } from '../../model/claims/claim.ts'
import type { Name } from '../../model/input/input.ts'
import {
  compareReleases,
  minorNameOf,
  type Release,
  type ReleaseName,
} from '../../model/releases/releases.ts'
import type { Outcomes } from '../../model/explain/outcomes.ts'
import { projectMember, sorted } from './member.ts'
import { shared } from './share.ts'

/** What is known of the run beside its simulation. */
export interface Known {
  readonly violations: readonly ViolationView[]
  readonly checkers: number | null
  readonly outcomes: Outcomes
}

/** A client's record is never changed in place, so one view of it is enough. */
const CLIENT_VIEWS = new WeakMap<Simulation['clients'][number], ClientView>()
const SILENT: Simulation['clients'][number] = { name: READER, requests: [], files: new Map(), parked: null }
/** Requests of a client that are shown, beside the reader's own. */
const REQUESTS_SHOWN = 6

/**
 * The simulation as the page sees it. Parts that say the same as in `before` are `before`'s own objects, so that
 * `===` tells what must be drawn again. Only members that `mayDiffer` are looked at.
 */
export function projectWorld(
  sim: Simulation,
  known: Known,
  before?: World,
  mayDiffer: (member: Name) => boolean = () => true,
): World {
  const members = sim.members.map((member, i) => {
    const known = before?.members[i]
    return known !== undefined && !mayDiffer(member.name) ? known : shared(known, projectMember(sim, member))
  })
  const { outcomes, violations } = known
  const { length } = sim.trace
  const clients = clientsOf(sim).map((client, i) =>
    shared(
      before?.clients[i],
      withOutcomes(projectClient(client, sim), (request) => outcomes.came(request, length)),
    ),
  )
  const world: World = {
    members: sameElements(before?.members, members),
    links: shared(before?.links, projectLinks(sim)),
    clients: sameElements(before?.clients, clients),
    cluster: shared(before?.cluster, projectCluster(sim, members, known)),
    violations,
  }
  return before !== undefined && isEmpty(patchOf(before, world)) ? before : world
}

/** What must be told to get from one world to the next. */
export function patchOf(before: World, after: World): WorldPatch {
  const members = after.members.filter((member, i) => member !== before.members[i])
  const clients = after.clients.filter((client, i) => client !== before.clients[i])
  return {
    ...(members.length > 0 && { members }),
    ...(after.links !== before.links && { links: after.links }),
    ...(clients.length > 0 && { clients }),
    ...(after.cluster !== before.cluster && { cluster: after.cluster }),
    ...(after.violations !== before.violations && { violations: after.violations }),
  }
}

export function isEmpty(patch: WorldPatch): boolean {
  return Object.keys(patch).length === 0
}

function sameElements<T>(before: readonly T[] | undefined, after: readonly T[]): readonly T[] {
  const same = before?.length === after.length && after.every((element, i) => element === before[i])
  return same ? before : after
}

function projectLinks(sim: Simulation): LinksView {
  const { groups, cuts, lossPermille } = sim.links
  return { groups, cuts, lossPermille }
}

/** The reader comes first, and stands there before any request: the port is a place to write from. */
function clientsOf(sim: Simulation): Simulation['clients'] {
  const { clients } = sim
  const reader = clients.find(({ name }) => name === READER) ?? SILENT
  return [reader, ...clients.filter((client) => client !== reader)]
}

function projectClient(client: Simulation['clients'][number], { members }: Simulation): ClientView {
  const known = CLIENT_VIEWS.get(client)
  if (known !== undefined) return known
  const from = client.requests.length - REQUESTS_SHOWN
  const shown = client.requests.filter(({ byReader }, place) => byReader || place >= from)
  const requests = shown.map((one): RequestView => {
    const { request, what, to, byReader, sentAt, deadline, state, doneAt, text, value, revision } = one
    const heard = one.heard.count
    const about = 'id' in what ? members.find(({ id }) => hexOf(id) === what.id)?.name : undefined
    return {
      request,
      what,
      to,
      ...(about !== undefined && { about }),
      byReader,
      sentAt,
      deadline,
      state,
      doneAt,
      text,
      value,
      revision,
      heard,
      came: null,
    }
  })
  const view = { name: client.name, requests, ...(client.parked !== null && { stalled: true as const }) }
  CLIENT_VIEWS.set(client, view)
  return view
}

/** What its client does not know: whether a write without an answer was committed since. */
function withOutcomes(client: ClientView, cameOf: (request: number) => WriteCame | null): ClientView {
  let changed = false
  const requests = client.requests.map((one) => {
    const came = one.state === 'timeout' || one.state === 'lost' ? cameOf(one.request) : null
    changed ||= came !== null
    return came === null ? one : { ...one, came }
  })
  return changed ? { ...client, requests } : client
}

/** A quorum follows the leader when so many voters in its term name it as theirs, itself among them. */
function projectCluster(
  sim: Simulation,
  members: readonly MemberView[],
  { checkers, outcomes }: Known,
): ClusterView {
  const leader = sim.leader()
  const running = members.filter(({ status }) => status === 'running')
  const knowing = leader ?? sim.members.find(({ server }) => server !== null)
  const asked = leader?.name ?? running.find(({ isVoter }) => isVoter)?.name ?? running[0]?.name ?? null
  const joint = jointOf(sim, knowing?.server?.node.status())
  const voting =
    joint?.incoming ?? sim.members.filter(({ standing }) => standing === 'voter').map(({ name }) => name)
  const voters = voting.length
  const quorum = quorumIn(sim.config, voters)
  const view = members.find(({ name }) => name === leader?.name)
  const followers = running.filter(
    ({ name, lead, term }) => voting.includes(name) && lead === view?.name && term === view?.term,
  )
  const standings = sim.members.map(({ name, id, standing, unstarted, server, release }) => ({
    name,
    standing,
    unstarted,
    release: server?.options.etcd.release ?? release ?? sim.config.release,
    peerURLs: knowing?.server?.membership.member(id)?.peerURLs ?? [],
    ...connectionOf(sim, asked, name),
  }))
  return {
    leader: view?.name ?? null,
    leaderHasQuorum: view !== undefined && followers.length >= quorum,
    joint,
    term: Math.max(0, ...running.map(({ term }) => term)),
    revision: Math.max(0, ...running.map(({ revision }) => revision)),
    voters,
    quorum,
    running: running.filter(({ name }) => voting.includes(name)).length,
    checkers,
    committed: outcomes.committed(sim.trace.length),
    asked,
    version: knowing?.server?.clusterVersion ?? null,
    standings,
    mixed: mixedOf(standings),
  }
}

function mixedOf(standings: readonly StandingView[]): MixedView | null {
  const present = standings.filter(({ standing }) => standing !== 'removed')
  const releases = [...new Set(present.map(({ release }) => release))].toSorted(compareReleases)
  const newest = releases.at(-1)
  if (newest === undefined || releases.length === 1) return null
  // Where no two patches of one minor run, the minor says it.
  const isShort = new Set(releases.map(minorNameOf)).size === releases.length
  const said = (release: Release): ReleaseName => (isShort ? minorNameOf(release) : release)
  return {
    of: Object.fromEntries(present.map(({ name, release }) => [name, said(release)])),
    newest: said(newest),
  }
}

function jointOf(sim: Simulation, status: RaftStatus | undefined): JointView | null {
  if (status === undefined || status.votersOutgoing.length === 0) return null
  const { voters, votersOutgoing, autoLeave } = status
  // A voter that only a forked history added has no machine, and counts all the same.
  const all = (ids: RaftStatus['voters']) => [
    ...sorted(sim, ids),
    ...ids.filter((id) => sim.memberById(id) === undefined).map((id) => sim.nameOf(id)),
  ]
  return {
    incoming: all(voters),
    outgoing: all(votersOutgoing),
    outgoingQuorum: quorumIn(sim.config, votersOutgoing.length),
    autoLeave,
  }
}

function connectionOf(
  sim: Simulation,
  asked: Name | null,
  name: Name,
): Pick<StandingView, 'connectedSince' | 'countsAfter'> {
  return asked === null || asked === name
    ? { connectedSince: null, countsAfter: null }
    : { connectedSince: sim.connectedSince(asked, name), countsAfter: sim.countsAfter(asked, name) }
}
