import type { SimMicros } from '../../../model/position.ts'
import type { ShownMoment, ShownFrame } from '../../session/store/app-state.ts'
import { frameIndexAt } from '../../session/store/reduce.ts'

/** When the clients of a moment are next heard of, as far as the page knows what comes. */
export function clientsUntil(frames: readonly ShownFrame[], { pos, world }: ShownMoment): SimMicros {
  for (let i = frameIndexAt(frames, pos) + 1; i < frames.length; i++) {
    const next = frames[i]
    if (next !== undefined && next.world.clients !== world.clients) return next.pos.at
  }
  return Infinity
}
