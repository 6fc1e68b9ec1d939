import type { MemberView } from '../../model/frames/world.ts'
import { MIN_OPACITY, progressIn, type Interval } from '../graphics/animation.ts'
import { boxCenter, boxPath, ORIGIN } from '../graphics/geometry.ts'
import { fadeText, shapeMark, termLineColor, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { logCellRadius } from '../shared/log-cell.ts'
import type { LogGrid } from './grid.ts'
import { coveredByNeed } from './unmet-need.ts'

const SNAPSHOT_TEXT_FADE_IN: Interval = { from: 0.4, to: 0.8 }

/** Returns whether a story sends this member a snapshot, and its log now starts later than the leader's. */
function startsFromSnapshot(
  { name, firstIndex, status }: MemberView,
  { emphasis, world }: DrawContext,
): boolean {
  if (name !== emphasis.subject || status === 'down' || emphasis.messages?.includes('MsgSnap') !== true)
    return false
  return firstIndex > (world.members.find(({ role }) => role === 'leader')?.firstIndex ?? Infinity)
}

/** Draws the entries that a member has dropped from its log as one block. It is gray, or has the color of a snapshot just received. */
export function snapshotMarks(member: MemberView, grid: LogGrid, context: DrawContext): readonly Mark[] {
  const { name, firstIndex, status, term } = member
  const last = firstIndex - 1
  const box = grid.boxOf(name, 1, last)
  if (last < 1 || box === null) return []
  const { t } = context
  const size = Math.max(context.layout.minFontSize, 0.95 * grid.fontSize)
  const isInstalled = startsFromSnapshot(member, context)
  const [fill, ink] = isInstalled ? ([termLineColor(term), 'on-term'] as const) : (['l1', 'i2'] as const)
  // A member that is down has only its disk, whose log starts after its latest snapshot.
  const texts = isInstalled
    ? [t('snapshotBrief', { index: last }), t('snapshot')]
    : status === 'down'
      ? [t('inSnapshot'), t('snapshot')]
      : [t('compactedLog'), t('compactedBrief'), t('compacted')]
  const text = texts.find((one) => estimateTextWidth(one, size) <= box.width - 10)
  const id = `snapshot:${name}`
  const { x, y } = boxCenter(box)
  const item = {
    kind: 'snapshot',
    member: name,
    text: `≤${last} ${t('snapshot')}`,
    range: { first: 1, last },
    box,
  } as const
  const marks = [
    shapeMark(id, boxPath(box, logCellRadius(box)), { fill, item }),
    ...(text === undefined
      ? []
      : [textMark(`${id}:text`, text, { x, y: y + BASELINE_EMS * size, size, fill: ink })]),
  ]
  const restored = progressIn(SNAPSHOT_TEXT_FADE_IN, context.motion.of(name).restoring ?? 1)
  const faded = fadeText(marks, restored * (1 - coveredByNeed(name, grid, context)))
  return transformMarks(faded, { ...ORIGIN, opacity: Math.max(MIN_OPACITY, grid.opacity) })
}
