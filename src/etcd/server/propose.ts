import { ID_NONE } from '../../base/id64.ts'
import type { RaftEvent } from '../raft/raft-event.ts'
import type { PendingProposal, Proposal } from './proposals.ts'
import { RPC_ERRORS } from './rpc/errors.ts'
import { errorResponse, type ServerHost } from './server-host.ts'
import type { ServerState } from './server-state.ts'

/** Registers a proposal as pending and proposes it to raft. */
export function submitProposal(
  server: ServerState,
  proposal: Proposal,
  pending: PendingProposal,
  host: ServerHost,
): void {
  server.pending.set(proposal.id, pending)
  proposeOrQueue(server, proposal, host)
}

/** Passes a pending proposal to raft, or queues it while no leader is known, as etcd's node does. */
export function proposeOrQueue(server: ServerState, proposal: Proposal, host: ServerHost): void {
  const { node, pending: all } = server
  const pending = all.get(proposal.id)
  if (pending === undefined) return
  const request = pending.kind === 'client' || pending.kind === 'no-space' ? pending.request : 0
  if (server.nodeLead === ID_NONE) {
    server.queuedProposals = [...server.queuedProposals, proposal]
    if (request > 0) host.event({ kind: 'proposed', request, outcome: 'waiting', index: 0 })
    return
  }
  const { data } = proposal
  const error = data instanceof Uint8Array ? node.propose(data) : node.proposeConfChange(data)
  const events = node.drainEvents()
  if (request > 0 && error === null) {
    const isLeader = server.nodeLead === server.options.id
    const index = isLeader ? firstAppendedIndex(events) : 0
    host.event({ kind: 'proposed', request, outcome: isLeader ? 'appended' : 'forwarded', index })
  }
  if (events.length > 0) host.raft(events)
  if (error === null) return
  all.delete(proposal.id)
  if (request > 0) host.respond(request, errorResponse(RPC_ERRORS.proposalDropped))
}

/** Proposes everything that was queued while no leader was known. */
export function flushQueuedProposals(server: ServerState, host: ServerHost): void {
  const { queuedProposals } = server
  server.queuedProposals = []
  for (const proposal of queuedProposals) proposeOrQueue(server, proposal, host)
}

/** Returns the first index that this node appended as leader in these events, or 0 if it appended nothing. */
function firstAppendedIndex(events: readonly RaftEvent[]): number {
  for (const event of events) if (event.kind === 'appended' && event.own) return event.first
  return 0
}
