import { ABOUT_THE_RUN } from './about-the-run.ts'
import { CLIENTS } from './clients.ts'
import { DISKS } from './disks.ts'
import { ELECTIONS } from './elections.ts'
import type { EventSpec, EventTable } from './event-spec.ts'
import { KEY_SPACE } from './key-space.ts'
import { LOGS } from './logs.ts'
import { MEMBERSHIP } from './membership.ts'
import { NETWORK } from './network.ts'
import { PROCESSES } from './processes.ts'
import type { TraceEvent, TraceFacts, TraceKind } from './trace.ts'

/**
 * Every kind of trace event: what of it is hashed, how a reader learns of it, how telling it is, and where it can be seen to happen. Each
 * has one entry, in the file of its topic and below its fields. The compiler then asks for its words and for the check of what they claim.
 */
export const EVENTS = {
  ...PROCESSES,
  ...NETWORK,
  ...ELECTIONS,
  ...LOGS,
  ...DISKS,
  ...KEY_SPACE,
  ...MEMBERSHIP,
  ...CLIENTS,
  ...ABOUT_THE_RUN,
} satisfies EventTable<TraceFacts>

type KindWith<T> = { [K in TraceKind]: (typeof EVENTS)[K] extends T ? K : never }[TraceKind]

/** Kinds that have a sentence. */
export type SaidKind = KindWith<{ readonly learnt: 'said' | 'news' }>
export type NewsKind = KindWith<{ readonly learnt: 'news' }>
/** Kinds of which *why?* can be asked. */
export type AskedKind = KindWith<{ readonly why: unknown }>

export function specOf(event: TraceEvent): EventSpec<TraceEvent> {
  return EVENTS[event.kind] as EventSpec<TraceEvent>
}
