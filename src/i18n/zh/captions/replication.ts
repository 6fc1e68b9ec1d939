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
import { clientPossessive, formatEntryLabel, entryRangeParts, termPart, termListParts } from '../phrases.ts'
import { truncatedEntryTerms } from '../../captions/caption-data.ts'

export const replicationCaptions = {
  /** Only the leader's own appends get a caption. Followers' copies are visible in the log. */
  appended: (e) =>
    e.own && e.entries.length > 0
      ? p`${b`${memberTextPart(e.member)} 把 ${summarizeEntries(e.entries)} 作为条目 ${entryRangeParts(e.first, e.last, e.term)} 复制出去。`}它向跟随者发送 AppendEntries。过半成员写入磁盘后，条目才会提交。`
      : null,
  truncated: (e) =>
    p`${b`${memberTextPart(e.member)} 截掉了${termListParts(truncatedEntryTerms(e))}的条目 ${formatTruncatedRange(e)}${formatLostWrite(e.entries)}。`}领导者的日志在那里是${termPart(e.newTerm)}的条目。${formatWereCommitted(e)}`,
  'append-rejected': (e) =>
    e.hint.index === 0 && e.ownTerm === 0
      ? p`${b`${memberTextPart(e.member)} 需要从头追赶。`}它的日志是空的，所以向 ${memberTextPart(e.leader)} 请求完整的日志。`
      : p`${b`${memberTextPart(e.member)} 拒绝了 ${memberTextPart(e.leader)} 的 AppendEntries。`}${e.ownTerm === 0 ? p`它的日志还没到条目 ${e.prev.index}` : p`它的条目 ${e.prev.index} 属于${termPart(e.ownTerm)}，而不是${termPart(e.prev.term)}`}，所以请领导者回退${e.hint.index < e.prev.index ? p`到 ${e.hint.index} ` : '后'}再试。`,
  'append-ignored': (e) =>
    p`${b`${memberTextPart(e.member)} 已有条目 ${e.first === e.last ? p`${e.last}` : p`${e.first} 到 ${e.last}`}，日志仍然到 ${e.lastIndex}。`}较短的 AppendEntries 不会截掉条目，有冲突才会。`,
  /** Caption for a change in a follower's progress state (probe, replicate or snapshot). */
  progress: (e) => {
    const [leader, peer] = [memberTextPart(e.member), memberTextPart(e.peer)]
    if (e.before === null || e.before === e.state) return null
    switch (e.state) {
      case 'StateReplicate':
        return p`${b`${peer} 的日志到条目 ${e.match} 为止已与领导者一致。`}此后 ${leader} 向它连续复制新条目。`
      case 'StateProbe':
        return p`${b`${leader} 探测 ${peer} 的日志。`}从 ${e.next} 起，一次只发一条 AppendEntries，直到找到日志一致的位置。`
      case 'StateSnapshot':
        return p`${b`${leader} 需要向 ${peer} 发送快照。`}${peer} 缺少的条目已经不在日志里了。`
    }
  },
  /** Only the leader's commit gets a caption. Followers learn of it from the next message. */
  committed: (e) =>
    e.leads
      ? p`${b`${memberTextPart(e.member)} 提交了条目 ${formatCommittedRange(e)}。`}${e.stored.length === 0 ? '过半成员' : p`${e.voters} 个投票成员中有 ${e.stored.length} 个`}已确认。`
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

function formatWereCommitted({
  entries,
  from,
  last,
}: BrandedCaptionData<TraceEventOf<'truncated'>>): readonly RichTextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  // Nothing is known about entries that were appended before the retained trace.
  if (were === 0 && entries.length <= last - from) return []
  if (were === 0) return p`被截掉的条目尚未提交。`
  return p`${b`${were === entries.length ? '截掉的已经提交过' : '截掉的里面有已经提交过的'}：`}已确认的数据丢失了。`
}

function formatLostWrite(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`${clientPossessive(first.asked.client)}${codeTextPart(formatEntryLabel(first))}`
  return second === undefined ? p`（${whose}）` : p`（其中有 ${whose}）`
}

function summarizeEntries(entries: BrandedCaptionData<readonly EntrySummary[]>): readonly RichTextPart[] {
  const [first] = entries
  if (first === undefined) return []
  const label = codeTextPart(formatEntryLabel(first))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
