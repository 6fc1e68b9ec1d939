import type { StoreApi } from 'zustand/vanilla'

import { comparePos, type Pos } from '../../../model/position.ts'
import type { AppState } from '../store/app-state.ts'
import { playbackOf, type ModesActor } from '../machines/modes.ts'

/**
 * Plays on until the playhead, which stands at `here()`, has passed `end`, and stands again if it stood; false when the run, or
 * the playhead, went elsewhere before, or `signal` has called it off.
 */
export function playTo(
  store: StoreApi<AppState>,
  modes: ModesActor,
  here: () => Pos,
  end: Pos,
  signal?: AbortSignal,
): Promise<boolean> {
  const { epoch } = store.getState().run
  const stood = playbackOf(modes.getSnapshot()) !== 'playing'
  let last = here()
  if (stood) modes.send({ type: 'PLAY' })
  return new Promise((resolve) => {
    const look = (): void => {
      const now = here()
      const isElsewhere =
        signal?.aborted === true || store.getState().run.epoch !== epoch || comparePos(now, last) < 0
      last = now
      if (!isElsewhere && comparePos(now, end) < 0) return
      stop()
      if (!isElsewhere && stood) modes.send({ type: 'PAUSE' })
      resolve(!isElsewhere)
    }
    const leave = store.subscribe(look)
    const stop = (): void => {
      leave()
      signal?.removeEventListener('abort', look)
    }
    signal?.addEventListener('abort', look)
    look()
  })
}
