import type { SnapshotMetadata } from '../../../model/pb/raftpb.ts'
import type { BackendRead } from './backend-image.ts'
import type { ServerHost } from '../server-host.ts'
import { fromStoreLines, logLines, peerLines } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'
import type { KnownCluster } from '../membership/known-cluster.ts'

/** What the disk, or a leader's snapshot at `at`, says takes the place of all that a process held. */
export function takeStores(
  server: ServerState,
  backend: BackendRead,
  known: KnownCluster,
  at: SnapshotMetadata,
): void {
  server.kv = backend.kv
  server.api.restore(backend)
  server.consistentIndex = backend.consistentIndex
  server.backend.consistentIndex = backend.consistentIndex
  server.membership = known.membership
  server.clusterVersion = known.clusterVersion
  server.storageVersion = backend.storageVersion
  server.downgrade = backend.downgrade
  server.applied = at.index
  server.appliedTerm = at.term
  server.confState = at.confState
}

/** Tells of the members that came with the store, and makes them peers. */
export function tellStore({ membership, options }: ServerState, host: ServerHost): void {
  const { members } = membership
  logLines(host, fromStoreLines(members, options.clusterId))
  for (const { id } of members) if (id !== options.id) logLines(host, peerLines('added', id))
}
