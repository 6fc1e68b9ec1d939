/** A bar is one value of a key, from its revision to the key's next change. */
import { easeCubicInOut } from 'd3'

import { presenceOf } from '../../storage/choreography.ts'
import { boxAround, boxPath, clamp, formatCoord, lerp, type Box } from '../../graphics/geometry.ts'
import { shapeMark, termFillColor, termLineColor, transformMarks, type Mark } from '../../graphics/mark.ts'
import { DASH, RADIUS, STROKE } from '../../graphics/measures.ts'
import { DIMMED_OPACITY } from '../../storage/db-row.ts'
import { fallMarks, slotMarks } from '../../storage/piece-marks.ts'
import { barLabelMarks, deletedValueMarks, listChangeTexts } from './bar-labels.ts'
import { measureBarStart } from './bar-start.ts'
import { measureGrid } from './grid.ts'
import type { Regions } from './regions.ts'
import { verticalPath } from './vertical-path.ts'
import {
  describeItem,
  findLane,
  findSelectedRow,
  formatWrite,
  rowsPresence,
  styleOf,
  vacancyOpacity,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'

/** The height of a bar without a value, as a share of one with. */
const THIN_BAR = 0.22

/** Returns how far right of its place a new bar still is, while the columns move left to make room for it. */
export function measureScroll(
  { pose, enter }: LivePiece<'bar' | 'speck' | 'number'>,
  picture: RevisionsPicture,
): number {
  const before = enter?.phase === 'tick' ? enter.transition.before.revisions : null
  if (enter === undefined || before === null || before.application !== undefined) return 0
  const { head, pitch } = measureGrid(before, picture)
  return clamp(head - pose.x, 0, pitch) * (1 - easeCubicInOut(enter.transition.phases.get('tick') ?? 1))
}

/** Draws a value as a bar, or a delete as a tombstone. `part` lets a line pass between the two. */
export function barMarks(
  bar: LivePiece<'bar'>,
  part: 'body' | 'text',
  picture: RevisionsPicture,
): readonly Mark[] {
  const { pose, enter, exit } = bar
  const lane = findLane(picture, bar.lane)
  if (lane === undefined || pose.opacity <= 0) return []
  const { y, height } = lane.pose
  // A new bar grows to the right. One that is rebuilt does so once it has risen from its row.
  const risen = enter?.phase === 'rebuild' ? easeCubicInOut(clamp(enter.progress / 0.6)) : 1
  const grown =
    enter?.phase === 'tick'
      ? easeCubicInOut(enter.transition.phases.get('tick') ?? 1)
      : enter?.phase === 'rebuild'
        ? easeCubicInOut(clamp((enter.progress - 0.6) / 0.4))
        : 1
  const width = Math.max(Math.min(height, pose.width), pose.width * grown)
  const marks = (part === 'body' ? bodyMarks : barLabelMarks)(bar, width, lane, picture)
  const entered =
    enter?.phase === 'tick'
      ? 3 * grown - 0.8
      : enter?.phase === 'rebuild'
        ? 5 * enter.progress
        : (enter?.progress ?? 1)
  const opacity = clamp(pose.opacity) * clamp(entered) * (enter?.phase === 'rebuild' ? 1 : presenceOf(lane))
  const at = {
    x: pose.x + measureScroll(bar, picture),
    y: lerp(picture.regions.rows.y + height / 2, y, risen),
  }
  if (exit?.phase === 'fall') {
    const { laneKind } = picture.regions
    const dot = measureBarStart(lane, picture).dot?.height ?? 0
    const box =
      laneKind === 'index'
        ? boxAround({ x: at.x + height / 2, y }, dot, dot)
        : { x: at.x, y: y - height / 2, width, height }
    return [
      ...slotMarks(
        `${bar.id}:vacancy`,
        box,
        part === 'body' ? vacancyOpacity(bar) : 0,
        undefined,
        laneKind === 'history' ? RADIUS.large : height / 2,
      ),
      ...(part === 'text' && laneKind === 'history' ? deletedValueMarks(bar, box, lane, picture) : []),
      ...fallMarks(marks, at, exit.progress, opacity, (12 * height) / width),
    ]
  }
  return transformMarks(marks, { ...at, opacity: opacity * (1 - (exit?.progress ?? 0)) })
}

/** Links a revision to its row: each one of the index, or else those that are selected. The link grows as the row drops. */
export function rowLinkMarks(
  bar: LivePiece<'bar'>,
  picture: RevisionsPicture,
  texts: readonly Box[],
): readonly Mark[] {
  const { id, row, hue, pose, enter } = bar
  const { laneKind, rows } = picture.regions
  const lane = findLane(picture, bar.lane)
  const isLinked = laneKind === 'index' || row.key === picture.key || row === findSelectedRow(picture)
  if (lane === undefined || !isLinked) return []
  const dropped = easeCubicInOut(enter?.transition.phases.get('store') ?? 1)
  const isInColumn = picture.all('row').find((one) => one.row === row)?.pose.opacity ?? 0
  const opacity =
    rowsPresence(picture) * presenceOf(bar) * clamp(isInColumn) * (1 - styleOf(bar, picture).dim)
  if (dropped === 0 || opacity <= 0) return []
  const x = pose.x + measureBarStart(lane, picture).anchor
  const top = lane.pose.y + (laneKind === 'history' ? lane.pose.height / 2 : 0)
  const d = verticalPath(x, top, lerp(top, rows.y, dropped), texts)
  return [
    shapeMark(`${id}:link`, d, {
      x,
      stroke: termLineColor(hue),
      width: STROKE.regular,
      opacity: 0.6 * opacity,
    }),
  ]
}

/** Returns the outline of a bar. An object's is round where its dot is, and nearly square where it ends. */
function outlineBar(box: Box, laneKind: Regions['laneKind']): string {
  const { width, height } = box
  if (laneKind === 'history') return boxPath(box, RADIUS.large)
  if (laneKind === 'index')
    return boxPath(
      { x: height / 2, y: (-THIN_BAR * height) / 2, width: width - height / 2, height: THIN_BAR * height },
      RADIUS.pill,
    )
  const [r, end] = [height / 2, height / 6]
  const [length, rise] = [width - r - end, height - 2 * end].map(formatCoord)
  return `M${r} ${-r}h${length}q${end} 0 ${end} ${end}v${rise}q0 ${end} ${-end} ${end}H${r}a${r} ${r} 0 0 1 0 ${-height}Z`
}

function bodyMarks(
  bar: LivePiece<'bar'>,
  width: number,
  lane: LivePiece<'lane'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { id, row, hue, label, exit } = bar
  const { height } = lane.pose
  const { dim, highlight, isDoomed } = styleOf(bar, picture)
  const box = { x: 0, y: -height / 2, width, height }
  const { laneKind } = picture.regions
  const content =
    laneKind === 'history'
      ? [formatWrite(row, picture)]
      : [row.key, ...listChangeTexts(row, picture).slice(0, 1)]
  const text = [label, ...content].join(' ')
  const item = {
    ...describeItem(row, picture),
    kind: 'revision',
    text,
    ...(isDoomed && { spoken: picture.context.t('struckOut', { text }) }),
    box,
  } as const
  const d = row.value === null ? '' : outlineBar(box, laneKind)
  return [
    shapeMark(id, d, { fill: 'bg0', item: exit === undefined ? item : undefined }),
    isDoomed
      ? shapeMark(`${id}:doomed`, d, {
          stroke: termLineColor(hue),
          width: STROKE.regular,
          dash: DASH.regular,
        })
      : shapeMark(`${id}:fill`, d, {
          fill: termFillColor(hue),
          opacity: lerp(1, DIMMED_OPACITY, dim),
        }),
    ...(highlight > 0 && laneKind !== 'index'
      ? [shapeMark(`${id}:highlight`, d, { stroke: 'i1', width: STROKE.strong, opacity: highlight })]
      : []),
  ]
}
