import type { Id64 } from '../../../base/id64.ts'
import type { MemberRequest } from '../../../model/input/client-request.ts'
import { headerOf } from '../rpc/header.ts'
import { success, type ServerAnswer } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/** A header without a revision, as etcd's cluster service has it. */
export function memberAnswer(
  server: ServerState,
  kind: MemberRequest['verb'],
  added: Id64 | null = null,
  via: Id64 | null = null,
): ServerAnswer {
  const { membership } = server
  const member = added === null ? null : (membership.member(added) ?? null)
  return success(server, { kind, header: headerOf(server, via)(0), member, members: membership.members })
}
