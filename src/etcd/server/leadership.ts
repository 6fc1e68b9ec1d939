import { idToHex, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Ready } from '../raft/raw-node.ts'
import type { RaftEvent } from '../raft/raft-event.ts'
import { setLessorPrimary } from './rpc/lease-clock.ts'
import { flushQueuedProposals } from './propose.ts'
import { scheduleVersionCheck, VERSION_MONITOR_INTERVAL_MICROS } from './publish.ts'
import { failReadsOnLeaderChange, retryReadIndex } from './rpc/read-index.ts'
import { retryLeaseRequests } from './rpc/forward-to-leader.ts'
import { completeLeaderMoves } from './rpc/move-leader.ts'
import { updateWatchNoLeaderTimer } from './rpc/watch-notifications.ts'
import type { ServerHost } from './server-host.ts'
import type { ServerState } from './server-state.ts'

/** Forwards raft's pending events to the host, and reacts to a panic or a leader change as etcd's node layer does. */
export function flushRaftEvents(server: ServerState, host: ServerHost): void {
  const events = server.node.drainEvents()
  if (events.length === 0) return
  host.raft(events)
  let lead: Id64 | null = null
  let term = 0
  for (const event of events) {
    if (event.kind === 'panic') return server.exitFatally(`panic: ${event.text}`, host)
    if (event.kind !== 'lead') continue
    lead = event.lead ?? ID_NONE
    term = event.term
  }
  if (lead !== null && lead !== server.nodeLead) handleNodeLeaderChange(server, lead, term, host)
}

/** Records that raft has a new leader, or none, and resumes the proposals that were waiting for one. */
function handleNodeLeaderChange(server: ServerState, lead: Id64, term: number, host: ServerHost): void {
  host.raft([leaderChangeLine(server.options.id, server.nodeLead, lead, term)])
  server.nodeLead = lead
  if (lead !== ID_NONE) flushQueuedProposals(server, host)
}

/**
 * Updates the server's view of the leader and commit index from a Ready (etcd's `updateLead` and
 * `updateCommittedIndex`).
 */
export function updateLeaderAndCommit(
  server: ServerState,
  { softState, committedEntries, snapshot }: Ready,
  host: ServerHost,
): void {
  const reached = committedEntries.at(-1)?.index ?? snapshot?.metadata.index ?? 0
  server.committed = Math.max(server.committed, reached)
  if (softState === null) return
  server.heartbeats.clear()
  if (softState.lead === server.lead) return
  const wasLeader = server.isLeader
  server.lead = softState.lead
  if (server.isLeader) server.leaderElectedAt = host.now
  if (wasLeader !== server.isLeader) updateLeaderDuties(server, host)
  updateWatchNoLeaderTimer(server, host)
  if (server.lead === ID_NONE) return
  failReadsOnLeaderChange(server, host)
  completeLeaderMoves(server, host)
}

/** Starts or stops the work that the server does only while it considers itself the leader. */
function updateLeaderDuties(server: ServerState, host: ServerHost): void {
  if (server.isLeader) return host.setTimer(host.now + VERSION_MONITOR_INTERVAL_MICROS, 'monitor-versions')
  setLessorPrimary(server, false, host)
  host.clearTimer('monitor-versions')
}

/**
 * Runs when a new leader's empty entry is applied: retries reads and, on the leader, starts lease expiry and decides
 * the cluster version.
 */
export function onLeaderNoOpApplied(server: ServerState, host: ServerHost): void {
  retryReadIndex(server, host)
  if (server.isLeader) {
    setLessorPrimary(server, true, host)
    retryLeaseRequests(server, host)
  }
  scheduleVersionCheck(server, host)
}

/** Builds the `raft.node` log line for electing, changing or losing a leader. */
function leaderChangeLine(self: Id64, before: Id64, lead: Id64, term: number): RaftEvent {
  const change =
    lead === ID_NONE
      ? `lost leader ${idToHex(before)}`
      : before === ID_NONE
        ? `elected leader ${idToHex(lead)}`
        : `changed leader from ${idToHex(before)} to ${idToHex(lead)}`
  return { kind: 'log-line', level: 'INFO', text: `raft.node: ${idToHex(self)} ${change} at term ${term}` }
}
