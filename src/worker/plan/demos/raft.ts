import type { DemoId } from '../../../model/steps/demos.ts'
import { requireTwoVoters } from '../raft-moves.ts'
import type { DemoScript } from '../rehearsal.ts'
import { showCommit, showMinority } from './commit.ts'
import { showElection, showSplitVote } from './election.ts'
import { showHeartbeats, showLostHeartbeats } from './heartbeats.ts'
import { showGrantedVote, showRejectedVote } from './rejected-vote.ts'

export const RAFT_DEMOS: Readonly<Record<DemoId<'raft'>, DemoScript>> = {
  heartbeats: {
    parts: ['timers', 'timer-resets', 'cuts'],
    obstacle: requireTwoVoters,
    attempt: showHeartbeats,
    whatIf: showLostHeartbeats,
  },
  election: {
    parts: ['timers', 'votes'],
    obstacle: requireTwoVoters,
    attempt: showElection,
    whatIf: showSplitVote,
  },
  'rejected-vote': {
    parts: ['log-ends', 'cuts'],
    obstacle: (from) =>
      from.sim.config.rulesOff.includes('stale-log-vote-check')
        ? { why: 'vote-check-off' }
        : requireTwoVoters(from),
    attempt: showRejectedVote,
    whatIf: showGrantedVote,
  },
  commit: {
    parts: ['log-ends', 'commit'],
    obstacle: requireTwoVoters,
    attempt: showCommit,
    whatIf: showMinority,
  },
}
