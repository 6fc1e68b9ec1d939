/** Draws the db below the WAL, with the same rows as below the key index. */
import { easeSinInOut, sum } from 'd3'

import { boxAround, boxCenter, boxPath, clamp, lerpPoint, ORIGIN, type Box } from '../../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { CYLINDER } from '../../shared/glyphs.ts'
import { dbRowMarks } from '../../storage/db-row.ts'
import { keyHue } from '../../storage/key-hue.ts'
import type { WalPicture } from './picture.ts'
import { CELL_GAP } from './pieces.ts'

/** Draws the newest rows of the db file in `box`, and counts the rest. A row leaves its entry as the db's marker passes that. */
export function dbRowsMarks(
  box: Box,
  { context, view, geometry, entries, indexOf, minFontSize }: WalPicture,
): readonly Mark[] {
  if (view.db === null) return []
  const { pitch, columns, fontSize: size } = geometry
  const rows = view.db.rows
    .filter(({ isCommitted }) => isCommitted)
    .map((row) => ({ row, arrived: easeSinInOut(clamp(indexOf('db') - row.index + 1)) }))
  // The first slot has the title.
  const scrolled = Math.max(0, sum(rows, ({ arrived }) => arrived) - (columns - 1))
  const older = rows[Math.round(scrolled)]?.row.position ?? 0
  const centerOf = (slot: number) => ({ x: box.x + CELL_GAP / 2 + (slot + 0.5) * pitch, y: boxCenter(box).y })
  const cell = boxAround(ORIGIN, pitch - CELL_GAP, box.height - 4 * CELL_GAP)
  const title = [
    shapeMark('wal:rows:icon', CYLINDER, {
      y: -0.65 * size,
      scale: box.height / 42,
      stroke: 't4',
      width: STROKE.thin,
    }),
    textMark('wal:rows:title', `${context.t('rowsTitle')}${older > 0 ? ` +${older}` : ''}`, {
      y: cell.height / 2,
      size,
      weight: WEIGHT.bold,
      fill: 't4',
    }),
  ]
  return [
    shapeMark('wal:rows', boxPath(box, RADIUS.card), { fill: 'bg2', stroke: 't4', width: STROKE.strong }),
    ...transformMarks(title, centerOf(0)),
    ...rows.flatMap(({ row, arrived }, i) => {
      const slot = i + 1 - scrolled
      const source = entries.findLast(({ record }) => record.firstIndex <= row.index)?.box
      const revision = row.sub > 0 ? `${row.main}.${row.sub}` : String(row.main)
      const look = {
        box: cell,
        content: { ...row, revision },
        hue: keyHue(row.key),
        hatch: 0,
        item: undefined,
      }
      return transformMarks(dbRowMarks(`wal:rows:${revision}`, look, minFontSize), {
        ...lerpPoint(source === undefined ? centerOf(slot) : boxCenter(source), centerOf(slot), arrived),
        opacity: clamp(5 * arrived) * clamp(2 * slot - 1),
      })
    }),
  ]
}
