import type { SimClusterState } from './cluster.ts'
import type { SimMember } from './member.ts'

/** Sets the speed of a member's clock, in percent, and reschedules its pending server timers to match. */
export function setClockSpeed(cluster: SimClusterState, member: SimMember, percent: number): void {
  const before = member.clock
  member.clock = before.withSpeed(percent, cluster.at)
  member.tickMicros = Math.round((cluster.config.heartbeatMs * 100_000) / percent)
  const waiting = cluster.queue
    .sorted()
    .filter((task) => task.kind === 'server-timer' && task.member === member.name)
  cluster.queue.retain((task) => !waiting.includes(task))
  for (const task of waiting) {
    cluster.reschedule(task, Math.max(cluster.at, member.clock.toSimTime(before.toLocalTime(task.at))))
  }
}
