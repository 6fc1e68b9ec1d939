import type { SnapshotMetadata } from '../../pb/raftpb.ts'
import type { LoadedBackend } from './backend-image.ts'
import type { ServerHost } from '../server-host.ts'
import { recoveredMemberLogLines, writeServerLogLines, peerChangeLogLines } from '../server-log.ts'
import type { ServerState } from '../server-state.ts'
import type { RecoveredClusterInfo } from '../membership/cluster-info.ts'

/** Replaces a server's in-memory state with the state loaded from its disk or from a leader's snapshot at `at`. */
export function installRecoveredState(
  server: ServerState,
  backend: LoadedBackend,
  known: RecoveredClusterInfo,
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

/** Logs the members recovered from the store, and the start of a peer for each of the others. */
export function logRecoveredMembers({ membership, options }: ServerState, host: ServerHost): void {
  const { members } = membership
  writeServerLogLines(host, recoveredMemberLogLines(members, options.clusterId))
  for (const { id } of members)
    if (id !== options.id) writeServerLogLines(host, peerChangeLogLines('added', id))
}
