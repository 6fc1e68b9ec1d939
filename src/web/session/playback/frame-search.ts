import { comparePos, type Pos } from '../../../model/position.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import type { AppState, PlaybackFrame } from '../store/app-state.ts'
import { frameIndexAt } from '../store/reducers.ts'

/**
 * Returns the position of the `n`th step from `pos` (backward if negative) with an event that `counts`, or null if that is outside the
 * loaded frames.
 */
export function findStepInFrames(
  frames: readonly PlaybackFrame[],
  pos: Pos,
  n: number,
  counts: (event: TraceEvent) => boolean,
): Pos | null {
  const direction = Math.sign(n)
  let left = Math.abs(n)
  let index = frameIndexAt(frames, pos)
  if (left === 0) return pos
  // When going back from between two steps, the step just passed counts as the first.
  if (direction < 0 && comparePos(frames[index]?.pos ?? pos, pos) < 0) index++
  for (index += direction; index > 0 && index < frames.length; index += direction) {
    const frame = frames[index] as PlaybackFrame
    if (frame.events.some(counts) && --left === 0) return frame.pos
  }
  return null
}

/**
 * Returns the frame of the run's first invariant violation if it occurred between two states, so that playback can
 * pause there.
 */
export function findNewViolationFrame(before: AppState, after: AppState): PlaybackFrame | null {
  if (before.moment === null || before.moment.world.violations.length > 0) return null
  if (after.moment === null || after.moment.world.violations.length === 0) return null
  return before.run.frames.find((frame) => frame.world.violations.length > 0) ?? null
}
