import { boxPath, overlapArea, type Box } from './geometry.ts'
import { OVERLAY_Z_INDEX, shapeMark, textMark, type Mark } from './mark.ts'
import type { StageSize } from './layout-constraints.ts'
import { estimateTextWidth } from './text-width.ts'

/**
 * Note in a corner of the stage that names the disabled safety rules, so that exported and embedded images show them
 * too.
 */
export interface DisabledRulesNote {
  readonly content: string
  readonly box: Box
}

const FONT = { size: 14, weight: 560 }
const ICON_WIDTH = 22
const HEIGHT = 28
/** Candidate y positions: level with the floating buttons, or below them. */
const TOPS = [12, 52]

/**
 * Places the first text variant, longest first, that fits at the left edge of the stage. Returns null if there are no
 * variants.
 */
export function placeDisabledRulesNote(
  variants: readonly string[],
  size: StageSize,
  reserved: readonly Box[],
): DisabledRulesNote | null {
  const spots = variants.flatMap((one) => {
    const width = ICON_WIDTH + estimateTextWidth(one, FONT.size, FONT.weight) + 18
    return TOPS.map((y): DisabledRulesNote => ({ content: one, box: { x: 12, y, width, height: HEIGHT } }))
  })
  const fits = ({ box }: DisabledRulesNote): boolean =>
    box.x + box.width <= size.width - 4 && reserved.every((other) => overlapArea(box, other) === 0)
  return spots.find(fits) ?? spots.at(-1) ?? null
}

export function disabledRulesNoteMarks({ content, box }: DisabledRulesNote): readonly Mark[] {
  const [x, y] = [box.x + 16, box.y + HEIGHT / 2]
  return [
    shapeMark('rules-off', boxPath(box), { z: OVERLAY_Z_INDEX, fill: 'bg2', stroke: 'i1', width: 1.5 }),
    shapeMark('rules-off:sign', 'M0-6L6.5 5H-6.5ZM0-2.5V1.5M0 3V3.4', {
      x,
      y,
      z: OVERLAY_Z_INDEX + 1,
      stroke: 'i1',
      width: 1.6,
      round: true,
    }),
    textMark('rules-off:words', content, {
      ...FONT,
      x: box.x + ICON_WIDTH + 6,
      y: y + 5,
      z: OVERLAY_Z_INDEX + 1,
      anchor: 'start',
      label: content,
    }),
  ]
}
