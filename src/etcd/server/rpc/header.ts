import type { Id64 } from '../../../base/id64.ts'
import type { ResponseHeader } from '../../pb/rpcpb.ts'
import type { ServerState } from '../server-state.ts'

/**
 * Returns a function that builds a response header for a revision. The header names this member, or `via` if that
 * member forwarded the request.
 */
export function responseHeaderFactory(
  server: ServerState,
  via: Id64 | null = null,
): (revision: number) => ResponseHeader {
  const { term: raftTerm } = server
  const { clusterId, id } = server.options
  return (revision) => ({ clusterId, memberId: via ?? id, revision, raftTerm })
}
