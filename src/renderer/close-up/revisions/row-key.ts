/** Spells out the key under which the B+tree stores a row, as etcd's `RevToBytes` encodes it. */
import { scaleLinear } from 'd3'

import { boxCenter, boxPath, clamp, type Box } from '../../graphics/geometry.ts'
import { fadeMarks, shapeMark, textMark, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, MONO_CHAR_EMS } from '../../graphics/text-width.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { findFocus, type RevisionsPicture } from './picture.ts'

/** The four fields, and the percentages of the width at which each starts and ends. */
const FIELDS = [
  ['main', 0, 40],
  ['separator', 41, 48],
  ['sub', 49, 89],
  ['tombstone', 90, 100],
] as const
/** From this width in pixels, the key has a title and spaces between its bytes. */
const MIN_SPACED_WIDTH = 600
/** From this width in pixels, the bytes are large. */
const MIN_LARGE_WIDTH = 760
const TITLE_WIDTH = 84

/** Returns the 8 big-endian bytes of a number, in hexadecimal. */
function toHexBytes(value: number): readonly string[] {
  return value.toString(16).padStart(16, '0').match(/../g) ?? []
}

/** Tells a user who can select a row what belongs in `box`, while it is empty. */
export function rowKeyHintMarks(box: Box, picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, all } = picture
  if (context.inside?.canAct !== true || all('row').length === 0) return []
  return fittingLabel('row-key:hint', [context.t('rowKeyHint')], box.width, {
    ...boxCenter(box),
    anchor: 'middle',
    size: regions.font.small,
    opacity: 1 - clamp(4 * (findFocus(picture)?.presence ?? 0)),
  })
}

/** Draws the key of the row that is selected or found. Dashed lines lead to it if `box` is below that row. */
export function rowKeyMarks(box: Box, picture: RevisionsPicture): readonly Mark[] {
  const focus = findFocus(picture)
  if (focus === null) return []
  const { row, pose } = focus.piece
  const { t } = picture.context
  const { small, body } = picture.regions.font
  const [isSpaced, isTombstone] = [box.width >= MIN_SPACED_WIDTH, row.value === null]
  const x = scaleLinear([0, 100], [box.x + (isSpaced ? TITLE_WIDTH : 0), box.x + box.width])
  const hasNames = box.height >= 2 * small + 6
  const height = box.height - (hasNames ? small + 4 : 0)
  const size = box.width >= MIN_LARGE_WIDTH && height >= body + 8 ? body : small
  const bytes = { main: toHexBytes(row.main), separator: ['_'], sub: toHexBytes(row.sub), tombstone: ['t'] }
  const fields = FIELDS.flatMap(([name, from, to]) => {
    const [id, isAbsent] = [`row-key:${name}`, name === 'tombstone' && !isTombstone]
    const cell = { x: x(from), y: box.y, width: x(to) - x(from), height }
    const center = boxCenter(cell)
    const names = name === 'separator' || !hasNames ? [] : t(`${name}Field`, row).split('\n')
    return [
      shapeMark(
        id,
        boxPath(cell, RADIUS.medium),
        isAbsent ? { stroke: 'l3', dash: DASH.short } : { stroke: 'l3', fill: 'bg2' },
      ),
      ...bytes[name].map((byte, i, all) => {
        const isPadding = i < all.length - 1 && all.slice(0, i + 1).every((one) => one === '00')
        return textMark(`${id}:run:${i}`, byte, {
          x: center.x + (i - (all.length - 1) / 2) * (isSpaced ? 3 : 2) * MONO_CHAR_EMS * size,
          y: center.y + BASELINE_EMS * size,
          size,
          mono: true,
          ...(isPadding || isAbsent ? { fill: 'i3' } : { weight: WEIGHT.bold }),
        })
      }),
      ...fittingLabel(`${id}:name`, names, cell.width - 4, {
        x: center.x,
        y: box.y + box.height - 2,
        anchor: 'middle',
        size: small,
        fill: 'i2',
      }),
    ]
  })
  const key = [...bytes.main, ...bytes.separator, ...bytes.sub, ...(isTombstone ? bytes.tombstone : [])]
  const bottom = pose.y + pose.height
  const guides = `M${pose.x} ${bottom}L${x(0)} ${box.y}M${pose.x + pose.width} ${bottom}L${x(FIELDS[isTombstone ? 3 : 2][2])} ${box.y}`
  const title = { x: box.x, y: box.y + small + 2, size: small }
  const marks = [
    shapeMark('row-key', box.y > bottom ? guides : '', {
      stroke: 'i3',
      dash: DASH.short,
      item: { kind: 'label', text: `${t('rowKeyTitle')}: ${key.join(' ')}`, box },
    }),
    ...fittingLabel('row-key:title', [t('rowKeyTitle')], x(0) - box.x, {
      ...title,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
    ...fittingLabel('row-key:size', hasNames ? [t('rowKeySize', { n: key.length })] : [], x(0) - box.x, {
      ...title,
      y: title.y + small + 4,
    }),
    ...fields,
  ]
  return fadeMarks(marks, focus.presence)
}
