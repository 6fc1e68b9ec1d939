import type { Lang } from '../../../base/lang.ts'
import type { EntrySummary, TraceEventOf } from '../../../model/events/trace.ts'
import {
  b,
  clientPossessive,
  pluralize,
  formatEntryLabel,
  codePart,
  memberPart,
  memberListParts,
  p,
  entryRangeParts,
  termPart,
  termListParts,
  type CaptionData,
  type TextPart,
  type EventCaptionTemplate,
  type EventCaptionTable,
  type CaptionString,
} from '../text-part.ts'

export const replicationCaptions = {
  /** Only the leader's own appends get a caption. Followers' copies are visible in the log. */
  appended: {
    en: (e) =>
      e.own && e.entries.length > 0
        ? p`${b`${memberPart(e.member)} appends ${pluralize(e.entries.length, 'entry', 'entries')} ${entryRangeParts(e.first, e.last, e.term, 'en')}`} in ${termPart(e.term, 'en')}: ${summarizeEntries(e.entries, 'en')}.`
        : null,
    zh: (e) =>
      e.own && e.entries.length > 0
        ? p`${b`${memberPart(e.member)} 追加条目 ${entryRangeParts(e.first, e.last, e.term, 'zh')}`}（${termPart(e.term, 'zh')}）：${summarizeEntries(e.entries, 'zh')}。`
        : null,
  },
  truncated: {
    en: (e) => {
      const one = e.from === e.last
      return p`${b`${memberPart(e.member)} strikes ${one ? 'entry' : 'entries'} ${formatTruncatedRange(e, 'en')} of ${termListParts(truncatedEntryTerms(e), 'en')}`}${lostEn(e.entries)}: the leader of ${termPart(e.newTerm, 'en')} has ${one ? 'another entry' : 'other entries'} there. ${committedEn(e.entries)}`
    },
    zh: (e) =>
      p`${b`${memberPart(e.member)} 截掉${termListParts(truncatedEntryTerms(e), 'zh')}的条目 ${formatTruncatedRange(e, 'zh')}`}${lostZh(e.entries)}：${termPart(e.newTerm, 'zh')}的领导者在那里记的是别的。${committedZh(e.entries)}`,
  },
  'append-refused': {
    en: (e) =>
      p`${b`${memberPart(e.member)} refuses ${memberPart(e.leader)}’s entries:`} ${e.ownTerm === 0 ? p`it has no entry ${e.prev.index}` : p`its entry ${e.prev.index} is of ${termPart(e.ownTerm, 'en')}, not of ${termPart(e.prev.term, 'en')}`}; it hints at ${e.hint.index}.`,
    zh: (e) =>
      p`${b`${memberPart(e.member)} 不收 ${memberPart(e.leader)} 发来的条目：`}${e.ownTerm === 0 ? p`它没有条目 ${e.prev.index}` : p`它的条目 ${e.prev.index} 是${termPart(e.ownTerm, 'zh')}的，不是${termPart(e.prev.term, 'zh')}的`}；它建议退到 ${e.hint.index} 再试。`,
  },
  /** Caption for a change in a follower's progress state (probe, replicate or snapshot). */
  progress: {
    en: (e) => {
      const [leader, peer] = [memberPart(e.member), memberPart(e.peer)]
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
    zh: (e) => {
      const [leader, peer] = [memberPart(e.member), memberPart(e.peer)]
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
  },
  /** Only the leader's commit gets a caption. Followers learn of it from the next message. */
  committed: {
    en: (e) => {
      const one = e.from === e.to
      return e.leads
        ? p`${b`${one ? 'Entry' : 'Entries'} ${formatCommittedRange(e, 'en')} ${one ? 'is' : 'are'} committed:`} ${memberPart(e.member)} knows that a majority has stored ${one ? 'it' : 'them'}.`
        : null
    },
    zh: (e) =>
      e.leads
        ? p`${b`条目 ${formatCommittedRange(e, 'zh')} 已提交：`}${memberPart(e.member)} 得知过半的成员都存下了。`
        : null,
  },
} satisfies EventCaptionTable

/** Formats a range of truncated entries, such as `19 to 22`, with each end tagged with its own term. */
export function formatTruncatedRange(
  e: CaptionData<TraceEventOf<'truncated'>>,
  lang: Lang,
): readonly TextPart[] {
  return entryRangeParts(e.from, e.last, e.oldTerm, lang, truncatedEntryTerms(e).at(-1))
}

/** Returns the term of each truncated entry, or just the event's old term if the entry details are no longer known. */
export function truncatedEntryTerms({
  entries,
  oldTerm,
}: CaptionData<TraceEventOf<'truncated'>>): readonly CaptionData<number>[] {
  return entries.length === 0 ? [oldTerm] : entries.map((one) => one.term)
}

/**
 * Formats a range of committed entries, such as `19 to 22`. The ends can differ in term, since a leader also commits
 * earlier leaders' entries.
 */
export function formatCommittedRange(
  e: CaptionData<TraceEventOf<'committed'>>,
  lang: Lang,
): readonly TextPart[] {
  const termOf = (index: number): CaptionData<number> =>
    e.runs.findLast((run) => run.index <= index)?.term ?? e.term
  return entryRangeParts(e.from, e.to, termOf(e.from), lang, termOf(e.to))
}

/**
 * States whether the truncated entries were committed, which is only possible with a safety rule off or a damaged disk.
 */
function committedEn(entries: CaptionData<readonly EntrySummary[]>): readonly TextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  const one = entries.length === 1
  if (were === 0) return p`${one ? 'It was' : 'They were'} not committed.`
  return p`${b`${one ? 'It was' : were === entries.length ? 'They were' : 'Some were'} committed:`} what was promised is lost.`
}

function committedZh(entries: CaptionData<readonly EntrySummary[]>): readonly TextPart[] {
  const were = entries.filter(({ committed }) => committed === true).length
  if (were === 0) return p`截掉的本来就没有提交。`
  return p`${b`${were === entries.length ? '截掉的已经提交过' : '截掉的里面有已经提交过的'}：`}承诺没有兑现。`
}

/** Names the first client write among the truncated entries, such as `, c1’s a=1`. */
function lostEn(entries: CaptionData<readonly EntrySummary[]>): readonly TextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`, ${clientPossessive(first.asked.client, 'en')} ${codePart(formatEntryLabel(first, 'en'))}`
  return second === undefined ? whose : p`${whose} among them`
}

function lostZh(entries: CaptionData<readonly EntrySummary[]>): readonly TextPart[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`${clientPossessive(first.asked.client, 'zh')}${codePart(formatEntryLabel(first, 'zh'))}`
  return second === undefined ? p`（${whose}）` : p`（其中有 ${whose}）`
}

/** Shorter commit caption for use after the first few commits: `n1, n3 stored 22: 3 of 5, committed`. */
export const shortCommitCaption: EventCaptionTemplate<'committed'> = {
  en: (e) =>
    e.stored.length < 2
      ? null
      : p`${b`${memberListParts(followersThatStored(e), 'en')} stored ${formatCommittedRange(e, 'en')}:`} ${e.stored.length} of ${e.voters}, committed.`,
  zh: (e) =>
    e.stored.length < 2
      ? null
      : p`${b`${memberListParts(followersThatStored(e), 'zh')} 也存下了条目 ${formatCommittedRange(e, 'zh')}。`}一共 ${e.voters} 台，已有 ${e.stored.length} 台，所以提交了。`,
}

function followersThatStored({
  member: leader,
  stored,
}: CaptionData<TraceEventOf<'committed'>>): readonly CaptionString[] {
  return stored.filter((name) => name !== leader)
}

function summarizeEntries(entries: CaptionData<readonly EntrySummary[]>, lang: Lang): readonly TextPart[] {
  const [first] = entries
  if (first === undefined) return []
  const label = codePart(formatEntryLabel(first, lang))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
