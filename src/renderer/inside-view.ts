/** The entry point of `inside/` and `close-up/`, apart from their layout. The stage never imports it, so that it can be a chunk. */
import { closeUpLayer } from './close-up/close-up-layer.ts'
import { cutawayLayer, findCutawayPoint } from './inside/cutaway-layer.ts'
import type { InsideRenderer } from './shared/draw-context.ts'

export const INSIDE_VIEW: InsideRenderer = { cutawayLayer, findCutawayPoint, closeUpLayer }
