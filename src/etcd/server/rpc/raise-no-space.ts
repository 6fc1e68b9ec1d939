import { encodeInternalRaftRequest } from '../../pb/etcdserverpb-codec.ts'
import { createInternalRaftRequest } from '../../pb/etcdserverpb.ts'
import { submitProposal } from '../propose.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/**
 * Proposes a NOSPACE alarm for this member. The client request that triggered it, if any, fails once the alarm is
 * applied.
 */
export function raiseNoSpaceAlarm(server: ServerState, request: number, host: ServerHost): void {
  const id = server.nextId()
  const alarm = { action: 'ACTIVATE', memberId: server.options.id, alarm: 'NOSPACE' } as const
  const data = encodeInternalRaftRequest(createInternalRaftRequest(id, { alarm }))
  submitProposal(server, { id, data }, { kind: 'no-space', request }, host)
}
