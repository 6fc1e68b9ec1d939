/** What an observer knows about an election: every member's timer, and whose ran out first. It has no effect on the run. */
import type { RaftEvent } from '../../etcd/raft/raft-event.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { RaceTimer } from '../../model/events/elections.ts'
import type { ElectionTimerView } from '../../model/frames/world.ts'
import type { SimMicros } from '../../model/position.ts'
import { findTimeoutOrigin } from './campaign-origin.ts'
import type { SimClusterState } from './cluster-state.ts'
import { isLinkUp } from './reachability.ts'
import type { SimMember } from './member.ts'

/** Returns a member's election timer. It counts whole ticks, so it started at the member's last tick before the reset. */
export function findElectionTimer(member: SimMember, status: RaftStatus): ElectionTimerView | null {
  if (status.role === 'leader' || member.status !== 'running') return null
  if (member.server?.options.config.manualElections === true) return null
  const tick = member.tickMicros
  const startedAt = member.nextTickAt - (status.electionElapsed + 1) * tick
  return { startedAt: Math.max(0, startedAt), firesAt: startedAt + status.randomizedElectionTimeout * tick }
}

/** Lists the running election timers at the moment when that of `fired` runs out after `ticks`. */
export function listRaceTimers(
  { members, at }: SimClusterState,
  fired: SimMember,
  ticks: number,
): readonly RaceTimer[] {
  return members.flatMap((member) => {
    const { name, tickMicros } = member
    if (member === fired) return { member: name, timeout: ticks * tickMicros, left: 0 }
    const status = member.server?.node.status()
    const timer = status && findElectionTimer(member, status)
    if (status === undefined || timer == null) return []
    const timeout = status.randomizedElectionTimeout * tickMicros
    return { member: name, timeout, left: Math.max(0, timer.firesAt - at) }
  })
}

/** Records that a member starts a campaign. `events` are the Raft events of that call. */
export function recordCampaign(
  cluster: SimClusterState,
  member: SimMember,
  { trigger }: Extract<RaftEvent, { readonly kind: 'campaign' }>,
  events: readonly RaftEvent[],
): void {
  const fired = events.find((event) => event.kind === 'timer-fired')
  if (trigger === 'timeout' && fired !== undefined) {
    const startedAt: SimMicros = cluster.at - fired.ticks * member.tickMicros
    const hadLeader = events.some((event) => event.kind === 'lead' && event.lead === null)
    const hasRival = cluster.members.some(
      (other) => other.campaignedAt >= (hadLeader ? startedAt : 0) && isLinkUp(cluster, other, member),
    )
    member.timedOutFirst = cluster.members.length > 1 && !hasRival
    member.campaignOrigin = findTimeoutOrigin(cluster, member, startedAt + member.tickMicros)
  } else if (trigger !== 'pre-vote-won') {
    const received = cluster.trace.get(cluster.cause)
    member.timedOutFirst = false
    member.campaignOrigin =
      trigger === 'transfer' && received?.kind === 'received'
        ? { why: trigger, leader: received.from }
        : { why: 'told' }
  }
  member.campaignedAt = cluster.at
}
