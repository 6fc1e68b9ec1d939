import type { InternalRaftRequest } from '../../model/pb/etcdserverpb.ts'
import { revisionHeader, type ApiResponse } from '../../model/pb/rpcpb.ts'
import { applyRequest } from './apply-request.ts'
import { compactorAnswered } from './storage/auto-compactor.ts'
import { scheduleCompaction } from './storage/compaction.ts'
import { scheduleExpiry } from './rpc/lease-clock.ts'
import type { Alarms } from './rpc/alarms.ts'
import { authApplied } from './rpc/auth.ts'
import { ERRORS } from './rpc/errors.ts'
import { headerOf } from './rpc/header.ts'
import { fitsQuota } from './rpc/quota.ts'
import { raiseNoSpace } from './rpc/raise-no-space.ts'
import { retryLeases } from './rpc/relay.ts'
import { tellWatches } from './rpc/watch-turns.ts'
import { failure, success, type ServerHost } from './server-host.ts'
import { alarmLine } from './server-log.ts'
import type { ServerState } from './server-state.ts'

/** Applies a v3 request (etcd's applierV3), tells the watches, and answers whoever waits for it here. */
export function applyV3(server: ServerState, request: InternalRaftRequest, host: ServerHost): void {
  const { kv, api } = server
  const before = kv.rev
  const { alarms } = api
  const result = resultOf(server, request, host)
  if (kv.rev > before) tellWatches(server, host)
  tellAlarms(server, alarms, host)
  const { compaction } = request
  if (compaction !== undefined && typeof result !== 'string')
    host.event({ kind: 'compacted', ...appliedNow(server), revision: compaction.revision })
  const { id } = request.header
  const pending = server.pending.get(id)
  if (result === ERRORS.noSpace && !isFull(server)) {
    // Every member looks at its own backend, whoever was asked. The client hears of it once the alarm stands.
    server.pending.delete(id)
    return raiseNoSpace(server, pending?.kind === 'client' ? pending.request : 0, host)
  }
  if (pending === undefined) return
  server.pending.delete(id)
  if (pending.kind === 'no-space') return host.answer(pending.request, failure(ERRORS.noSpace))
  if (pending.kind === 'auto-compaction') {
    return compactorAnswered(server, typeof result === 'string' ? result : null, host)
  }
  if (pending.kind !== 'client') return
  if (compaction?.physical === true && typeof result !== 'string' && kv.isCompacting) {
    api.physical = [...api.physical, { request: pending.request, revision: compaction.revision }]
    return
  }
  host.answer(pending.request, typeof result === 'string' ? failure(result) : success(server, result))
}

/** Tells which alarms the entry raised, and which it ended. */
function tellAlarms(server: ServerState, before: Alarms, host: ServerHost): void {
  const { alarms } = server.api
  if (alarms === before) return
  const tell = (raised: boolean, { memberId, alarm }: Alarms[number]): void => {
    const at = appliedNow(server)
    host.event({ kind: 'alarm', ...at, subject: memberId, alarm, raised, left: alarms.length })
  }
  for (const one of alarms) {
    if (before.includes(one)) continue
    tell(true, one)
    host.log(alarmLine(one))
  }
  for (const one of before) if (!alarms.includes(one)) tell(false, one)
}

function appliedNow({ applied, appliedTerm }: ServerState): {
  readonly index: number
  readonly term: number
} {
  return { index: applied, term: appliedTerm }
}

/** What follows from it in a server that runs: a compaction's rows go, leases run out, the quota counts. */
function resultOf(server: ServerState, request: InternalRaftRequest, host: ServerHost): ApiResponse | string {
  const { kv, api } = server
  const { lessor, alarms, auth } = api
  const isAwaited = server.pending.has(request.header.id)
  const changed = { kv, lessor, alarms, auth, etcd: server.options.etcd, isAwaited }
  const result = applyRequest(changed, request, headerOf(server), host.now)
  api.alarms = changed.alarms
  api.auth = changed.auth
  if (typeof result === 'string') return result
  if (result.kind === 'alarm' && !server.options.etcd.alarmsHaveHeader) {
    return { ...result, header: revisionHeader(0) }
  }
  if (request.compaction !== undefined) {
    // The mark that it is scheduled is durable before the first row goes.
    server.backend.forceCommit(server.stored, host)
    scheduleCompaction(server, 0, host)
  }
  if (request.leaseGrant !== undefined) scheduleExpiry(server, host)
  if (request.leaseGrant !== undefined || request.leaseRevoke !== undefined) retryLeases(server, host)
  if (request.auth !== undefined) return authApplied(server, request.auth, result, host)
  // What came through while the quota was passed is applied, and refused all the same (etcd's quotaApplierV3).
  return fitsQuota(server, request) ? result : ERRORS.noSpace
}

function isFull({ api }: ServerState): boolean {
  return api.alarms.some(({ alarm }) => alarm === 'NOSPACE')
}
