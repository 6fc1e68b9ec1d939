/**
 * The one card of the cluster view: a decision, or else a story's note, or else the quorum. It has a place in the column.
 * Without a column, it floats while the picture rests, and is otherwise a line in the request list's strip.
 */
import { easeBackOut } from 'd3'

import {
  boxPath,
  clamp,
  distance,
  inflateBox,
  lerp,
  nearestPointInBox,
  ORIGIN,
  pointToward,
  type Box,
} from '../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../graphics/mark.ts'
import { RADIUS, STROKE } from '../graphics/measures.ts'
import { placeInColumn } from '../layout/homes.ts'
import { CARD_MIN_FONT_SIZE } from '../layout/logs-layout.ts'
import { placeBox } from '../layout/place-box.ts'
import { listCountBoxes } from '../passes/count-marks.ts'
import {
  calloutCardMarks,
  calloutLineMarks,
  calloutMarks,
  measureMinCalloutWidth,
  type OpenCallout,
} from '../shared/callout.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import { noteMarks } from './annotation.ts'
import { quorumMarks } from './quorum-card.ts'

const FLOATING_START_SCALE = 0.6
/** The smallest stage, in pixels, on which every decision can float. */
const MIN_FLOATING_STAGE = { width: 290, height: 260 }
/** The width in pixels at which a card in the column has scale 1. */
const USUAL_WIDTH = 272
const MIN_SCALE = 0.85

export const cardPass: DrawPass = (context, below) => {
  const { motion, layout, hasSelectionCard } = context
  const { callout } = motion
  const decision =
    callout === null || !layout.positions.has(callout.member) ? [] : decisionMarks(callout, context)
  if (hasSelectionCard === true) return decision
  const note = noteMarks(context, below)
  // A quorum with a strip of its own stays beside a note.
  const others =
    note.length > 0 && layout.homes.quorum === undefined ? note : [...quorumMarks(context), ...note]
  const opacity = decision.length === 0 ? 1 : clamp(1 - 2 * (callout?.presence ?? 0))
  return [...transformMarks(others, { ...ORIGIN, opacity }), ...decision]
}

function decisionMarks(callout: OpenCallout, context: DrawContext): readonly Mark[] {
  const { homes, minFontSize, size } = context.glide.to
  const inColumn = homes.card === undefined ? null : columnMarks(callout, homes.card, context)
  if (inColumn !== null) return inColumn
  const hasRoom = size.width >= MIN_FLOATING_STAGE.width && size.height >= MIN_FLOATING_STAGE.height
  if (hasRoom && context.style.decisions.floats) return floatingMarks(callout, context)
  const line = homes.requests.at(-1)
  return line === undefined || callout.isRoutine
    ? []
    : transformMarks(calloutLineMarks(callout, line, minFontSize), { ...ORIGIN, opacity: callout.presence })
}

/** Draws a decision in the card place. Returns null if that is too low for it to be read. */
function columnMarks(callout: OpenCallout, place: Box, { glide }: DrawContext): readonly Mark[] | null {
  const { homes, minFontSize } = glide.to
  const wanted = Math.max(place.width / USUAL_WIDTH, minFontSize / CARD_MIN_FONT_SIZE)
  const { marks, box: natural } = calloutMarks(
    callout,
    Math.max(place.width / wanted, measureMinCalloutWidth(callout)),
  )
  const scale = Math.min(place.width / natural.width, place.height / natural.height)
  if (scale < MIN_SCALE) return null
  const box = placeInColumn(homes, place, natural.width * scale, natural.height * scale)
  const card = calloutCardMarks(callout, marks, box, scale, {
    fill: 'bg2',
    stroke: 'i1',
    width: STROKE.regular,
  })
  // It comes from the side of the ring.
  return transformMarks(card, { x: -16 * (1 - callout.presence), y: 0, opacity: callout.presence })
}

/** Draws a decision beside the member that makes it, with a pointer to it. */
function floatingMarks(callout: OpenCallout, context: DrawContext): readonly Mark[] {
  const { glide, disc, style } = context
  const layout = glide.to
  const center = layout.positions.get(callout.member) ?? ORIGIN
  const scale = layout.minFontSize / CARD_MIN_FONT_SIZE
  const { marks, box: natural } = calloutMarks(
    callout,
    Math.max(USUAL_WIDTH - 30, measureMinCalloutWidth(callout)),
  )
  const place = placeBox(layout, {
    width: natural.width * scale + 12,
    height: natural.height * scale + 12,
    near: center,
    avoided: listCountBoxes(context),
    // A featured quorum is about all members, and its strip makes way.
    spare:
      layout.homes.quorum === undefined
        ? [callout.member, ...(callout.others ?? [])]
        : [...layout.positions.keys()],
  })
  if (style.decisions.isCommitOptional && callout.isRoutine && !place.isFree) return []
  const box = inflateBox(place.box, -6)
  const base = nearestPointInBox(inflateBox(box, -22), center)
  const tip = pointToward(center, base, disc.radius + 3)
  const spread = 13 / Math.max(1, distance(base, tip))
  const [nx, ny] = [spread * (base.y - tip.y), spread * (tip.x - base.x)]
  const pointer = `M${base.x + nx} ${base.y + ny}L${tip.x} ${tip.y}L${base.x - nx} ${base.y - ny}Z`
  const gap = distance(center, nearestPointInBox(box, center)) - disc.radius
  // A long pointer would cross other members. The outline says whose card it is.
  const pointers = gap > 3 && gap < 40 ? [pointer] : []
  const outline = { stroke: 'i1', width: STROKE.heavy, round: true } as const
  const all = [
    ...pointers.map((d) => shapeMark('callout:pointer:outline', d, outline)),
    shapeMark('callout:outline', boxPath(box, RADIUS.card), outline),
    ...pointers.map((d) => shapeMark('callout:pointer', d, { fill: 'bg2' })),
    ...calloutCardMarks(callout, marks, box, scale, { fill: 'bg2' }),
  ]
  // It grows out of its member.
  const grown = lerp(FLOATING_START_SCALE, 1, easeBackOut(callout.presence))
  return transformMarks(all, {
    x: tip.x * (1 - grown),
    y: tip.y * (1 - grown),
    scale: grown,
    opacity: callout.presence,
  })
}
