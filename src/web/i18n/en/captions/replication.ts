import type { EntrySummary, TraceEventOf } from '../../../../model/events/trace.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTemplate,
  type EventCaptionTable,
} from '../../text-part.ts'
import {
  pluralize,
  clientPossessive,
  formatEntryLabel,
  memberListParts,
  entryRangeParts,
  termPart,
  termListParts,
} from '../phrases.ts'
import { truncatedEntryTerms, followersThatStoredEntry } from '../../captions/caption-data.ts'

export const replicationCaptions = {
  /** Only the leader's own appends get a caption. Followers' copies are visible in the log. */
  appended: (e) =>
    e.own && e.entries.length > 0
      ? p`${b`${memberTextPart(e.member)} appends ${pluralize(e.entries.length, 'entry', 'entries')} ${entryRangeParts(e.first, e.last, e.term)}`} in ${termPart(e.term)}: ${summarizeEntries(e.entries)}.`
      : null,
  truncated: (e) => {
    const one = e.from === e.last
    return p`${b`${memberTextPart(e.member)} strikes ${one ? 'entry' : 'entries'} ${formatTruncatedRange(e)} of ${termListParts(truncatedEntryTerms(e))}`}${formatLostWrite(e.entries)}: the leader of ${termPart(e.newTerm)} has ${one ? 'another entry' : 'other entries'} there. ${formatWereCommitted(e.entries)}`
  },
  'append-refused': (e) =>
    p`${b`${memberTextPart(e.member)} refuses ${memberTextPart(e.leader)}’s entries:`} ${e.ownTerm === 0 ? p`it has no entry ${e.prev.index}` : p`its entry ${e.prev.index} is of ${termPart(e.ownTerm)}, not of ${termPart(e.prev.term)}`}; it hints at ${e.hint.index}.`,
  /** Caption for a change in a follower's progress state (probe, replicate or snapshot). */
  progress: (e) => {
    const [leader, peer] = [memberTextPart(e.member), memberTextPart(e.peer)]
    if (e.before === null || e.before === e.state) return null
    switch (e.state) {
      case 'StateReplicate':
        return p`${b`${leader} replicates to ${peer}:`} it has everything up to ${e.match}, so entries leave without waiting for answers.`
      case 'StateProbe':
        return p`${b`${leader} probes ${peer}:`} one append at a time, from ${e.next}, until an answer says what it has.`
      case 'StateSnapshot':
        return p`${b`${leader} sends ${peer} a snapshot:`} the entries that it lacks are no longer in the log.`
    }
  },
  /** Only the leader's commit gets a caption. Followers learn of it from the next message. */
  committed: (e) => {
    const one = e.from === e.to
    return e.leads
      ? p`${b`${one ? 'Entry' : 'Entries'} ${formatCommittedRange(e)} ${one ? 'is' : 'are'} committed:`} ${memberTextPart(e.member)} knows that a majority has stored ${one ? 'it' : 'them'}.`
      : null
  },
} satisfies EventCaptionTable

/** Formats a range of truncated entries, such as `19 to 22`, with each end tagged with its own term. */
export function formatTruncatedRange(
  e: BrandedCaptionData<TraceEventOf<'truncated'>>,
): readonly RichTextPart[] {
  return entryRangeParts(e.from, e.last, e.oldTerm, truncatedEntryTerms(e).at(-1))
}

/**
 * Formats a range of committed entries, such as `19 to 22`. The ends can differ in term, since a leader also commits
 * earlier leaders' entries.
 */
export function formatCommittedRange(
  e: BrandedCaptionData<TraceEventOf<'committed'>>,
): readonly RichTextPart[] {
  const termOf = (index: number): BrandedCaptionData<number> =>
    e.runs.findLast((run) => run.index <= index)?.term ?? e.term
  return entryRangeParts(e.from, e.to, termOf(e.from), termOf(e.to))
}

/**
 * States whether the truncated entries were committed, which is only possible with a safety rule off or a damaged disk.
 */
function formatWereCommitted(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  const one = entries.length === 1
  if (were === 0) return p`${one ? 'It was' : 'They were'} not committed.`
  return p`${b`${one ? 'It was' : were === entries.length ? 'They were' : 'Some were'} committed:`} acknowledged data is lost.`
}

/** Names the first client write among the truncated entries, such as `, c1’s a=1`. */
function formatLostWrite(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`, ${clientPossessive(first.asked.client)} ${codeTextPart(formatEntryLabel(first))}`
  return second === undefined ? whose : p`${whose} among them`
}

/** Shorter commit caption for use after the first few commits: `n1, n3 stored 22: 3 of 5, committed`. */
export const shortCommitCaption: EventCaptionTemplate<'committed'> = (e) =>
  e.stored.length < 2
    ? null
    : p`${b`${memberListParts(followersThatStoredEntry(e))} stored ${formatCommittedRange(e)}:`} ${e.stored.length} of ${e.voters}, committed.`

function summarizeEntries(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first] = entries
  if (first === undefined) return []
  const label = codeTextPart(formatEntryLabel(first))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
