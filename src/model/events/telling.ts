import { specOf, type AskedKind, type NewsKind } from './events.ts'
import type { Rank } from './event-spec.ts'
import type { TraceEvent, TraceOf } from './trace.ts'

/** How telling its sentence is while the run plays; null: none is said of it then. */
export function rankOf(event: TraceEvent): Rank | null {
  const spec = specOf(event)
  if (spec.learnt === 'drawn') return null
  return typeof spec.rank === 'function' ? spec.rank(event) : spec.rank
}

/** Whether a sentence tells of it while the run plays. */
export function isSaid(event: TraceEvent): boolean {
  return rankOf(event) !== null
}

/** Whether it stands on the tape by itself: what a client or the reader asked for stands there as an Input. */
export function isNews(event: TraceEvent): event is TraceOf<NewsKind> {
  const spec = specOf(event)
  return spec.learnt === 'news' && (spec.mark.when === undefined || spec.mark.when(event))
}

/** Worth a line in the list of all events. */
export function isTelling(event: TraceEvent): boolean {
  const { isListed } = specOf(event)
  return isListed === undefined || isListed(event)
}

/** Whether there is an answer to *why?* about an event; `explain` in `why` has them. */
export function hasCard(event: TraceEvent): event is TraceOf<AskedKind> {
  const spec = specOf(event)
  if (spec.learnt === 'drawn' || spec.why === undefined) return false
  return spec.why.when === undefined || spec.why.when(event)
}

/** The guide's scene that stages the rule behind an event, for the card that explains it; null where none does. */
export function seeItHappen(event: TraceEvent): string | null {
  const spec = specOf(event)
  if (spec.learnt === 'drawn' || spec.why === undefined || !hasCard(event)) return null
  const { scene } = spec.why
  return typeof scene === 'function' ? scene(event) : scene
}

/** A message leaves, arrives or dies. */
export function isOfMessage(event: TraceEvent): boolean {
  return event.kind === 'sent' || event.kind === 'received' || event.kind === 'dropped'
}

/** How far a step goes: to the next moment with another sentence, the next event, or the next that a message leaves or arrives. */
export const STEP_UNITS = ['sentence', 'event', 'message'] as const
export type StepUnit = (typeof STEP_UNITS)[number]

/** What ends a step of a unit. */
export const ENDS_STEP: Readonly<Record<StepUnit, (event: TraceEvent) => boolean>> = {
  sentence: isSaid,
  event: isTelling,
  message: isOfMessage,
}
