import type { SimMicros } from '../../../model/position.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { storageVersionOf } from './cluster-rows.ts'

const MONITOR_MICROS: SimMicros = 4_000_000
/** A db that says no release and knows its last entry's term was last written by this one, or by a newer one that has yet to mark it. */
const UNMARKED = '3.5.0'

/**
 * The backend's mark follows what the cluster has agreed on (etcd's UpdateStorageVersionIfNeeded). A db that was never committed
 * cannot be marked yet: it is tried again later. DIFF(etcd): in a member that joins it is chance whether the first commit comes in time,
 * and it says 3.5.0 for four seconds when not; here it always does.
 */
export function markLayout(server: ServerState, host: ServerHost): void {
  const wanted = storageVersionOf(server.options.etcd, server.clusterVersion)
  if (wanted === server.storageVersion) return
  if (!server.backend.knowsTerm && !server.options.joins)
    return host.wake(host.now + MONITOR_MICROS, 'mark-layout')
  server.storageVersion = wanted
  server.backend.changed(host)
}

/** A start finds the mark behind what the cluster has agreed on. */
export function watchLayout(server: ServerState, host: ServerHost): void {
  const wanted = storageVersionOf(server.options.etcd, server.clusterVersion)
  if (wanted !== null && wanted !== server.storageVersion) host.wake(host.now + MONITOR_MICROS, 'mark-layout')
}

/** What a server says that its layout is; '' when it does not tell, or cannot know. */
export function toldLayout({ options, storageVersion, backend }: ServerState): string {
  if (!options.etcd.marksStorage) return ''
  return storageVersion ?? (backend.knowsTerm ? UNMARKED : '')
}
