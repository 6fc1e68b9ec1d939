import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest, type InternalRaftRequest } from '../../../model/pb/etcdserverpb.ts'
import { submit } from '../propose.ts'
import { failure, type ServerHost, type ServerRequest } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'
import { askerOf } from './asker.ts'
import { ERRORS } from './errors.ts'
import { fitsQuota } from './quota.ts'
import { raiseNoSpace } from './raise-no-space.ts'

/** Committed and not yet applied: more than so many, and no proposal is taken. */
const MAX_GAP = 5000

/** A client's request becomes an entry, which says who asked for it. `refusal`: why it does not. */
export function proposeRequest(
  server: ServerState,
  asked: ServerRequest,
  refusal: string | null,
  body: Partial<Omit<InternalRaftRequest, 'header'>>,
  host: ServerHost,
): void {
  const { request } = asked
  const refuse = (why: string): void => host.answer(request, failure(why))
  // etcd's quotaKVServer asks before anything else.
  if (!fitsQuota(server, body)) return raiseNoSpace(server, request, host)
  if (refusal !== null) return refuse(refusal)
  if (server.committed > server.applied + MAX_GAP) return refuse(ERRORS.tooManyRequests)
  const asker = askerOf(server.api, asked)
  if (typeof asker === 'string') return refuse(asker)
  const id = server.nextId()
  const data = encodeInternalRaftRequest(internalRaftRequest(id, body, asker))
  if (data.length > server.options.config.maxRequestBytes) return refuse(ERRORS.requestTooLarge)
  submit(server, { id, data }, { kind: 'client', request, member: null, via: null }, host)
}
