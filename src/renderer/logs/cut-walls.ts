/** Draws featured cut links across the columns of the Logs view, where the entries that they stop travel. */
import type { Name } from '../../model/name.ts'
import { flightEnd } from '../../model/frames/world.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { boxAround, boxCenter, boxPath, circlePath, linePath, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { getLogGrid, type LogGrid } from './grid.ts'
import { STROKE, WEIGHT } from '../graphics/measures.ts'

/** Returns the y of the wall in front of the row of `to`, or null if that link has none. */
export function findCutWall(from: Name, to: Name, { emphasis, layout, world }: DrawContext): number | null {
  const [start, end] = [from, to].map((name) => layout.positions.get(name))
  const isCut = world.links.cuts.some((cut) => cut.from === from && cut.to === to)
  if (!emphasis.parts.includes('cuts') || !isCut || !start || !end || layout.logs === undefined) return null
  return end.y - (Math.sign(end.y - start.y) * layout.logs.rowPitch) / 2
}

export const cutWallsPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  if (grid === null) return []
  const { cells, rowPitch, cellHeight } = grid.layout
  const size = context.layout.minFontSize + 1
  const marks = context.world.links.cuts.flatMap(({ from, to }) => {
    const y = findCutWall(from, to, context)
    if (y === null || from !== context.world.cluster.leader) return []
    const id = `cut-wall:${to}`
    const wall = shapeMark(id, linePath({ x1: cells.x, y1: y, x2: cells.x + cells.width, y2: y }), {
      stroke: 'bad',
      width: 4,
      round: true,
    })
    const crosses = crossMarks(from, to, y, grid, context)
    if (rowPitch - cellHeight < size) return [wall, ...crosses]
    const text = context.t('linkCut', { from, to })
    const width = estimateTextWidth(text, size, WEIGHT.bold) + 20
    const x = cells.x + width / 2
    return [
      wall,
      ...crosses,
      shapeMark(`${id}:tag`, boxPath(boxAround({ x, y }, width, 1.6 * size), size), { fill: 'bad' }),
      textMark(`${id}:text`, text, {
        x,
        y: y + BASELINE_EMS * size,
        size,
        weight: WEIGHT.bold,
        fill: 'on-term',
      }),
    ]
  })
  return transformMarks(marks, { ...ORIGIN, opacity: grid.opacity })
}

/** Leaves a cross on the wall in the column of each entry that has not come through, once its message has been dropped. */
function crossMarks(from: Name, to: Name, y: number, grid: LogGrid, context: DrawContext): readonly Mark[] {
  const [sent = 0, received = 0] = [from, to].map(
    (name) => grid.rows.find(({ member }) => member.name === name)?.member.last.index,
  )
  const underway = context.flights.filter(
    (flight) => flight.to === to && flight.entries > 0 && context.at < flightEnd(flight),
  )
  const lastLost = Math.min(sent, ...underway.map(({ index }) => index))
  return grid.spans.flatMap(({ first, isFold, isCurrent }) => {
    const box = grid.boxOf(to, first)
    if (isFold || !isCurrent || first <= received || first > lastLost || box === null) return []
    const [id, at] = [`cut-wall:${to}:${first}`, { x: boxCenter(box).x, y }]
    return [
      shapeMark(id, circlePath(context.layout.minFontSize), { ...at, fill: 'bad' }),
      shapeMark(`${id}:cross`, 'M-5-5L5 5M5-5L-5 5', {
        ...at,
        stroke: 'on-term',
        width: STROKE.highlight,
        round: true,
      }),
    ]
  })
}
