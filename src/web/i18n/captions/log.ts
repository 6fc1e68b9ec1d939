import type { Lang } from '../../../base/lang.ts'
import type { EntryFacts, TraceOf } from '../../../model/events/trace.ts'
import {
  b,
  clientsOwn,
  count,
  entryLabel,
  key,
  member,
  members,
  p,
  range,
  term,
  terms,
  type Carried,
  type Part,
  type Say,
  type SayTable,
  type CarriedText,
} from '../part.ts'

export const logSentences = {
  /** Only what a leader appends for itself: the followers' copies are seen in the log. */
  appended: {
    en: (e) =>
      e.own && e.entries.length > 0
        ? p`${b`${member(e.member)} appends ${count(e.entries.length, 'entry', 'entries')} ${range(e.first, e.last, e.term, 'en')}`} in ${term(e.term, 'en')}: ${what(e.entries, 'en')}.`
        : null,
    zh: (e) =>
      e.own && e.entries.length > 0
        ? p`${b`${member(e.member)} 追加条目 ${range(e.first, e.last, e.term, 'zh')}`}（${term(e.term, 'zh')}）：${what(e.entries, 'zh')}。`
        : null,
  },
  truncated: {
    en: (e) => {
      const one = e.from === e.last
      return p`${b`${member(e.member)} strikes ${one ? 'entry' : 'entries'} ${struck(e, 'en')} of ${terms(struckTerms(e), 'en')}`}${lostEn(e.entries)}: the leader of ${term(e.newTerm, 'en')} has ${one ? 'another entry' : 'other entries'} there. ${committedEn(e.entries)}`
    },
    zh: (e) =>
      p`${b`${member(e.member)} 截掉${terms(struckTerms(e), 'zh')}的条目 ${struck(e, 'zh')}`}${lostZh(e.entries)}：${term(e.newTerm, 'zh')}的领导者在那里记的是别的。${committedZh(e.entries)}`,
  },
  'append-refused': {
    en: (e) =>
      p`${b`${member(e.member)} refuses ${member(e.leader)}’s entries:`} ${e.ownTerm === 0 ? p`it has no entry ${e.prev.index}` : p`its entry ${e.prev.index} is of ${term(e.ownTerm, 'en')}, not of ${term(e.prev.term, 'en')}`}; it hints at ${e.hint.index}.`,
    zh: (e) =>
      p`${b`${member(e.member)} 不收 ${member(e.leader)} 发来的条目：`}${e.ownTerm === 0 ? p`它没有条目 ${e.prev.index}` : p`它的条目 ${e.prev.index} 是${term(e.ownTerm, 'zh')}的，不是${term(e.prev.term, 'zh')}的`}；它建议退到 ${e.hint.index} 再试。`,
  },
  /** How a leader sends to a member has changed. */
  progress: {
    en: (e) => {
      const [leader, peer] = [member(e.member), member(e.peer)]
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
      const [leader, peer] = [member(e.member), member(e.peer)]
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
  /** Only the leader's commit: a follower learns of it from the next message. */
  committed: {
    en: (e) => {
      const one = e.from === e.to
      return e.leads
        ? p`${b`${one ? 'Entry' : 'Entries'} ${commits(e, 'en')} ${one ? 'is' : 'are'} committed:`} ${member(e.member)} knows that a majority has stored ${one ? 'it' : 'them'}.`
        : null
    },
    zh: (e) =>
      e.leads ? p`${b`条目 ${commits(e, 'zh')} 已提交：`}${member(e.member)} 得知过半的成员都存下了。` : null,
  },
} satisfies SayTable

/** `19 to 22`, each end of its own term. */
export function struck(e: Carried<TraceOf<'truncated'>>, lang: Lang): readonly Part[] {
  return range(e.from, e.last, e.oldTerm, lang, struckTerms(e).at(-1))
}

/** Of each struck entry; what was told of the entries themselves may be forgotten. */
export function struckTerms({ entries, oldTerm }: Carried<TraceOf<'truncated'>>): readonly Carried<number>[] {
  return entries.length === 0 ? [oldTerm] : entries.map((one) => one.term)
}

/** `19 to 22`, each end of its own term: a leader also commits what earlier ones made. */
export function commits(e: Carried<TraceOf<'committed'>>, lang: Lang): readonly Part[] {
  const termOf = (index: number): Carried<number> =>
    e.runs.findLast((run) => run.index <= index)?.term ?? e.term
  return range(e.from, e.to, termOf(e.from), lang, termOf(e.to))
}

/** Only where a rule is off or a disk was damaged is anything struck that was committed. */
function committedEn(entries: Carried<readonly EntryFacts[]>): readonly Part[] {
  const were = entries.filter(({ committed }) => committed === true).length
  const one = entries.length === 1
  if (were === 0) return p`${one ? 'It was' : 'They were'} not committed.`
  return p`${b`${one ? 'It was' : were === entries.length ? 'They were' : 'Some were'} committed:`} what was promised is lost.`
}

function committedZh(entries: Carried<readonly EntryFacts[]>): readonly Part[] {
  const were = entries.filter(({ committed }) => committed === true).length
  if (were === 0) return p`截掉的本来就没有提交。`
  return p`${b`${were === entries.length ? '截掉的已经提交过' : '截掉的里面有已经提交过的'}：`}承诺没有兑现。`
}

/** Whose write was struck: `, c1’s a=1`. */
function lostEn(entries: Carried<readonly EntryFacts[]>): readonly Part[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`, ${clientsOwn(first.asked.client, 'en')} ${key(entryLabel(first, 'en'))}`
  return second === undefined ? whose : p`${whose} among them`
}

function lostZh(entries: Carried<readonly EntryFacts[]>): readonly Part[] {
  const [first, second] = entries.filter(({ asked }) => asked !== undefined)
  if (first?.asked === undefined) return []
  const whose = p`${clientsOwn(first.asked.client, 'zh')}${key(entryLabel(first, 'zh'))}`
  return second === undefined ? p`（${whose}）` : p`（其中有 ${whose}）`
}

/** The same folded, once commits are nothing new: `n1, n3 stored 22: 3 of 5, committed`. */
export const committedAgain: Say<'committed'> = {
  en: (e) =>
    e.stored.length < 2
      ? null
      : p`${b`${members(othersOf(e), 'en')} stored ${commits(e, 'en')}:`} ${e.stored.length} of ${e.voters}, committed.`,
  zh: (e) =>
    e.stored.length < 2
      ? null
      : p`${b`${members(othersOf(e), 'zh')} 也存下了条目 ${commits(e, 'zh')}。`}一共 ${e.voters} 台，已有 ${e.stored.length} 台，所以提交了。`,
}

function othersOf({ member: leader, stored }: Carried<TraceOf<'committed'>>): readonly CarriedText[] {
  return stored.filter((name) => name !== leader)
}

function what(entries: Carried<readonly EntryFacts[]>, lang: Lang): readonly Part[] {
  const [first] = entries
  if (first === undefined) return []
  const label = key(entryLabel(first, lang))
  return entries.length === 1 ? [label] : p`${label} … (${entries.length})`
}
