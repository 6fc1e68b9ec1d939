import type { EntryReplicationStatus } from '../../../model/claims/claim.ts'
import {
  b,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type StateClaimTemplate,
} from '../../text-part.ts'
import { pluralize, memberListParts, termPart } from '../phrases.ts'

/** Describes whether a log entry is committed, on how many disks it is stored and what it still needs. */
export const entryStatusCaption: StateClaimTemplate<EntryReplicationStatus> = formatEntryStatus

function formatEntryStatus(s: BrandedCaptionData<EntryReplicationStatus>): readonly RichTextPart[] {
  const disks = formatDiskCount(s)
  const leader = s.leader === null ? p`` : memberTextPart(s.leader)
  const other = s.other?.leader == null ? p`another leader` : memberTextPart(s.other.leader)
  const otherTerm = s.other === null ? p`` : termPart(s.other.term)
  switch (s.fate) {
    case 'committed':
      return p`${b`Committed`}: ${disks}; ${s.applied.length === 0 ? 'no running member has applied it' : p`applied on ${memberListParts(s.applied)}`}.`
    case 'superseded':
      return p`${b`Struck out`}: ${otherTerm} has committed another entry here, made by ${other}. It is still ${disks}, until they hear of it.`
    case 'lost':
      return p`${b`Committed, and lost`}: ${other} leads ${otherTerm} and has committed without it. It is still ${disks}.`
    case 'counting':
      if (s.joint !== null)
        return p`${b`Not committed`}: ${disks}; the majorities are ${s.joint.now.quorum} and ${s.joint.old.quorum}.`
      return s.reachable < s.quorum
        ? p`${b`Not committed`}: ${disks}, and ${leader} reaches only ${s.reachable} of the ${s.quorum} it needs, so here it cannot commit.`
        : p`${b`Not committed`}: ${disks}, and ${s.shortfall} more ${pluralize(s.shortfall, 'disk makes', 'disks make')} the quorum of ${s.quorum}.`
    case 'awaiting-acks':
      return s.joint === null
        ? p`${b`Not committed`}: ${disks}, but ${leader} has heard of ${s.counted.length}, and it needs ${s.quorum}.`
        : p`${b`Not committed`}: ${disks}, but ${leader} has not heard of both majorities.`
    case 'match-beyond-log':
      return p`${b`Not committed`}: ${disks}, but ${leader} gets confirmations of entries that its own log does not have.`
    case 'old-term':
      return p`${b`Not committed`}: ${disks}, but ${leader} leads ${termPart(s.leaderTerm)} and may count only entries of its own term (§5.4.2).`
    case 'contested':
      return p`${b`Not committed`}: ${disks}, and ${other} leads ${otherTerm} without it.`
    case 'leaderless':
      return p`${b`Not committed`}: ${disks}, and no leader has it to count its copies.`
  }
}

function formatDiskCount({
  holders,
  voters,
  joint,
}: BrandedCaptionData<EntryReplicationStatus>): readonly RichTextPart[] {
  return joint === null
    ? p`on ${holders.length} ${pluralize(holders.length, 'disk', 'disks')} of ${voters}`
    : p`on ${joint.now.held} of ${joint.now.voters} incoming and ${joint.old.held} of ${joint.old.voters} outgoing disks`
}
