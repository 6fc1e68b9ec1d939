import type { Lang } from '../../../base/lang.ts'
import { getCaptionPriority, getStepPredicate } from '../../../model/events/event-display.ts'
import { CAPTION_PRIORITIES } from '../../../model/events/event-spec.ts'
import { isStorageEvent, STORAGE_TOPICS } from '../../../model/events/storage-topics.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { PacingSegment } from '../../../model/pacing/episode.ts'
import { groupByInstant, type KeyEvent } from '../../../model/pacing/key-events.ts'
import { comparePos } from '../../../model/position.ts'
import { formatIdleCaption } from '../../i18n/captions/idle.ts'
import { partsToPlainText } from '../../i18n/text-part.ts'
import type { DisplayedMoment } from '../../session/store/app-state.ts'
import { captionForEvent, type EventCaption } from './event-caption.ts'
import { isStillTrue } from './still-true.ts'

/** Everything that the caption depends on. */
export interface CaptionFrame {
  readonly moment: Pick<DisplayedMoment, 'pos' | 'world' | 'events'>
  readonly segments: readonly PacingSegment[]
  /** The playhead in simulated microseconds, including the phase. */
  readonly at: number
  readonly isPaused: boolean
  /** The opened member, or null in the cluster view. */
  readonly inside: string | null
  readonly viewMs: (at: number) => number
}

export interface FrameCaption {
  /** The headline and the second line, as plain text. */
  readonly text: string
  /** The event that the caption describes, or null if it describes the cluster's present state. */
  readonly event: TraceEvent | null
}

/** Playback ms after its hold at which an event is no longer news, even if it is still true. */
const MAX_AGE_MS = 7000
const STORAGE_KINDS = Object.keys(STORAGE_TOPICS)

/** Returns the caption of a frame (docs/pacing.md). It never describes an event after the playhead. */
export function describeFrame(frame: CaptionFrame, lang: Lang): FrameCaption {
  const caption = selectEventCaption(frame, lang)
  const parts = caption?.parts ?? formatIdleCaption(frame.moment.world, lang, frame.inside)
  return { text: partsToPlainText(parts), event: caption?.event ?? null }
}

/** Returns the caption of the event that a frame is about, or null if the present state is described instead. */
export function selectEventCaption(frame: CaptionFrame, lang: Lang): EventCaption | null {
  const { moment, at, viewMs, inside } = frame
  const keys = latestKeyEvents(frame)
  const keyEvents = keys.map(({ event }) => event)
  const violation =
    moment.world.violations.length > 0
      ? moment.events.findLast(({ kind }) => kind === 'violation')
      : undefined
  if (violation !== undefined && violation.at >= (keyEvents[0]?.at ?? 0)) keyEvents.push(violation)
  if (frame.isPaused && at === moment.pos.at) {
    const isHere = (event: TraceEvent): boolean => comparePos(event, moment.pos) === 0
    const stepped =
      topCaption(keyEvents.filter(isHere), lang, inside) ??
      topCaption(moment.events.filter(isHere).filter(getStepPredicate('caption', inside)), lang, inside)
    if (stepped !== null) return stepped
  }
  const caption = topCaption(keyEvents, lang, inside)
  if (caption === null) return null
  const { event } = caption
  // A decision is drawn for as long as its instant is held.
  if (at < event.at + 1 && keys.some((key) => key.event === event && key.holdMs > 0)) return caption
  return viewMs(at) - viewMs(event.at + 1) < MAX_AGE_MS && isStillTrue(event, moment.world) ? caption : null
}

/** Returns the key events of the last instant that has any, up to the displayed step. */
function latestKeyEvents({ segments, moment: { pos } }: CaptionFrame): readonly KeyEvent[] {
  const all = segments.findLast(({ from }) => comparePos(from, pos) < 0)?.keyEvents ?? []
  const end = all.findLastIndex(({ event }) => comparePos(event, pos) <= 0) + 1
  const start = all.findLastIndex(({ event }) => event.at < (all[end - 1]?.event.at ?? 0)) + 1
  return groupByInstant(all.slice(start, end))[0] ?? []
}

/** Returns the caption of the first event with the highest priority, among those that have one. */
function topCaption(events: readonly TraceEvent[], lang: Lang, inside: string | null): EventCaption | null {
  const captions = events.flatMap((event) => captionForEvent(event, lang, inside) ?? [])
  return captions.sort((a, b) => rank(a.event, inside) - rank(b.event, inside))[0] ?? null
}

/**
 * Ranks an event, lowest first. The effect of a user action says more than the action itself. The opened member's
 * storage events come right after violations.
 */
function rank(event: TraceEvent, inside: string | null): number {
  if (inside !== null && 'member' in event && event.member === inside) {
    if (event.kind === 'snapshot-restored' || event.kind === 'defragmented') return 0.01
    if (isStorageEvent(event)) return (STORAGE_KINDS.indexOf(event.kind) + 1) / (STORAGE_KINDS.length + 1)
  }
  const priority = event.kind === 'input' ? null : getCaptionPriority(event)
  return priority === null ? CAPTION_PRIORITIES.length : CAPTION_PRIORITIES.indexOf(priority)
}
