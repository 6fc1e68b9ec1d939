import { bigintOf, id64, ID_NONE, parseId64, type Id64 } from '../../../base/id64.ts'
import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import { isMemberRequest, isStream, type ClientRequest } from '../../../model/input/client-request.ts'
import { beginDefrag, waitsForDefrag } from '../storage/defrag.ts'
import { memberRequest } from '../membership/member-requests.ts'
import { fitsQuota } from './quota.ts'
import { queueRead } from './read-index.ts'
import { failure, success, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { serveAuth } from './auth.ts'
import { checkDelete, checkPut, checkRange, checkStreamed, checkTxn } from './check.ts'
import { ERRORS } from './errors.ts'
import { refusesCall, refusesWatch } from './guard.ts'
import { headerOf } from './header.ts'
import { isReadOnly, isSerializable } from './kv-apply.ts'
import { keepAlive, leaseList, timeToLive } from './lease.ts'
import { hashKv, snapshot, status } from './maintenance.ts'
import { moveLeader } from './move-leader.ts'
import { proposeRequest } from './propose-request.ts'
import { answerOf, answerRead } from './read.ts'
import { deleteOfText, putOfText, rangeOfGet, txnOfText } from './to-pb.ts'
import { emptyResponse } from './watch.ts'
import { scheduleCatchUp, scheduleProgress } from './watch-turns.ts'

/** A client's request reaches a member: it is answered at once, or proposed, or waits for a read index. */
export function serve(server: ServerState, asked: ServerRequest, host: ServerHost): void {
  const { request, what, via } = asked
  if (server.membership.member(server.options.id)?.isLearner === true && !servedByLearner(server, what))
    return refuseAsLearner(server, asked, host)
  if (waitsForDefrag(server, asked)) return
  const denial = server.api.auth.enabled ? refusesCall(server, asked) : null
  if (denial !== null) return host.answer(request, failure(denial))
  if (isMemberRequest(what)) return memberRequest(server, asked, what, host)
  const answer = (response: ApiResponse | string): void => host.answer(request, answerOf(server, response))
  switch (what.verb) {
    case 'get': {
      const check = what.streamed ? checkStreamed : checkRange
      return read(server, asked, check(rangeOfGet(what)), what.serializable, host)
    }
    case 'put': {
      const put = putOfText(what)
      return proposeRequest(server, asked, checkPut(put), { put }, host)
    }
    case 'del': {
      const deleteRange = deleteOfText(what)
      return proposeRequest(server, asked, checkDelete(deleteRange), { deleteRange }, host)
    }
    case 'txn': {
      const txn = txnOfText(what)
      const refusal = checkTxn(txn, server.options.config.maxTxnOps)
      if (refusal !== null || !isReadOnly(txn) || !fitsQuota(server, { txn }))
        return proposeRequest(server, asked, refusal, { txn }, host)
      return read(server, asked, null, isSerializable(txn), host)
    }
    case 'compaction': {
      const { revision, physical } = what
      return proposeRequest(server, asked, null, { compaction: { revision, physical } }, host)
    }
    case 'lease-grant': {
      const id = idOf(what.id)
      const chosen = id === ID_NONE ? id64(bigintOf(server.nextId()) & 0x7fff_ffff_ffff_ffffn) : id
      return proposeRequest(server, asked, null, { leaseGrant: { ttl: what.ttl, id: chosen } }, host)
    }
    case 'lease-revoke':
      return proposeRequest(server, asked, null, { leaseRevoke: { id: idOf(what.id) } }, host)
    case 'lease-keep-alive':
      return keepAlive(server, asked, idOf(what.id), host)
    case 'lease-timetolive':
      return timeToLive(server, asked, idOf(what.id), what.keys, host)
    case 'lease-list':
      return answer(leaseList(server))
    case 'alarm-list':
      return proposeRequest(
        server,
        asked,
        null,
        { alarm: { action: 'GET', memberId: ID_NONE, alarm: 'NONE' } },
        host,
      )
    case 'alarm-disarm': {
      const { alarm } = what
      return proposeRequest(
        server,
        asked,
        null,
        { alarm: { action: 'DEACTIVATE', memberId: idOf(what.id), alarm } },
        host,
      )
    }
    case 'status':
      return answer(status(server))
    case 'hash-kv':
      return answer(hashKv(server, what.revision))
    case 'defragment':
      return beginDefrag(server, request, host)
    case 'snapshot':
      return answer(snapshot(server, host))
    case 'downgrade':
    case 'authenticate':
      return queueRead(server, asked, host)
    case 'move-leader':
      return moveLeader(server, request, idOf(what.id), host)
    case 'watch': {
      if (what.requireLeader === true && server.lead === ID_NONE)
        return host.answer(request, failure(ERRORS.noLeader))
      const cancelReason = refusesWatch(server, asked, what)
      if (cancelReason !== null) return refuseWatch(server, request, cancelReason, host)
      const news = server.api.watches.add(request, what, server.kv, headerOf(server, via), host.now)
      host.answer(request, success(server, news.response, news.last))
      scheduleProgress(server, host)
      return scheduleCatchUp(server, host)
    }
    case 'watch-progress': {
      // Revision 0: nothing is said. DIFF(etcd): it looks only at the watches of the client that asks.
      const isEarly = server.api.watches.hasUnsynced && !server.options.etcd.has('progress-overtakes')
      return answer(emptyResponse(headerOf(server)(isEarly ? 0 : server.kv.rev)))
    }
    default:
      return serveAuth(server, asked, what, host)
  }
}

function read(
  server: ServerState,
  asked: ServerRequest,
  refusal: string | null,
  serializable: boolean,
  host: ServerHost,
): void {
  if (refusal !== null) return host.answer(asked.request, failure(refusal))
  if (serializable) return host.answer(asked.request, answerRead(server, asked))
  queueRead(server, asked, host)
}

function refuseAsLearner(server: ServerState, { request, what }: ServerRequest, host: ServerHost): void {
  // The client asks for its backup again and again, and says nothing.
  if (what.verb === 'snapshot') return
  if (!isStream(what)) return host.answer(request, failure(ERRORS.learner))
  const header = headerOf(server)(server.kv.rev)
  // DIFF(etcd): etcdctl tries for three seconds before it takes the lease for expired.
  if (what.verb === 'lease-keep-alive')
    return host.answer(request, success(server, { kind: what.verb, header, id: idOf(what.id), ttl: 0 }, true))
  // An older client opens its watch again and again, and says nothing.
  if (what.verb !== 'watch' || !server.options.etcd.learnerEndsWatch) return
  const ended = { ...emptyResponse(header), canceled: true, cancelReason: ERRORS.learner }
  host.answer(request, success(server, ended, true))
}

function refuseWatch(server: ServerState, request: number, cancelReason: string, host: ServerHost): void {
  const created = { ...emptyResponse(headerOf(server)(server.kv.rev)), created: true }
  host.answer(request, success(server, { ...created, canceled: true, cancelReason }, true))
}

/** A learner answers only what needs no vote. */
function servedByLearner({ options }: ServerState, what: ClientRequest): boolean {
  if (what.verb === 'snapshot') return !options.etcd.has('learner-keeps-db')
  return (what.verb === 'get' && what.serializable) || what.verb === 'status'
}

function idOf(hex: string): Id64 {
  return parseId64(hex) ?? ID_NONE
}
