import type { SimMicros } from '../position.ts'
import type { AboutTheRunFacts } from './about-the-run.ts'
import type { ClientFacts } from './clients.ts'
import type { DiskFacts } from './disks.ts'
import type { ElectionFacts } from './elections.ts'
import type { KeySpaceFacts } from './key-space.ts'
import type { LogFacts } from './logs.ts'
import type { MembershipFacts } from './membership.ts'
import type { NetworkFacts } from './network.ts'
import type { ProcessFacts } from './processes.ts'

export type { ReplyStatus } from './clients.ts'
export type { DbSize } from './disks.ts'
export type { EntryFacts, EntryKind } from './entry-facts.ts'
export type { MemberChangeKind } from './membership.ts'
export type { Mended, StopReason } from './processes.ts'

/** One thing that happened. Feed, narration, why-cards, animation, checkers and the trace hash read this record. */
export type TraceEvent = TraceStamp & TraceFacts

export interface TraceStamp {
  /** Ordinal in the whole run, from 0; dense. */
  readonly id: number
  /** Position: the step that this event belongs to. Several events of one step share it. */
  readonly at: SimMicros
  readonly seq: number
  /** `id` of the event that led to this one, -1 for none. Always smaller than `id`. */
  readonly cause: number
}

export type TraceFacts =
  | ProcessFacts
  | NetworkFacts
  | ElectionFacts
  | LogFacts
  | DiskFacts
  | KeySpaceFacts
  | MembershipFacts
  | ClientFacts
  | AboutTheRunFacts

export type TraceKind = TraceFacts['kind']
export type TraceOf<K extends TraceKind> = Extract<TraceEvent, { readonly kind: K }>
