/** The messages between the page and the paint worker. Each carries the ID of the canvas that it is about. */
import { defined } from '../../../../base/assert.ts'
import { isSameMark, type Mark } from '../../../../renderer/graphics/mark.ts'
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

/** A drawing in which each mark that looks as it did in the previous drawing is replaced by its index there. */
export type DrawingDelta = readonly (Mark | number)[]

/** Encodes `marks` so that copying it to the worker costs little. Most marks of a member in motion are new objects that look the same. */
export function diffDrawings(previous: readonly Mark[], marks: readonly Mark[]): DrawingDelta {
  const indexes = new Map<string, number>()
  previous.forEach(({ id }, i) => indexes.set(id, i))
  return marks.map((mark) => {
    const index = indexes.get(mark.id)
    return index !== undefined && isSameMark(defined(previous[index], 'a mark'), mark) ? index : mark
  })
}

/** Reverses `diffDrawings`. */
export function applyDelta(previous: readonly Mark[], delta: DrawingDelta): readonly Mark[] {
  return delta.map((mark) => (typeof mark === 'number' ? defined(previous[mark], 'a mark') : mark))
}
