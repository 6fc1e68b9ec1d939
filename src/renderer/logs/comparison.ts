import { findCompactedNeed } from '../../model/frames/log-lag.ts'
import { easeCubicInOut } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { Comparison } from '../shared/callout.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  circlePath,
  clamp,
  formatCoord,
  inflateBox,
  lerp,
  ORIGIN,
  type Box,
} from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type ColorToken, type Mark } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../graphics/text-width.ts'
import { decisionCardLeft } from '../layout/logs-layout.ts'
import { getLogGrid, type LogGrid } from './grid.ts'
import { findSnapshotTransfers } from './transfers.ts'
import { instantOf, phaseOf, isMidInstant } from '../../model/playhead-time.ts'
import { DASH, STROKE, WEIGHT, RADIUS } from '../graphics/measures.ts'

/** The part of a hold in which the probe steps left, and the part of a truncation in which its comparison goes. */
const PROBE_STEP: Interval = { from: 0.45, to: 0.75 }
const MISMATCH_FADE_OUT: Interval = { from: 0.4, to: 0.5 }
/** The part of a hold in which a voter in the spotlight scans its row, from the candidate's last index to its own. */
const SCAN: Interval = { from: 0.15, to: 0.45 }
/** The pixels by which the outline of the subject extends beyond its row. */
const ROW_MARGIN = 6

/** Draws a decision on the rows that it compares, and the gap that makes a leader send a snapshot. */
export const comparisonPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  if (grid === null) return []
  const { compared, presence = 0 } = context.motion.callout ?? {}
  return transformMarks(
    [
      ...transformMarks(subjectGapMarks(grid, context), { ...ORIGIN, opacity: 1 - presence }),
      ...(compared === undefined
        ? snapshotGapMarks(grid, context)
        : transformMarks(comparisonMarks(compared, grid, context), { ...ORIGIN, opacity: presence })),
    ],
    { ...ORIGIN, opacity: grid.opacity },
  )
}

/** Outlines the row of the emphasis's subject. */
export const subjectRowPass: DrawPass = (context) => {
  const grid = getLogGrid(context)
  const center = context.layout.positions.get(context.emphasis.subject ?? '')
  if (grid === null || center === undefined) return []
  const height = Math.min(grid.layout.rowPitch, 2 * context.disc.radius + 2 * ROW_MARGIN)
  const x = center.x - height / 2
  const box = { x, y: center.y - height / 2, width: grid.right + ROW_MARGIN - x, height }
  return [
    shapeMark('subject-row', boxPath(box, 12), {
      fill: 'bg2',
      stroke: 'i2',
      width: STROKE.regular,
      opacity: grid.opacity,
    }),
  ]
}

/** Marks the committed entries that the emphasis's subject lacks. A snapshot in transit has its own marks. */
function subjectGapMarks(grid: LogGrid, context: DrawContext): readonly Mark[] {
  const subject = grid.rows.find(({ member }) => member.name === context.emphasis.subject)?.member
  if (subject === undefined || findSnapshotTransfers(context).length > 0) return []
  const next = subject.last.index + 1
  const commit = Math.max(...grid.rows.map(({ member }) => member.commit))
  const leader = grid.rows.find(({ member }) => member.role === 'leader')?.member
  const first = leader?.firstIndex ?? 0
  if (next < first) return neededMarks('lacks', subject.name, next, first, grid, context)
  if (next > commit) return []
  // While the subject is down, the entry that it will need is followed until the leader compacts it.
  const needed = subject.status === 'down' && next > 1 ? grid.boxOf(leader?.name ?? '', next) : null
  return [
    ...gapMarks('lacks', grid.boxOf(subject.name, next, commit), [context.t('missing')], grid, context),
    ...outlineMarks('lacks:next', needed, undefined, context),
  ]
}

/** Returns how far the hold has come in which a voter in the spotlight compares two logs, from 0 to 1. At any other time it is 1. */
export function votePhase({ style, at, events, motion: { callout } }: DrawContext): number {
  const isHeld = events.some((event) => event.kind === 'vote' && event.at === instantOf(at))
  return style.decisions.dwells &&
    !style.skipsTransitions &&
    isHeld &&
    callout?.compared !== undefined &&
    isMidInstant(at)
    ? phaseOf(at)
    : 1
}

function comparisonMarks(comparison: Comparison, grid: LogGrid, context: DrawContext): readonly Mark[] {
  const { entries, missing, isMismatch, truncation } = comparison
  const { t, motion } = context
  const [theirs, own] = entries
  const tone = motion.callout?.tone ?? 'bad'
  const scanned = easeCubicInOut(progressIn(SCAN, votePhase(context)))
  const boxOf = (member: string, index: number): Box | null => {
    const [from, to] = [grid.boxOf(member, Math.min(theirs.index, index)), grid.boxOf(member, index)]
    return from && to && { ...to, x: lerp(from.x, to.x, scanned) }
  }
  const difference = [
    ...entries.flatMap(({ member, index, note }) =>
      index < 1 || (isMismatch && member === missing?.member)
        ? []
        : outlineMarks(`compared:${member}`, boxOf(member, index), note, context),
    ),
    ...(isMismatch ? signMarks('mismatch', '≠', theirs.member, own.member, own.index, grid, tone) : []),
  ]
  // Once the conflicting entries have fallen, the rows no longer differ.
  const resolved =
    truncation === undefined
      ? 0
      : progressIn(MISMATCH_FADE_OUT, motion.of(own.member).truncation?.progress ?? 1)
  return [
    ...(missing === undefined
      ? []
      : gapMarks(
          'missing',
          grid.boxOf(missing.member, missing.first, missing.last),
          [t('missing')],
          grid,
          context,
          tone,
        )),
    ...retryMarks(comparison, grid, context),
    ...transformMarks(difference, { ...ORIGIN, opacity: 1 - resolved }),
    ...(truncation === undefined || own.index === 1
      ? []
      : signMarks('match', '=', theirs.member, own.member, own.index - 1, grid, 'i1')),
  ]
}

/** Outlines a cell. `note` goes in a tag on its lower edge, or on its upper one if the footer is in the way. */
function outlineMarks(
  id: string,
  box: Box | null,
  note: string | undefined,
  { layout }: DrawContext,
): readonly Mark[] {
  if (box === null) return []
  const outline = shapeMark(id, boxPath(inflateBox(box, 2.5), RADIUS.large + 2), {
    stroke: 'i1',
    width: STROKE.highlight,
  })
  if (note === undefined) return [outline]
  const size = layout.minFontSize + 0.5
  const width = estimateTextWidth(note, size, WEIGHT.bold) + 12
  const isAbove = layout.logs?.isNarrow === true && box.y + box.height + 1.3 * size > layout.logs.footer.y
  const cardLeft = layout.logs === undefined ? Infinity : decisionCardLeft(layout.logs, layout.minFontSize)
  const center = {
    x: Math.min(boxCenter(box).x, Math.min(cardLeft, layout.size.width) - width / 2 - 2),
    y: isAbove ? box.y - 0.5 * size : box.y + box.height + 0.5 * size,
  }
  const tag = boxAround(center, width, 1.45 * size)
  return [
    outline,
    shapeMark(`${id}:tag`, boxPath(tag, size), { fill: 'i1', item: { kind: 'label', text: note, box: tag } }),
    textMark(`${id}:note`, note, {
      x: center.x,
      y: center.y + BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      fill: 'bg0',
    }),
  ]
}

/** Draws the dashed outline of entries that a member lacks, with the first of `texts` that fits. */
function gapMarks(
  id: string,
  box: Box | null,
  texts: readonly string[],
  { fontSize }: LogGrid,
  { layout }: DrawContext,
  ink: ColorToken = 'bad',
): readonly Mark[] {
  if (box === null) return []
  const sizeOf = (text: string): number =>
    Math.min(fontSize + 1, (box.width - 14) / estimateTextWidth(text, 1, WEIGHT.bold))
  const text = texts.find((one) => sizeOf(one) >= layout.minFontSize)
  const { x, y } = boxCenter(box)
  const item = { kind: 'label', text: texts[0] ?? '', box } as const
  return [
    shapeMark(id, boxPath(inflateBox(box, -1), RADIUS.large), {
      stroke: ink,
      width: STROKE.strong,
      dash: DASH.long,
      item,
    }),
    ...(text === undefined
      ? []
      : [
          textMark(`${id}:text`, text, {
            x,
            y: y + BASELINE_EMS * sizeOf(text),
            size: sizeOf(text),
            weight: WEIGHT.bold,
            fill: ink,
          }),
        ]),
  ]
}

/** Links the leader's and a follower's cell in one column, with a sign next to the follower's that says whether they match. */
function signMarks(
  id: string,
  sign: '=' | '≠',
  leader: string,
  follower: string,
  index: number,
  grid: LogGrid,
  ink: ColorToken,
): readonly Mark[] {
  const [from, to] = [grid.boxOf(leader, index), grid.boxOf(follower, index)]
  if (from === null || to === null) return []
  const { rowPitch, cellHeight } = grid.layout
  const direction = Math.sign(to.y - from.y)
  const [start, end] = [boxCenter(from), boxCenter(to)]
  const line = `M0 ${formatCoord(start.y + (direction * cellHeight) / 2)}V${formatCoord(end.y - (direction * cellHeight) / 2)}`
  const radius = Math.min(13, Math.max(8, (rowPitch - cellHeight) / 2), to.width / 2)
  const at = { x: end.x, y: end.y - (direction * rowPitch) / 2 }
  const isEqual = sign === '='
  return [
    shapeMark(`${id}:line`, line, { x: end.x, stroke: ink, width: isEqual ? STROKE.thin : STROKE.strong }),
    shapeMark(id, circlePath(radius), {
      ...at,
      fill: isEqual ? 'bg0' : ink,
      stroke: ink,
      width: STROKE.regular,
      item: { kind: 'label', text: sign, box: boxAround(ORIGIN, 2 * radius, 2 * radius) },
    }),
    shapeMark(`${id}:sign`, `M-6-2.6H6M-6 2.6H6${isEqual ? '' : 'M3-7L-3 7'}`, {
      ...at,
      scale: radius / 12,
      stroke: isEqual ? 'i1' : 'on-term',
      width: STROKE.strong,
      round: true,
    }),
  ]
}

/** Moves the probe left along a follower's row, from the index that did not match to the one that the leader tries next. */
function retryMarks(
  { entries: [leader, { member, index }], retryAt }: Comparison,
  grid: LogGrid,
  context: DrawContext,
): readonly Mark[] {
  const [from, to, leaderBox] = [
    grid.boxOf(member, index),
    grid.boxOf(member, retryAt ?? 0),
    grid.boxOf(leader.member, index),
  ]
  const progress =
    context.age(instantOf(context.at)) === Infinity ? 1 : progressIn(PROBE_STEP, phaseOf(context.at))
  if (retryAt === undefined || from === null || to === null || leaderBox === null || progress === 0) return []
  const x = lerp(boxCenter(from).x, boxCenter(to).x, easeCubicInOut(progress))
  const { rowPitch, cellHeight } = grid.layout
  // The arrow keeps clear of the sign, which faces the leader, unless it would then run into the indexes.
  const side = from.y < grid.layout.cells.y + rowPitch / 2 ? 1 : Math.sign(from.y - leaderBox.y)
  const depth = side * clamp((rowPitch - cellHeight) / 2 - 4, 6, 11)
  const d = `M${formatCoord(boxCenter(from).x)} 0v${depth}H${formatCoord(x)}v${-depth}m-4 ${5 * side}l4 ${-5 * side}l4 ${5 * side}`
  const probe = inflateBox({ ...to, x: x - to.width / 2 }, 2.5)
  return [
    shapeMark('retry', d, {
      y: boxCenter(from).y + side * (cellHeight / 2 + 4),
      stroke: 'i1',
      width: STROKE.strong,
      round: true,
    }),
    shapeMark('retry:probe', boxPath(probe, RADIUS.large + 2), {
      stroke: 'i1',
      width: STROKE.highlight,
      item: { kind: 'label', text: String(retryAt), box: probe },
    }),
  ]
}

/** Marks the entries that a follower needs next, and that the leader which is sending it a snapshot no longer has. */
function snapshotGapMarks(grid: LogGrid, context: DrawContext): readonly Mark[] {
  return findSnapshotTransfers(context).flatMap(({ flight, presence }) => {
    const [leader, follower] = [flight.from, flight.to].map(
      (name) => grid.rows.find(({ member }) => member.name === name)?.member,
    )
    if (leader === undefined || follower === undefined) return []
    const next = findCompactedNeed(follower, context.world)
    if (next === null) return []
    const [id, { name, last }] = [`needed:${flight.id}`, follower]
    const rest = last.index < leader.last.index ? grid.boxOf(name, last.index + 1, leader.last.index) : null
    const conflict = [
      context.t('needsInstead', { name, index: next }),
      context.t('needsBrief', { index: next }),
    ]
    const marks =
      next > last.index
        ? neededMarks(id, name, next, leader.firstIndex, grid, context)
        : gapMarks(id, rest, conflict, grid, context)
    // The subject's gap is already marked.
    return transformMarks(marks, {
      ...ORIGIN,
      opacity: context.emphasis.subject === follower.name ? 1 : presence,
    })
  })
}

/** Draws the gap in a member's row from the index that it needs `next` to the leader's `first`. */
function neededMarks(
  id: string,
  name: string,
  next: number,
  first: number,
  grid: LogGrid,
  context: DrawContext,
): readonly Mark[] {
  const texts = [context.t('needsNext', { name, index: next }), context.t('needsBrief', { index: next })]
  return gapMarks(id, grid.boxOf(name, next, first - 1), texts, grid, context)
}
