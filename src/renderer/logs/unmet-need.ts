/** Shows why a member gets a snapshot: the entry that it needs next lies in the leader's compacted block. */
import { easeCubicInOut } from 'd3'

import { findCompactedNeed } from '../../model/frames/log-lag.ts'
import type { Name } from '../../model/name.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { boxAround, boxCenter, boxPath, clamp, formatCoord, lerp, ORIGIN } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { getLogGrid, type LogGrid } from './grid.ts'
import { findSnapshotTransfers, launchProgress } from './transfers.ts'
import { STROKE, WEIGHT, RADIUS } from '../graphics/measures.ts'

/** Playback milliseconds in which the need travels to the leader's row and hits the block. */
const NEED_MS = 1300
const TRAVEL: Interval = { from: 0.15, to: 0.85 }
const HIT: Interval = { from: 0.85, to: 1 }
/** The traveling tag is opaque after the reciprocal of this share of its way. */
const TAG_FADE_RATE = 8

/** `traveled` and `hit` run from 0 to 1 in turn. `presence` falls to 0 as the snapshot leaves. */
interface UnmetNeed {
  readonly subject: Name
  readonly leader: Name
  readonly next: number
  readonly first: number
  readonly traveled: number
  readonly hit: number
  readonly presence: number
}

function findUnmetNeed({ rows }: LogGrid, context: DrawContext): UnmetNeed | null {
  const transfers = findSnapshotTransfers(context)
  const flight = transfers[0]?.flight
  const subject = rows.find(({ member }) => member.name === (context.emphasis.subject ?? flight?.to))?.member
  const leader = rows.find(({ member }) => member.name === context.world.cluster.leader)?.member
  if (subject?.status !== 'running' || leader === undefined) return null
  const [next, first] = [findCompactedNeed(subject, context.world), leader.firstIndex]
  if (next === null) return null
  const started = context.events.findLast(
    (event) => event.kind === 'started' && event.member === subject.name,
  )
  // A story's subject asks as soon as it is back. Any other member asks while playback holds for the transfer.
  const askedAt = subject.name === context.emphasis.subject ? started?.at : flight?.sent.at
  const progress =
    askedAt === undefined || context.style.skipsTransitions ? 1 : clamp(context.age(askedAt) / NEED_MS)
  return {
    subject: subject.name,
    leader: leader.name,
    next,
    first,
    traveled: easeCubicInOut(progressIn(TRAVEL, progress)),
    hit: progressIn(HIT, progress),
    presence: 1 - Math.max(0, ...transfers.map((one) => launchProgress(one.flight, context))),
  }
}

/** Returns how far the need covers the text of a member's compacted block, from 0 to 1. */
export function coveredByNeed(name: Name, grid: LogGrid, context: DrawContext): number {
  const need = findUnmetNeed(grid, context)
  if (need === null) return 0
  const [y = 0, from = 0, to = 0] = [name, need.subject, need.leader].map(
    (one) => context.layout.positions.get(one)?.y,
  )
  const isCrossed = (y - from) * (y - to) < 0
  const share = name === need.leader ? need.hit : isCrossed ? need.traveled : 0
  // The block's text is gone before the need's can be read, and returns only after it.
  return Math.min(1, TAG_FADE_RATE * share * need.presence)
}

export const unmetNeedPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  const need = grid && findUnmetNeed(grid, context)
  if (grid === null || need === null) return []
  const { subject, leader, next, first, traveled, hit, presence } = need
  const [gap, block] = [grid.boxOf(subject, next), grid.boxOf(leader, 1, first - 1)]
  if (gap === null || block === null || traveled === 0) return []
  const [from, to] = [boxCenter(gap), boxCenter(block)]
  const direction = Math.sign(to.y - from.y)
  const startY = from.y + (direction * gap.height) / 2
  const y = lerp(startY, to.y - (direction * block.height) / 2, traveled)
  const size = grid.fontSize + 1
  const question = `${next}?`
  const tag = boxAround({ x: from.x, y }, estimateTextWidth(question, size, WEIGHT.bold) + size, 1.7 * size)
  const answer = context.t('entryGone', { index: next })
  const answerSize = Math.min(size, (block.width - 10) / estimateTextWidth(answer, 1, WEIGHT.bold))
  const paint = { weight: WEIGHT.bold, fill: 'on-term' } as const
  const marks = [
    shapeMark('need:trail', `M0 ${formatCoord(startY)}V${formatCoord(y)}`, {
      x: from.x,
      stroke: 'bad',
      width: STROKE.highlight,
    }),
    ...transformMarks(
      [
        shapeMark('need', boxPath(tag, size), { fill: 'bad' }),
        textMark('need:text', question, { ...paint, x: from.x, y: y + BASELINE_EMS * size, size }),
      ],
      { ...ORIGIN, opacity: Math.min(1, TAG_FADE_RATE * traveled) * (1 - hit) },
    ),
    ...transformMarks(
      [
        shapeMark('need:gone', boxPath(block, RADIUS.large), { fill: 'bad' }),
        ...(answerSize < context.layout.minFontSize
          ? []
          : [
              textMark('need:gone:text', answer, {
                ...paint,
                x: to.x,
                y: to.y + BASELINE_EMS * answerSize,
                size: answerSize,
              }),
            ]),
      ],
      { ...ORIGIN, opacity: hit },
    ),
  ]
  return transformMarks(marks, { ...ORIGIN, opacity: presence * grid.opacity })
}
