import { decodeUtf8 } from '../../base/bytes.ts'
import { idToHex } from '../../base/id64.ts'
import type { KeyValue } from '../../etcd/pb/mvccpb.ts'
import type { ApiResponse } from '../../etcd/pb/rpcpb.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import { formatAuthConfirmation } from '../../etcd/etcdctl/auth-text.ts'
import {
  formatWatchCanceled,
  DEFAULT_PRINT_OPTIONS,
  formatResponseSimple,
} from '../../etcd/etcdctl/print-simple.ts'

const MAX_TRACED_KEYS = 8
const MAX_TRACED_BYTES = 256

/**
 * Returns the start of a response, for the trace of a remote client: the first keys, and the first bytes of each key and
 * value. A real program can read megabytes many times per second.
 */
export function abridgeResponse<R extends ApiResponse>(response: R): R
export function abridgeResponse(response: ApiResponse): ApiResponse {
  const abridge = (kv: KeyValue): KeyValue => ({
    ...kv,
    key: kv.key.subarray(0, MAX_TRACED_BYTES),
    value: kv.value.subarray(0, MAX_TRACED_BYTES),
  })
  switch (response.kind) {
    case 'range':
      return { ...response, kvs: response.kvs.slice(0, MAX_TRACED_KEYS).map(abridge) }
    case 'put':
      return { ...response, prevKv: response.prevKv && abridge(response.prevKv) }
    case 'delete-range':
      return { ...response, prevKvs: response.prevKvs.slice(0, MAX_TRACED_KEYS).map(abridge) }
    case 'txn':
      return { ...response, responses: response.responses.slice(0, MAX_TRACED_KEYS).map(abridgeResponse) }
    case 'watch': {
      const events = response.events.slice(0, MAX_TRACED_KEYS)
      return { ...response, events: events.map(({ type, kv }) => ({ type, kv: abridge(kv), prevKv: null })) }
    }
    default:
      return response
  }
}

/** Formats a response as etcdctl prints it, without the trailing newline. */
export function formatReplyAsEtcdctl(what: ClientRequest, response: ApiResponse): string {
  const end = response.kind === 'watch' && response.canceled ? formatWatchCanceled(response) : ''
  return `${formatResponseSimple(response, { ...DEFAULT_PRINT_OPTIONS, subject: subjectOf(what) })}${end}`.replace(
    /\n$/,
    '',
  )
}

/** Returns the first value of a range response, the member list of a membership response as JSON, or else null. */
export function extractReplyValue(response: ApiResponse): string | null {
  switch (response.kind) {
    case 'range':
      return response.kvs[0] === undefined ? null : decodeUtf8(response.kvs[0].value)
    case 'member-add':
    case 'member-remove':
    case 'member-update':
    case 'member-promote':
    case 'member-list':
      return JSON.stringify(response.members.map((member) => ({ ...member, id: idToHex(member.id) })))
    default:
      return null
  }
}

function subjectOf(what: ClientRequest): string {
  switch (what.verb) {
    case 'member-add':
      return what.name
    case 'compaction':
      return String(what.revision)
    default:
      if ('id' in what) return what.id
      return formatAuthConfirmation(what) || ('name' in what ? what.name : '')
  }
}
