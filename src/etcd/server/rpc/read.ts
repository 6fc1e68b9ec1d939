import type { ApiResponse } from '../../../model/pb/rpcpb.ts'
import { refusesKeys, refusesTxn } from '../auth/permits.ts'
import { failure, success, type ServerAnswer, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { memberAnswer } from '../membership/member-answer.ts'
import { askerOf } from './asker.ts'
import { ERRORS } from './errors.ts'
import { headerOf } from './header.ts'
import { applyTxn, refusesRange } from './kv-apply.ts'
import { rangeResponse } from './range.ts'
import { rangeOfGet, txnOfText } from './to-pb.ts'

/** A read that may be answered now. */
export function answerRead(server: ServerState, asked: ServerRequest): ServerAnswer {
  const { what } = asked
  const { api, kv } = server
  const { etcd } = server.options
  const header = headerOf(server)
  const asker = askerOf(api, asked)
  if (typeof asker === 'string') return failure(asker)
  if (what.verb === 'txn') {
    const txn = txnOfText(what)
    const { auth, lessor } = api
    const guarded = { auth, lessor, etcd }
    return answerOf(server, refusesTxn(guarded, asker, txn) ?? applyTxn({ kv, lessor, etcd }, txn, header))
  }
  if (what.verb === 'member-list') return memberAnswer(server, what.verb)
  if (what.verb !== 'get') return failure(ERRORS.keyNotFound)
  const range = rangeOfGet(what)
  const refusal = refusesKeys(api.auth, asker, 'READ', range.key, range.rangeEnd) ?? refusesRange(kv, range)
  return answerOf(server, refusal ?? rangeResponse(kv, range, header, etcd))
}

/** `response`: what it is answered with, or etcd's error. */
export function answerOf(server: ServerState, response: ApiResponse | string): ServerAnswer {
  return typeof response === 'string' ? failure(response) : success(server, response)
}
