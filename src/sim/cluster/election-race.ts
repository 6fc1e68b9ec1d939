/** What an observer knows about an election: every member's timer, and whose ran out first. It has no effect on the run. */
import type { RaftEvent } from '../../etcd/raft/raft-event.ts'
import type { RaftStatus } from '../../etcd/raft/status.ts'
import type { RaceTimer } from '../../model/events/elections.ts'
import type { ElectionTimerView } from '../../model/frames/world.ts'
import type { SimMicros } from '../../model/position.ts'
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

/** Records that a member starts a campaign. `events` are the Raft events of one call, and `index` is the campaign's. */
export function recordCampaign(
  cluster: SimClusterState,
  member: SimMember,
  events: readonly RaftEvent[],
  index: number,
): void {
  const cause = events.slice(0, index).findLast(({ kind }) => kind === 'timer-fired' || kind === 'election')
  // A won pre-vote starts the second half of the same campaign.
  if (cause?.kind !== 'election') {
    const hadLeader = events.some((event) => event.kind === 'lead' && event.lead === null)
    const since: SimMicros =
      hadLeader && cause?.kind === 'timer-fired' ? cluster.at - cause.ticks * member.tickMicros : 0
    const hasRival = cluster.members.some(
      (other) => other.campaignedAt >= since && isLinkUp(cluster, other, member),
    )
    member.timedOutFirst = cause !== undefined && cluster.members.length > 1 && !hasRival
  }
  member.campaignedAt = cluster.at
}
