import type { Box } from '../../../../renderer/graphics/geometry.ts'
import type { StageSize } from '../../../../renderer/layout/layout-constraints.ts'
import { CONTAINER_HEIGHTS, CONTAINER_WIDTHS } from '../../kit/breakpoints.ts'

/**
 * The room for the status pill, in pixels. It is the same in every state, so that the members never move for it. It
 * includes a margin below for a power button, which sticks out of its member.
 */
const STATUS_SIZE = { width: 420, height: 34 + 12 }
const PROJECTOR_BAR_HEIGHT = 42

/**
 * Returns the boxes, in stage pixels, that floating controls cover and the drawing must avoid. They match
 * `StageControls.module.css`. The boot script uses this too, so it has no React.
 */
export function listReservedBoxes(
  { width, height, isPresenting = false }: StageSize,
  {
    hasStatus,
    hasTabs,
    hasNotation,
    isInside = false,
  }: Readonly<Record<'hasStatus' | 'hasTabs' | 'hasNotation', boolean>> & { readonly isInside?: boolean },
): readonly Box[] {
  // A projector has no height to spare, so its controls share one line.
  if (isPresenting) return hasTabs || hasStatus ? [{ x: 0, y: 0, width, height: PROJECTOR_BAR_HEIGHT }] : []
  const isStacked = width < CONTAINER_WIDTHS.xl
  const centered = (wanted: number) => {
    const fitted = Math.min(wanted, width - 16)
    return { x: (width - fitted) / 2, width: fitted }
  }
  const tabs = isStacked ? { ...centered(440), y: 6 } : { x: 16, y: 8, width: 408 }
  const notation = isStacked ? { x: width - 52, y: 54 } : { x: 432, y: 8 }
  const status = isStacked
    ? { ...centered(STATUS_SIZE.width), y: hasTabs ? 56 : 6 }
    : { x: width - 16 - STATUS_SIZE.width, y: 12 }
  return [
    ...(hasTabs ? [{ ...tabs, height: 44 }] : []),
    ...(hasNotation ? [{ ...notation, width: 44, height: 44 }] : []),
    ...(hasStatus && height >= CONTAINER_HEIGHTS[isInside && isStacked ? 's' : 'xs']
      ? [{ ...STATUS_SIZE, ...status }]
      : []),
  ]
}
