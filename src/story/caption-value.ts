import { formatSeconds } from '../base/text.ts'
import type { TermAndIndex } from '../model/raft-state.ts'
import type { Name } from '../model/name.ts'
import type { SimMicros } from '../model/position.ts'

/** A value from a run that fills a caption's placeholder. It is pure data; each language formats it. */
export type CaptionValue =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'members'; readonly members: readonly Name[] }
  /** A Raft term, shown as `term 3`. */
  | { readonly kind: 'term'; readonly term: number }
  /** An entry identified by term and index, shown as `3·10`. */
  | { readonly kind: 'point'; readonly term: number; readonly index: number }
  /** The term and index of a log's last entry, shown as `3·12`. */
  | { readonly kind: 'end'; readonly term: number; readonly index: number }
  /** A write as it appears in the log: its term and text, such as `city=oslo`. */
  | { readonly kind: 'write'; readonly term: number; readonly index: number; readonly text: string }
  /** An entry shown by its index alone. */
  | { readonly kind: 'entry'; readonly term: number; readonly index: number }
  /** A count, spelled out if the language has a short word for it, such as `three`. */
  | { readonly kind: 'count'; readonly count: number }
  /** A number shown in digits. */
  | { readonly kind: 'number'; readonly text: string }
  /** Literal text shown as code, such as a value or a file name. */
  | { readonly kind: 'code'; readonly text: string }

/** Caption values keyed by placeholder name, such as `leader` for `{leader}`. */
export type CaptionValues = Readonly<Record<string, CaptionValue | null>>

export function memberCaptionValue(name: Name | null | undefined): CaptionValue | null {
  return name == null ? null : { kind: 'member', member: name }
}

export function termCaptionValue(term: number | undefined): CaptionValue | null {
  return term === undefined ? null : { kind: 'term', term }
}

export function entryIndexCaptionValue(at: TermAndIndex | null | undefined): CaptionValue | null {
  return at == null ? null : { kind: 'entry', term: at.term, index: at.index }
}

export function countCaptionValue(n: number | undefined): CaptionValue | null {
  return n === undefined ? null : { kind: 'count', count: n }
}

export function numberCaptionValue(n: number | undefined): CaptionValue | null {
  return n === undefined || Number.isNaN(n) ? null : { kind: 'number', text: String(n) }
}

export function codeCaptionValue(text: string | null | undefined): CaptionValue | null {
  return text == null ? null : { kind: 'code', text }
}

/** Creates a caption value in seconds, with about two significant digits: `1.0`, `0.08`, `12`. */
export function secondsCaptionValue(micros: SimMicros | undefined): CaptionValue | null {
  if (micros === undefined || Number.isNaN(micros)) return null
  const digits = micros < 995_000 ? 2 : micros < 9_950_000 ? 1 : 0
  return { kind: 'number', text: formatSeconds(micros, digits) }
}

/** Creates a caption value for a size in whole kilobytes (1000 bytes). */
export function kilobytesCaptionValue(bytes: number): CaptionValue {
  return { kind: 'number', text: String(Math.round(bytes / 1000)) }
}
