import type { StoreApi } from 'zustand/vanilla'

import type { AppState, Pace } from '../store/app-state.ts'
import { playbackOf, type ModesActor } from '../machines/modes.ts'
import type { Playhead } from './playhead.ts'

/** Slowest and fastest that the deck's − and + make the director. */
const TEMPO = { least: 0.25, most: 4 } as const

/** How fast the playhead moves and why: the director's pace by the reader's tempo, or none while the reader is busy. */
export class PaceReporter {
  /** The reader's factor on the director's pace. */
  private chosen = 1
  /** That of somebody who waits for a place to come. */
  private hurried = 1

  constructor(
    private readonly head: Playhead,
    private readonly store: StoreApi<AppState>,
    private readonly modes: ModesActor,
  ) {}

  /** The factor on the director's pace. */
  get tempo(): number {
    return this.chosen * this.hurried
  }

  setTempo(factor: number): void {
    this.chosen = Math.min(TEMPO.most, Math.max(TEMPO.least, factor))
    this.tell()
  }

  /** Until it is 1 again. */
  hurry(factor: number): void {
    this.hurried = factor
    this.tell()
  }

  /** The pace while playing, held or not: what the look-ahead is measured by. */
  moving(): Pace {
    return this.head.pace(this.store.getState().playback.speed, this.tempo)
  }

  /** Tells the pace as it is now, when it is another one. */
  tell(): void {
    const { playback } = this.store.getState()
    const pace = this.now()
    if (pace.reason !== playback.pace.reason || pace.speed !== playback.pace.speed)
      this.store.setState({ playback: { ...playback, pace } })
  }

  private now(): Pace {
    const modes = this.modes.getSnapshot()
    const moving = this.moving()
    if (playbackOf(modes) !== 'playing') return { speed: moving.speed, reason: 'paused' }
    return modes.hasTag('held') ? { speed: 0, reason: 'held' } : moving
  }
}
