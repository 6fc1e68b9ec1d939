import { sha256 } from '@noble/hashes/sha2.js'

import { concatBytes } from '../../../base/bytes.ts'
import { ID_NONE } from '../../../base/id64.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import { USUAL_QUOTA_BYTES } from '../../../model/recording/config.ts'
import { alarmText } from '../../../model/releases/alarm-text.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { toldLayout } from '../storage/layout.ts'
import { ERRORS, mvccError } from './errors.ts'
import { headerOf } from './header.ts'

export function status(server: ServerState): ApiResponse {
  const { lead, term, committed, downgrade: under } = server
  const { alarms } = server.api
  const { etcd, quotaBytes } = server.options
  return {
    kind: 'status',
    header: headerOf(server)(server.kv.rev),
    version: etcd.version,
    dbSize: server.backend.size.total,
    dbSizeInUse: server.backend.size.inUse,
    leader: lead,
    raftIndex: committed,
    raftTerm: term,
    raftAppliedIndex: server.applied,
    errors: [
      ...(lead === ID_NONE ? [ERRORS.noLeader] : []),
      ...alarms.map((alarm) => alarmText(alarm, etcd.release)),
    ],
    isLearner: server.membership.member(server.options.id)?.isLearner === true,
    storageVersion: toldLayout(server),
    dbSizeQuota: etcd.tellsMore ? quotaBytes || USUAL_QUOTA_BYTES : 0,
    downgrade: etcd.tellsMore
      ? { enabled: under?.enabled ?? false, targetVersion: under?.target ?? '' }
      : null,
  }
}

/** `revision` 0: the present one, which always works. */
export function hashKv(server: ServerState, revision: number): ApiResponse | string {
  const { kv } = server
  const { hashesCompactions, tellsMore } = server.options.etcd
  const isRemembered = kv.hashes.some((one) => one.revision === revision)
  if (!isRemembered && revision > 0) {
    if (revision < kv.compactRev + (hashesCompactions ? 0 : 1)) return mvccError('ErrCompacted')
    if (revision > kv.rev) return mvccError('ErrFutureRev')
  }
  const told = kv.hashTold(revision)
  return {
    kind: 'hash-kv',
    header: headerOf(server)(kv.rev),
    hash: told.hash,
    compactRevision: told.compactRevision,
    hashRevision: tellsMore ? told.revision : 0,
  }
}

/** The db's pages as they are, free ones too, and their SHA-256 behind them. */
export function snapshot(server: ServerState, host: ServerHost): ApiResponse {
  const db = server.backend.copy(server.stored, host).bytes()
  const version = toldLayout(server)
  return { kind: 'snapshot', blob: concatBytes([db, sha256(db)]), version }
}
