/** The entry point of `inside/` and `close-up/`, apart from their layout. The stage never imports it, so that it can be a chunk. */
import { closeUpPass } from './close-up/close-up-pass.ts'
import { cutawayPass, findCutawayPoint } from './inside/cutaway-pass.ts'
import type { InsideRenderer } from './shared/draw-context.ts'

export const INSIDE_VIEW: InsideRenderer = { cutawayPass, findCutawayPoint, closeUpPass }
