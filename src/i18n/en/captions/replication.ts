import type { EntrySummary } from '../../../model/events/entry-summary.ts'
import type { TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  codeTextPart,
  memberTextPart,
  p,
  type BrandedCaptionData,
  type RichTextPart,
  type EventCaptionTable,
} from '../../text-part.ts'
import {
  pluralize,
  clientPossessive,
  formatEntryLabel,
  entryRangeParts,
  termPart,
  termListParts,
} from '../phrases.ts'
import { truncatedEntryTerms } from '../../captions/caption-data.ts'

export const replicationCaptions = {
  /** Only the leader's own appends get a caption. Followers' copies are visible in the log. */
  appended: (e) =>
    e.own && e.entries.length > 0
      ? p`${b`${memberTextPart(e.member)} replicates ${summarizeEntries(e.entries)} as ${pluralize(e.entries.length, 'entry', 'entries')} ${entryRangeParts(e.first, e.last, e.term)}.`} It sends AppendEntries to its followers. An entry commits once a majority has it on disk.`
      : null,
  truncated: (e) => {
    const one = e.from === e.last
    return p`${b`${memberTextPart(e.member)} truncates ${one ? 'entry' : 'entries'} ${formatTruncatedRange(e)} of ${termListParts(truncatedEntryTerms(e))}${formatLostWrite(e.entries)}.`} The leader’s log has ${one ? 'an entry' : 'entries'} of ${termPart(e.newTerm)} there instead.${formatWereCommitted(e)}`
  },
  'append-rejected': (e) =>
    e.hint.index === 0 && e.ownTerm === 0
      ? p`${b`${memberTextPart(e.member)} has to catch up from the beginning.`} Its log is empty, so it asks ${memberTextPart(e.leader)} for all entries.`
      : p`${b`${memberTextPart(e.member)} rejects ${memberTextPart(e.leader)}’s AppendEntries.`} ${e.ownTerm === 0 ? p`Its log ends before entry ${e.prev.index}` : p`Its entry ${e.prev.index} is from ${termPart(e.ownTerm)}, not ${termPart(e.prev.term)}`}, so it asks the leader to back up${e.hint.index < e.prev.index ? p` to ${e.hint.index}` : ''}.`,
  'append-ignored': (e) =>
    p`${b`${memberTextPart(e.member)} already has ${e.first === e.last ? p`entry ${e.last}` : p`entries ${e.first} to ${e.last}`}, and keeps its log up to ${e.lastIndex}.`} A shorter AppendEntries truncates nothing. Only a conflicting entry does.`,
  /** Caption for a change in a follower's progress state (probe, replicate or snapshot). */
  progress: (e) => {
    const [leader, peer] = [memberTextPart(e.member), memberTextPart(e.peer)]
    if (e.before === null || e.before === e.state) return null
    switch (e.state) {
      case 'StateReplicate':
        return p`${b`${peer}’s log now matches the leader’s up to entry ${e.match}.`} From now on, ${leader} streams new entries to it.`
      case 'StateProbe':
        return p`${b`${leader} probes ${peer}’s log.`} It sends one AppendEntries at a time, from ${e.next}, until it finds where their logs match.`
      case 'StateSnapshot':
        return p`${b`${leader} must send ${peer} a snapshot.`} The entries that ${peer} needs are no longer in the log.`
    }
  },
  /** Only the leader's commit gets a caption. Followers learn of it from the next message. */
  committed: (e) => {
    if (!e.leads) return null
    const [entries, them] = e.from === e.to ? ['entry', 'it'] : ['entries', 'them']
    const stored =
      e.stored.length === 0
        ? p`A majority has`
        : p`${e.stored.length} of ${e.voters} ${pluralize(e.voters, 'voter', 'voters')} ${pluralize(e.stored.length, 'has', 'have')}`
    return p`${b`${memberTextPart(e.member)} commits ${entries} ${formatCommittedRange(e)}.`} ${stored} acknowledged ${them}.`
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
function formatWereCommitted({
  entries,
  from,
  last,
}: BrandedCaptionData<TraceEventOf<'truncated'>>): readonly RichTextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  const one = entries.length === 1
  // Nothing is known about entries that were appended before the retained trace.
  if (were === 0 && entries.length <= last - from) return []
  if (were === 0) return p` The truncated ${one ? 'entry was' : 'entries were'} not committed.`
  return p` ${b`${one ? 'It was' : were === entries.length ? 'They were' : 'Some were'} committed:`} acknowledged data is lost.`
}

/** Names the first client write among the truncated entries, such as `, c1’s a=1`. */
function formatLostWrite(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`, ${clientPossessive(first.asked.client)} ${codeTextPart(formatEntryLabel(first))}`
  return second === undefined ? whose : p`${whose} among them`
}

function summarizeEntries(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first] = entries
  if (first === undefined) return []
  const label = codeTextPart(formatEntryLabel(first))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
