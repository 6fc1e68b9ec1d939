import type { LiveRunExtension, WorkerResult } from '../../../model/protocol/messages.ts'
import type { Pos, SimMicros } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { resumePlayback } from '../commands/playhead-handlers.ts'
import type { LiveRunSource } from './run-manager.ts'
import type { SessionParts } from '../session-parts.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'

/**
 * The session methods with which a feature feeds and plays a live run.
 * `catchUp`, `reset` and `play` take effect at once, so they are only for the `perform` and `move` of its source.
 */
export interface LiveRunControls {
  /** Starts the worker with a recording that has no inputs yet. The store's `status` reports success or failure. */
  open(recording: Recording, source: LiveRunSource): Promise<void>
  /** Shows why the run cannot be opened. `text` must already be in the user's language. */
  fail(text: string): void
  extend(extension: LiveRunExtension): void
  /** Simulates part of the way to `to`. Frames resume only after `reset`. */
  catchUp(to: SimMicros): Promise<WorkerResult<'catch-up'>>
  /** Seeks in the worker, which replaces the loaded frames. */
  reset(pos: Pos): Promise<unknown>
  play(speed: PlaybackSpeed): void
  /** Keeps the playhead from passing a time, or with null releases it. */
  stopAt(until: SimMicros | null): void
  /** Has each further frame batch at least `grain` simulated microseconds. */
  setMinGrain(grain: SimMicros): void
  /** Returns whether the loaded frames batch several steps each. */
  isCoarse(): boolean
}

export function createLiveRunControls(parts: SessionParts): LiveRunControls {
  const { frames, run, client, player } = parts
  return {
    open: (start, source) => {
      run.source = source
      return run.open(start, null)
    },
    fail: (text) => run.fail({ why: 'message', text }),
    extend: (extension) => client.extend(extension),
    catchUp: (to) => client.request({ kind: 'catch-up', to }),
    reset: (pos) => run.seek({ kind: 'pos', pos }),
    play: (speed) => {
      player.send({ type: 'SPEED', speed })
      resumePlayback(parts)
    },
    stopAt: (until) =>
      frames.pacer.direct(until === null ? null : { until, hasHolds: true, isResting: false }),
    setMinGrain: (grain) => frames.setMinGrain(grain),
    isCoarse: () => frames.isCoarse(),
  }
}
