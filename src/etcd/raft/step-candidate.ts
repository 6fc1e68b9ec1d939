import { ID_NONE } from '../../base/id64.ts'
import type { Message } from '../pb/raftpb.ts'
import { campaign, poll } from './campaign.ts'
import { handleAppendEntries, handleHeartbeat, handleSnapshot } from './handle-append.ts'
import type { Raft } from './raft.ts'
import { idToHex } from '../../base/id64.ts'
import { bcastAppend } from './replicate.ts'
import { reportWrongRole } from './report.ts'
import { becomeFollower, becomeLeader } from './roles.ts'

/** Handles a current-term message on a candidate or pre-candidate. */
export function stepCandidate(r: Raft, m: Message): null | 'ErrProposalDropped' {
  switch (m.type) {
    case 'MsgProp':
      r.journal.info(`${r.name} no leader at term ${r.term}; dropping proposal`)
      return 'ErrProposalDropped'
    case 'MsgApp':
      followSender(r, m)
      handleAppendEntries(r, m)
      return null
    case 'MsgHeartbeat':
      followSender(r, m)
      handleHeartbeat(r, m)
      return null
    case 'MsgSnap':
      followSender(r, m)
      handleSnapshot(r, m)
      return null
    case 'MsgVoteResp':
    case 'MsgPreVoteResp':
      // Ignore stale responses: MsgVoteResp on a pre-candidate, or MsgPreVoteResp on a candidate.
      if ((m.type === 'MsgPreVoteResp') === (r.role === 'pre-candidate')) countVote(r, m)
      else reportWrongRole(r, m)
      return null
    case 'MsgTimeoutNow':
      r.journal.debug(
        () =>
          `${r.name} [term ${r.term} state ${stateText(r)}] ignored MsgTimeoutNow from ${idToHex(m.from)}`,
      )
      reportWrongRole(r, m)
      return null
    default:
      reportWrongRole(r, m)
      return null
  }
}

function followSender(r: Raft, m: Message): void {
  becomeFollower(r, m.term, m.from, { why: 'leader-found', by: m.from })
}

function countVote(r: Raft, m: Message): void {
  const { result } = poll(r, m)
  if (result === 'VoteLost') {
    // Keep the current term, because the voters that rejected may be behind.
    becomeFollower(r, r.term, ID_NONE, { why: 'election-lost' })
  } else if (result === 'VoteWon') {
    if (r.role === 'pre-candidate') {
      campaign(r, 'election', 'pre-vote-won')
      return
    }
    becomeLeader(r)
    bcastAppend(r)
  }
}

function stateText(r: Raft): string {
  return r.role === 'pre-candidate' ? 'StatePreCandidate' : 'StateCandidate'
}
