import type { Name } from '../../model/name.ts'
import type { CloseUp } from '../../model/frames/storage.ts'
import type { Box } from '../graphics/geometry.ts'
import type { StageSize } from './layout-constraints.ts'

/** The room that a close-up has, and the size of its text. Plain data, so it can be part of a layout's cache key. */
export interface CloseUpSpace {
  /** The box to fill, in stage pixels. The member's name and the floating controls are above it. */
  readonly area: Box
  /** Whether to use the layout for phones. */
  readonly isNarrow: boolean
  /** The least font size in pixels: 12, or more in a presentation. */
  readonly minFontSize: number
}

/** A close-up on the stage. All boxes are in stage pixels. */
export interface CloseUpLayout {
  readonly member: Name
  readonly focus: CloseUp
  readonly space: CloseUpSpace
  /** The box of the member's name, which stands for the member as its disc does. */
  readonly title: Box
  /** Whether the name and the map share their line with the view tabs. */
  readonly isBesideTabs: boolean
  /** How far the camera has arrived, from 0 to 1. */
  readonly presence: number
}

/** A narrower stage, in pixels, gets the layout for phones. */
const MIN_WIDE_WIDTH = 700
/** The heights in pixels of the floating controls, and of the line with the member's name and the map. */
const [CONTROLS_HEIGHT, HEADER_HEIGHT, BARE_HEADER_HEIGHT] = [54, 44, 30]
/** Where the view tabs end, in pixels from the left, and the least width at which the header fits beside them. */
const [TABS_END, MIN_ONE_LINE_WIDTH] = [274, 860]
/** The least height of a close-up's area, in pixels. A lower stage scrolls or is scaled down. */
const MIN_AREA_HEIGHT = 280

/** Returns the top of the line with the member's name and the map, in stage pixels. */
function closeUpHeaderTop(width: number, hasControls: boolean): number {
  return !hasControls ? 0 : width < MIN_ONE_LINE_WIDTH ? CONTROLS_HEIGHT : CONTROLS_HEIGHT - HEADER_HEIGHT
}

function areaTop(width: number, hasControls: boolean): number {
  return (
    closeUpHeaderTop(width, hasControls) +
    (hasControls ? HEADER_HEIGHT : BARE_HEADER_HEIGHT) +
    (width < MIN_WIDE_WIDTH ? -2 : 4)
  )
}

/** Returns the least height in pixels that a close-up needs, on a stage of this width. */
export function minCloseUpHeight(width: number, hasControls: boolean): number {
  return areaTop(width, hasControls) + MIN_AREA_HEIGHT + 8
}

export function layoutCloseUp(
  member: Name,
  focus: CloseUp,
  { width, height, isPresenting = false }: StageSize,
  hasControls: boolean,
): CloseUpLayout {
  const isNarrow = width < MIN_WIDE_WIDTH
  const [margin, top] = [isNarrow ? 8 : 20, areaTop(width, hasControls)]
  const isBesideTabs = hasControls && width >= MIN_ONE_LINE_WIDTH
  return {
    member,
    focus,
    space: {
      area: { x: margin, y: top, width: width - 2 * margin, height: height - top - 8 },
      isNarrow,
      minFontSize: isPresenting ? 14 : 12,
    },
    title: {
      x: isBesideTabs ? TABS_END : Math.max(0, margin - 10),
      y: closeUpHeaderTop(width, hasControls),
      width: hasControls
        ? isNarrow
          ? Math.min(150, width - 220)
          : width < 1000
            ? 200
            : 300
        : width - 2 * margin,
      height: hasControls ? HEADER_HEIGHT : BARE_HEADER_HEIGHT,
    },
    isBesideTabs,
    presence: 1,
  }
}

/** Returns the close-ups between two layouts: the camera leaves one and arrives at another. `share` runs from 0 to 1. */
export function blendCloseUps(
  from: readonly CloseUpLayout[] = [],
  to: readonly CloseUpLayout[] = [],
  share: number,
): readonly CloseUpLayout[] {
  const [before, after] = [from.at(-1), to.at(-1)]
  if (before?.focus === after?.focus) return to
  return [
    ...(before === undefined ? [] : [{ ...before, presence: 1 - share }]),
    ...(after === undefined ? [] : [{ ...after, presence: share }]),
  ]
}
