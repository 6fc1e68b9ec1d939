import { arcPath, boxAround, circlePath, formatCoord, ORIGIN, type Box, type Point } from './geometry.ts'
import { shapeMark, transformMarks, type Mark } from './mark.ts'

/** One cell per voter, filled from the left, with a line after the cell that completes a quorum. */
export interface QuorumBar {
  /** The thing that is counted, which sets the shape of the cells. The default is `ack`. */
  readonly kind?: 'ack' | BallotKind | 'member'
  readonly voters: number
  readonly quorum: number
  readonly filled: number
  /** The number of rejected votes, counted from the right. */
  readonly rejected?: number
  /** Whether the last cell is a member that does not exist yet. */
  readonly hasGhost?: boolean
}

export type BallotKind = 'vote' | 'pre-vote'

/** Distances as multiples of a cell's side: between cells, and added for the quorum line. */
const [PITCH, LINE_GAP] = [1.25, 0.4]
/** The side of the square in which the cells' paths are given. */
const UNITS = 16

const DISC = circlePath(UNITS / 2 - 0.4)
const BALLOT = ballotPath(boxAround(ORIGIN, 14, 18), 5)
const CHECK = 'M-3.6 0.4l2.6 3 4.6-6'
const CROSS = 'M-3.2-3.2L3.2 3.2M3.2-3.2L-3.2 3.2'
const TIMER = arcPath(UNITS / 2 - 0.9, 0, 270)
const LOG_ROWS = 'M-3.6-1.8H3.6M-3.6 1.8H3.6'
const PLUS = 'M-3.6 0H3.6M0-3.6V3.6'
const DASH = [2.4, 2.37]

/** Returns the outline of a ballot: a box whose top right corner is cut off by `fold` pixels. */
export function ballotPath({ x, y, width, height }: Box, fold: number): string {
  const [left, top, bottom] = [x, y, y + height].map(formatCoord)
  return `M${left} ${top}H${formatCoord(x + width - fold)}l${fold} ${fold}V${bottom}H${left}Z`
}

/** Draws an ack, `side` pixels wide: a check in a filled circle, or a dashed circle while it is pending. */
export function ackMarks(id: string, isAcked: boolean, center: Point, side: number): readonly Mark[] {
  const marks = isAcked
    ? [
        shapeMark(`${id}:face`, DISC, { fill: 'i1', stroke: 'i1' }),
        shapeMark(`${id}:icon`, CHECK, { stroke: 'bg0', width: 2, round: true }),
      ]
    : [shapeMark(`${id}:face`, DISC, { fill: 'bg0', stroke: 'i3', width: 1.2, dash: DASH })]
  return transformMarks(marks, { ...center, scale: side / UNITS })
}

/**
 * Draws a ballot, about `side` pixels wide. A vote is solid, and filled once it is granted. A pre-vote, which commits
 * no one, is dashed and stays hollow.
 */
export function ballotMarks(
  id: string,
  kind: BallotKind,
  state: 'granted' | 'rejected' | 'pending',
  center: Point,
  side: number,
): readonly Mark[] {
  const isFilled = kind === 'vote' && state === 'granted'
  const marks = [
    shapeMark(`${id}:face`, BALLOT, {
      fill: isFilled ? 'i1' : 'bg0',
      stroke: state === 'pending' ? 'l3' : 'i1',
      width: 1.2,
      dash: kind === 'vote' ? [] : [2.6, 1.8],
    }),
  ]
  if (state !== 'pending')
    marks.push(
      shapeMark(`${id}:icon`, state === 'granted' ? CHECK : CROSS, {
        y: 1,
        stroke: isFilled ? 'bg0' : 'i1',
        width: 2,
        round: true,
      }),
    )
  return transformMarks(marks, { ...center, scale: side / UNITS })
}

/** Draws a small member, `side` pixels wide: a disc with a timer and the rows of its log, or dashed and faint unless it is up. */
export function smallMemberMarks(
  id: string,
  state: 'up' | 'down' | 'ghost',
  center: Point,
  side: number,
): readonly Mark[] {
  const isUp = state === 'up'
  const marks = [
    shapeMark(
      id,
      DISC,
      isUp ? { fill: 'bg1', stroke: 'i2', width: 0.7 } : { fill: 'bg0', stroke: 'i3', dash: DASH },
    ),
    shapeMark(`${id}:icon`, state === 'ghost' ? PLUS : LOG_ROWS, {
      stroke: ({ up: 'i3', down: 'l2', ghost: 'i1' } as const)[state],
      width: state === 'ghost' ? 1.4 : 2.1,
    }),
    ...(isUp ? [shapeMark(`${id}:timer`, TIMER, { stroke: 'i2', width: 1.6 })] : []),
  ]
  return transformMarks(marks, { ...center, scale: side / UNITS })
}

/** Returns the width in pixels of a bar whose cells are `side` pixels wide. */
export function quorumBarWidth({ voters }: Pick<QuorumBar, 'voters'>, side: number): number {
  return (voters * PITCH + LINE_GAP) * side
}

/** Returns the distance in pixels from a bar's left end to the center of a zero-based cell. */
export function quorumCellOffset({ quorum }: Pick<QuorumBar, 'quorum'>, cell: number, side: number): number {
  return (cell * PITCH + 0.5 + (cell >= quorum ? LINE_GAP : 0)) * side
}

/** Draws the line after the cell that completes a quorum. `left` is the middle of the bar's left end. */
export function quorumLineMark(id: string, quorum: number, left: Point, side: number): Mark {
  const x = left.x + (quorum * PITCH + (LINE_GAP + 1 - PITCH) / 2) * side
  return shapeMark(id, `M0 ${-0.8 * side}V${0.8 * side}`, {
    x,
    y: left.y,
    stroke: 'i1',
    width: Math.max(1.5, side / 12),
  })
}

/** Draws a quorum bar. `left` is the middle of its left end. */
export function quorumBarMarks(id: string, bar: QuorumBar, left: Point, side: number): readonly Mark[] {
  const { kind = 'ack', voters, filled, rejected = 0, hasGhost = false } = bar
  const cells = Array.from({ length: voters }, (_, i) => {
    const [cell, center] = [`${id}:${i}`, { x: left.x + quorumCellOffset(bar, i, side), y: left.y }]
    if (kind === 'ack') return ackMarks(cell, i < filled, center, side)
    if (kind === 'member')
      return smallMemberMarks(
        cell,
        i < filled ? 'up' : hasGhost && i === voters - 1 ? 'ghost' : 'down',
        center,
        side,
      )
    return ballotMarks(
      cell,
      kind,
      i < filled ? 'granted' : i >= voters - rejected ? 'rejected' : 'pending',
      center,
      side,
    )
  })
  return [...cells.flat(), quorumLineMark(`${id}:quorum`, bar.quorum, left, side)]
}
