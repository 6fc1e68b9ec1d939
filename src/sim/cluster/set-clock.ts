import type { Cluster } from './cluster.ts'
import type { SimMember } from './member.ts'

/** A member's clock goes that fast from now on: what its process waits for comes sooner, or later. */
export function setClock(cluster: Cluster, member: SimMember, percent: number): void {
  const before = member.clock
  member.clock = before.set(percent, cluster.at)
  member.tickMicros = Math.round((cluster.config.heartbeatMs * 100_000) / percent)
  const waiting = cluster.queue
    .sorted()
    .filter((task) => task.kind === 'server-timer' && task.member === member.name)
  cluster.queue.retain((task) => !waiting.includes(task))
  for (const task of waiting) {
    cluster.reschedule(task, Math.max(cluster.at, member.clock.whenShows(before.shows(task.at))))
  }
}
