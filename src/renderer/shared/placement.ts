import type { DrawContext } from './draw-context.ts'
import { lerpPoint } from '../graphics/geometry.ts'
import type { StageLayout } from '../layout/layout.ts'
import { MemoCache } from '../graphics/memo-cache.ts'
import { placeBox, type BoxRequest, type PlacedBox } from '../layout/place-box.ts'

const placements = new WeakMap<StageLayout, MemoCache<PlacedBox>>()

/** Like `placeBox`, but cached, so that it can be called in every frame. */
export function placeBoxCached(layout: StageLayout, request: BoxRequest): PlacedBox {
  const cache = placements.get(layout) ?? new MemoCache(256)
  placements.set(layout, cache)
  return cache.getOrCompute(JSON.stringify(request), () => placeBox(layout, request))
}

/** Places a box in the layouts at both ends of a glide, and moves it from one position to the other. */
export function placeGlidingBox(
  { from, to, share }: DrawContext['glide'],
  place: (layout: StageLayout) => PlacedBox,
): PlacedBox {
  const end = place(to)
  return from === to ? end : { ...end, box: { ...end.box, ...lerpPoint(place(from).box, end.box, share) } }
}
