import { assertNever } from '../../base/assert.ts'
import { TRACE_EVENT_SPECS } from '../../model/events/event-specs.ts'
import type { TraceEvent, TraceEventKind } from '../../model/events/trace.ts'

/**
 * The hashed fields of each event kind, from `TRACE_EVENT_SPECS`. A kind is hashed by name, so the order of that table does
 * not matter.
 */
const FIELDS: ReadonlyMap<TraceEventKind, { readonly word: number; readonly fields: readonly string[] }> =
  new Map(
    Object.entries(TRACE_EVENT_SPECS).flatMap(([kind, { hashed }]) =>
      hashed === null ? [] : [[kind as TraceEventKind, { word: fnv(kind), fields: hashed }]],
    ),
  )

/** Cache of string hashes. Only short strings, such as names and types, recur and are cached. */
const STRING_HASHES = new Map<string, number>()

/**
 * Running 64-bit hash of a run's trace, in two 32-bit lanes. Numbers are mixed in as 32-bit words (low, then high if
 * needed), strings as their FNV-1a over UTF-16 code units plus their length, arrays and objects with their sizes, and
 * null as a sentinel.
 */
export class TraceHash {
  private a = 0x243f6a88
  private b = 0x85a308d3 | 0

  add(event: TraceEvent): void {
    const spec = FIELDS.get(event.kind)
    if (spec === undefined) return
    this.word(spec.word)
    this.number(event.at)
    this.word(event.seq)
    const facts = event as unknown as Record<string, unknown>
    for (const field of spec.fields) this.value(facts[field])
  }

  /** Returns the hash as 16 hex digits. */
  digest(): string {
    return hex32(scramble(this.a ^ (this.b >>> 7))) + hex32(scramble(this.b ^ Math.imul(this.a, 0x2c1b3c6d)))
  }

  clone(): TraceHash {
    const copy = new TraceHash()
    copy.a = this.a
    copy.b = this.b
    return copy
  }

  private word(word: number): void {
    const a = Math.imul(this.a ^ word, 0x9e3779b1)
    const b = Math.imul(this.b + word + 0x165667b1, 0x85ebca6b)
    this.a = ((a << 13) | (a >>> 19)) ^ b
    this.b = ((b << 17) | (b >>> 15)) + a
  }

  private number(value: number): void {
    this.word(value | 0)
    if (value > 0x7fff_ffff || value < 0) this.word(Math.floor(value / 0x1_0000_0000) | 0)
  }

  private text(text: string): void {
    let word = STRING_HASHES.get(text)
    if (word === undefined) {
      word = fnv(text)
      if (text.length <= 24 && STRING_HASHES.size < 4096) STRING_HASHES.set(text, word)
    }
    this.word(word)
    this.word(text.length)
  }

  private value(value: unknown): void {
    switch (typeof value) {
      case 'number':
        return this.number(value)
      case 'string':
        return this.text(value)
      case 'boolean':
        return this.word(value ? 1 : 0)
      case 'object':
        if (value === null) return this.word(0x0badf00d)
        return Array.isArray(value) ? this.list(value) : this.record(value as Record<string, unknown>)
      default:
        return assertNever(value as never)
    }
  }

  private list(values: readonly unknown[]): void {
    this.word(values.length)
    for (const value of values) this.value(value)
  }

  private record(record: Record<string, unknown>): void {
    const names = Object.keys(record).sort()
    this.word(names.length)
    for (const name of names) {
      this.text(name)
      this.value(record[name])
    }
  }
}

function fnv(text: string): number {
  let hash = 0x811c9dc5 | 0
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193)
  return hash
}

function scramble(word: number): number {
  const once = Math.imul(word ^ (word >>> 16), 0x7feb352d)
  const twice = Math.imul(once ^ (once >>> 15), 0x846ca68b)
  return twice ^ (twice >>> 16)
}

function hex32(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0')
}
