/** Why a member does not get what it needs from the cluster. It builds on the summary that the status pill shows. */
import type { Name } from '../name.ts'
import { getAvailability } from './consequence.ts'
import { isBlockedOnFsync } from './cluster-condition.ts'
import { findHeardLeader, isDeaf, isNetworkLinkUp, reachableVoters, reachesMajority } from './reachability.ts'
import type { Blocker } from './request-cause.ts'
import type { MemberView, World } from './world.ts'

const HEAVY_LOSS_PERMILLE = 500
/** A vote that takes this many ticks to save uses up much of a candidate's election timeout. */
const SLOW_VOTE_TICKS = 5

/** A member needs a leader to confirm a `read`, to take a `write`, or to `commit` one that is in a log already. */
export type LeaderNeed = 'read' | 'write' | 'commit'

/** Returns what keeps a running member from getting that, or null if nothing does. */
export function findBlocker(member: MemberView, need: LeaderNeed, world: World): Blocker | null {
  const { name } = member
  const blame = (kind: Exclude<Blocker['kind'], 'peer-paused'>, who: Name = name): Blocker => ({
    kind,
    member: who,
  })
  const availability = getAvailability(world)
  const leader =
    availability.state === 'led' ? world.members.find((one) => one.name === availability.leader) : undefined
  const isHeard = leader !== undefined && isNetworkLinkUp(world.links, name, leader.name)
  if (!isHeard || !isNetworkLinkUp(world.links, leader.name, name)) {
    if (isHeard) return blame('leader-unheard')
    if (!reachesMajority(member, world) && (leader !== undefined || !mayGetLeader(member, world)))
      return blame(isDeaf(member, world) ? 'deaf' : 'no-majority')
    if (leader !== undefined) return blame('leader-unreachable')
  }
  if (world.links.lossPermille >= HEAVY_LOSS_PERMILLE && world.cluster.voters > 1)
    return blame('message-loss')

  // A write needs an fsync of its own. A read only waits for one that is under way.
  const isStalled = (one: MemberView): boolean =>
    isBlockedOnFsync(one) || (need !== 'read' && one.disk.fsyncMicros > one.tickMicros)
  if (leader === undefined ? isBlockedOnFsync(member) && member.role === 'leader' : isStalled(member))
    return blame('slow-disk')
  const paused = world.members.find((one) => one.name === member.lead && one.status === 'paused')
  const leaderless: Blocker =
    paused === undefined ? blame('no-leader') : { kind: 'peer-paused', member: name, peer: paused.name }
  if (leader === undefined) {
    const followed = findHeardLeader(member, world)
    // A leader that has removed itself lacks no majority. It is about to stop, and the others need a new one.
    if (followed?.isVoter === true) return blame('stuck-leader', followed.name)
    // A vote needs an fsync too.
    const slow = world.members.filter(
      (one) => one.status === 'running' && one.disk.fsyncMicros > SLOW_VOTE_TICKS * one.tickMicros,
    )
    if (
      slow[0] !== undefined &&
      !world.members.some((one) => one.status === 'running' && reachesMajority(one, world, slow))
    )
      return blameDisks(slow[0], slow)
    return need === 'commit' ? blame('leader-changed') : leaderless
  }
  const stalled = world.members.filter((one) => one.status === 'running' && isStalled(one))
  if (stalled.includes(leader)) return blame('slow-disk', leader.name)
  if (stalled[0] !== undefined && !reachesMajority(leader, world, stalled))
    return blameDisks(stalled[0], stalled)
  return member.lead !== leader.name && need !== 'commit' ? leaderless : null
}

function blameDisks({ name }: MemberView, all: readonly MemberView[]): Blocker {
  const others = all.map((one) => one.name).filter((one) => one !== name)
  return { kind: 'slow-disk', member: name, ...(others.length > 0 && { others }) }
}

/** Returns whether a member that is no leader exchanges messages with a voter that may become one. */
function mayGetLeader({ name, role }: MemberView, world: World): boolean {
  const reached = reachableVoters(name, world)
  return (
    role !== 'leader' &&
    world.members.some((one) => reached.includes(one.name) && reachesMajority(one, world))
  )
}
