import type { SimMicros } from '../../../model/position.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { targetStorageVersion } from './cluster-rows.ts'

const MONITOR_INTERVAL_MICROS: SimMicros = 4_000_000
/**
 * The storage version assumed for a db that records a term but no version. It was written by 3.5, or by a newer release
 * that has not set the version yet.
 */
const IMPLICIT_STORAGE_VERSION = '3.5.0'

/**
 * Updates the backend's storage version to match the cluster version (etcd's `UpdateStorageVersionIfNeeded`). Retries
 * later if the db has never been committed. DIFF(etcd): a joining member may miss its first commit and report 3.5.0 for
 * four seconds; here it never does.
 */
export function updateStorageVersion(server: ServerState, host: ServerHost): void {
  const wanted = targetStorageVersion(server.options.etcd, server.clusterVersion)
  if (wanted === server.storageVersion) return
  if (!server.backend.hasStoredTerm && !server.options.joinsExisting)
    return host.setTimer(host.now + MONITOR_INTERVAL_MICROS, 'mark-layout')
  server.storageVersion = wanted
  server.backend.markDirty(host)
}

/** Schedules a storage version update at startup if the stored one differs from the cluster version. */
export function scheduleStorageVersionUpdate(server: ServerState, host: ServerHost): void {
  const wanted = targetStorageVersion(server.options.etcd, server.clusterVersion)
  if (wanted !== null && wanted !== server.storageVersion)
    host.setTimer(host.now + MONITOR_INTERVAL_MICROS, 'mark-layout')
}

/** Returns the storage version that a server reports, or '' if its release has none or it is not known yet. */
export function reportedStorageVersion({ options, storageVersion, backend }: ServerState): string {
  if (!options.etcd.recordsStorageVersion) return ''
  return storageVersion ?? (backend.hasStoredTerm ? IMPLICIT_STORAGE_VERSION : '')
}
