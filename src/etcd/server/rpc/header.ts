import type { Id64 } from '../../../base/id64.ts'
import type { ResponseHeader } from '../../../model/pb/rpcpb.ts'
import type { ServerState } from '../server-state.ts'

/** Of an answer of this member, or of the one that passed the request on (`via`). */
export function headerOf(server: ServerState, via: Id64 | null = null): (revision: number) => ResponseHeader {
  const { term: raftTerm } = server
  const { clusterId, id } = server.options
  return (revision) => ({ clusterId, memberId: via ?? id, revision, raftTerm })
}
