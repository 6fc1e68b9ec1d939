import { getTraceEventSpec, type ExplainableEventKind } from './event-specs.ts'
import type { CaptionPriority } from './event-spec.ts'
import type { Name } from '../name.ts'
import { isStorageEvent } from './storage-topics.ts'
import type { TraceEvent, TraceEventOf } from './trace.ts'
import { isRemoteTraffic } from '../input/remote-traffic.ts'

/** Returns the priority of an event's caption, or null if it has none. */
export function getCaptionPriority(event: TraceEvent): CaptionPriority | null {
  const spec = getTraceEventSpec(event)
  if (spec.display === 'drawn') return null
  return typeof spec.priority === 'function' ? spec.priority(event) : spec.priority
}

/** Returns whether an event gets a caption when the user steps onto it. */
export function hasCaption(event: TraceEvent): boolean {
  return getCaptionPriority(event) !== null
}

/** Returns whether an event appears in the event log. */
export function isInEventLog(event: TraceEvent): boolean {
  const { isListed } = getTraceEventSpec(event)
  return isListed === undefined || isListed(event)
}

/** Returns whether an event has a why-card, which `explainEvent` builds. */
export function hasWhyCard(event: TraceEvent): event is TraceEventOf<ExplainableEventKind> {
  const spec = getTraceEventSpec(event)
  if (spec.display === 'drawn' || spec.why === undefined) return false
  return spec.why.when === undefined || spec.why.when(event)
}

/** Returns the page name of the story that demonstrates the rule behind an event, for its why-card, or null. */
export function findSceneForEvent(event: TraceEvent): string | null {
  const spec = getTraceEventSpec(event)
  if (spec.display === 'drawn' || spec.why === undefined || !hasWhyCard(event)) return null
  const { scene } = spec.why
  return typeof scene === 'function' ? scene(event) : scene
}

/** Returns whether an event is the send, receipt or drop of a message. */
function isNetworkMessageEvent(event: TraceEvent): boolean {
  return event.kind === 'sent' || event.kind === 'received' || event.kind === 'dropped'
}

/** Granularities for stepping through a run: to the next caption, the next event, or the next message event. */
export const PLAYBACK_STEP_UNITS = ['caption', 'event', 'message'] as const
export type PlaybackStepUnit = (typeof PLAYBACK_STEP_UNITS)[number]

const PLAYBACK_STEP_PREDICATES: Readonly<Record<PlaybackStepUnit, (event: TraceEvent) => boolean>> = {
  caption: hasCaption,
  event: isInEventLog,
  message: isNetworkMessageEvent,
}

/**
 * Returns the predicate for events that end a step. While a member is open, stepping by caption stops at its storage
 * events instead of the cluster's routine ones.
 */
export function getStepPredicate(
  unit: PlaybackStepUnit,
  inside: Name | null,
): (event: TraceEvent) => boolean {
  if (unit !== 'caption' || inside === null) return PLAYBACK_STEP_PREDICATES[unit]
  return (event) =>
    (isStorageEvent(event) && event.member === inside) || !ROUTINE_PRIORITIES.has(getCaptionPriority(event))
}

const ROUTINE_PRIORITIES: ReadonlySet<CaptionPriority | null> = new Set([null, 'other', 'commit'] as const)

/** Returns whether an event is an input other than a remote client's traffic. */
export function isUserAction(event: TraceEvent): event is TraceEventOf<'input'> {
  return event.kind === 'input' && !isRemoteTraffic(event.input)
}
