import { ID_NONE } from '../../base/id64.ts'
import { type Message, createRaftMessage } from '../pb/raftpb.ts'
import type { Raft } from './raft.ts'
import { readRequestContext } from './pending-reads.ts'
import { bcastHeartbeatWithContext, committedEntryInCurrentTerm } from './replicate.ts'

/** ReadIndex: linearizable reads without a log entry (Raft thesis §6.4). */

/** Handles a MsgReadIndex on the leader, which determines the index at which the read is safe to serve. */
export function handleReadIndex(r: Raft, m: Message): void {
  const [[onlyVoter]] = r.trk.config.voters
  if (r.trk.isSingleton() && (onlyVoter === r.id || r.settings.removedLeaderSkipsReadQuorum)) {
    respondToReadIndex(r, m, r.log.committed)
    return
  }
  // A leader does not know the true commit index until it has committed an entry in its own term.
  if (!committedEntryInCurrentTerm(r)) {
    r.pendingReadIndexMessages.push(m)
    return
  }
  startRead(r, m)
}

/** Starts the reads that were postponed until the leader committed an entry in its term. */
export function releasePendingReadIndexMessages(r: Raft): void {
  if (r.pendingReadIndexMessages.length === 0) return
  if (!committedEntryInCurrentTerm(r)) {
    r.journal.error('pending MsgReadIndex should be released only after first commit in current term')
    return
  }
  const released = r.pendingReadIndexMessages
  r.pendingReadIndexMessages = []
  for (const m of released) startRead(r, m)
}

function startRead(r: Raft, m: Message): void {
  // Skip the heartbeat round if reads are lease-based or the confirmation rule is disabled.
  if (r.settings.readOnlyLeaseBased || r.settings.off.readIndexConfirmation) {
    respondToReadIndex(r, m, r.log.committed)
    return
  }
  bcastHeartbeatWithContext(r, r.readOnly.addRequest(r.log.committed, m, r.id))
}

/**
 * Records a heartbeat response for pending reads. A quorum of them proves that this node was still leader when the
 * reads arrived.
 */
export function handleReadIndexAck(r: Raft, m: Message): void {
  if (r.settings.readOnlyLeaseBased || m.context === null || m.context.length === 0) return
  for (const { req, index } of r.readOnly.recvAck(m.from, m.context, r.trk)) respondToReadIndex(r, req, index)
}

/** Delivers a read index, either locally or to the follower that forwarded the request. */
function respondToReadIndex(r: Raft, req: Message, index: number): void {
  if (req.from === ID_NONE || req.from === r.id) {
    r.readStates.push({ index, requestCtx: readRequestContext(req) })
    return
  }
  r.send(createRaftMessage('MsgReadIndexResp', { to: req.from, index, entries: req.entries }))
}
