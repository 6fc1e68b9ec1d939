/** The two lines that cross the history at a revision: the read line and the compaction line. */
import { easeCubicInOut } from 'd3'

import type { StorageView } from '../../../model/frames/storage.ts'
import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN } from '../../graphics/geometry.ts'
import type { RevisionLine } from '../../shared/input.ts'
import { findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../graphics/text-width.ts'
import { compactionLineX, measureGrid } from './grid.ts'
import { memoryPresence, presenceOf, type LivePiece, type RevisionsPicture } from './picture.ts'
import { HANDLE_HEIGHT } from './regions.ts'
import { WEIGHT } from '../../graphics/measures.ts'

const TITLE_EMS = 5.5

/** Returns whether a member runs, and has more than one revision that a line can take. */
export function isLineMovable(kind: RevisionLine['kind'], { memory, revisions }: StorageView): boolean {
  if (memory === null || revisions === null || revisions.revision < 2) return false
  if (revisions.application !== undefined) return false
  return kind === 'read' || revisions.compacted < revisions.revision
}

/** Draws a line's label, which is solid while the line is in use, and has arrows if it can be dragged. A picture without a note has none. */
function handleMarks(
  kind: RevisionLine['kind'],
  text: string,
  x: number,
  y: number,
  isActive: boolean,
  { context, regions, view }: RevisionsPicture,
): readonly Mark[] {
  const { lanes, title, note, font } = regions
  if (note.height === 0) return []
  const isHandle = context.inside?.canAct === true && isLineMovable(kind, view)
  const [id, label, size] = [`line:${kind}`, isHandle ? `‹ ${text} ›` : text, font.small + 1]
  const width = estimateTextWidth(label, size, WEIGHT.bold) + 20
  // In a low close-up, the title shares the read handle's line.
  const left = lanes.x + (kind === 'read' && title.height === 0 ? TITLE_EMS * font.title : 0)
  const center = { x: clamp(x, left + width / 2, lanes.x + lanes.width + 4 - width / 2), y }
  const box = boxAround(center, width, HANDLE_HEIGHT - 2)
  return [
    shapeMark(id, boxPath(box, HANDLE_HEIGHT), {
      fill: isActive ? 'i1' : 'bg2',
      stroke: isActive ? 'i1' : 'l3',
      item: { kind: 'line', line: kind, member: view.member, text, box },
    }),
    textMark(`${id}:text`, label, {
      x: center.x,
      y: y + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      fill: isActive ? 'bg0' : 'i2',
    }),
  ]
}

/** Draws the read line. Without a read, it rests on the current revision, for a user who may drag it. */
export function readLineMarks(line: LivePiece<'readLine'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, pose } = line
  const { context, regions, all } = picture
  const read = all('request').findLast(({ verb }) => verb === 'get')
  const isActive = read !== undefined && pose.level > 0.02
  const marks = [
    shapeMark(`${id}:line`, `M0 ${regions.readY}V${regions.lanes.y + regions.lanes.height}`, {
      x: pose.x,
      stroke: isActive ? 'i1' : 'l3',
      width: lerp(1, 2.5, clamp(pose.level)),
    }),
    ...handleMarks(
      'read',
      isActive ? context.t('readAt', read) : context.t('readHandle'),
      pose.x,
      regions.readY,
      isActive,
      picture,
    ),
  ]
  const visibility = context.inside?.canAct === true ? 1 : clamp(pose.level)
  return visibility > 0 ? transformMarks(marks, { ...ORIGIN, opacity: visibility * presenceOf(line) }) : []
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
  const { lanes, rows } = picture.regions
  const x = (picture.all('fold')[0]?.pose.x ?? lanes.x) - 2
  const box = { x, y: lanes.y, width: sweptX(line, picture) - x, height: rows.y + rows.height + 4 - lanes.y }
  return box.width < 1
    ? []
    : [shapeMark(`${line.id}:shade`, boxPath(box), { fill: 'i1', opacity: 0.05 * presenceOf(line) })]
}

/** Names the shaded slot once a compaction has emptied it. */
export function compactedLabelMarks(fold: LivePiece<'fold'>, picture: RevisionsPicture): readonly Mark[] {
  const { context, regions, history } = picture
  const emptied = findPhase(picture, 'close')?.progress ?? 1
  if (history === null || history.compacted === 0 || emptied < 1) return []
  const { x, y } = boxCenter(fold.pose)
  const style = {
    x,
    y: y + 4,
    anchor: 'middle',
    size: regions.font.small,
    opacity: 1 - clamp(fold.pose.opacity),
  } as const
  return fittingLabel('db:compacted', [context.t('compactedSlot')], fold.pose.width + 4, style)
}

/** Until the first compaction, its line is only there to be dragged. */
function compactionLineVisibility(picture: RevisionsPicture): number {
  const { context, history } = picture
  const canAct = context.inside?.canAct === true && history?.application === undefined
  if (history === null || history.compacted === 0) return canAct ? memoryPresence(picture) : 0
  const sweep = findPhase(picture, 'sweep')
  return !canAct && sweep?.transition.before.revisions?.compacted === 0 ? sweep.progress : 1
}

export function compactionLineMarks(
  piece: LivePiece<'compactionLine'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { context, regions, line, history } = picture
  const revision = history?.compacted ?? 0
  const isActive = line?.kind === 'compact' || (findPhase(picture, 'close')?.progress ?? 1) < 1
  const idle = revision > 0 ? context.t('compactedAt', { revision }) : context.t('compactHandle')
  const x = sweptX(piece, picture)
  const marks = [
    shapeMark(`${piece.id}:line`, `M0 ${regions.lanes.y}V${regions.compactionY}`, {
      x,
      stroke: isActive ? 'i1' : 'l3',
      width: isActive ? 2.5 : 1,
    }),
    ...handleMarks(
      'compact',
      line?.kind === 'compact' ? context.t('compactAt', line) : idle,
      x,
      regions.compactionY,
      isActive,
      picture,
    ),
  ]
  const opacity = presenceOf(piece) * compactionLineVisibility(picture)
  return opacity > 0 ? transformMarks(marks, { ...ORIGIN, opacity }) : []
}
