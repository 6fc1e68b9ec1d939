import { boxPath, overlap, type Box } from './geometry.ts'
import { OVER, shape, text, type Mark } from './mark.ts'
import type { StageSize } from './free-space.ts'
import { textWidth } from './text-width.ts'

/** What the run goes without, in a corner of the picture: a picture is shown without the page around it, too. */
export interface RuleNote {
  readonly words: string
  readonly box: Box
}

const LETTERS = { size: 14, weight: 560 }
const SIGN = 22
const HEIGHT = 28
/** Beside the page's own buttons, and under them. */
const TOPS = [12, 52]

/** The longest of these words that finds room at the left edge; null without words. */
export function placeRuleNote(
  words: readonly string[],
  size: StageSize,
  reserved: readonly Box[],
): RuleNote | null {
  const spots = words.flatMap((one) => {
    const width = SIGN + textWidth(one, LETTERS.size, LETTERS.weight) + 18
    return TOPS.map((y): RuleNote => ({ words: one, box: { x: 12, y, width, height: HEIGHT } }))
  })
  const fits = ({ box }: RuleNote): boolean =>
    box.x + box.width <= size.width - 4 && reserved.every((other) => overlap(box, other) === 0)
  return spots.find(fits) ?? spots.at(-1) ?? null
}

export function ruleNoteMarks({ words, box }: RuleNote): readonly Mark[] {
  const [x, y] = [box.x + 16, box.y + HEIGHT / 2]
  return [
    shape('rules-off', boxPath(box), { z: OVER, fill: 'bg2', stroke: 'i1', width: 1.5 }),
    shape('rules-off:sign', 'M0-6L6.5 5H-6.5ZM0-2.5V1.5M0 3V3.4', {
      x,
      y,
      z: OVER + 1,
      stroke: 'i1',
      width: 1.6,
      round: true,
    }),
    text('rules-off:words', words, {
      ...LETTERS,
      x: box.x + SIGN + 6,
      y: y + 5,
      z: OVER + 1,
      anchor: 'start',
      label: words,
    }),
  ]
}
