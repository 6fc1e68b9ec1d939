import { beginRequest } from './clients.ts'
import type { Cluster } from './cluster.ts'
import { scheduleWorkload } from './workload-clock.ts'

const WORKLOAD_KEYS = 10

/**
 * One put of the workload: `put k3 13`. It stays with one member as long as that answers, and goes to the next
 * running one when it does not.
 */
export function runWorkload(cluster: Cluster): void {
  const { members } = cluster
  const sent = cluster.workload.sent + 1
  const to = target(cluster)
  cluster.workload = { started: true, sent, to }
  const name = members[to]?.name
  scheduleWorkload(cluster)
  if (name === undefined) return
  const value = String(sent).padEnd(cluster.config.workloadBytes, '.')
  const what = { verb: 'put', key: `k${sent % WORKLOAD_KEYS}`, value } as const
  beginRequest(cluster, cluster.config.workloadClient, what, [name], false)
}

function target(cluster: Cluster): number {
  const { members, workload } = cluster
  for (let i = 0; i < members.length; i++) {
    const place = (workload.to + i) % members.length
    if (members[place]?.status !== 'down') return place
  }
  return workload.to
}
