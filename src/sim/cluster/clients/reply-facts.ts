import type { ApiResponse, StatusResponse } from '../../../etcd/pb/rpcpb.ts'
import { RPC_ERRORS } from '../../../etcd/server/rpc/errors.ts'
import { ID_NONE } from '../../../base/id64.ts'
import type { ReplyFacts, ReplyFailure, ReplyFinding } from '../../../model/events/reply.ts'
import { type ClientRequest, readsOneValue } from '../../../model/input/client-request.ts'

const FAILURE_BY_ERROR = new Map<string, ReplyFailure>([
  [RPC_ERRORS.compacted, 'compacted'],
  [RPC_ERRORS.futureRevision, 'future-revision'],
  [RPC_ERRORS.noSpace, 'no-space'],
])

/** Returns the facts of a member's error. */
export function classifyError(error: string): ReplyFacts {
  const failure = FAILURE_BY_ERROR.get(error)
  return failure === undefined ? {} : { failure }
}

/** Returns the facts of the response that has ended a request. */
export function classifyResponse(request: ClientRequest, response: ApiResponse): ReplyFacts {
  if (response.kind === 'watch') return response.compactRevision === 0 ? {} : { failure: 'compacted' }
  const finding = findNews(request, response)
  return finding === null ? {} : { finding }
}

function findNews(request: ClientRequest, response: ApiResponse): ReplyFinding | null {
  switch (response.kind) {
    case 'alarm':
      if (request.verb !== 'alarm-list') return null
      return { kind: 'alarms', alarms: [...new Set(response.alarms.map(({ alarm }) => alarm))] }
    case 'status':
      return findStatusNews(response)
    case 'auth-status':
      return { kind: response.enabled ? 'auth-on' : 'auth-off' }
    case 'range': {
      if (request.verb !== 'get') return null
      const isEmpty = response.kvs.length === 0
      if (request.inLine === true) return { kind: isEmpty ? 'first-in-line' : 'queued' }
      return isEmpty && !readsOneValue(request) && request.countOnly !== true ? { kind: 'no-keys' } : null
    }
    case 'lease-list':
      return { kind: 'leases', count: response.leases.length }
    case 'lease-keep-alive':
      return response.ttl <= 0 ? { kind: 'lease-expired' } : null
    case 'lease-timetolive':
      if (response.grantedTtl === 0) return { kind: 'lease-expired' }
      // An expired lease counts down past zero until it is revoked.
      return response.ttl < 0 ? null : { kind: 'lease-left', seconds: response.ttl }
    case 'delete-range':
      return response.deleted === 0 ? { kind: 'nothing-deleted' } : null
    case 'txn':
      if (response.succeeded || request.verb !== 'txn') return null
      return {
        kind: 'condition-failed',
        hasElse: request.failure.length > 0,
        isKeyMissing: response.isKeyMissing === true,
      }
    default:
      return null
  }
}

function findStatusNews({ errors, leader, header }: StatusResponse): ReplyFinding {
  // etcd's API reports a member's alarms only as text.
  const alarms = [...new Set(errors.flatMap((error) => /alarm:(\w+)/.exec(error)?.[1] ?? []))]
  if (alarms.length > 0) return { kind: 'alarms', alarms }
  if (leader === ID_NONE) return { kind: 'no-leader' }
  return { kind: leader === header.memberId ? 'leader' : 'not-leader' }
}
