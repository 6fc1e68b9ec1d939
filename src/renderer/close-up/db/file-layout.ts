import { isQuotaNear, type DbView } from '../../../model/frames/storage.ts'
import type { Box } from '../../graphics/geometry.ts'
import type { Bands } from './bands.ts'
import { poseOf, type Piece } from './pieces.ts'

/** Without a near quota, this many pages fit the strip before it is scaled down. */
const FULL_SIZE_PAGES = { wide: 8, narrow: 7 }
/** The most pixels per page, however small the quota or wide the stage is. */
const MAX_PITCH = 160
/** The strip reaches this many times as far as a near quota, because the last commit can overshoot it. */
const QUOTA_HEADROOM = 1.25
/** The pixels at the end of the strip for a far quota, and the break in the scale before it. */
export const FAR_QUOTA_WIDTH = 44

/**
 * Places the file's pages and its quota from left to right, and lists the alarm and the user's write. The file glides up and
 * down with the tree, so draw these pieces with `placeInStrip`.
 */
export function layoutFile(db: DbView, bands: Bands): readonly Piece[] {
  const { pages, quota } = db
  const { cells, pagesPerCell, pageBytes, txid, emptiedCells, cellRows } = pages
  const { strip } = bands
  const pitch = choosePitch(db, bands)
  const gap = Math.min(4, pitch / 8)
  const boxOf = (cell: number): Box => ({ ...strip, x: strip.x + cell * pitch, width: pitch - gap })
  const pieces = cells.flatMap((use, i): readonly Piece[] => {
    const [page, pose] = [i * pagesPerCell, poseOf(boxOf(i))]
    const cell: Piece = { kind: 'cell', id: `db:cell:${i}`, pose, page, isFree: use === 'free' }
    if (use === 'free') return [cell]
    const rows = cellRows[i] ?? { current: 0, old: 0 }
    const content: Piece = { kind: 'content', id: `db:cell:${i}:${use}`, pose, page, use, rows }
    return emptiedCells.includes(i)
      ? [cell, content, { kind: 'emptied', id: `db:emptied:${i}`, pose, page }]
      : [cell, content]
  })
  pieces.push({
    kind: 'frame',
    id: 'db:frame',
    pose: poseOf({ ...strip, width: cells.length * pitch - gap }),
  })
  if (pagesPerCell === 1) pieces.push({ kind: 'current', id: 'db:current', pose: poseOf(boxOf(txid % 2)) })
  if (quota.bytes > 0) {
    const isNear = isQuotaNear(quota.bytes, db.bytes)
    const x = isNear ? boxOf(quota.bytes / pageBytes / pagesPerCell).x - gap / 2 : strip.x + strip.width - 2
    const pose = poseOf({ ...strip, x, width: 0 })
    pieces.push({ kind: 'quota', id: 'db:quota', pose })
    if (!isNear) pieces.push({ kind: 'break', id: 'db:break', pose })
  }
  const pose = poseOf(strip)
  const mayRefuse = isQuotaNear(quota.bytes, db.bytes) || quota.hasAlarm || quota.write !== null
  pieces.push({ kind: 'writeRoom', id: 'db:write-room', pose: { ...pose, opacity: Number(mayRefuse) } })
  if (quota.hasAlarm) pieces.push({ kind: 'alarm', id: 'db:alarm', pose })
  if (quota.write !== null) {
    const { write } = quota
    const id = write.error === null ? 'db:accepted' : 'db:refused'
    pieces.push({ kind: 'write', id, pose, write })
  }
  return pieces
}

/** Returns the pixels per cell. They stay the same while the file fits, so that its length is its size. */
function choosePitch({ pages, quota, bytes }: DbView, { strip, isNarrow }: Bands): number {
  const isNear = isQuotaNear(quota.bytes, bytes)
  const room = Math.max(1, strip.width - (isNear ? 0 : FAR_QUOTA_WIDTH))
  const quotaCells = quota.bytes / pages.pageBytes / pages.pagesPerCell
  const fullSize = isNear ? QUOTA_HEADROOM * quotaCells : FULL_SIZE_PAGES[isNarrow ? 'narrow' : 'wide']
  return Math.min(MAX_PITCH, room / Math.max(fullSize, pages.cells.length))
}

/** Moves a piece of the file to where the strip is now. */
export function placeInStrip({ x, width }: Box, { strip }: Bands): Box {
  return { ...strip, x, width }
}
