import type { ApiResponse } from '../../pb/rpcpb.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import type { KvStore } from '../../mvcc/kv-store.ts'
import { checkKeyPermission, checkTxnPermission } from '../auth/permissions.ts'
import {
  errorResponse,
  okResponse,
  type ServerHost,
  type ServerResponse,
  type ServerRequest,
} from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { buildMembershipRpcResponse } from '../membership/member-response.ts'
import { identifyCaller } from './access-control.ts'
import { RPC_ERRORS } from './errors.ts'
import { responseHeaderFactory } from './header.ts'
import { applyTxn, checkRangeRevision } from './kv-apply.ts'
import { executeRange } from './range.ts'
import { toRangeRequest, toTxnRequest } from './to-pb.ts'

/** Executes a read against the local state, after checking the caller's permissions. */
export function executeRead(server: ServerState, incoming: ServerRequest, host: ServerHost): ServerResponse {
  const { what } = incoming
  const { api, kv } = server
  const { etcd } = server.options
  const header = responseHeaderFactory(server)
  const caller = identifyCaller(api, incoming)
  if (typeof caller === 'string') return errorResponse(caller)
  if (what.verb === 'txn') {
    const txn = toTxnRequest(what)
    const { auth, lessor } = api
    const authContext = { auth, lessor, etcd }
    return toServerResponse(
      server,
      checkTxnPermission(authContext, caller, txn) ?? applyTxn({ kv, lessor, etcd }, txn, header),
    )
  }
  if (what.verb === 'member-list') return buildMembershipRpcResponse(server, what.verb)
  if (what.verb !== 'get') return errorResponse(RPC_ERRORS.keyNotFound)
  const range = toRangeRequest(what)
  const denial = checkKeyPermission(api.auth, caller, 'READ', range.key, range.rangeEnd)
  if (denial !== null) return errorResponse(denial)
  const revision = range.revision > 0 ? range.revision : kv.rev
  if (what.span === undefined && revision <= kv.rev)
    host.event({
      kind: 'read-served',
      request: incoming.request,
      key: what.key,
      revision,
      ...lookUp(kv, range.key, revision),
    })
  return toServerResponse(server, checkRangeRevision(kv, range) ?? executeRange(kv, range, header, etcd))
}

/** Describes what the key index has for a read of one key. */
function lookUp(
  kv: KvStore,
  key: Uint8Array,
  revision: number,
): Pick<TraceEventOf<'read-served'>, 'outcome' | 'found'> {
  if (revision < kv.compactRev) return { outcome: 'compacted', found: kv.compactRev }
  const index = kv.keyIndex(key)
  const live = index.get(revision)
  if (live !== null) return { outcome: 'found', found: live.modified.main }
  const tombstone = [...index.revisions()].findLast(({ main }) => main <= revision)
  return { outcome: tombstone === undefined ? 'missing' : 'deleted', found: tombstone?.main ?? 0 }
}

/** Wraps an API response, or etcd's error message, as a server response. */
export function toServerResponse(server: ServerState, response: ApiResponse | string): ServerResponse {
  return typeof response === 'string' ? errorResponse(response) : okResponse(server, response)
}
