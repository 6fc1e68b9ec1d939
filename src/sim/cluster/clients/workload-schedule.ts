import type { SimClusterState } from '../cluster-state.ts'

/** Starts the background workload if it is on and not running yet. Called when a leader is elected or it is turned on. */
export function startWorkload(cluster: SimClusterState): void {
  const { started, traffic } = cluster.workload
  if (started || !(traffic ?? cluster.config.workload > 0)) return
  cluster.workload = { ...cluster.workload, started: true }
  scheduleWorkload(cluster)
}

/** Schedules the workload's next put. */
export function scheduleWorkload(cluster: SimClusterState): void {
  const perSecond = Math.max(1, cluster.config.workload)
  cluster.schedule(cluster.at + Math.round(1_000_000 / perSecond), -1, { kind: 'workload' })
}
