import type { SimClusterState } from './cluster.ts'

/**
 * Starts the background workload, if one is configured. Called when a leader is elected; only the first call has an
 * effect.
 */
export function startWorkload(cluster: SimClusterState): void {
  if (cluster.workload.started || cluster.config.workload === 0) return
  cluster.workload = { ...cluster.workload, started: true }
  scheduleWorkload(cluster)
}

/** Schedules the workload's next put. */
export function scheduleWorkload(cluster: SimClusterState): void {
  cluster.schedule(cluster.at + Math.round(1_000_000 / cluster.config.workload), -1, { kind: 'workload' })
}
