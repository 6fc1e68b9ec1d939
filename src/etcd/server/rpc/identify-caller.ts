import { type AuthInfo, ANONYMOUS_AUTH_INFO } from '../../pb/etcdserverpb.ts'
import type { ServerRequest } from '../server-host.ts'
import type { ClientApiState } from './api-state.ts'
import { RPC_ERRORS } from './errors.ts'

/**
 * Resolves a request's auth token to the calling user. Returns etcd's error message if this process does not know the
 * token.
 * DIFF(etcd): a real member waits until it has applied the entry that issued the token; here the token is rejected.
 */
export function identifyCaller(
  { auth, tokens }: ClientApiState,
  { token }: ServerRequest,
): AuthInfo | string {
  if (!auth.enabled || token === null) return ANONYMOUS_AUTH_INFO
  const username = tokens.get(token)
  return username === undefined ? RPC_ERRORS.badToken : { username, authRevision: auth.revision }
}
