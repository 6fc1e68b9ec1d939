import type { Id64 } from '../../../base/id64.ts'
import type { MembershipRequest } from '../../../model/input/client-request.ts'
import { responseHeaderFactory } from '../rpc/header.ts'
import { okResponse, type ServerResponse } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/** Builds the response to a membership RPC. As in etcd's Cluster service, its header has no revision. */
export function buildMembershipRpcResponse(
  server: ServerState,
  kind: MembershipRequest['verb'],
  added: Id64 | null = null,
  via: Id64 | null = null,
): ServerResponse {
  const { membership } = server
  const member = added === null ? null : (membership.member(added) ?? null)
  return okResponse(server, {
    kind,
    header: responseHeaderFactory(server, via)(0),
    member,
    members: membership.members,
  })
}
