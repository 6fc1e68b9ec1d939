import { samplePair } from '../../../model/input/example-words.ts'
import { beginClientRequest } from './send-requests.ts'
import type { SimClusterState } from '../cluster-state.ts'
import { scheduleWorkload } from './workload-schedule.ts'

/**
 * Sends one workload put, such as `put city oslo`. Stays with one member until a request to it fails, then moves to the
 * next running one.
 */
export function sendNextWorkloadPut(cluster: SimClusterState): void {
  const { members, workload } = cluster
  if (workload.traffic === false) {
    cluster.workload = { ...workload, started: false }
    return
  }
  const sent = workload.sent + 1
  const to = pickTargetIndex(cluster)
  cluster.workload = { ...workload, sent, to }
  const name = members[to]?.name
  scheduleWorkload(cluster)
  if (name === undefined) return
  const { key, value } = samplePair(sent - 1)
  const what = { verb: 'put', key, value: value.padEnd(cluster.config.workloadBytes, '.') } as const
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
