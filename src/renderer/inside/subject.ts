import { easeCubicInOut } from 'd3'

import type { PacingSegment } from '../../model/frames/episode.ts'
import type { StoragePart } from '../../model/frames/storage.ts'
import type { DrawInputs } from '../shared/draw-context.ts'
import { clamp, lerp } from '../graphics/geometry.ts'
import type { Cutaway } from '../layout/cutaway.ts'
import type { Subject } from '../shared/input.ts'
import { instantOf, afterHold } from '../../model/playhead-time.ts'

/** Playback milliseconds in which the other quadrants dim, for which they stay dim after a hold, and of a pan. */
const [DIM_MS, LINGER_MS, PAN_MS] = [300, 1000, 650]
/** Playback milliseconds that a restart or a snapshot spends in the store before it moves on to the log. */
const STORE_FIRST_MS = 1600

/** Returns the subjects of the last few instants up to `at` that have one, oldest first. */
export function listRecentSubjects(segments: readonly PacingSegment[], at: number): readonly Subject[] {
  const subjects: Subject[] = []
  for (const [i, { keyEvents }] of [...segments.entries()].toReversed()) {
    // A segment also has the events that would have followed without the next input.
    const until = Math.min(at, segments[i + 1]?.from.at ?? at)
    for (const { event, inside } of keyEvents.toReversed()) {
      if (inside === undefined || event.at > until) continue
      const [next] = subjects
      if (next?.at === event.at) subjects[0] = { ...next, parts: [...inside.parts, ...next.parts] }
      else if (subjects.unshift({ at: event.at, parts: inside.parts }) > 4) return subjects.slice(1)
    }
  }
  return subjects
}

/** Returns how far a quadrant is dimmed because the caption is about others, from 0 to 1. */
export function dimmingOf(
  part: StoragePart,
  { subjects = [], age, at, viewMs, emphasis }: DrawInputs,
): number {
  // A story's step has its own caption, which need not be about the last event.
  if (emphasis.mode === 'outline' || emphasis.parts.includes('storage')) return 0
  return subjects.reduce((before, subject) => {
    const isOver =
      age(subject.at) === Infinity
        ? Number(instantOf(at) > subject.at)
        : clamp((viewMs(at) - viewMs(afterHold(subject.at)) - LINGER_MS) / DIM_MS)
    return lerp(before, subject.parts.includes(part) ? 0 : 1 - isOver, clamp(age(subject.at) / DIM_MS))
  }, 0)
}

/** Returns how many pixels a narrow cutaway's contents have moved to the left. */
export function shiftOf({ isNarrow, isBare, box, pan, panWeight }: Cutaway, context: DrawInputs): number {
  return isNarrow && !isBare ? box.width * lerp(panOf(context), pan, panWeight) : 0
}

/** Returns the half that the captions are about, from 0 (log) to 1 (store). A subject may begin in the store and end in the log. */
export function panOf({ subjects = [], age }: Pick<DrawInputs, 'subjects' | 'age'>): number {
  const halfOf = (part: StoragePart | undefined): number => Number(part === 'index' || part === 'db')
  return subjects.reduce((before, { at, parts }) => {
    const panned = (fromMs: number): number => easeCubicInOut(clamp((age(at) - fromMs) / PAN_MS))
    const [first, last] = [halfOf(parts[0]), halfOf(parts.at(-1))]
    return lerp(before, first > last ? 1 - panned(STORE_FIRST_MS) : last, panned(0))
  }, 0)
}
