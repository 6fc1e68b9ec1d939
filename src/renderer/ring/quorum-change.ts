import { easeBackOut, easeCubicIn, easeCubicInOut } from 'd3'

import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext, DrawPass, QuorumChange } from '../shared/draw-context.ts'
import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN, type Box } from '../graphics/geometry.ts'
import { shapeMark, textMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { isFeatured } from '../shared/emphasis.ts'
import { placeBoxCached } from '../shared/placement.ts'
import { quorumBarWidth, quorumCellOffset, quorumLineMark, smallMemberMarks } from '../shared/quorum-bar.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { takenBoxes } from './overlays.ts'
import { RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

/** The card opens as the members reach their seats. Then the voters change, and then the quorum. */
const OPEN: Interval = { from: 0.19, to: 0.27 }
const VOTERS_CHANGE: Interval = { from: 0.3, to: 0.44 }
const QUORUM_CHANGE: Interval = { from: 0.46, to: 0.6 }
const CLOSE: Interval = { from: 0.94, to: 1 }

/** The font sizes to try, as multiples of the largest. */
const FONT_SCALES = [1, 0.84, 0.7, 0.58, 0.48]
/** The side of a small member and the card's height, as multiples of the font size. */
const [SIDE_EMS, HEIGHT_EMS] = [1.2, 5.1]

/**
 * Shows a change in the number of voters, and what it does to the quorum, on a card that covers no member. It is as large
 * as there is room for, and is left out if there is none.
 */
export const quorumChangePass: DrawPass = (context, below) => {
  const { motion, glide, has, t, hidesHints } = context
  const change = motion.quorumChange
  if (change === null || !has('quorum') || hidesHints === true || isFeatured(context, 'quorum')) return []
  const { from, to, progress } = change
  const scale = easeBackOut(progressIn(OPEN, progress)) * (1 - easeCubicIn(progressIn(CLOSE, progress)))
  if (progress <= OPEN.from) return []
  const texts = [
    t('votersChange', { from: from.voters, to: to.voters }),
    t('quorumChange', { from: from.quorum, to: to.quorum }),
  ] as const
  const widthEms = Math.max(
    quorumBarWidth(Math.max(from.voters, to.voters), SIDE_EMS),
    ...texts.map((text) => estimateTextWidth(text, 1, WEIGHT.bold)),
  )
  const { positions, k, minFontSize } = glide.to
  const seats = [...positions.values()]
  const near = {
    x: seats.reduce((sum, { x }) => sum + x, 0) / seats.length,
    y: seats.reduce((sum, { y }) => sum + y, 0) / seats.length,
  }
  const taken = takenBoxes(context, below)
  for (const share of FONT_SCALES) {
    const size = Math.max(minFontSize, share * clamp(26 * k, 22, 40))
    const [width, height] = [Math.ceil((widthEms + 1.2) * size), Math.ceil(HEIGHT_EMS * size)]
    const spare = [...positions.keys()]
    const { box, isFree } = placeBoxCached(glide.to, { width, height, near, taken, spare, clearance: 2 })
    if (isFree)
      return transformMarks(cardMarks(change, texts, boxAround(ORIGIN, width, height), size, context), {
        ...boxCenter(box),
        scale,
      })
  }
  return []
}

/** Counts the running voters other than the subject. */
function countUp({ subject }: QuorumChange, { world }: DrawContext): number {
  return world.members.filter(
    ({ name, status, isVoter }) => status === 'running' && isVoter && name !== subject,
  ).length
}

function cardMarks(
  change: QuorumChange,
  [voters, quorum]: readonly [string, string],
  box: Box,
  size: number,
  context: DrawContext,
): readonly Mark[] {
  const id = 'quorum-change'
  const item = { kind: 'annotation', text: `${voters}, ${quorum}`, box } as const
  return [
    shapeMark(id, boxPath(box, RADIUS.card), {
      fill: 'bg2',
      stroke: 'i1',
      width: STROKE.regular,
      item,
    }),
    ...transformMarks(barMarks(id, change, SIDE_EMS * size, context), { x: 0, y: box.y + 1.35 * size }),
    textMark(`${id}:voters`, voters, { y: box.y + 3.25 * size, size, weight: WEIGHT.regular, fill: 'i2' }),
    textMark(`${id}:quorum`, quorum, { y: box.y + 4.5 * size, size, weight: WEIGHT.bold }),
  ]
}

/** Draws the voters around the origin. The subject, which is last, grows or shrinks, and then the quorum line moves. */
function barMarks(id: string, change: QuorumChange, side: number, context: DrawContext): readonly Mark[] {
  const { from, to, subject, progress } = change
  const changed = easeCubicInOut(progressIn(VOTERS_CHANGE, progress))
  const moved = easeCubicInOut(progressIn(QUORUM_CHANGE, progress))
  const left = { x: -quorumBarWidth(lerp(from.voters, to.voters, changed), side) / 2, y: 0 }
  const running = context.world.members.filter(({ status }) => status === 'running')
  const up = countUp(change, context)
  const isAdded = to.voters > from.voters
  const subjectState = running.some(({ name }) => name === subject) ? 'up' : isAdded ? 'ghost' : 'down'
  const last = Math.max(from.voters, to.voters) - 1
  const cells = Array.from({ length: last + 1 }, (_, i) => {
    const center = {
      x: left.x + lerp(quorumCellOffset(from, i, side), quorumCellOffset(to, i, side), moved),
      y: 0,
    }
    return i < last
      ? smallMemberMarks(`${id}:${i}`, i < up ? 'up' : 'down', center, side)
      : smallMemberMarks(`${id}:${i}`, subjectState, center, side * (isAdded ? changed : 1 - changed))
  })
  return [...cells.flat(), quorumLineMark(`${id}:line`, lerp(from.quorum, to.quorum, moved), left, side)]
}
