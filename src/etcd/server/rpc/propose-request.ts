import { encodeInternalRaftRequest } from '../../pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest, type InternalRaftRequest } from '../../pb/etcdserverpb.ts'
import { submitProposal } from '../propose.ts'
import { errorResponse, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { identifyCaller } from './access-control.ts'
import { RPC_ERRORS } from './errors.ts'
import { fitsQuota, raiseNoSpaceAlarm } from './quota.ts'

/** Maximum gap between the committed and applied index. Beyond it, proposals fail with "too many requests". */
const MAX_APPLY_GAP = 5000

/**
 * Proposes a client request as a log entry that records the caller. A non-null `validationError` rejects it instead.
 */
export function proposeRequest(
  server: ServerState,
  incoming: ServerRequest,
  validationError: string | null,
  body: Partial<Omit<InternalRaftRequest, 'header'>>,
  host: ServerHost,
): void {
  const { request } = incoming
  const reject = (why: string): void => host.respond(request, errorResponse(why))
  // etcd's quotaKVServer checks the quota before anything else.
  if (!fitsQuota(server, body)) return raiseNoSpaceAlarm(server, request, host)
  if (validationError !== null) return reject(validationError)
  if (server.committed > server.applied + MAX_APPLY_GAP) return reject(RPC_ERRORS.tooManyRequests)
  const caller = identifyCaller(server.api, incoming)
  if (typeof caller === 'string') return reject(caller)
  const id = server.nextId()
  const data = encodeInternalRaftRequest(createInternalRaftRequest(id, body, caller))
  if (data.length > server.options.config.maxRequestBytes) return reject(RPC_ERRORS.requestTooLarge)
  submitProposal(server, { id, data }, { kind: 'client', request, member: null, via: null }, host)
}
