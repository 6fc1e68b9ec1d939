import type { TermAndIndex } from '../../model/raft-state.ts'
import { overlapArea } from '../graphics/geometry.ts'
import { listDrawnItems, shapeMark, type Mark, type MarkItem } from '../graphics/mark.ts'

const STARRED_KINDS: ReadonlySet<MarkItem['kind']> = new Set(['entry', 'wal-record', 'revision', 'db-row'])
/** The least and the largest radius of a star, in pixels. */
const RADIUS = { least: 6, most: 11 }
/** A five-pointed star of radius 1. */
const STAR_PATH = `M${Array.from({ length: 10 }, (_, i) => {
  const [radius, angle] = [i % 2 === 0 ? 1 : 0.48, (i * Math.PI) / 5]
  return `${(radius * Math.sin(angle)).toFixed(3)} ${(-radius * Math.cos(angle)).toFixed(3)}`
}).join('L')}Z`

/** Returns a star for the top right corner of everything that is or holds the `word` entry, unless a callout covers it. */
export function entryStarMarks(marks: readonly Mark[], word: TermAndIndex): readonly Mark[] {
  const callouts = listDrawnItems(marks).filter(({ kind }) => kind === 'callout')
  return marks.flatMap((mark) => {
    const { item, id, opacity } = mark
    if (item?.entry?.index !== word.index || item.entry.term !== word.term || !STARRED_KINDS.has(item.kind))
      return []
    return listDrawnItems([mark]).flatMap(({ box }) => {
      if (callouts.some((callout) => overlapArea(callout.box, box) > 0)) return []
      const scale = Math.min(RADIUS.most, Math.max(RADIUS.least, box.height / 4))
      const [x, y] = [box.x + box.width - scale / 2, box.y + scale / 3]
      return shapeMark(`star:${id}`, STAR_PATH, {
        x,
        y,
        scale,
        opacity,
        fill: 'i1',
        stroke: 'bg0',
        width: 1 / scale,
      })
    })
  })
}
