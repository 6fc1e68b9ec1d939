import type { WorkerClient } from '../worker-client.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'

const SECOND = 1_000_000
/** Maximum speed, in simulated seconds per real second, at which the worker sends every step. */
const MAX_UNBATCHED_SPEED = 2
const MAX_AUTO_SPEED = 0.5
/** A long caption is shown only if it is known to stay true for about this many real seconds. */
const READING_SECONDS = 7

/**
 * Keeps the worker simulating ahead of the playhead by at least max(1 simulated second, 0.3 s × speed). Each request
 * asks for 1.5 times that. At the speeds of automatic pacing, it also covers the time to read a caption.
 */
export class SimulationLookAhead {
  private requestedTo: SimMicros = 0
  /** Whether the frames since the last reset batch several steps each. */
  coarse = false
  minGrain: SimMicros = 0
  private readonly client: WorkerClient

  constructor(client: WorkerClient) {
    this.client = client
  }

  /** Resets the look-ahead for a reset that starts at `pos`. */
  restart(pos: Pos, coarse: boolean): void {
    this.requestedTo = pos.at
    this.coarse = coarse
  }

  ensureAhead(playhead: Pos, speed: number): void {
    const ahead = Math.max(SECOND, (speed <= MAX_AUTO_SPEED ? READING_SECONDS : 0.3) * SECOND * speed)
    if (this.requestedTo >= playhead.at + ahead) return
    const grain = Math.max(this.minGrain, frameBatchMicros(speed))
    if (grain > 0) this.coarse = true
    this.requestedTo = playhead.at + Math.round(1.5 * ahead)
    this.client.watch({ playhead, until: this.requestedTo, grain })
  }
}

/**
 * Returns the simulated microseconds that one frame may batch: none at low speeds, otherwise half an animation frame's
 * worth.
 */
function frameBatchMicros(speed: number): SimMicros {
  return speed <= MAX_UNBATCHED_SPEED ? 0 : Math.round(speed * 8000)
}
