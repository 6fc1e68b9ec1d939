import type { StoreApi } from 'zustand/vanilla'

import type { AppState } from '../store/app-state.ts'
import { selectPlaybackMode, type UiModesActor } from './modes.ts'

/** Starts and stops playback. No other code sends `PLAY` or `PAUSE` to the modes machine. */
export class PlaybackControl {
  private readonly modes: UiModesActor
  private readonly store: StoreApi<AppState>

  constructor(modes: UiModesActor, store: StoreApi<AppState>) {
    this.modes = modes
    this.store = store
  }

  isPlaying(): boolean {
    return selectPlaybackMode(this.modes.getSnapshot()) === 'playing'
  }

  play(): void {
    this.modes.send({ type: 'PLAY' })
  }

  /** Starts playback automatically, unless the reader prefers reduced motion. */
  autoplay(): void {
    if (this.store.getState().view.motion === 'full') this.play()
  }

  /** Plays a paused run for the lines of the console or a script, whose owner pauses it again when they have ended. */
  playFor(lines: 'console' | 'script'): void {
    if (!this.isPlaying()) this.modes.send({ type: 'PLAY', onlyFor: lines })
  }

  /** @param isByUser Marks the user's own pause, which their next action does not end. */
  pause(isByUser = false): void {
    this.modes.send({ type: 'PAUSE', isByUser })
  }

  setPlaying(isPlaying: boolean): void {
    if (isPlaying) this.play()
    else this.pause()
  }
}
