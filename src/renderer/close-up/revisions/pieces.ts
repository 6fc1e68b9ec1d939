import {
  COMPACTED_ERROR,
  type RevisionRequest,
  type RevisionRow,
  type RevisionsView,
  type RevisionWatch,
} from '../../../model/frames/revisions.ts'
import { clamp, type Box } from '../../graphics/geometry.ts'
import { memoizeLayout } from '../../storage/choreography.ts'
import {
  COLUMN_GAP,
  columnEnd,
  compactionLineX,
  measureGrid,
  readLineX,
  type Grid,
  type Viewpoint,
} from './grid.ts'
import type { PiecePose } from '../../storage/choreography.ts'

/** The properties of a piece that are interpolated between two states. */
interface LanePose extends PiecePose {
  /** For a row, 1 until it is committed. For a lane, its pitch. For the fold, its number of rows. For a number, 1 if it is current. For the axis, 1 if its first slot is the fold. */
  readonly level: number
}

/** A row, and the revision at which its key changed again, or Infinity. */
export interface Value {
  readonly row: RevisionRow
  readonly until: number
  /** The revision as it is written: `7`, or within a transaction `7.1`. */
  readonly label: string
  /** The hue of its key from 1 to 8, or 0 for a key without a lane. */
  readonly hue: number
}

/** A read or a refused request. While the user moves the read line, it is the read of all keys at that revision. */
type ShownRequest = Pick<RevisionRequest, 'verb' | 'revision' | 'lanes' | 'error'>

/** The data of each kind of piece. Those with a `lane` take their `y` and `height` from it. */
interface PieceData {
  /** The lane with a null `key` is shared by `count` keys. A lane's `width` is that of one column. */
  readonly lane: { readonly key: string | null; readonly count: number; readonly valueChars: number } & Pick<
    Grid['lanes'][number],
    'lease' | 'type'
  >
  readonly bar: Value & { readonly lane: string; readonly isRecreated: boolean }
  /** A write to a key without a lane. */
  readonly speck: Value & { readonly lane: string }
  readonly row: Value
  /** The rows of a transaction that do not fit its column. */
  readonly overflow: { readonly count: number; readonly main: number }
  readonly fold: object
  readonly axis: object
  /** A column's revision on the axis. */
  readonly number: { readonly revision: number }
  readonly counter: { readonly revision: number }
  readonly readLine: object
  readonly compactionLine: object
  readonly request: ShownRequest
  readonly cursor: { readonly lane: string; readonly watch: RevisionWatch }
}

export type PieceKind = keyof PieceData
export type Piece<K extends PieceKind = PieceKind> = {
  [Kind in K]: { readonly kind: Kind; readonly id: string; readonly pose: LanePose } & PieceData[Kind]
}[K]

const MIN_ROW_HEIGHT = 22
/** The distance in pixels between the dots of writes that have no column. */
const SPECK_PITCH = 24

export const layoutPieces = memoizeLayout(({ revisions, memory }, viewpoint: Viewpoint): readonly Piece[] => {
  if (revisions === null) return []
  const grid = measureGrid(revisions, viewpoint)
  const values = listValues(revisions, grid)
  const x = compactionLineX(
    grid,
    viewpoint.line?.kind === 'compact' ? viewpoint.line.revision : revisions.compacted,
  )
  return [
    ...rowPieces(values, grid, viewpoint).filter(
      ({ kind }) => viewpoint.regions.rows.height > 0 || kind === 'fold',
    ),
    { kind: 'compactionLine', id: 'line:compact', pose: pose({ x }) },
    ...(memory === null
      ? []
      : [
          ...lanePieces(values, grid, revisions.application !== undefined),
          ...(viewpoint.regions.laneKind === 'history' ? axisPieces(revisions, grid) : []),
          ...requestPieces(revisions, grid, viewpoint),
        ]),
  ]
})

function pose(some: Partial<LanePose>): LanePose {
  return { x: 0, y: 0, width: 0, height: 0, opacity: 1, level: 0, ...some }
}

export function laneId(key: string | null): string {
  return key === null ? 'lanes:others' : `lane:${key}`
}

export function isCurrentAt({ row, until }: Value, revision: number): boolean {
  return row.main <= revision && revision < until
}

function findShownRequest(view: RevisionsView, { line }: Viewpoint): ShownRequest | null {
  if (line === null) return view.request
  if (line.kind === 'compact') return null
  const error = line.revision < view.compacted ? COMPACTED_ERROR : null
  return { verb: 'get', revision: line.revision, lanes: view.lanes.map(({ key }) => key), error }
}

/** Returns the left edge of a revision's column. One that is out of view lies in the fold, or just after the last column. */
function slotX({ columns, left, head }: Grid, revision: number): number {
  const isNewer = revision > (columns.at(-1)?.main ?? Infinity)
  return columns.find(({ main }) => main === revision)?.x ?? (isNewer ? head : left)
}

function listValues({ rows, columns }: RevisionsView, { lanes }: Grid): readonly Value[] {
  return rows.map((row, i) => {
    const isShared = (columns.find(({ main }) => main === row.main)?.rowCount ?? 1) > 1
    return {
      row,
      until: rows.find(({ key }, j) => j > i && key === row.key)?.main ?? Infinity,
      label: isShared || row.sub > 0 ? `${row.main}.${row.sub}` : String(row.main),
      hue: lanes.find(({ key }) => key === row.key)?.hue ?? 0,
    }
  })
}

/** Puts each row in its revision's column. The rows of a transaction share one, and older rows lie in the fold. */
function rowPieces(values: readonly Value[], grid: Grid, { regions }: Viewpoint): readonly Piece[] {
  const { left, pitch, columns, olderRows } = grid
  const cell = { ...regions.rows, x: left, width: pitch - COLUMN_GAP }
  const most = clamp(Math.floor(cell.height / MIN_ROW_HEIGHT), 2, 3)
  const rowPiece = (value: Value, box: Partial<LanePose>): Piece => ({
    kind: 'row',
    id: `db:${value.row.main}:${value.row.sub}`,
    pose: pose({ ...box, level: Number(!value.row.isCommitted) }),
    ...value,
  })
  const folded = values.filter(({ row }) => !columns.some(({ main }) => main === row.main))
  return [
    ...folded.map((value) => rowPiece(value, { ...cell, x: slotX(grid, value.row.main), opacity: 0 })),
    ...columns.flatMap(({ main, rowCount, x }): readonly Piece[] => {
      const share = (cell.height + COLUMN_GAP / 2) / Math.min(rowCount, most)
      const boxAt = (i: number): Box => ({
        ...cell,
        x,
        y: cell.y + i * share,
        height: share - COLUMN_GAP / 2,
      })
      const own = values.filter(({ row }) => row.main === main).slice(0, rowCount > most ? most - 1 : most)
      const rows = own.map((value, i) => rowPiece(value, boxAt(i)))
      const count = rowCount - own.length
      return count === 0
        ? rows
        : [...rows, { kind: 'overflow', id: `db:${main}:more`, pose: pose(boxAt(own.length)), count, main }]
    }),
    {
      kind: 'fold',
      id: 'db:older',
      pose: pose({ ...cell, opacity: Number(olderRows > 0), level: olderRows }),
    },
  ]
}

/** Gives each value a bar from its own column to that of its key's next change. One that is older starts in the fold. */
function lanePieces(values: readonly Value[], grid: Grid, hasObjects: boolean): readonly Piece[] {
  const { lanes, others, columns, left, pitch, barHeight, lanePitch, valueChars = 0 } = grid
  const [first, last] = [columns[0]?.main ?? Infinity, columns.at(-1)?.main ?? Infinity]
  const lanePiece = ({
    key,
    y,
    lease,
    type,
  }: Omit<PieceData['lane'], 'count' | 'valueChars'> & { readonly y: number }): Piece => ({
    kind: 'lane',
    id: laneId(key),
    pose: pose({ x: left, y, width: pitch - COLUMN_GAP, height: barHeight, level: lanePitch }),
    key,
    count: others.count,
    valueChars,
    lease,
    type,
  })
  const indexed = values.filter(({ row }) => row.isIndexed)
  const isBackground = ({ row, hue }: Value): boolean =>
    hasObjects && hue === 0 && !columns.some(({ main }) => main === row.main)
  const background = indexed.filter(isBackground).map(({ row }) => row.main)
  const marks = indexed.flatMap((value, i): readonly Piece[] => {
    const { row, until, hue } = value
    const [id, isFolded] = [`${row.main}:${row.sub}`, row.main < first]
    const x = slotX(grid, row.main)
    if (hue === 0) {
      const isFirst = !indexed.slice(0, i).some((one) => one.hue === 0 && one.row.main === row.main)
      const place = isBackground(value)
        ? placeBetweenColumns(row.main, background, grid)
        : { x, opacity: Number(!isFolded && row.main <= last) }
      const box = pose({ ...place, width: pitch - COLUMN_GAP })
      return isFirst ? [{ kind: 'speck', id: `speck:${id}`, pose: box, lane: laneId(null), ...value }] : []
    }
    const isHidden = row.main > last || (isFolded && (until < first || (hasObjects && row.value === null)))
    const end = row.value === null || isHidden ? x + pitch : columnEnd(grid, until - 1)
    const box = pose({ x, width: end - x - COLUMN_GAP, opacity: Number(!isHidden) })
    const isRecreated = indexed.slice(0, i).findLast((one) => one.row.key === row.key)?.row.value === null
    return [{ kind: 'bar', id: `index:${id}`, pose: box, lane: laneId(row.key), isRecreated, ...value }]
  })
  return [
    ...lanes.map(lanePiece),
    ...(others.count > 0 ? [lanePiece({ key: null, y: others.y, lease: null, type: null })] : []),
    ...marks,
  ]
}

/** Places the axis, and a number for each revision. Those without a column are hidden at either end. */
function axisPieces(view: RevisionsView, grid: Grid): readonly Piece[] {
  const { columns, left, pitch, axisY: y = 0 } = grid
  const revisions = new Set([...view.columns, ...columns].map(({ main }) => main))
  return [
    { kind: 'axis', id: 'axis', pose: pose({ y, level: Number((columns[0]?.x ?? left) > left) }) },
    ...[...revisions].map((revision): Piece => ({
      kind: 'number',
      id: `axis:${revision}`,
      pose: pose({
        x: slotX(grid, revision),
        width: pitch - COLUMN_GAP,
        opacity: Number(columns.some(({ main }) => main === revision)),
        level: Number(revision === view.revision),
      }),
      revision,
    })),
  ]
}

/** Places a write without a column after the column before it. If those writes do not all fit there, the newest are shown. */
function placeBetweenColumns(
  main: number,
  all: readonly number[],
  { columns, left, pitch, barHeight }: Grid,
): Pick<LanePose, 'x' | 'opacity'> {
  const index = columns.findLastIndex((column) => column.main < main)
  const [from, to] = [columns[index]?.main ?? 0, columns[index + 1]?.main ?? Infinity]
  const room = Math.max(1, Math.floor((pitch - barHeight) / SPECK_PITCH))
  const place = all
    .filter((one) => from < one && one < to)
    .slice(-room)
    .indexOf(main)
  const x = (columns[index]?.x ?? left) + SPECK_PITCH * (place + 1)
  return { x, opacity: Number(place >= 0 && (index >= 0 || columns.length === 0)) }
}

/** Places the counter, the read line, and the cursors of the watches. */
function requestPieces(view: RevisionsView, grid: Grid, viewpoint: Viewpoint): readonly Piece[] {
  const request = findShownRequest(view, viewpoint)
  const read = request?.verb === 'get' && request.revision <= view.revision ? request : null
  const revision = read?.revision ?? view.revision
  const cursors = view.watches.flatMap((watch) => {
    const keys = grid.lanes.flatMap(({ key }) => (watch.lanes.includes(key) ? key : []))
    const x = columnEnd(grid, watch.position) - COLUMN_GAP / 2
    return keys.map((key): Piece => {
      return {
        kind: 'cursor',
        id: `watch:${watch.request}:${key}`,
        pose: pose({ x }),
        lane: laneId(key),
        watch,
      }
    })
  })
  return [
    { kind: 'counter', id: `counter:${view.revision}`, pose: pose({}), revision: view.revision },
    {
      kind: 'readLine',
      id: 'line:read',
      pose: pose({ x: readLineX(grid, revision), level: Number(read !== null) }),
    },
    ...(request === null
      ? []
      : [
          {
            kind: 'request' as const,
            id: `request:${view.request?.request}`,
            pose: pose({ x: readLineX(grid, request.revision) }),
            ...request,
          },
        ]),
    ...cursors,
  ]
}
