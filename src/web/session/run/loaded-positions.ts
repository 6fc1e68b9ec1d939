/** Finds positions within the frames that the page has, to which the playhead can move without the worker. */
import { STEP_EVENTS, type PlaybackStepUnit } from '../../../model/events/event-display.ts'
import { getOpenedMemberOfView } from '../../../model/frames/storage.ts'
import { comparePos, type Pos } from '../../../model/position.ts'
import { findStepInFrames } from '../../../playback/loaded-frames.ts'
import { isStop } from '../../../playback/milestone-timing.ts'
import type { AppState, RunState } from '../store/app-state.ts'

export function isPosLoaded({ frames, simulatedTo }: RunState, pos: Pos): boolean {
  const [first] = frames
  if (first === undefined || comparePos(pos, first.pos) < 0 || pos.at > simulatedTo) return false
  // A reset covers only its own position, not later steps of the same instant.
  return frames.length > 1 || comparePos(pos, first.pos) === 0
}

/** Returns the position `n` steps after `from`, or before it if `n` is negative. Null if that is not loaded. */
export function findLoadedStep(
  { run, view }: AppState,
  from: Pos,
  n: number,
  unit: PlaybackStepUnit,
): Pos | null {
  const opened = getOpenedMemberOfView(view.stage)
  const stops = new Set(run.activities.milestones.flatMap((one) => (isStop(one, opened) ? one.event.id : [])))
  const counts = unit === 'caption' ? ({ id }: { readonly id: number }) => stops.has(id) : STEP_EVENTS[unit]
  return findStepInFrames(run.frames, from, n, counts)
}

/** Returns the position of the run's first invariant violation if it occurred between two states, or else null. */
export function findNewViolation(before: AppState, after: AppState): Pos | null {
  if (before.moment === null || before.moment.world.violations.length > 0) return null
  if (after.moment === null || after.moment.world.violations.length === 0) return null
  return before.run.frames.find((frame) => frame.world.violations.length > 0)?.pos ?? null
}
