import type { TraceKind, TraceEventOf } from '../../model/events/trace.ts'
import type { NotableEventKind } from '../../model/events/event-specs.ts'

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

/** Caption template for one kind of trace event. Returns null if the event needs no caption. */
export type EventCaptionTemplate<K extends TraceKind> = (
  event: CaptionData<TraceEventOf<K>>,
) => readonly TextPart[] | null

/** Caption templates for one topic, keyed by trace event kind. */
export type EventCaptionTable = { readonly [K in TraceKind]?: EventCaptionTemplate<K> }

/** Text template for a fact. Unlike an event caption, it never returns null. */
export type FactTemplate<F> = (fact: CaptionData<F>) => readonly TextPart[]

/** Short timeline labels for notable events. */
export type NotableEventLabels = { readonly [K in NotableEventKind]: (event: TraceEventOf<K>) => string }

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

export function entryPart(index: CaptionNumber, ofTerm: CaptionNumber): TextPart {
  return { kind: 'entry', index, term: ofTerm, text: String(index), strong: false }
}

/** Returns a code-styled part for a key or command. Text over 28 characters is elided in the middle. */
export function codePart(text: string): TextPart {
  const shown = text.length <= 28 ? text : `${text.slice(0, 16)}…${text.slice(-8)}`
  return { kind: 'key', text: shown, strong: false }
}

export function numberPart(text: CaptionString | CaptionNumber): TextPart {
  return { kind: 'number', text: String(text), strong: false }
}

/** Abbreviates a lease id to its first and last digits. The middle is the same for all leases granted by one member. */
export function abbreviateLeaseId(hex: string): string {
  return hex.length <= 9 ? hex : `${hex.slice(0, 4)}…${hex.slice(-4)}`
}

/** Formats a per-mille value as a percentage, such as `5.5 %`. */
export function formatPermille(permille: CaptionNumber): string {
  return `${permille / 10} %`
}

export function plainPart(text: string): readonly TextPart[] {
  return text === '' ? [] : [{ kind: 'text', text, strong: false }]
}

function pieceToParts(piece: Piece | undefined): readonly TextPart[] {
  if (piece === undefined) return []
  if (typeof piece === 'string') return plainPart(piece)
  if (typeof piece === 'number') return [numberPart(piece)]
  return 'kind' in piece ? [piece] : piece
}
