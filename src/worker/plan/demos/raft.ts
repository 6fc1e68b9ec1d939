import type { DemoId } from '../../../model/steps/demos.ts'
import { requireTwoVoters } from '../raft-moves.ts'
import type { DemoScript } from '../script.ts'
import { showCommit, showMinority } from './commit.ts'
import { showElection, showSplitVote } from './election.ts'
import { showHeartbeats, showLostHeartbeats } from './heartbeats.ts'
import { showGrantedVote, showRejectedVote } from './rejected-vote.ts'

export const RAFT_DEMOS: Readonly<Record<DemoId<'raft'>, DemoScript>> = {
  heartbeats: { obstacle: requireTwoVoters, attempt: showHeartbeats, whatIf: showLostHeartbeats },
  election: { obstacle: requireTwoVoters, attempt: showElection, whatIf: showSplitVote },
  'rejected-vote': {
    obstacle: (from) =>
      from.sim.config.rulesOff.includes('stale-log-vote-check')
        ? { why: 'vote-check-off' }
        : requireTwoVoters(from),
    attempt: showRejectedVote,
    whatIf: showGrantedVote,
  },
  commit: { obstacle: requireTwoVoters, attempt: showCommit, whatIf: showMinority },
}
