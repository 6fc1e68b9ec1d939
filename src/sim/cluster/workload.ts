import { beginClientRequest } from './client-requests.ts'
import type { SimClusterState } from './cluster.ts'
import { scheduleWorkload } from './workload-schedule.ts'

const WORKLOAD_KEYS = 10

/**
 * Sends one workload put, such as `put k3 13`. Stays with one member until a request to it fails, then moves to the
 * next running one.
 */
export function sendNextWorkloadPut(cluster: SimClusterState): void {
  const { members } = cluster
  const sent = cluster.workload.sent + 1
  const to = pickTargetIndex(cluster)
  cluster.workload = { started: true, sent, to }
  const name = members[to]?.name
  scheduleWorkload(cluster)
  if (name === undefined) return
  const value = String(sent).padEnd(cluster.config.workloadBytes, '.')
  const what = { verb: 'put', key: `k${sent % WORKLOAD_KEYS}`, value } as const
  beginClientRequest(cluster, cluster.config.workloadClient, what, [name], false)
}

function pickTargetIndex(cluster: SimClusterState): number {
  const { members, workload } = cluster
  for (let i = 0; i < members.length; i++) {
    const index = (workload.to + i) % members.length
    if (members[index]?.status !== 'down') return index
  }
  return workload.to
}
