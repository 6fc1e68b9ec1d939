/** The frames that the worker has sent around the playhead: how far ahead they reach, and how to find a position in them. */
import type { TraceEvent } from '../model/events/trace.ts'
import { comparePos, type Pos, type SimMicros } from '../model/position.ts'
import { partitionPoint } from '../base/partition-point.ts'
import { PACING_HORIZON_MICROS } from '../model/activities/activity.ts'

const SECOND = 1_000_000
/** Maximum speed, in simulated seconds per real second, at which the worker sends every step. */
const MAX_UNBATCHED_SPEED = 2

/**
 * Keeps the worker simulating ahead of the playhead by at least max(the pacing horizon, 0.3 s × speed). Each request
 * asks for 1.5 times that.
 */
export class SimulationLookAhead {
  private readonly request: (ahead: { playhead: Pos; until: SimMicros; grain: SimMicros }) => void
  private requestedTo: SimMicros = 0
  /** Whether the frames since the last reset batch several steps each. */
  coarse = false
  minGrain: SimMicros = 0

  /** @param request Asks the worker to simulate up to `until`, in frames of at least `grain`. */
  constructor(request: (ahead: { playhead: Pos; until: SimMicros; grain: SimMicros }) => void) {
    this.request = request
  }

  /** Resets the look-ahead for a reset that starts at `pos`. */
  restart(pos: Pos, coarse: boolean): void {
    this.requestedTo = pos.at
    this.coarse = coarse
  }

  ensureAhead(playhead: Pos, speed: number): void {
    const ahead = Math.max(PACING_HORIZON_MICROS, 0.3 * SECOND * speed)
    if (this.requestedTo >= playhead.at + ahead) return
    const grain = Math.max(this.minGrain, frameBatchMicros(speed))
    if (grain > 0) this.coarse = true
    this.requestedTo = playhead.at + Math.round(1.5 * ahead)
    this.request({ playhead, until: this.requestedTo, grain })
  }
}

/**
 * Returns the simulated microseconds that one frame may batch: none at low speeds, otherwise half an animation frame's
 * worth.
 */
function frameBatchMicros(speed: number): SimMicros {
  return speed <= MAX_UNBATCHED_SPEED ? 0 : Math.round(speed * 8000)
}

/** The part of a frame that a search reads. Frames are ordered by position. */
interface Frame {
  readonly pos: Pos
  readonly events: readonly TraceEvent[]
}

/** Returns the index of the last frame at or before `pos`, or -1 if there is none. */
export function frameIndexAt(frames: readonly Frame[], pos: Pos): number {
  return partitionPoint(frames, (frame) => comparePos(frame.pos, pos) <= 0) - 1
}

/**
 * Returns the position of the `n`th step from `pos` (backward if negative) with an event that `counts`, or null if that is outside the
 * loaded frames.
 */
export function findStepInFrames(
  frames: readonly Frame[],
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
    const frame = frames[index] as Frame
    if (frame.events.some(counts) && --left === 0) return frame.pos
  }
  return null
}
