import { USER_CLIENT } from '../../../../model/input/client-name.ts'
import type { ClaimOf } from '../../../../model/claims/claim.ts'
import { b, memberPart, p, type FactTemplate } from '../../text-part.ts'
import {
  pluralize,
  clientPart,
  formatLocalizedDuration,
  memberListParts,
  entryRangeParts,
  termPart,
} from '../phrases.ts'

/** Lists the leader's matchIndex values and the index that a majority has reached. */
export const matchIndexFact: FactTemplate<ClaimOf<'reached'>> = (f) =>
  p`The logs reach, as ${memberPart(f.leader)} knows, ${f.logs.join(', ')}: the ${ordinal(f.position)} highest is ${f.to}.`

export const timerRestartedFact: FactTemplate<ClaimOf<'timer-restarted'>> = (f) =>
  p`${memberPart(f.member)} restarts its election timer all the same, because the request brought a higher term.`

export const uncommittedEntriesFact: FactTemplate<ClaimOf<'left-open'>> = (f) =>
  p`${f.from === f.to ? 'Its entry' : 'Its entries'} ${entryRangeParts(f.from, f.to, f.term)} ${f.from === f.to ? 'is' : 'are'} not committed: whoever leads next decides about ${f.from === f.to ? 'it' : 'them'}.`

export const clientWaitFact: FactTemplate<ClaimOf<'waited'>> = (f) =>
  p`${clientPart(f.client, true)} asked ${memberPart(f.to)} and ${f.client === USER_CLIENT ? 'have' : 'has'} waited ${formatLocalizedDuration(f.micros)}.`

export const runningVotersFact: FactTemplate<ClaimOf<'running'>> = (f) =>
  p`${f.running} of ${f.voters} ${pluralize(f.running, 'runs', 'run')}.`

export const transferProgressFact: FactTemplate<ClaimOf<'handover'>> = (f) =>
  p`${memberPart(f.to)} has ${f.match} of ${f.last} entries now.`

export const readAppliedIndexFact: FactTemplate<ClaimOf<'read-waits'>> = (f) =>
  p`It has applied ${f.applied}.`

export const blockedOnDiskFact: FactTemplate<ClaimOf<'loop-stuck'>> = (f) =>
  p`${memberPart(f.member)} is waiting for its disk, and counts no ticks meanwhile, however long that takes.`

export const deposedLeaderFact: FactTemplate<ClaimOf<'replaced'>> = (f) =>
  p`But ${memberPart(f.by)} leads ${termPart(f.term)} by now. ${memberPart(f.member)} still believes that it leads, and sees no renewal that goes to ${memberPart(f.by)}.`

export const clockSkewFact: FactTemplate<ClaimOf<'own-clock'>> = (f) =>
  p`${memberPart(f.member)} counts by its own clock, which runs at ${f.percent} % of the true speed.`

export const forwardedProposalFact: FactTemplate<ClaimOf<'passed-on'>> = (f) =>
  f.to === null
    ? p`${memberPart(f.member)} had kept it, for it knew no leader to pass it on to.`
    : f.lost
      ? p`${memberPart(f.member)} had passed it on to ${memberPart(f.to)}. That message was lost, and nobody sends it again.`
      : p`${memberPart(f.member)} took ${memberPart(f.to)} for the leader, so it had to go there first.`

/** States whether a write was in no log, uncommitted or committed when its client stopped waiting. */
export const writeStatusFact: FactTemplate<ClaimOf<'write'>> = (f) => {
  switch (f.status) {
    case 'nowhere':
      return p`At that moment the write stood in no log.`
    case 'uncommitted':
      return p`At that moment the write stood as entry ${f.index} in the ${pluralize(f.members.length, 'log', 'logs')} of ${memberListParts(f.members)}, and was not committed.`
    case 'committed':
      return p`At that moment the write was committed, as entry ${f.index}; only the answer did not come.`
  }
}

/** Explains why a write was dropped before it reached any log. */
export const droppedWriteFact: FactTemplate<ClaimOf<'dropped-write'>> = (f) => {
  switch (f.why) {
    case 'handover':
      return p`${memberPart(f.member)} had dropped it, while it handed over to ${f.to === null ? 'another' : memberPart(f.to)}.`
    case 'no-leader':
      return p`${memberPart(f.member)} had dropped it, for it knew no leader to pass it on to.`
    case 'removed':
      return p`${memberPart(f.member)} had dropped it, for it was no member any more.`
  }
}

/** States the eventual outcome of a write that got no response: committed or truncated. */
export const writeOutcomeFact: FactTemplate<ClaimOf<'came'>> = (f) => {
  const leader = f.leader === null ? p`another leader` : memberPart(f.leader)
  if (f.outcome === 'committed')
    return f.revision === 0
      ? p`${b`What came of it:`} committed after all; it changed no key.`
      : p`${b`What came of it:`} committed after all, revision ${f.revision}.`
  return p`${b`What came of it:`} struck out by ${leader}’s ${termPart(f.leaderTerm)}, which has another entry at ${f.index}.`
}

function ordinal(n: number): string {
  return `${n}${n === 2 ? 'nd' : n === 3 ? 'rd' : n === 1 ? 'st' : 'th'}`
}
