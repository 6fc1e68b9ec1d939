import type { SimMicros } from '../../../model/position.ts'
import type { DisplayedMoment, PlaybackFrame } from '../../session/store/app-state.ts'
import { frameIndexAt } from '../../session/store/reducers.ts'

/**
 * Returns the time of the next known change to the clients after a moment, or Infinity if the loaded frames have none.
 */
export function nextClientChangeAt(
  frames: readonly PlaybackFrame[],
  { pos, world }: DisplayedMoment,
): SimMicros {
  for (let i = frameIndexAt(frames, pos) + 1; i < frames.length; i++) {
    const next = frames[i]
    if (next !== undefined && next.world.clients !== world.clients) return next.pos.at
  }
  return Infinity
}
