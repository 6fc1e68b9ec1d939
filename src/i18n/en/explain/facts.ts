import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { ClaimOfKind } from '../../../model/claims/claim.ts'
import { b, memberTextPart, p, type StateClaimTemplate } from '../../text-part.ts'
import {
  pluralize,
  clientPart,
  formatLocalizedDuration,
  memberListParts,
  entryRangeParts,
  termPart,
} from '../phrases.ts'

/** Lists the leader's matchIndex values and the index that a majority has reached. */
export const matchIndexFact: StateClaimTemplate<ClaimOfKind<'reached'>> = (f) =>
  p`${memberTextPart(f.leader)}’s matchIndex values are ${f.logs.join(', ')}: the ${ordinal(f.position)} highest is ${f.to}.`

export const timerRestartedFact: StateClaimTemplate<ClaimOfKind<'timer-restarted'>> = (f) =>
  p`${memberTextPart(f.member)} restarts its election timer anyway, because the request carried a higher term.`

export const uncommittedEntriesFact: StateClaimTemplate<ClaimOfKind<'uncommitted-entries'>> = (f) =>
  p`${f.from === f.to ? 'Its entry' : 'Its entries'} ${entryRangeParts(f.from, f.to, f.term)} ${f.from === f.to ? 'is' : 'are'} not committed: the next leader decides what happens to ${f.from === f.to ? 'it' : 'them'}.`

export const clientWaitFact: StateClaimTemplate<ClaimOfKind<'waited'>> = (f) =>
  p`${clientPart(f.client, true)} asked ${memberTextPart(f.to)} and ${f.client === USER_CLIENT_NAME ? 'have' : 'has'} waited ${formatLocalizedDuration(f.micros)}.`

export const runningVotersFact: StateClaimTemplate<ClaimOfKind<'running'>> = (f) =>
  p`${f.running} of ${f.voters} ${pluralize(f.running, 'is running', 'are running')}.`

export const transferProgressFact: StateClaimTemplate<ClaimOfKind<'handover'>> = (f) =>
  p`${memberTextPart(f.to)} has ${f.match} of ${f.last} entries now.`

export const readAppliedIndexFact: StateClaimTemplate<ClaimOfKind<'read-waits'>> = (f) =>
  p`It has applied ${f.applied}.`

export const blockedOnDiskFact: StateClaimTemplate<ClaimOfKind<'blocked-on-disk'>> = (f) =>
  p`${memberTextPart(f.member)} is waiting for its disk, and its timers do not tick until the disk responds.`

export const deposedLeaderFact: StateClaimTemplate<ClaimOfKind<'replaced'>> = (f) =>
  p`But ${memberTextPart(f.by)} leads ${termPart(f.term)} now. ${memberTextPart(f.member)} still thinks it is the leader, and does not see the renewals sent to ${memberTextPart(f.by)}.`

export const clockSkewFact: StateClaimTemplate<ClaimOfKind<'clock-skew'>> = (f) =>
  p`${memberTextPart(f.member)} uses its own clock, which runs at ${f.percent}% of real speed.`

export const forwardedProposalFact: StateClaimTemplate<ClaimOfKind<'forwarded-write'>> = (f) =>
  f.to === null
    ? p`${memberTextPart(f.member)} had held it, because it had no leader to forward it to.`
    : f.lost
      ? p`${memberTextPart(f.member)} had forwarded it to ${memberTextPart(f.to)}. That message was lost, and it is not retried.`
      : p`${memberTextPart(f.member)} thought ${memberTextPart(f.to)} was the leader, so the write had to go there first.`

/** States whether a write was in no log, uncommitted or committed when its client stopped waiting. */
export const writeStatusFact: StateClaimTemplate<ClaimOfKind<'write'>> = (f) => {
  switch (f.status) {
    case 'nowhere':
      return p`At that moment the write was not in any log.`
    case 'uncommitted':
      return p`At that moment the write was entry ${f.index} in the ${pluralize(f.members.length, 'log', 'logs')} of ${memberListParts(f.members)}, and was not committed.`
    case 'committed':
      return p`At that moment the write was committed, as entry ${f.index}; only the response did not arrive.`
  }
}

/** Explains why a write was dropped before it reached any log. */
export const droppedWriteFact: StateClaimTemplate<ClaimOfKind<'dropped-write'>> = (f) => {
  switch (f.why) {
    case 'handover':
      return p`${memberTextPart(f.member)} had dropped it while transferring leadership to ${f.to === null ? 'another member' : memberTextPart(f.to)}.`
    case 'no-leader':
      return p`${memberTextPart(f.member)} had dropped it, because it had no leader to forward it to.`
    case 'removed':
      return p`${memberTextPart(f.member)} had dropped it, because it was no longer a member.`
  }
}

/** States the eventual outcome of a write that got no response: committed or truncated. */
export const writeOutcomeFact: StateClaimTemplate<ClaimOfKind<'write-outcome'>> = (f) => {
  const leader = f.leader === null ? p`another leader` : memberTextPart(f.leader)
  if (f.outcome === 'committed')
    return f.revision === 0
      ? p`${b`Outcome:`} committed after all; it changed no key.`
      : p`${b`Outcome:`} committed after all, revision ${f.revision}.`
  return p`${b`Outcome:`} overwritten by ${leader}’s ${termPart(f.leaderTerm)}, which has another entry at ${f.index}.`
}

function ordinal(n: number): string {
  return `${n}${n === 2 ? 'nd' : n === 3 ? 'rd' : n === 1 ? 'st' : 'th'}`
}
