import type { Lang } from '../../base/lang.ts'
import type { LogPoint } from '../../model/pb/raft-state.ts'
import type { EntryFacts, TraceKind, TraceOf } from '../../model/events/trace.ts'
import { READER } from '../../model/input/client-name.ts'

/** A piece of a sentence, so that one sentence gives the coloured, the clickable, the spoken and the plain form. */
export type Part = (
  | { readonly kind: 'text' }
  | { readonly kind: 'term'; readonly term: number }
  | { readonly kind: 'member'; readonly member: string }
  | { readonly kind: 'entry'; readonly index: number; readonly term: number }
  /** A write as the log shows it. */
  | { readonly kind: 'write'; readonly index: number; readonly term: number }
  | { readonly kind: 'key' }
  | { readonly kind: 'number' }
) & {
  readonly text: string
  readonly strong: boolean
  /** Where a link leads: another story, or an address. */
  readonly href?: string
}

/**
 * Data as words may use it. A sentence is made of what it was handed and of nothing else: a number that was counted beside it, or a
 * name from elsewhere, is no `Figure` and no `Word`, and does not compile.
 */
export type Carried<T> = T extends number
  ? CarriedNumber
  : T extends string
    ? string extends T
      ? CarriedText
      : T
    : T extends readonly (infer E)[]
      ? readonly Carried<E>[] & { readonly length: CarriedNumber }
      : T extends object
        ? { readonly [K in keyof T]: Carried<T[K]> }
        : T

declare const carried: unique symbol
export type CarriedNumber = number & { readonly [carried]: true }
export type CarriedText = string & { readonly [carried]: true }

/** The one door from data to words. Whoever opens it answers for the data: claims about a run are held against it. */
export function carry<T>(data: T): Carried<T> {
  return data as Carried<T>
}

/** What is said of one kind of event; null when this event is not worth a sentence. */
export type Say<K extends TraceKind> = Readonly<
  Record<Lang, (event: Carried<TraceOf<K>>) => readonly Part[] | null>
>

/** The sentences of one topic, by the kind of event that they tell. */
export type SayTable = { readonly [K in TraceKind]?: Say<K> }

/** What a fact says; always something. */
export type SayFact<F> = Readonly<Record<Lang, (fact: Carried<F>) => readonly Part[]>>

type Piece = Part | readonly Part[] | string | CarriedNumber

/** A sentence: text with pieces in it. Numbers become number parts. */
export function p(strings: TemplateStringsArray, ...pieces: readonly Piece[]): readonly Part[] {
  return spaced(strings.flatMap((text, i) => [...plainPart(text), ...partsOf(pieces[i])]))
}

/** Chinese stands a space apart from Latin letters and digits, wherever two parts meet. */
export function spaced(parts: readonly Part[]): readonly Part[] {
  return parts.map((part, i) => {
    const before = parts[i - 1]?.text ?? ''
    const apart =
      (HAN_START.test(part.text) && LATIN_END.test(before)) ||
      (LATIN_START.test(part.text) && HAN_END.test(before))
    return apart ? { ...part, text: ` ${part.text}` } : part
  })
}

const HAN_START = /^[\u4e00-\u9fff]/
const HAN_END = /[\u4e00-\u9fff]$/
const LATIN_START = /^[\dA-Za-z]/
const LATIN_END = /[\dA-Za-z%]$/

/** The head of a sentence, printed strong. */
export function b(strings: TemplateStringsArray, ...pieces: readonly Piece[]): readonly Part[] {
  return p(strings, ...pieces).map((part) => ({ ...part, strong: true }))
}

export function plain(parts: readonly Part[]): string {
  return parts.map((part) => part.text).join('')
}

export function member(name: CarriedText): Part {
  return { kind: 'member', member: name, text: name, strong: false }
}

/** A client; the reader is *you*. `first`: the sentence begins with it. */
export function client(name: CarriedText, lang: Lang, first = false): Part {
  return { ...member(name), text: clientName(name, lang, first) }
}

/** `c1’s`, `your`. */
export function clientsOwn(name: CarriedText, lang: Lang): Part {
  const [your, own] = lang === 'zh' ? ['你的', `${name} 的`] : ['your', `${name}’s`]
  return { ...member(name), text: name === READER ? your : own }
}

export function clientName(name: string, lang: Lang, first = false): string {
  if (name !== READER) return name
  return lang === 'zh' ? '你' : first ? 'You' : 'you'
}

/** `you and c2`, `你 和 c2`. */
export function clients(names: readonly CarriedText[], lang: Lang): readonly Part[] {
  return listed(names, lang, (name) => client(name, lang))
}

/** `n1, n2 and n3`, `n1、n2 和 n3`. */
export function members(names: readonly CarriedText[], lang: Lang): readonly Part[] {
  return listed(names, lang, member)
}

function listed<T>(names: readonly T[], lang: Lang, part: (name: T) => Part): readonly Part[] {
  return names.flatMap((name, i) => {
    const last = i === names.length - 1
    const joint = i === 0 ? '' : last ? (lang === 'zh' ? ' 和 ' : ' and ') : lang === 'zh' ? '、' : ', '
    return [...plainPart(joint), part(name)]
  })
}

export function term(n: CarriedNumber, lang: Lang): Part {
  return { kind: 'term', term: n, text: lang === 'zh' ? `任期 ${n}` : `term ${n}`, strong: false }
}

/** `term 3, index 19`. */
export function point(at: Carried<LogPoint>, lang: Lang): readonly Part[] {
  const index: Part = { kind: 'entry', index: at.index, term: at.term, text: String(at.index), strong: true }
  return lang === 'zh' ? p`${term(at.term, lang)}，索引 ${index}` : p`${term(at.term, lang)}, index ${index}`
}

export function entry(index: CarriedNumber, ofTerm: CarriedNumber): Part {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

/** `19`, or `19 to 22`. `lastTerm`: where the last one is of another term than the first. */
export function range(
  from: CarriedNumber,
  to: CarriedNumber,
  ofTerm: CarriedNumber,
  lang: Lang,
  lastTerm = ofTerm,
): readonly Part[] {
  if (from === to) return [entry(from, ofTerm)]
  return p`${entry(from, ofTerm)}${lang === 'zh' ? '–' : ' to '}${entry(to, lastTerm)}`
}

/** `term 2 and term 3`, `任期 2、任期 3`: each once. */
export function terms(all: readonly CarriedNumber[], lang: Lang): readonly Part[] {
  const once = all.filter((one, i) => all.indexOf(one) === i)
  if (lang === 'en') return listed(once, lang, (one) => term(one, lang))
  return once.flatMap((one, i) => [...plainPart(i === 0 ? '' : '、'), term(one, lang)])
}

/** A key or a command as typed; a long one is shortened in the middle. */
export function key(text: string): Part {
  const shown = text.length <= 28 ? text : `${text.slice(0, 16)}…${text.slice(-8)}`
  return { kind: 'key', text: shown, strong: false }
}

export function number(text: CarriedText | CarriedNumber): Part {
  return { kind: 'number', text: String(text), strong: false }
}

/** `entry`, `entries`: English forms for a count. */
export function count(n: number, one: string, many: string): string {
  return n === 1 ? one : many
}

const ENTRY_WORDS = {
  en: {
    change: {
      added: 'add',
      'learner-added': 'learner',
      removed: 'remove',
      promoted: 'promote',
      updated: 'update',
    },
    joint: 'joint',
    leaveJoint: 'leave joint',
    attributes: (name: string) => `${name} attr`,
    noOp: 'no-op',
    granted: (id: string, ttl: string) => `lease ${id} ${ttl}s`,
    revoked: (id: string) => `revoke ${id}`,
    alarms: 'alarm list',
    raised: 'alarm',
    disarmed: 'disarm',
  },
  zh: {
    change: { added: '加入', 'learner-added': '学习者', removed: '移除', promoted: '提升', updated: '更新' },
    joint: '联合',
    leaveJoint: '离开联合',
    attributes: (name: string) => `${name} 属性`,
    noOp: '空条目',
    granted: (id: string, ttl: string) => `租约 ${id} ${ttl} 秒`,
    revoked: (id: string) => `撤销 ${id}`,
    alarms: '查看告警',
    raised: '告警',
    disarmed: '解除告警',
  },
} as const

/** A short label of an entry: `a=1`, `del b`, `no-op`. What is an etcdctl command reads the same in both languages. */
export function entryLabel(
  entry: Pick<EntryFacts, 'kind' | 'key' | 'value' | 'subject'>,
  lang: Lang,
): string {
  const words = ENTRY_WORDS[lang]
  const changes: Readonly<Record<string, string>> = words.change
  switch (entry.kind) {
    case 'put':
      return `${entry.key}=${entry.value}`
    case 'delete':
      return `del ${entry.key}`
    case 'conf-change':
      if (entry.value === 'joint-left') return words.leaveJoint
      return `${entry.value === 'joint' ? words.joint : (changes[entry.value] ?? words.change.added)} ${entry.subject}`
    case 'attributes':
      return words.attributes(entry.subject)
    case 'version':
      return `v${entry.subject}`
    case 'no-op':
      return words.noOp
    case 'txn':
      return `txn ${entry.value}`
    case 'compaction':
      return `compact ${entry.value}`
    case 'lease-grant':
      return words.granted(shortId(entry.subject), entry.value)
    case 'lease-revoke':
      return words.revoked(shortId(entry.subject))
    case 'alarm':
      return entry.value === 'list'
        ? words.alarms
        : `${entry.value === 'raised' ? words.raised : words.disarmed} ${entry.subject}`.trimEnd()
    case 'auth':
      return entry.value
    case 'other':
      return '…'
  }
}

/** Beginning and end of a lease's id: the middle is the same for all of one member. */
export function shortId(hex: string): string {
  return hex.length <= 9 ? hex : `${hex.slice(0, 4)}…${hex.slice(-4)}`
}

/** `5.5 %`, of what is counted in thousandths. */
export function percent(permille: CarriedNumber): string {
  return `${permille / 10} %`
}

/** Virtual time for people: `4 ms`, `0.56 s`, `12.5 s`. */
export function duration(micros: number, lang: Lang): string {
  const [ms, s] = lang === 'zh' ? ['毫秒', '秒'] : ['ms', 's']
  if (micros <= 200_000) return `${Math.round(micros / 1000)} ${ms}`
  return `${(micros / 1_000_000).toFixed(micros < 10_000_000 ? 2 : 1)} ${s}`
}

function plainPart(text: string): readonly Part[] {
  return text === '' ? [] : [{ kind: 'text', text, strong: false }]
}

function partsOf(piece: Piece | undefined): readonly Part[] {
  if (piece === undefined) return []
  if (typeof piece === 'string') return plainPart(piece)
  if (typeof piece === 'number') return [number(piece)]
  return 'kind' in piece ? [piece] : piece
}
