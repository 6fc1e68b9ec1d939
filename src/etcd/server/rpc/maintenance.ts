import { sha256 } from '@noble/hashes/sha2.js'

import { concatBytes } from '../../../base/bytes.ts'
import { ID_NONE } from '../../../base/id64.ts'
import { type ApiResponse, formatAlarm } from '../../pb/rpcpb.ts'
import { DISABLED_QUOTA } from '../../../model/recording/config.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { reportedStorageVersion } from '../storage/storage-version.ts'
import { RPC_ERRORS, mvccErrorMessage } from './errors.ts'
import { responseHeaderFactory } from './header.ts'

export function buildStatusResponse(server: ServerState): ApiResponse {
  const { lead, term, committed, downgrade: downgradeInfo } = server
  const { alarms } = server.api
  const { etcd, quotaBytes } = server.options
  return {
    kind: 'status',
    header: responseHeaderFactory(server)(server.kv.rev),
    version: etcd.version,
    dbSize: server.backend.size.total,
    dbSizeInUse: server.backend.size.inUse,
    leader: lead,
    raftIndex: committed,
    raftTerm: term,
    raftAppliedIndex: server.applied,
    errors: [
      ...(lead === ID_NONE ? [RPC_ERRORS.noLeader] : []),
      ...alarms.map((alarm) => formatAlarm(alarm, etcd.release)),
    ],
    isLearner: server.membership.member(server.options.id)?.isLearner === true,
    storageVersion: reportedStorageVersion(server),
    dbSizeQuota: etcd.hasExtendedStatus ? quotaBytes || DISABLED_QUOTA : 0,
    downgrade: etcd.hasExtendedStatus
      ? { enabled: downgradeInfo?.enabled ?? false, targetVersion: downgradeInfo?.target ?? '' }
      : null,
  }
}

/**
 * Returns the HashKV response for a revision, or etcd's error message. Revision 0 means the current one and never
 * fails.
 */
export function buildHashKvResponse(server: ServerState, revision: number): ApiResponse | string {
  const { kv } = server
  const { hashesCompactions, hasExtendedStatus } = server.options.etcd
  const isStored = kv.hashes.some((one) => one.revision === revision)
  if (!isStored && revision > 0) {
    if (revision < kv.compactRev + (hashesCompactions ? 0 : 1)) return mvccErrorMessage('ErrCompacted')
    if (revision > kv.rev) return mvccErrorMessage('ErrFutureRev')
  }
  const result = kv.hashByRev(revision)
  return {
    kind: 'hash-kv',
    header: responseHeaderFactory(server)(kv.rev),
    hash: result.hash,
    compactRevision: result.compactRevision,
    hashRevision: hasExtendedStatus ? result.revision : 0,
  }
}

/** Builds the Snapshot response: all pages of the db, including free ones, followed by their SHA-256. */
export function buildSnapshotResponse(server: ServerState, host: ServerHost): ApiResponse {
  const db = server.backend.copy(server.backendState, host).bytes()
  const version = reportedStorageVersion(server)
  return { kind: 'snapshot', blob: concatBytes([db, sha256(db)]), version }
}
