import type { InternalRaftRequest } from '../pb/etcdserverpb.ts'
import { revisionOnlyResponseHeader, type ApiResponse } from '../pb/rpcpb.ts'
import { applyRequest } from './apply-request.ts'
import { finishAutoCompaction } from './storage/auto-compactor.ts'
import { scheduleCompactionBatch } from './storage/compaction.ts'
import { scheduleLeaseExpiryCheck } from './rpc/lease-clock.ts'
import type { ActiveAlarms } from './rpc/alarms.ts'
import { afterAuthApplied } from './rpc/auth.ts'
import { RPC_ERRORS } from './rpc/errors.ts'
import { responseHeaderFactory } from './rpc/header.ts'
import { fitsQuota, raiseNoSpaceAlarm } from './rpc/quota.ts'
import { retryLeaseRequests } from './rpc/forward-to-leader.ts'
import { notifyWatchers } from './rpc/watch-notifications.ts'
import { errorResponse, okResponse, type ServerHost } from './server-host.ts'
import { alarmRaisedLogLine } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/**
 * Applies a v3 request on a running server, notifies watchers, and responds if the client is waiting on this member.
 */
export function applyV3(server: ServerState, request: InternalRaftRequest, host: ServerHost): void {
  const { kv, api } = server
  const before = kv.rev
  const { alarms } = api
  const result = applyWithSideEffects(server, request, host)
  if (kv.rev > before) notifyWatchers(server, host)
  emitAlarmChanges(server, alarms, host)
  const { compaction } = request
  if (compaction !== undefined && typeof result !== 'string')
    host.event({ kind: 'compacted', ...appliedPosition(server), revision: compaction.revision })
  const { id } = request.header
  const pending = server.pending.get(id)
  if (result === RPC_ERRORS.noSpace && !hasNoSpaceAlarm(server)) {
    // Each member checks its own quota, whichever one got the request. The client gets its error once the alarm is
    // raised.
    server.pending.delete(id)
    return raiseNoSpaceAlarm(server, pending?.kind === 'client' ? pending.request : 0, host)
  }
  if (pending === undefined) return
  server.pending.delete(id)
  if (pending.kind === 'no-space') return host.respond(pending.request, errorResponse(RPC_ERRORS.noSpace))
  if (pending.kind === 'auto-compaction') {
    return finishAutoCompaction(server, typeof result === 'string' ? result : null, host)
  }
  if (pending.kind !== 'client') return
  if (compaction?.physical === true && typeof result !== 'string' && kv.isCompacting) {
    api.physicalCompactions = [
      ...api.physicalCompactions,
      { request: pending.request, revision: compaction.revision },
    ]
    return
  }
  host.respond(
    pending.request,
    typeof result === 'string' ? errorResponse(result) : okResponse(server, result),
  )
}

/** Emits events for the alarms that the applied entry raised or cleared. */
function emitAlarmChanges(server: ServerState, before: ActiveAlarms, host: ServerHost): void {
  const { alarms } = server.api
  if (alarms === before) return
  const emit = (raised: boolean, { memberId, alarm }: ActiveAlarms[number]): void => {
    const at = appliedPosition(server)
    host.event({ kind: 'alarm', ...at, subject: memberId, alarm, raised, left: alarms.length })
  }
  for (const one of alarms) {
    if (before.includes(one)) continue
    emit(true, one)
    host.log(alarmRaisedLogLine(one))
  }
  for (const one of before) if (!alarms.includes(one)) emit(false, one)
}

function appliedPosition({ applied, appliedTerm }: ServerState): {
  readonly index: number
  readonly term: number
} {
  return { index: applied, term: appliedTerm }
}

/**
 * Applies a request along with its side effects on a running server: scheduling compaction and lease expiry, and
 * checking the quota.
 */
function applyWithSideEffects(
  server: ServerState,
  request: InternalRaftRequest,
  host: ServerHost,
): ApiResponse | string {
  const { kv, api } = server
  const { lessor, alarms, auth } = api
  const isAwaited = server.pending.has(request.header.id)
  const changed = { kv, lessor, alarms, auth, etcd: server.options.etcd, isAwaited }
  const result = applyRequest(changed, request, responseHeaderFactory(server), host.now)
  api.alarms = changed.alarms
  api.auth = changed.auth
  if (typeof result === 'string') return result
  if (result.kind === 'alarm' && !server.options.etcd.alarmsHaveHeader) {
    return { ...result, header: revisionOnlyResponseHeader(0) }
  }
  if (request.compaction !== undefined) {
    // Persist the scheduled compaction revision before deleting any rows.
    server.backend.forceCommit(server.backendState, host)
    scheduleCompactionBatch(server, 0, host)
  }
  if (request.leaseGrant !== undefined) scheduleLeaseExpiryCheck(server, host)
  if (request.leaseGrant !== undefined || request.leaseRevoke !== undefined) retryLeaseRequests(server, host)
  if (request.auth !== undefined) return afterAuthApplied(server, request.auth, result, host)
  // A request that exceeds the quota is still applied, but returns an error (etcd's `quotaApplierV3`).
  return fitsQuota(server, request) ? result : RPC_ERRORS.noSpace
}

function hasNoSpaceAlarm({ api }: ServerState): boolean {
  return api.alarms.some(({ alarm }) => alarm === 'NOSPACE')
}
