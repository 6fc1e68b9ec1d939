import { DB_PAGE_LIMITS, type DbPagesView } from '../../../model/frames/storage.ts'
import type { Box } from '../../shared/geometry.ts'
import type { Bands } from './bands.ts'
import { poseOf, type Piece } from './pieces.ts'

/** The width in pixels of a page in a file that fits the strip. A longer file is scaled down in steps. */
const FULL_PITCH = { wide: 56, narrow: 23 }
const SCALE_STEP = 1.25
/** A quota is drawn if it is at most this many times the file's size, or fits the strip anyway. */
const QUOTA_REACH = 4

/** Places the file's pages. `quotaBytes` is 0 if there is no quota. */
export function layoutFile(pages: DbPagesView, quotaBytes: number, bands: Bands): readonly Piece[] {
  const { cells, pagesPerCell, pageBytes, txid } = pages
  const { strip } = bands
  const quotaCells = quotaBytes / pageBytes / pagesPerCell
  const isNear = quotaCells <= Math.min(QUOTA_REACH * cells.length, DB_PAGE_LIMITS.cells)
  const needed = Math.max(cells.length, isNear ? quotaCells : 0)
  let pitch = FULL_PITCH[bands.isNarrow ? 'narrow' : 'wide']
  while (pitch * needed > strip.width) pitch /= SCALE_STEP
  const gap = Math.min(4, pitch / 8)
  const boxOf = (cell: number): Box => ({ ...strip, x: strip.x + cell * pitch, width: pitch - gap })
  const pieces = cells.flatMap((use, i): readonly Piece[] => {
    const [page, pose] = [i * pagesPerCell, poseOf(boxOf(i))]
    const cell: Piece = { kind: 'cell', id: `db:cell:${i}`, pose, page, isFree: use === 'free' }
    return use === 'free' ? [cell] : [cell, { kind: 'content', id: `db:cell:${i}:${use}`, pose, page, use }]
  })
  if (pagesPerCell === 1) pieces.push({ kind: 'current', id: 'db:current', pose: poseOf(boxOf(txid % 2)) })
  if (quotaBytes > 0 && quotaCells * pitch <= strip.width)
    pieces.push({
      kind: 'quota',
      id: 'db:quota',
      pose: poseOf({ ...boxOf(quotaCells), width: 0 }),
      bytes: quotaBytes,
    })
  return pieces
}
