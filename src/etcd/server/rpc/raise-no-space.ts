import { encodeInternalRaftRequest } from '../../../model/pb/etcdserverpb-codec.ts'
import { internalRaftRequest } from '../../../model/pb/etcdserverpb.ts'
import { submit } from '../propose.ts'
import type { ServerHost } from '../server-host.ts'
import type { ServerState } from '../server-state.ts'

/** Tells every member that this one's backend is full; the request, if there is one, is refused once they know. */
export function raiseNoSpace(server: ServerState, request: number, host: ServerHost): void {
  const id = server.nextId()
  const alarm = { action: 'ACTIVATE', memberId: server.options.id, alarm: 'NOSPACE' } as const
  const data = encodeInternalRaftRequest(internalRaftRequest(id, { alarm }))
  submit(server, { id, data }, { kind: 'no-space', request }, host)
}
