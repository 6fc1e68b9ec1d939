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
      ? p`${b`${memberTextPart(e.member)} 追加条目 ${entryRangeParts(e.first, e.last, e.term)}`}（${termPart(e.term)}）：${summarizeEntries(e.entries)}。`
      : null,
  truncated: (e) =>
    p`${b`${memberTextPart(e.member)} 截掉${termListParts(truncatedEntryTerms(e))}的条目 ${formatTruncatedRange(e)}`}${formatLostWrite(e.entries)}：${termPart(e.newTerm)}的领导者在那里记的是别的。${formatWereCommitted(e.entries)}`,
  'append-refused': (e) =>
    p`${b`${memberTextPart(e.member)} 不收 ${memberTextPart(e.leader)} 发来的条目：`}${e.ownTerm === 0 ? p`它没有条目 ${e.prev.index}` : p`它的条目 ${e.prev.index} 是${termPart(e.ownTerm)}的，不是${termPart(e.prev.term)}的`}；它建议退到 ${e.hint.index} 再试。`,
  /** Caption for a change in a follower's progress state (probe, replicate or snapshot). */
  progress: (e) => {
    const [leader, peer] = [memberTextPart(e.member), memberTextPart(e.peer)]
    if (e.before === null || e.before === e.state) return null
    switch (e.state) {
      case 'StateReplicate':
        return p`${b`${leader} 向 ${peer} 复制：`}到 ${e.match} 为止它都有了，后面的不等确认就接着发。`
      case 'StateProbe':
        return p`${b`${leader} 探测 ${peer}：`}从 ${e.next} 起，一次只发一条消息，直到它确认自己有到哪里。`
      case 'StateSnapshot':
        return p`${b`${leader} 向 ${peer} 发快照：`}它缺的条目，日志里已经没有了。`
    }
  },
  /** Only the leader's commit gets a caption. Followers learn of it from the next message. */
  committed: (e) =>
    e.leads
      ? p`${b`条目 ${formatCommittedRange(e)} 已提交：`}${memberTextPart(e.member)} 得知过半的成员都存下了。`
      : null,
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

function formatWereCommitted(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  if (were === 0) return p`截掉的本来就没有提交。`
  return p`${b`${were === entries.length ? '截掉的已经提交过' : '截掉的里面有已经提交过的'}：`}承诺没有兑现。`
}

function formatLostWrite(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`${clientPossessive(first.asked.client)}${codeTextPart(formatEntryLabel(first))}`
  return second === undefined ? p`（${whose}）` : p`（其中有 ${whose}）`
}

/** Shorter commit caption for use after the first few commits: `n1, n3 stored 22: 3 of 5, committed`. */
export const shortCommitCaption: EventCaptionTemplate<'committed'> = (e) =>
  e.stored.length < 2
    ? null
    : p`${b`${memberListParts(followersThatStoredEntry(e))} 也存下了条目 ${formatCommittedRange(e)}。`}一共 ${e.voters} 台，已有 ${e.stored.length} 台，所以提交了。`

function summarizeEntries(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first] = entries
  if (first === undefined) return []
  const label = codeTextPart(formatEntryLabel(first))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
