import type { Box } from '../../../renderer/graphics/geometry.ts'
import { getScale, toOwnPixels } from '../kit/use-size.ts'

/** The height in pixels of a row's first line. */
const LINE_HEIGHT = 28

/**
 * Returns the box of a request's row in the column, in the pixels of `stage`. A row that is scrolled out of view, or has
 * yet to be rendered, is at the nearest end of the list. Undefined if there is no list.
 */
export function locateRequestRow(request: number, stage: Element): Box | undefined {
  const list = document.querySelector('[data-activity-rows]')
  if (list === null) return undefined
  const [origin, bounds] = [stage.getBoundingClientRect(), list.getBoundingClientRect()]
  const own = list.querySelector(`[data-requests~="${request}"]`)?.getBoundingClientRect().top
  const top = own ?? list.querySelector('li:last-child')?.getBoundingClientRect().bottom ?? bounds.top
  const scale = getScale(stage)
  const height = LINE_HEIGHT * scale
  const y = Math.max(bounds.top, Math.min(top, bounds.bottom - height))
  return toOwnPixels({ x: bounds.left - origin.left, y: y - origin.top, width: bounds.width, height }, scale)
}
