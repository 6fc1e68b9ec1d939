import { checkQuorumChecker } from './check-quorum.ts'
import type { InvariantDefinition } from './checker.ts'
import { durabilityChecker } from './durability.ts'
import { electionSafetyChecker } from './election-safety.ts'
import { leaderAppendOnlyChecker } from './leader-append-only.ts'
import { leaderCompletenessChecker } from './leader-completeness.ts'
import { leaseTtlChecker } from './lease-ttl.ts'
import { linearizabilityChecker } from './linearizability.ts'
import { logMatchingChecker } from './log-matching.ts'
import { membersAgreeChecker } from './members-agree.ts'
import { noFatalExitChecker } from './no-fatal-exit.ts'
import { preVoteChecker } from './pre-vote.ts'
import { commitLivenessChecker } from './prompt-commit.ts'
import { revisionMonotonicityChecker } from './revision-monotonicity.ts'
import { stateMachineSafetyChecker } from './state-machine-safety.ts'
import { strictReconfigChecker } from './strict-reconfig.ts'
import { skipCheckerIfDisksTampered } from './trusted-disks.ts'
import { watchDeliveryChecker } from './watch-delivery.ts'

const INVARIANTS: readonly InvariantDefinition[] = [
  electionSafetyChecker,
  leaderAppendOnlyChecker,
  logMatchingChecker,
  leaderCompletenessChecker,
  stateMachineSafetyChecker,
  durabilityChecker,
  linearizabilityChecker,
  revisionMonotonicityChecker,
  membersAgreeChecker,
  watchDeliveryChecker,
  leaseTtlChecker,
  commitLivenessChecker,
  checkQuorumChecker,
  preVoteChecker,
  strictReconfigChecker,
  noFatalExitChecker,
]

/** All invariant checkers. Each is defined in its own file. */
export const INVARIANT_CHECKERS: readonly InvariantDefinition[] = INVARIANTS.map((kind) =>
  kind === membersAgreeChecker ? kind : skipCheckerIfDisksTampered(kind),
)
