/** The entry point of `close-up/`. The stage never imports it, so that it can be a chunk. */
import { closeUpPass } from './close-up/close-up-pass.ts'
import type { InsideRenderer } from './shared/draw-context.ts'

export const INSIDE_VIEW: InsideRenderer = { closeUpPass }
