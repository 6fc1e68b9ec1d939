import type { Claim } from '../../../src/model/claims/claim.ts'
import type { ClaimCheckers } from './check.ts'
import { clientCheckers } from './client-claims.ts'
import { storageCheckers } from './storage-claims.ts'
import { electionCheckers } from './election-claims.ts'
import { stateCheckers } from './state-claims.ts'
import { inputCheckers } from './input-claims.ts'
import { replicationCheckers } from './replication-claims.ts'
import { processCheckers } from './process-claims.ts'
import { membershipCheckers } from './membership-claims.ts'
import type { RunObservation } from './run-observer.ts'

const CHECKERS: ClaimCheckers & typeof stateCheckers = {
  ...electionCheckers,
  ...replicationCheckers,
  ...clientCheckers,
  ...processCheckers,
  ...membershipCheckers,
  ...storageCheckers,
  ...inputCheckers,
  ...stateCheckers,
}

export const CLAIM_KINDS = Object.keys(CHECKERS) as readonly Claim['kind'][]

/** Returns whether a claim is true of the simulation right after the step that it describes. */
export function verifyClaim(claim: Claim, seen: RunObservation): boolean {
  const check = CHECKERS[claim.kind] as (claim: Claim, seen: RunObservation) => boolean
  return check(claim, seen)
}
