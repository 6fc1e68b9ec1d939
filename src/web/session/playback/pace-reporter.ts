import type { StoreApi } from 'zustand/vanilla'

import type { AppState } from '../store/app-state.ts'
import { selectPlaybackMode, type UiModesActor } from '../machines/modes.ts'
import type { Playhead, PlaybackPace } from '../../../playback/playhead.ts'

/** Range of the tempo factor that the − and + playback controls apply to automatic pacing. */
const TEMPO = { least: 0.25, most: 4 } as const

/**
 * Publishes the playhead's speed and the reason for it: the automatic pace times the user's tempo, or zero while
 * playback is held.
 */
export class PlaybackSpeedReporter {
  private userTempo = 1
  /** Temporary factor applied while fast-forwarding to a position. */
  private boost = 1

  constructor(
    private readonly head: Playhead,
    private readonly store: StoreApi<AppState>,
    private readonly modes: UiModesActor,
  ) {}

  /** The combined factor applied to the automatic pace. */
  get tempo(): number {
    return this.userTempo * this.boost
  }

  setTempo(factor: number): void {
    this.userTempo = Math.min(TEMPO.most, Math.max(TEMPO.least, factor))
    this.publish()
  }

  /** Sets the temporary speed factor. Pass 1 to reset. */
  setBoost(factor: number): void {
    this.boost = factor
    this.publish()
  }

  /** Returns the pace that playback has when it is running, ignoring holds. The look-ahead is based on it. */
  runningPace(): PlaybackPace {
    return this.head.pace(this.store.getState().playback.speed, this.tempo)
  }

  /** Writes the current pace to the store if it has changed. */
  publish(): void {
    const { playback } = this.store.getState()
    const pace = this.currentPace()
    if (pace.reason !== playback.pace.reason || pace.speed !== playback.pace.speed)
      this.store.setState({ playback: { ...playback, pace } })
  }

  private currentPace(): PlaybackPace {
    const modes = this.modes.getSnapshot()
    const runningPace = this.runningPace()
    if (selectPlaybackMode(modes) !== 'playing') return { speed: runningPace.speed, reason: 'paused' }
    if (modes.hasTag('held')) return { speed: 0, reason: 'held' }
    return runningPace.reason === 'holding' ? { speed: 0, reason: 'holding' } : runningPace
  }
}
