/** Why a pending request cannot finish, as an observer sees it. Its client only sees that no reply comes. */
import {
  type ClientRequest,
  getRequestRoute,
  isMembershipRequest,
  isStreamingRequest,
} from '../input/client-request.ts'
import type { Name } from '../name.ts'
import { getAvailability } from './consequence.ts'
import { isBlockedOnFsync } from './cluster-condition.ts'
import { findHeardLeader, isDeaf, isNetworkLinkUp, reachableVoters, reachesMajority } from './reachability.ts'
import {
  type ClientRequestView,
  type MemberView,
  type RequestObstacle,
  termAtIndex,
  type World,
} from './world.ts'

const HEAVY_LOSS_PERMILLE = 500

/** Returns why a request cannot finish now, or null if it is done or nothing is in its way. */
export function findRequestObstacle(request: ClientRequestView, world: World): RequestObstacle | null {
  const { state, what, to, status } = request
  const [entry, isDropped] = [
    status?.kind === 'appended' ? status.entry : undefined,
    status?.kind === 'dropped',
  ]
  const member = world.members.find(({ name }) => name === to)
  if (state !== 'waiting' || status?.kind === 'replying' || member === undefined) return null
  if (status?.kind === 'lost') return { kind: 'overwritten', member: to }
  if (member.status !== 'running') return { kind: member.status, member: to }
  if (status?.kind === 'ignored' && isMembershipRequest(what)) return { kind: 'change-ignored', member: to }
  // A stream waits even while all is well.
  const route = isStreamingRequest(what) ? 'local' : getRequestRoute(what)
  const isProposal =
    route === 'proposal' ||
    entry !== undefined ||
    (status !== undefined && 'isProposal' in status && status.isProposal)
  const findPaused = (peer: Name | null): RequestObstacle | null =>
    peer !== null && world.members.some((one) => one.name === peer && one.status === 'paused')
      ? { kind: 'peer-paused', member: to, peer }
      : null
  // A proposal or a lease request stays in a paused member's queue even after another is elected.
  const queued =
    status?.kind === 'forwarded' && (isProposal || route === 'leader') ? findPaused(status.to) : null
  // A member that is starting needs a commit before it serves anything.
  if (member.isStarting !== true) {
    // A learner refuses at once.
    if (route === 'local' || member.isLearner) return null
    const lessor = route === 'leader' ? findLinkedLeader(member, world) : undefined
    if (lessor !== undefined)
      return (
        queued ?? (holdsLeaseRequest(lessor, what, to) ? { kind: 'slow-disk', member: lessor.name } : null)
      )
  }
  // A member that knows of the commit answers without anyone's help.
  if (entry !== undefined && member.commit >= entry.index && termAtIndex(member, entry.index) === entry.term)
    return isBlockedOnFsync(member) ? { kind: 'slow-disk', member: to } : null

  const leader = world.members.find(({ name }) => name === getAvailability(world).leader)
  const isLed = leader !== undefined && getAvailability(world).state === 'led'
  const isLinked =
    isLed && isNetworkLinkUp(world.links, to, leader.name) && isNetworkLinkUp(world.links, leader.name, to)
  if (!isLinked && isLed && isNetworkLinkUp(world.links, to, leader.name))
    return { kind: 'leader-unheard', member: to }
  if (!isLinked && !reachesMajority(member, world) && (isLed || !mayGetLeader(member, world)))
    return { kind: isDeaf(member, world) ? 'deaf' : 'no-majority', member: to }
  if (!isLinked && isLed) return { kind: 'leader-unreachable', member: to }
  if (status?.kind === 'awaits-retry') return { kind: 'awaits-retry', member: to }
  if (isDropped && isProposal) return { kind: 'proposal-lost', member: to }
  if (queued !== null) return queued
  if (world.links.lossPermille >= HEAVY_LOSS_PERMILLE && world.cluster.voters > 1)
    return { kind: 'message-loss', member: to }

  // A write needs an fsync of its own. A read only waits for one that is under way.
  const isStalled = (one: MemberView): boolean =>
    isBlockedOnFsync(one) || (isProposal && one.disk.fsyncMicros > one.tickMicros)
  if (isStalled(member)) return { kind: 'slow-disk', member: to }
  const followed = isLed ? undefined : findHeardLeader(member, world)
  if (followed !== undefined) return { kind: 'stuck-leader', member: followed.name }
  const leaderless = findPaused(member.lead) ?? { kind: 'no-leader', member: to }
  if (!isLed) return entry === undefined ? leaderless : { kind: 'leader-changed', member: to }
  const stalled = world.members.filter((one) => one.status === 'running' && isStalled(one))
  if (stalled.includes(leader)) return { kind: 'slow-disk', member: leader.name }
  if (stalled[0] !== undefined && !reachesMajority(leader, world, stalled))
    return { kind: 'slow-disk', member: stalled[0].name }
  if (member.lead !== leader.name && entry === undefined) return leaderless
  // Only a leader that appends no empty entry when it is elected can be in this state.
  if (route === 'read-index' && !isProposal && leader.last.term < leader.term && world.cluster.voters > 1)
    return { kind: 'read-deferred', member: to, peer: leader.name }
  return isDropped ? { kind: 'read-index-lost', member: to } : null
}

/** Returns the leader that a member is, or follows and exchanges messages with. It serves leases even without a majority. */
function findLinkedLeader({ name, lead }: MemberView, { members, links }: World): MemberView | undefined {
  return members.find(
    (one) =>
      one.name === lead &&
      one.status === 'running' &&
      one.role === 'leader' &&
      (one.name === name ||
        (isNetworkLinkUp(links, name, one.name) && isNetworkLinkUp(links, one.name, name))),
  )
}

/**
 * Returns whether a leader's disk holds up a lease request that was sent to `to`. A stalled leader confirms its
 * leadership before it renews its own client's lease, and one with entries to apply may not know the lease yet.
 */
function holdsLeaseRequest(leader: MemberView, { verb }: ClientRequest, to: Name): boolean {
  const needsConfirmation = verb === 'lease-keep-alive' && leader.name === to
  return isBlockedOnFsync(leader) && (needsConfirmation || leader.applied < leader.commit)
}

/** Returns whether a member that is no leader exchanges messages with a voter that may become one. */
function mayGetLeader({ name, role }: MemberView, world: World): boolean {
  const reached = reachableVoters(name, world)
  return (
    role !== 'leader' &&
    world.members.some((one) => reached.includes(one.name) && reachesMajority(one, world))
  )
}

/** Returns whether an obstacle is the lack of a working leader, without which no read can be confirmed. */
export function isLeaderMissing({ kind }: Pick<RequestObstacle, 'kind'>): boolean {
  return [
    'no-majority',
    'deaf',
    'leader-unheard',
    'stuck-leader',
    'leader-unreachable',
    'no-leader',
  ].includes(kind)
}
