import type { StoreApi } from 'zustand/vanilla'

import { comparePos, type Pos } from '../../../model/position.ts'
import type { AppState } from '../store/app-state.ts'
import { selectPlaybackMode, type UiModesActor } from '../machines/modes.ts'
import { keepAwake } from '../sleep.ts'

/**
 * Plays until the playhead reaches `end`, then pauses again if playback was paused before. Resolves to false if the run
 * changes, the playhead moves back or `signal` aborts first.
 */
export function playUntil(
  store: StoreApi<AppState>,
  modes: UiModesActor,
  getPos: () => Pos,
  end: Pos,
  signal?: AbortSignal,
): Promise<boolean> {
  const allowSleep = keepAwake()
  const { epoch } = store.getState().run
  const wasPaused = selectPlaybackMode(modes.getSnapshot()) !== 'playing'
  let last = getPos()
  if (wasPaused) modes.send({ type: 'PLAY' })
  return new Promise((resolve) => {
    const check = (): void => {
      const now = getPos()
      const isInterrupted =
        signal?.aborted === true || store.getState().run.epoch !== epoch || comparePos(now, last) < 0
      last = now
      if (!isInterrupted && comparePos(now, end) < 0) return
      stop()
      if (!isInterrupted && wasPaused) modes.send({ type: 'PAUSE' })
      allowSleep()
      resolve(!isInterrupted)
    }
    const unsubscribe = store.subscribe(check)
    const stop = (): void => {
      unsubscribe()
      signal?.removeEventListener('abort', check)
    }
    signal?.addEventListener('abort', check)
    check()
  })
}
