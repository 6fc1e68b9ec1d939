import { ID_NONE } from '../../base/id64.ts'
import type { RaftEvent } from '../raft/raft-event.ts'
import type { PendingProposal, WaitingProposal } from './proposals.ts'
import { failure, type ServerHost } from './server-host.ts'
import type { ServerState } from './server-state.ts'

/** Proposes for somebody who waits. */
export function submit(
  server: ServerState,
  proposal: WaitingProposal,
  pending: PendingProposal,
  host: ServerHost,
): void {
  server.pending.set(proposal.id, pending)
  propose(server, proposal, host)
}

/** Hands a proposal to raft, or keeps it while no leader is known, as etcd's node does. */
export function propose(server: ServerState, proposal: WaitingProposal, host: ServerHost): void {
  const { node, pending: all } = server
  const pending = all.get(proposal.id)
  if (pending === undefined) return
  const request = pending.kind === 'client' || pending.kind === 'no-space' ? pending.request : 0
  if (server.nodeLead === ID_NONE) {
    server.waiting = [...server.waiting, proposal]
    if (request > 0) host.event({ kind: 'proposed', request, outcome: 'waiting', index: 0 })
    return
  }
  const { data } = proposal
  const refused = data instanceof Uint8Array ? node.propose(data) : node.proposeConfChange(data)
  const events = node.drainEvents()
  if (request > 0 && refused === null) {
    const own = server.nodeLead === server.options.id
    const index = own ? appendedFirst(events) : 0
    host.event({ kind: 'proposed', request, outcome: own ? 'appended' : 'forwarded', index })
  }
  if (events.length > 0) host.raft(events)
  if (refused === null) return
  all.delete(proposal.id)
  if (request > 0) host.answer(request, failure('rpc error: code = Unknown desc = raft proposal dropped'))
}

/** A leader is known: what waited for one is proposed. */
export function proposeWaiting(server: ServerState, host: ServerHost): void {
  const { waiting } = server
  server.waiting = []
  for (const proposal of waiting) propose(server, proposal, host)
}

/** Index at which a leader appended for itself; 0 when it did not. */
function appendedFirst(events: readonly RaftEvent[]): number {
  for (const event of events) if (event.kind === 'appended' && event.own) return event.first
  return 0
}
