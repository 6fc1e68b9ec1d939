/** The messages between the page and the paint worker. Each carries the ID of the canvas that it is about. */
import { defined } from '../../../../base/assert.ts'
import type { Mark } from '../../../../renderer/graphics/mark.ts'
import type { CanvasSetup } from './canvas-painter.ts'

export type PaintRequest = { readonly id: number } & (
  | { readonly kind: 'open'; readonly setup: CanvasSetup }
  | { readonly kind: 'paint'; readonly delta: DrawingDelta }
  | { readonly kind: 'close' }
)

/** Sent once for each canvas, when its first drawing is on the screen. */
export interface PaintResponse {
  readonly id: number
}

/** A drawing in which each mark that the previous drawing also had is replaced by its index there. */
export type DrawingDelta = readonly (Mark | number)[]

/** Encodes `marks` so that copying it to the worker costs little. Marks are compared by identity. */
export function diffDrawings(previous: readonly Mark[], marks: readonly Mark[]): DrawingDelta {
  const indexes = new Map<Mark, number>()
  previous.forEach((mark, i) => indexes.set(mark, i))
  return marks.map((mark) => indexes.get(mark) ?? mark)
}

/** Reverses `diffDrawings`. */
export function applyDelta(previous: readonly Mark[], delta: DrawingDelta): readonly Mark[] {
  return delta.map((mark) => (typeof mark === 'number' ? defined(previous[mark], 'a mark') : mark))
}
