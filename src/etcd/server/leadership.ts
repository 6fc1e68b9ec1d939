import { hexOf, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Ready } from '../raft/raw-node.ts'
import type { RaftEvent } from '../raft/raft-event.ts'
import { leaseLeader } from './rpc/lease-clock.ts'
import { proposeWaiting } from './propose.ts'
import { decideVersionSoon, MONITOR_VERSION_MICROS } from './publish.ts'
import { askAgain, askAnew } from './rpc/read-index.ts'
import { retryLeases } from './rpc/relay.ts'
import { leaderMoved } from './rpc/move-leader.ts'
import { watchLeader } from './rpc/watch-turns.ts'
import type { ServerHost } from './server-host.ts'
import type { ServerState } from './server-state.ts'

/** Tells what happened in raft, and what the node layer makes of a new leader. */
export function tellRaftEvents(server: ServerState, host: ServerHost): void {
  const events = server.node.drainEvents()
  if (events.length === 0) return
  host.raft(events)
  let lead: Id64 | null = null
  let term = 0
  for (const event of events) {
    if (event.kind === 'panic') return server.die(`panic: ${event.text}`, host)
    if (event.kind !== 'lead') continue
    lead = event.lead ?? ID_NONE
    term = event.term
  }
  if (lead !== null && lead !== server.nodeLead) noteLead(server, lead, term, host)
}

/** Raft knows another leader, or none: what waited for a leader below the server goes on. */
function noteLead(server: ServerState, lead: Id64, term: number, host: ServerHost): void {
  host.raft([leadLine(server.options.id, server.nodeLead, lead, term)])
  server.nodeLead = lead
  if (lead === ID_NONE) return
  proposeWaiting(server, host)
  askAnew(server, host)
}

/** The loop has taken a Ready: from now on the server believes what it says (etcd's `updateLead`, `updateCommittedIndex`). */
export function believe(
  server: ServerState,
  { softState, committedEntries, snapshot }: Ready,
  host: ServerHost,
): void {
  const reached = committedEntries.at(-1)?.index ?? snapshot?.metadata.index ?? 0
  server.committed = Math.max(server.committed, reached)
  if (softState === null) return
  server.heartbeats.clear()
  if (softState.lead === server.lead) return
  const led = server.isLeader
  server.lead = softState.lead
  host.event({ kind: 'believed', lead: server.lead })
  if (led !== server.isLeader) leadOrFollow(server, host)
  watchLeader(server, host)
  if (server.lead !== ID_NONE) leaderMoved(server, host)
}

/** What a server does only while it believes that it leads. */
function leadOrFollow(server: ServerState, host: ServerHost): void {
  if (server.isLeader) return host.wake(host.now + MONITOR_VERSION_MICROS, 'monitor-versions')
  leaseLeader(server, false, host)
  host.unwake('monitor-versions')
}

/** The leader's no-op was applied: etcd then decides the cluster's version at once. */
export function leaderReady(server: ServerState, host: ServerHost): void {
  askAgain(server, host)
  if (server.isLeader) {
    leaseLeader(server, true, host)
    retryLeases(server, host)
  }
  decideVersionSoon(server, host)
}

/** What raft's node layer logs when it learns of another leader, or of none. */
function leadLine(self: Id64, before: Id64, lead: Id64, term: number): RaftEvent {
  const what =
    lead === ID_NONE
      ? `lost leader ${hexOf(before)}`
      : before === ID_NONE
        ? `elected leader ${hexOf(lead)}`
        : `changed leader from ${hexOf(before)} to ${hexOf(lead)}`
  return { kind: 'log-line', level: 'INFO', text: `raft.node: ${hexOf(self)} ${what} at term ${term}` }
}
