import { boxAround, boxPath, ORIGIN, type Point } from './geometry.ts'
import { shapeMark, type Mark } from './mark.ts'

/** One cell per voter, filled from the left, with a line after the cell that completes a quorum. */
export interface QuorumBar {
  readonly voters: number
  readonly quorum: number
  readonly filled: number
  /** The number of crossed cells, counted from the right. */
  readonly rejected?: number
  /** Whether the last cell is dashed, for a member that does not exist yet. */
  readonly hasGhost?: boolean
}

/** Distances as multiples of a cell's side: between cells, and added for the quorum line. */
const [PITCH, LINE_GAP] = [1.25, 0.4]

/** Returns the width in pixels of a bar whose cells are `side` pixels wide. */
export function quorumBarWidth({ voters }: QuorumBar, side: number): number {
  return (voters * PITCH + LINE_GAP) * side
}

/** Returns the distance in pixels from a bar's left end to the center of a zero-based cell. */
export function quorumCellOffset({ quorum }: QuorumBar, cell: number, side: number): number {
  return (cell * PITCH + 0.5 + (cell >= quorum ? LINE_GAP : 0)) * side
}

/** Draws a quorum bar. `left` is the middle of its left end. */
export function quorumBarMarks(id: string, bar: QuorumBar, left: Point, side: number): readonly Mark[] {
  const square = boxPath(boxAround(ORIGIN, side, side), side / 4.5)
  const cells = Array.from({ length: bar.voters }, (_, i) => {
    const [x, y] = [left.x + quorumCellOffset(bar, i, side), left.y]
    const dash = bar.hasGhost === true && i === bar.voters - 1 ? [2, 2] : []
    const marks = [shapeMark(`${id}:${i}`, square, { x, y, fill: 'bg0', stroke: 'i2', width: 1.2, dash })]
    if (i < bar.filled) marks.push(shapeMark(`${id}:${i}:fill`, square, { x, y, fill: 'i1' }))
    else if (i >= bar.voters - (bar.rejected ?? 0))
      marks.push(
        shapeMark(`${id}:${i}:cross`, 'M-4-4L4 4M4-4L-4 4', {
          x,
          y,
          scale: side / 15,
          stroke: 'i1',
          width: 1.8,
        }),
      )
    return marks
  })
  const x = left.x + (bar.quorum * PITCH + (LINE_GAP + 1 - PITCH) / 2) * side
  return [
    ...cells.flat(),
    shapeMark(`${id}:quorum`, `M0 ${-0.8 * side}V${0.8 * side}`, { x, y: left.y, stroke: 'i1', width: 1.5 }),
  ]
}
