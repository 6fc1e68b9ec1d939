import type { Claim } from '../../../src/model/claims/claim.ts'
import type { Holds } from './check.ts'
import { ofClients } from './of-clients.ts'
import { ofDisks } from './of-disks.ts'
import { ofElections } from './of-elections.ts'
import { ofFacts } from './of-facts.ts'
import { ofInputs } from './of-inputs.ts'
import { ofLogs } from './of-logs.ts'
import { ofMachines } from './of-machines.ts'
import { ofMembers } from './of-members.ts'
import type { Seen } from './witness.ts'

const HOLDS: Holds & typeof ofFacts = {
  ...ofElections,
  ...ofLogs,
  ...ofClients,
  ...ofMachines,
  ...ofMembers,
  ...ofDisks,
  ...ofInputs,
  ...ofFacts,
}

export const CLAIM_KINDS = Object.keys(HOLDS) as readonly Claim['kind'][]

/** Whether a claim is true of the run, as it is right after the step that the claim is about. */
export function holds(claim: Claim, seen: Seen): boolean {
  const check = HOLDS[claim.kind] as (claim: Claim, seen: Seen) => boolean
  return check(claim, seen)
}
