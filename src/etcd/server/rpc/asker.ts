import { type Asker, NOBODY } from '../../../model/pb/etcdserverpb.ts'
import type { ServerRequest } from '../server-host.ts'
import type { ApiState } from './api-state.ts'
import { ERRORS } from './errors.ts'

/**
 * Who asks, by the token that he shows; a text: etcd's refusal of one that this process does not know.
 * DIFF(etcd): a member that has not applied yet how the token was handed out waits for that; here it refuses the token.
 */
export function askerOf({ auth, tokens }: ApiState, { token }: ServerRequest): Asker | string {
  if (!auth.enabled || token === null) return NOBODY
  const username = tokens.get(token)
  return username === undefined ? ERRORS.badToken : { username, authRevision: auth.revision }
}
