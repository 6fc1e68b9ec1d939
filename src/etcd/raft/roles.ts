import type { CampaignTrigger, RaftRole, RoleChangeReason, StepDownReason } from '../../model/raft-state.ts'
import { assert } from '../../base/assert.ts'
import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Entry } from '../pb/raftpb.ts'
import type { Raft } from './raft.ts'
import { createReadOnlyQueue } from './read-only.ts'
import { appendEntry } from './replicate.ts'

/** Transitions between follower, pre-candidate, candidate and leader (Raft paper §5.1, figure 4). */

/** Makes the node a follower in `term`. `reason` is null only for a node that is a follower already. */
export function becomeFollower(r: Raft, term: number, lead: Id64, reason: StepDownReason<Id64> | null): void {
  // A message from the new leader always restarts the timer.
  reset(r, term, reason, reason?.why === 'higher-term' && lead === ID_NONE && keepsTimerOnHigherTerm(r))
  r.lead = lead
  changeRole(r, 'follower', reason)
  r.journal.info(`${r.name} became follower at term ${r.term}`)
}

/** Returns whether the node's election timer runs on when it adopts a higher term. A leader has none to keep. */
export function keepsTimerOnHigherTerm(r: Raft): boolean {
  return r.settings.keepTimerOnHigherTerm && r.role !== 'leader'
}

export function becomeCandidate(r: Raft, why: CampaignTrigger): void {
  assert(r.role !== 'leader', 'invalid transition [leader -> candidate]')
  reset(r, r.term + 1, null)
  r.vote = r.id
  changeRole(r, 'candidate', { why })
  r.journal.info(`${r.name} became candidate at term ${r.term}`)
}

/** Makes the node a pre-candidate, which checks whether it could win without changing its term or vote. */
export function becomePreCandidate(r: Raft, why: CampaignTrigger): void {
  assert(r.role !== 'leader', 'invalid transition [leader -> pre-candidate]')
  r.trk.resetVotes()
  r.lead = ID_NONE
  changeRole(r, 'pre-candidate', { why })
  r.journal.info(`${r.name} became pre-candidate at term ${r.term}`)
}

export function becomeLeader(r: Raft): void {
  assert(r.role !== 'follower', 'invalid transition [follower -> leader]')
  reset(r, r.term, null)
  r.lead = r.id
  changeRole(r, 'leader', { why: 'election-won' })
  const pr = r.trk.progress.get(r.id)
  assert(pr !== undefined, 'only a member becomes the leader')
  pr.becomeReplicate()
  pr.recentActive = true
  // The unapplied entries may contain a conf change, so conservatively assume that the last one is.
  r.pendingConfIndex = r.log.lastIndex()
  appendNoOp(r)
  r.journal.info(`${r.name} became leader at term ${r.term}`)
}

/** Appends the new leader's empty entry, whose commit also commits all earlier entries (Raft paper §8). */
function appendNoOp(r: Raft): void {
  if (r.settings.off.noOp) return
  const empty: Entry = { type: 'EntryNormal', term: 0, index: 0, data: null }
  const appended = appendEntry(r, [empty])
  assert(appended, 'empty entry was dropped')
}

function reset(r: Raft, term: number, reason: StepDownReason<Id64> | null, keepsTimer = false): void {
  if (r.term !== term) {
    const cause =
      reason?.why === 'higher-term' ? { by: reason.by, message: reason.message } : { by: null, message: null }
    r.journal.emit({ kind: 'term', from: r.term, to: term, ...cause })
    r.term = term
    r.vote = ID_NONE
  }
  r.lead = ID_NONE
  if (!keepsTimer) {
    r.electionElapsed = 0
    r.resetRandomizedElectionTimeout()
  }
  r.heartbeatElapsed = 0
  r.abortLeaderTransfer()
  r.trk.resetVotes()
  r.trk.resetProgress(r.id, r.log.lastIndex())
  r.pendingConfIndex = 0
  r.uncommittedSize = 0
  r.readOnly = createReadOnlyQueue(r.settings.release)
}

function changeRole(r: Raft, to: RaftRole, reason: RoleChangeReason<Id64> | null): void {
  const from = r.role
  r.role = to
  if (from === to) return
  assert(reason !== null, 'every change of role has a reason')
  r.journal.emit({
    kind: 'role',
    from,
    to,
    term: r.term,
    lead: r.lead === ID_NONE ? null : r.lead,
    ...reason,
  })
}
