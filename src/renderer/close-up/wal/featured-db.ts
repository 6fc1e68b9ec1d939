/** The db of a featured snapshot: a large cylinder with the keys' current values, into which the entries are applied. */
import { easeCubicInOut } from 'd3'

import { boxCenter, clamp, lerpPoint, type Box } from '../../graphics/geometry.ts'
import { shapeMark, termLineColor, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { FONT_SIZE, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { truncateText } from '../../graphics/text-width.ts'
import { keyHue } from '../../storage/key-hue.ts'
import { factLabel, tokenMarks } from '../../storage/piece-marks.ts'
import { listEntries, type WalPicture } from './picture.ts'

export const DB_HUE = { line: 't4', fill: 'f4' } as const
/** The share of the footer's width that the db takes, and the pixels that it leaves below itself in the aside. */
export const [DB_SHARE, FILE_HEIGHT] = [0.74, 56]
/** The most that the cylinder's height may be, as a multiple of its width. */
const MAX_ASPECT = 1.35
const MAX_SCALE = 1.9
/** The width and the height in pixels that a value's token needs at scale 1. */
const SLOT = { width: 96, height: 32 }

/** Returns the box of the cylinder. */
export function measureFeaturedDb({ geometry: { aside, footer, isTerse } }: WalPicture): Box {
  if (aside === null)
    return {
      ...footer,
      y: footer.y + 4,
      width: (isTerse ? 1 : DB_SHARE) * footer.width,
      height: footer.height - 4,
    }
  const width = aside.width - 12
  return {
    x: aside.x + 8,
    y: aside.y + 8,
    width,
    height: Math.min(aside.height - (isTerse ? 0 : FILE_HEIGHT) - 12, MAX_ASPECT * width),
  }
}

/** Draws the cylinder, with the first of `notes` that fits. A new value flies in from its entry in the WAL. */
export function featuredDbMarks(notes: readonly string[], picture: WalPicture): readonly Mark[] {
  const { context, geometry, blend, trays } = picture
  const { font, aside } = geometry
  const { x, y, width, height } = measureFeaturedDb(picture)
  const [middle, rim] = [x + width / 2, Math.min(0.1 * width, 0.17 * height)]
  const arc = (by: number): string => `a${width / 2} ${rim} 0 0 0 ${by} 0`
  const paint = { fill: DB_HUE.fill, stroke: DB_HUE.line, width: STROKE.strong } as const
  const inner = { y: y + 2 * rim + 2, height: height - 3 * rim - (notes.length > 0 ? font.label : 0) }
  // The values are stacked in the aside, and side by side in the footer.
  const [columns, rows] = aside === null ? [3, 1] : [1, 3]
  const scale = clamp(Math.min(width / columns / SLOT.width, inner.height / rows / SLOT.height), 1, MAX_SCALE)
  const values = blend.all('value').flatMap(({ id, row, pose, enter, exit }) => {
    const share = (pose.position + 0.5) / 3
    const to =
      aside === null
        ? { x: x + share * width, y: inner.y + inner.height / 2 }
        : { x: middle, y: inner.y + share * inner.height }
    const cell = listEntries(trays).findLast(({ record }) => record.index === row.index)?.box
    const write = context.t('entry', { kind: 'put', key: row.key, value: row.value ?? '', subject: '' })
    const label = truncateText(write, width / columns / scale - 10, FONT_SIZE.note, true)
    const arrived = enter?.progress ?? 1
    return transformMarks(tokenMarks(id, label, termLineColor(keyHue(row.key))), {
      ...lerpPoint(cell === undefined ? to : boxCenter(cell), to, easeCubicInOut(arrived)),
      scale,
      opacity: clamp(6 * arrived) * clamp(4 - 4 * (exit?.progress ?? 0)),
    })
  })
  const size = Math.min(1.3 * rim, 26)
  return [
    shapeMark('wal:db', `M${x} ${y + rim}v${height - 2 * rim}${arc(width)}v${2 * rim - height}Z`, paint),
    shapeMark('wal:db:top', `M${x} ${y + rim}${arc(width)}${arc(-width)}`, paint),
    textMark('wal:db:name', 'db', { x: middle, y: y + rim + 0.35 * size, size, weight: WEIGHT.bold }),
    ...factLabel('wal:db:note', notes, width - 16, {
      x: middle,
      y: y + height - 0.75 * rim,
      anchor: 'middle',
      size: font.label,
      fill: 'i1',
    }),
    ...values,
  ]
}
