/** The featured quorum: the voters in a row, the running ones first, with a line after those that a quorum needs. */
import { easeCubicInOut } from 'd3'

import { quorumSize } from '../../base/quorum.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { MemberView } from '../../model/frames/world.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { boxPath, circlePath, lerp, type Point } from '../graphics/geometry.ts'
import {
  shapeMark,
  termFillColor,
  termLineColor,
  textMark,
  transformMarks,
  type Mark,
} from '../graphics/mark.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { BASELINE_EMS, truncateText } from '../graphics/text-width.ts'
import { measureGaugeBand } from '../layout/quorum-layout.ts'
import type { DrawContext, DrawPass, QuorumChange } from '../shared/draw-context.ts'
import { isFeatured } from '../shared/emphasis.ts'
import { formatCommand } from '../shared/request-text.ts'
import { CROSS } from '../shared/glyphs.ts'

/** The parts of a change in which its subject's seat opens or closes, and then the line moves. */
const SEAT_CHANGE: Interval = { from: 0, to: 0.08 }
const LINE_MOVE: Interval = { from: 0.07, to: 0.2 }
/** The parts of a preview in which one more member fails, and everything is taken back. */
const FAILURE: Interval = { from: 0.52, to: 0.9 }
const UNDO: Interval = { from: 0.9, to: 1 }
/** The row keeps its size and its left end up to this many voters. */
const MIN_SEATS = 6

interface Seat {
  readonly name: string
  /** A `new` member counts toward the quorum, but has no log with which to help commit. */
  readonly state: 'up' | 'down' | 'new'
  /** How much of its width it has, from 0 to 1. */
  readonly presence: number
}

/** Draws the gauge in its band below the ring. It turns red when no member may fail. */
export const quorumGaugePass: DrawPass = (context) => {
  if (!isFeatured(context, 'quorum') || context.inside !== undefined) return []
  const { t, world, size, layout } = context
  const { seats, line, isPreview, hasFailed } = describeGauge(context)
  const band = measureGaugeBand(size)
  const count = Math.max(MIN_SEATS, seats.length)
  const pitch = Math.min(0.56 * band.height, (band.width - 32) / count)
  const fontSize = Math.max(layout.minFontSize + 1, 0.125 * band.height)
  const [left, y] = [(band.width - count * pitch) / 2, band.y + band.height - 1.9 * fontSize - pitch / 2]
  const quorum = Math.round(line)
  const spare = seats.filter(({ state }) => state === 'up').length - quorum
  const term = Math.max(...world.members.map((member) => member.term))
  const [ink, fill] = spare > 0 ? (['i1', 'bg1'] as const) : (['bad', 'bad-fill'] as const)
  const verdict = hasFailed ? t('oneMoreFails') : spare < 0 ? t('noMajority') : t('mayFail', { n: spare })
  const request = world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests.at(-1)
  const isChange = request?.what.verb === 'member-add' || request?.what.verb === 'member-remove'
  const title = isPreview ? t('ifAddedFirst') : isChange ? formatCommand(request) : null
  const lineX = left + line * pitch
  const needed = { x: left - 4, y: y - pitch / 2, width: lineX - left + 4, height: pitch }
  const label = { y: y + pitch / 2 + 1.3 * fontSize, size: fontSize, weight: WEIGHT.bold, fill: ink }
  const item = { kind: 'annotation', text: `${t('needed', { n: quorum })}, ${verdict}`, box: band } as const
  let x = left
  return [
    shapeMark('gauge', boxPath(needed, RADIUS.card), {
      fill,
      stroke: ink,
      width: STROKE.regular,
      dash: isPreview ? DASH.long : [],
      item,
    }),
    ...seats.flatMap((seat) => {
      x += seat.presence * pitch
      return seatMarks(seat, { x: x - (seat.presence * pitch) / 2, y }, 0.41 * pitch, term)
    }),
    shapeMark('gauge:line', `M0 ${-pitch / 2 - 4}v${pitch + 8}`, {
      x: lineX,
      y,
      stroke: ink,
      width: pitch / 14,
      round: true,
    }),
    ...(hasFailed
      ? [textMark('gauge:verdict', verdict, { ...label, x: band.width / 2 })]
      : [
          textMark('gauge:needed', t('needed', { n: quorum }), { ...label, x: (left + lineX) / 2 }),
          textMark('gauge:verdict', verdict, { ...label, x: lineX + 12, anchor: 'start' }),
        ]),
    ...(title !== null
      ? [
          textMark('gauge:title', title, {
            ...label,
            x: band.width / 2,
            y: needed.y - 0.5 * fontSize,
            fill: 'i1',
          }),
        ]
      : []),
  ]
}

/** Returns the seats from left to right, and the number of seats before the line, which has a fraction while it moves. */
function describeGauge(context: DrawContext) {
  const { world, motion, emphasis, at } = context
  const toSeat = ({ name, status, unstarted, last }: MemberView): Seat => ({
    name,
    state:
      unstarted || (status === 'running' && last.index === 0) ? 'new' : status === 'running' ? 'up' : 'down',
    presence: 1,
  })
  const voters = world.members.filter(({ isVoter }) => isVoter)
  const previewed = emphasis.preview === undefined ? null : progressIn(emphasis.preview, at)
  const now = { voters: voters.length, quorum: quorumSize(voters.length) }
  const { from, to, subject, progress }: QuorumChange =
    previewed === null
      ? (motion.quorumChange ?? { from: now, to: now, subject: '', progress: 1 })
      : {
          from: now,
          to: { voters: now.voters + 1, quorum: quorumSize(now.voters + 1) },
          subject: '+',
          progress: Math.min(previewed, LINE_MOVE.to * (1 - progressIn(UNDO, previewed))),
        }
  const changed = easeCubicInOut(progressIn(SEAT_CHANGE, progress))
  const member = world.members.find(({ name }) => name === subject)
  const seat: Seat = member === undefined ? { name: subject, state: 'new', presence: 1 } : toSeat(member)
  const seats = [
    ...voters.filter(({ name }) => name !== subject).map(toSeat),
    { ...seat, presence: from === to ? 0 : to.voters > from.voters ? changed : 1 - changed },
  ]
    .filter(({ presence }) => presence > 0)
    .sort((a, b) => Number(b.state === 'up') - Number(a.state === 'up'))
  const up = seats.filter(({ state }) => state === 'up').length
  // A preview goes on to the failure that the cluster could no longer survive.
  const hasFailed =
    previewed !== null && previewed > FAILURE.from && previewed < FAILURE.to && up === to.quorum
  return {
    seats: seats.map((one, i): Seat => (hasFailed && i === up - 1 ? { ...one, state: 'down' } : one)),
    line: lerp(from.quorum, to.quorum, easeCubicInOut(progressIn(LINE_MOVE, progress))),
    isPreview: previewed !== null && previewed < UNDO.from,
    hasFailed,
  }
}

function seatMarks(
  { name, state, presence }: Seat,
  center: Point,
  radius: number,
  term: number,
): readonly Mark[] {
  const [id, size] = [`gauge:seat:${name}`, 0.6 * radius]
  const paint = {
    up: { fill: termFillColor(term), stroke: termLineColor(term) },
    down: { fill: 'bad-fill', stroke: 'bad', dash: DASH.regular },
    new: { fill: 'bg0', stroke: 'i3', dash: DASH.regular },
  } as const
  const isDown = state === 'down'
  const marks = [
    shapeMark(id, circlePath(radius), { ...paint[state], width: STROKE.strong }),
    textMark(`${id}:name`, truncateText(name, 1.8 * radius, size), {
      y: BASELINE_EMS * size - (isDown ? 0.35 * radius : 0),
      size,
      weight: WEIGHT.bold,
      fill: isDown ? 'bad' : 'i1',
    }),
    ...(isDown
      ? [
          shapeMark(`${id}:cross`, CROSS, {
            y: 0.38 * radius,
            scale: radius / 16,
            stroke: 'bad',
            width: 2,
            round: true,
          }),
        ]
      : []),
  ]
  return transformMarks(marks, { ...center, scale: presence })
}
