/** The two lines that cross the history at a revision: the read line and the compaction line. */
import { easeCubicInOut } from 'd3'

import type { StorageView } from '../../../model/frames/storage.ts'
import { boxAround, boxCenter, boxPath, clamp, formatCoord, lerp, type Box } from '../../graphics/geometry.ts'
import type { RevisionLine } from '../../shared/input.ts'
import { TEXT_MARGIN } from '../../layout/close-up-layout.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { measureBarStart } from './bar-start.ts'
import { COLUMN_GAP, compactionLineX, measureGrid, measurePadding } from './grid.ts'
import { memoryPresence, rowsPresence, type LivePiece, type RevisionsPicture } from './picture.ts'
import { HANDLE_HEIGHT } from './regions.ts'
import { listTextBoxes, verticalPath } from './vertical-path.ts'
import { WEIGHT } from '../../graphics/measures.ts'

const TITLE_EMS = 5.5
/** The pixels beside a handle's text, and between two handles. */
const [HANDLE_PADDING, HANDLE_GAP] = [10, 4]

/** Returns whether a member runs, and has more than one revision that a line can take. */
export function isLineMovable(kind: RevisionLine['kind'], { memory, revisions }: StorageView): boolean {
  if (memory === null || revisions === null || revisions.revision < 2) return false
  if (revisions.application !== undefined) return false
  return kind === 'read' || revisions.compacted < revisions.revision
}

/** A line at the playhead. It is solid while it is in use. */
interface Line {
  readonly kind: RevisionLine['kind']
  readonly label: string
  readonly x: number
  /** The lowest point that it crosses. */
  readonly bottom: number
  /** The pixels by which its top turns left, to underline its revision on the axis. */
  readonly hook: number
  readonly isActive: boolean
  readonly width: number
  readonly opacity: number
}

/**
 * Draws both lines, which pass behind `texts`, and their handles. The handles make way for each other, and for the count of
 * newer rows.
 */
export function lineMarks(picture: RevisionsPicture, texts: readonly Box[] = []): readonly Mark[] {
  const { all, regions } = picture
  const { lanes, note, title, font, handleY, laneKind } = regions
  const lines = [
    ...all('compactionLine').map((piece) => describeCompactionLine(piece, picture)),
    ...(laneKind === 'objects' ? [] : all('readLine').map((piece) => describeReadLine(piece, picture))),
  ].filter(({ opacity }) => opacity > 0)
  // The overview has no note, and no handles.
  const hasHandles = note.height > 0
  const newer = newerRowsMarks(picture)
  // In a low close-up, the title shares the handles' line.
  const left = lanes.x + (laneKind === 'index' && title.height === 0 ? TITLE_EMS * font.body : 0)
  const right = Math.min(lanes.x + lanes.width + 4, ...listTextBoxes(newer).map(({ x }) => x - HANDLE_GAP))
  const handles = placeHandles(lines, [left, right], picture)
  const top = measureTop(picture)
  return [
    ...lines.map(({ kind, x, bottom, hook, isActive, width, opacity }) => {
      const end = hasHandles ? handleY + (Math.sign(top - handleY) * (HANDLE_HEIGHT - 2)) / 2 : top
      const d = verticalPath(x, Math.min(top, end), Math.max(bottom, end), [
        ...texts,
        ...listTextBoxes(newer),
      ])
      const underline = hook > 0 ? `M${formatCoord(-hook)} ${formatCoord(top + width / 2)}H0` : ''
      return shapeMark(`line:${kind}:line`, underline + d, {
        x,
        stroke: isActive ? 'i1' : 'l3',
        width,
        opacity,
      })
    }),
    ...(hasHandles ? handles.flatMap((handle) => handleMarks(handle, picture)) : []),
    ...newer,
  ]
}

interface Handle extends Line {
  readonly text: string
  readonly box: Box
}

/** Puts each handle as near to its line as it can be between two limits, side by side if they would overlap. */
function placeHandles(
  lines: readonly Line[],
  [left, right]: readonly [number, number],
  { context, regions, view }: RevisionsPicture,
): readonly Handle[] {
  const handles = lines
    .toSorted((a, b) => a.x - b.x)
    .map((line) => {
      const canDrag = context.inside?.canAct === true && isLineMovable(line.kind, view)
      const text = canDrag ? `‹ ${line.label} ›` : line.label
      return {
        line,
        text,
        width: estimateTextWidth(text, regions.font.small, WEIGHT.bold) + 2 * HANDLE_PADDING,
      }
    })
  const [first, second] = handles
  const boundary =
    first === undefined || second === undefined
      ? null
      : clamp(
          (first.line.x + second.line.x) / 2,
          left + first.width + HANDLE_GAP / 2,
          right - second.width - HANDLE_GAP / 2,
        )
  return handles.map(({ line, text, width }, i) => {
    const from = boundary !== null && i === 1 ? boundary + HANDLE_GAP / 2 : left
    const to = boundary !== null && i === 0 ? boundary - HANDLE_GAP / 2 : right
    const center = { x: clamp(line.x, from + width / 2, to - width / 2), y: regions.handleY }
    return { ...line, text, box: boxAround(center, width, HANDLE_HEIGHT - 2) }
  })
}

function handleMarks(
  { kind, label, text, box, isActive, opacity }: Handle,
  { regions, view }: RevisionsPicture,
): readonly Mark[] {
  const [id, size, { x, y }] = [`line:${kind}`, regions.font.small, boxCenter(box)]
  return [
    shapeMark(id, boxPath(box, HANDLE_HEIGHT), {
      fill: isActive ? 'i1' : 'bg2',
      stroke: isActive ? 'i1' : 'l3',
      opacity,
      item: { kind: 'line', line: kind, member: view.member, text: label, box },
    }),
    textMark(`${id}:text`, text, {
      x,
      y: y + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      fill: isActive ? 'bg0' : 'i2',
      opacity,
    }),
  ]
}

/** Counts the rows beyond the last column, at the end of the handles' line. */
function newerRowsMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const { lanes, font, handleY, laneKind } = regions
  const n = history === null || laneKind === 'objects' ? 0 : measureGrid(history, picture).newerRows
  const style = {
    x: lanes.x + lanes.width - COLUMN_GAP,
    y: handleY + BASELINE_EMS * font.small,
    anchor: 'end',
    size: font.small,
  } as const
  return n === 0
    ? []
    : fittingLabel('db:newer', [context.t('newerRows', { n }), `+${n} ›`], lanes.width / 5, style)
}

/** Without a read, the read line rests on the current revision, for a user who may drag it. */
function describeReadLine(piece: LivePiece<'readLine'>, picture: RevisionsPicture): Line {
  const { context, regions, all } = picture
  const { x, level } = piece.pose
  const read = all('request').findLast(({ verb }) => verb === 'get')
  const isActive = read !== undefined && level > 0.02
  // The line passes after the values, where it is nearer to the next revision's number than to its own.
  const column = all('number').find(({ pose }) => pose.opacity > 0.5 && pose.x < x && x < pose.x + pose.width)
  const hasDots = all('lane').some((lane) => measureBarStart(lane, picture).dot !== null)
  return {
    kind: 'read',
    label: isActive ? context.t('readAt', read) : context.t('readHandle'),
    x,
    bottom: regions.lanes.y + regions.lanes.height,
    hook:
      isActive && !hasDots && column !== undefined
        ? x - column.pose.x - measurePadding(column.pose.width)
        : 0,
    isActive,
    width: lerp(1, 2.5, clamp(level)),
    opacity: presenceOf(piece) * (context.inside?.canAct === true ? 1 : clamp(level)),
  }
}

/** Returns the compaction line's position. It sweeps over the old columns, and moves with them when they close up. */
function sweptX({ pose }: LivePiece<'compactionLine'>, picture: RevisionsPicture): number {
  return picture.transitions.reduce((x, { phases, before: { revisions: before }, after }) => {
    if (!phases.has('sweep') || before === null) return x
    const grid = measureGrid(before, picture)
    const distance =
      compactionLineX(grid, after.revisions?.compacted ?? 0) - compactionLineX(grid, before.compacted)
    return (
      x + distance * easeCubicInOut(phases.get('sweep') ?? 1) * (1 - easeCubicInOut(phases.get('close') ?? 1))
    )
  }, pose.x)
}

/** Shades the revisions that cannot be read, because they are before the compaction line. */
export function compactedShadeMarks(
  line: LivePiece<'compactionLine'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { lanes } = picture.regions
  const y = measureTop(picture)
  const x = (picture.all('fold')[0]?.pose.x ?? lanes.x) - 2
  const box = { x, y, width: sweptX(line, picture) - x, height: measureBottom(picture) - y }
  return box.width < 1
    ? []
    : [shapeMark(`${line.id}:shade`, boxPath(box), { fill: 'i1', opacity: 0.05 * presenceOf(line) })]
}

/** Names the shaded slot below the key index once a compaction has emptied it. The history's axis has that name. */
export function compactedLabelMarks(fold: LivePiece<'fold'>, picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const emptied = findPhase(picture, 'close')?.progress ?? 1
  if (history === null || history.compacted === 0 || emptied < 1 || regions.laneKind !== 'index') return []
  const { x, y } = boxCenter(fold.pose)
  const style = {
    x,
    y: y + 4,
    anchor: 'middle',
    size: regions.font.small,
    opacity: 1 - clamp(fold.pose.opacity),
  } as const
  return fittingLabel('db:compacted', [context.t('compactedSlot')], fold.pose.width - 2 * TEXT_MARGIN, style)
}

/** Until the first compaction, its line is only there to be dragged. */
function compactionLineVisibility(picture: RevisionsPicture): number {
  const { context, history } = picture
  const canAct = context.inside?.canAct === true && history?.application === undefined
  if (history === null || history.compacted === 0) return canAct ? memoryPresence(picture) : 0
  const sweep = findPhase(picture, 'sweep')
  return !canAct && sweep?.transition.before.revisions?.compacted === 0 ? sweep.progress : 1
}

function describeCompactionLine(piece: LivePiece<'compactionLine'>, picture: RevisionsPicture): Line {
  const { context, line, history } = picture
  const revision = history?.compacted ?? 0
  const isActive = line?.kind === 'compact' || (findPhase(picture, 'close')?.progress ?? 1) < 1
  const idle = revision > 0 ? context.t('compactedAt', { revision }) : context.t('compactHandle')
  return {
    kind: 'compact',
    label: line?.kind === 'compact' ? context.t('compactAt', line) : idle,
    x: sweptX(piece, picture),
    bottom: measureBottom(picture),
    hook: 0,
    isActive,
    width: isActive ? 2.5 : 1,
    opacity: presenceOf(piece) * compactionLineVisibility(picture),
  }
}

/** Returns the upper edge of the lanes, which in the history is just below the axis. */
function measureTop({ all, regions }: RevisionsPicture): number {
  const axis = all('axis')[0]
  return axis === undefined ? regions.lanes.y : axis.pose.y + 3
}

/** Returns the lower edge of what a compaction cuts: the lanes, and the rows as far as they are shown. */
function measureBottom(picture: RevisionsPicture): number {
  const { lanes, rows } = picture.regions
  return lerp(lanes.y + lanes.height, rows.y + rows.height + 2, rowsPresence(picture))
}
