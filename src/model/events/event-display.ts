import { getTraceEventSpec, type ExplainableEventKind } from './event-specs.ts'
import type { TraceEvent, TraceEventOf } from './trace.ts'
import { isRemoteTraffic } from '../input/remote-traffic.ts'

/** Returns whether an event is notable: a step by event stops at it, and the page keeps it among the recent events. */
export function isNotableEvent(event: TraceEvent): boolean {
  const { isNotable } = getTraceEventSpec(event)
  return isNotable === undefined || isNotable(event)
}

/** Returns whether an event has a why-card, which `explainEvent` builds. */
export function hasWhyCard(event: TraceEvent): event is TraceEventOf<ExplainableEventKind> {
  const spec = getTraceEventSpec(event)
  if (spec.display === 'drawn' || spec.why === undefined) return false
  return event.decision !== undefined || spec.why.when === undefined || spec.why.when(event)
}

/** Returns the page name of the story that demonstrates the rule behind an event, for its why-card, or null. */
export function findSceneForEvent(event: TraceEvent): string | null {
  const spec = getTraceEventSpec(event)
  // A scene would show Raft's rule.
  if (event.decision !== undefined) return null
  if (spec.display === 'drawn' || spec.why === undefined || !hasWhyCard(event)) return null
  const { scene } = spec.why
  return typeof scene === 'function' ? scene(event) : scene
}

/** Returns whether an event is the send, receipt or drop of a message. */
function isNetworkMessageEvent(event: TraceEvent): boolean {
  return event.kind === 'sent' || event.kind === 'received' || event.kind === 'dropped'
}

/** Granularities for stepping through a run: to the next milestone, the next event, or the next message event. */
export const PLAYBACK_STEP_UNITS = ['caption', 'event', 'message'] as const
export type PlaybackStepUnit = (typeof PLAYBACK_STEP_UNITS)[number]

/** The events that end a step of each unit. A step by caption ends at a milestone instead. */
export const STEP_EVENTS = { event: isNotableEvent, message: isNetworkMessageEvent }

/** Returns whether an event is an input other than a remote client's traffic. */
export function isUserAction(event: TraceEvent): event is TraceEventOf<'input'> {
  return event.kind === 'input' && !isRemoteTraffic(event.input)
}
