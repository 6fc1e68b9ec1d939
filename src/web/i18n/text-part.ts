import type { Lang } from '../../base/lang.ts'
import type { LogPoint } from '../../model/pb/raft-state.ts'
import type { EntrySummary, TraceKind, TraceEventOf } from '../../model/events/trace.ts'
import { USER_CLIENT } from '../../model/input/client-name.ts'

/**
 * A typed span of a caption, so that one caption can be rendered in color, with links, for screen readers or as plain
 * text.
 */
export type TextPart = (
  | { readonly kind: 'text' }
  | { readonly kind: 'term'; readonly term: number }
  | { readonly kind: 'member'; readonly member: string }
  | { readonly kind: 'entry'; readonly index: number; readonly term: number }
  /** A write, styled like its entry in the log. */
  | { readonly kind: 'write'; readonly index: number; readonly term: number }
  | { readonly kind: 'key' }
  | { readonly kind: 'number' }
) & {
  readonly text: string
  readonly strong: boolean
  /** Link target: another story or a URL. */
  readonly href?: string
}

/**
 * Brands the numbers and strings of the data passed to a caption template. Templates accept only branded values, so a
 * number computed in the template or a name from elsewhere does not compile.
 */
export type CaptionData<T> = T extends number
  ? CaptionNumber
  : T extends string
    ? string extends T
      ? CaptionString
      : T
    : T extends readonly (infer E)[]
      ? readonly CaptionData<E>[] & { readonly length: CaptionNumber }
      : T extends object
        ? { readonly [K in keyof T]: CaptionData<T[K]> }
        : T

declare const captionDataBrand: unique symbol
export type CaptionNumber = number & { readonly [captionDataBrand]: true }
export type CaptionString = string & { readonly [captionDataBrand]: true }

/**
 * Brands data for use in caption templates. The caller vouches for it: claims about a run are verified against this
 * data.
 */
export function asCaptionData<T>(data: T): CaptionData<T> {
  return data as CaptionData<T>
}

/** Caption template for one kind of trace event, per language. Returns null if the event needs no caption. */
export type EventCaptionTemplate<K extends TraceKind> = Readonly<
  Record<Lang, (event: CaptionData<TraceEventOf<K>>) => readonly TextPart[] | null>
>

/** Caption templates for one topic, keyed by trace event kind. */
export type EventCaptionTable = { readonly [K in TraceKind]?: EventCaptionTemplate<K> }

/** Text template for a fact, per language. Unlike an event caption, it never returns null. */
export type FactTemplate<F> = Readonly<Record<Lang, (fact: CaptionData<F>) => readonly TextPart[]>>

type Piece = TextPart | readonly TextPart[] | string | CaptionNumber

/** Template tag that builds a caption from text and parts. Interpolated numbers become number parts. */
export function p(strings: TemplateStringsArray, ...pieces: readonly Piece[]): readonly TextPart[] {
  return addCjkSpacing(strings.flatMap((text, i) => [...plainPart(text), ...pieceToParts(pieces[i])]))
}

/** Inserts a space wherever adjacent parts put a Chinese character next to a Latin letter or digit. */
export function addCjkSpacing(parts: readonly TextPart[]): readonly TextPart[] {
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

/** Template tag like `p` that makes its parts bold, for the lead of a caption. */
export function b(strings: TemplateStringsArray, ...pieces: readonly Piece[]): readonly TextPart[] {
  return p(strings, ...pieces).map((part) => ({ ...part, strong: true }))
}

export function partsToPlainText(parts: readonly TextPart[]): string {
  return parts.map((part) => part.text).join('')
}

export function memberPart(name: CaptionString): TextPart {
  return { kind: 'member', member: name, text: name, strong: false }
}

/** Returns the part for a client's name, which is "you" for the user. `first` is true at the start of a sentence. */
export function clientPart(name: CaptionString, lang: Lang, first = false): TextPart {
  return { ...memberPart(name), text: clientDisplayName(name, lang, first) }
}

/** Returns the possessive form of a client's name: `c1’s` or `your`. */
export function clientPossessive(name: CaptionString, lang: Lang): TextPart {
  const [your, own] = lang === 'zh' ? ['你的', `${name} 的`] : ['your', `${name}’s`]
  return { ...memberPart(name), text: name === USER_CLIENT ? your : own }
}

export function clientDisplayName(name: string, lang: Lang, first = false): string {
  if (name !== USER_CLIENT) return name
  return lang === 'zh' ? '你' : first ? 'You' : 'you'
}

/** Formats a list of clients: `you and c2`, `你 和 c2`. */
export function clientListParts(names: readonly CaptionString[], lang: Lang): readonly TextPart[] {
  return joinParts(names, lang, (name) => clientPart(name, lang))
}

/** Formats a list of members: `n1, n2 and n3`, `n1、n2 和 n3`. */
export function memberListParts(names: readonly CaptionString[], lang: Lang): readonly TextPart[] {
  return joinParts(names, lang, memberPart)
}

function joinParts<T>(names: readonly T[], lang: Lang, part: (name: T) => TextPart): readonly TextPart[] {
  return names.flatMap((name, i) => {
    const last = i === names.length - 1
    const separator = i === 0 ? '' : last ? (lang === 'zh' ? ' 和 ' : ' and ') : lang === 'zh' ? '、' : ', '
    return [...plainPart(separator), part(name)]
  })
}

export function termPart(n: CaptionNumber, lang: Lang): TextPart {
  return { kind: 'term', term: n, text: lang === 'zh' ? `任期 ${n}` : `term ${n}`, strong: false }
}

/** Formats a log position, such as `term 3, index 19`. */
export function logPointParts(at: CaptionData<LogPoint>, lang: Lang): readonly TextPart[] {
  const index: TextPart = {
    kind: 'entry',
    index: at.index,
    term: at.term,
    text: String(at.index),
    strong: true,
  }
  return lang === 'zh'
    ? p`${termPart(at.term, lang)}，索引 ${index}`
    : p`${termPart(at.term, lang)}, index ${index}`
}

export function entryPart(index: CaptionNumber, ofTerm: CaptionNumber): TextPart {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

/**
 * Formats a range of entry indexes: `19` or `19 to 22`. Pass `lastTerm` if the last entry's term differs from the
 * first's.
 */
export function entryRangeParts(
  from: CaptionNumber,
  to: CaptionNumber,
  ofTerm: CaptionNumber,
  lang: Lang,
  lastTerm = ofTerm,
): readonly TextPart[] {
  if (from === to) return [entryPart(from, ofTerm)]
  return p`${entryPart(from, ofTerm)}${lang === 'zh' ? '–' : ' to '}${entryPart(to, lastTerm)}`
}

/** Formats a list of distinct Raft terms: `term 2 and term 3`, `任期 2、任期 3`. */
export function termListParts(all: readonly CaptionNumber[], lang: Lang): readonly TextPart[] {
  const once = all.filter((one, i) => all.indexOf(one) === i)
  if (lang === 'en') return joinParts(once, lang, (one) => termPart(one, lang))
  return once.flatMap((one, i) => [...plainPart(i === 0 ? '' : '、'), termPart(one, lang)])
}

/** Returns a code-styled part for a key or command. Text over 28 characters is elided in the middle. */
export function codePart(text: string): TextPart {
  const shown = text.length <= 28 ? text : `${text.slice(0, 16)}…${text.slice(-8)}`
  return { kind: 'key', text: shown, strong: false }
}

export function numberPart(text: CaptionString | CaptionNumber): TextPart {
  return { kind: 'number', text: String(text), strong: false }
}

/** Picks the English singular or plural form for a count. */
export function pluralize(n: number, singular: string, plural: string): string {
  return n === 1 ? singular : plural
}

const ENTRY_LABELS = {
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

/** Returns a short label for a log entry: `a=1`, `del b`, `no-op`. etcdctl commands are not translated. */
export function formatEntryLabel(
  entry: Pick<EntrySummary, 'kind' | 'key' | 'value' | 'subject'>,
  lang: Lang,
): string {
  const words = ENTRY_LABELS[lang]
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
      return words.granted(abbreviateLeaseId(entry.subject), entry.value)
    case 'lease-revoke':
      return words.revoked(abbreviateLeaseId(entry.subject))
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

/** Abbreviates a lease id to its first and last digits. The middle is the same for all leases granted by one member. */
export function abbreviateLeaseId(hex: string): string {
  return hex.length <= 9 ? hex : `${hex.slice(0, 4)}…${hex.slice(-4)}`
}

/** Formats a per-mille value as a percentage, such as `5.5 %`. */
export function formatPermille(permille: CaptionNumber): string {
  return `${permille / 10} %`
}

/** Formats simulated microseconds for display: `4 ms`, `0.56 s`, `12.5 s`. */
export function formatLocalizedDuration(micros: number, lang: Lang): string {
  const [ms, s] = lang === 'zh' ? ['毫秒', '秒'] : ['ms', 's']
  if (micros <= 200_000) return `${Math.round(micros / 1000)} ${ms}`
  return `${(micros / 1_000_000).toFixed(micros < 10_000_000 ? 2 : 1)} ${s}`
}

function plainPart(text: string): readonly TextPart[] {
  return text === '' ? [] : [{ kind: 'text', text, strong: false }]
}

function pieceToParts(piece: Piece | undefined): readonly TextPart[] {
  if (piece === undefined) return []
  if (typeof piece === 'string') return plainPart(piece)
  if (typeof piece === 'number') return [numberPart(piece)]
  return 'kind' in piece ? [piece] : piece
}
