import type { Flight } from '../../model/frames/world.ts'
import { boxCenter, type Box, type Point } from '../graphics/geometry.ts'
import { WEIGHT } from '../graphics/measures.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import type { Arc } from '../layout/lineup.ts'
import { arcToTrack, findMemberArc, keepOnStage } from '../passes/arc-track.ts'
import { bandsPass } from '../passes/band.ts'
import { membersPass, outlinesPass } from '../passes/members.ts'
import { messagesPass } from '../passes/messages.ts'
import { rulesOffPass, selectionPass } from '../passes/overlays.ts'
import { findRequestBox, requestsPass } from '../passes/requests.ts'
import type { DrawContext, StageView } from '../shared/draw-context.ts'
import { isFeatured } from '../shared/emphasis.ts'
import type { MessageStyle } from '../shared/message-style.ts'
import { arcsPass, partitionLinesPass } from './arcs.ts'
import { bracketPass, countedColumnPass, measureTicks } from './bracket.ts'
import { findCargo } from './cargo.ts'
import { comparisonPass, subjectRowPass } from './comparison.ts'
import { cutWallsPass } from './cut-walls.ts'
import { getLogGrid } from './grid.ts'
import { decisionCardPass, legendPass } from './gutter.ts'
import { progressPass, variablesPass } from './notation.ts'
import { rowsPass } from './rows.ts'
import { transfersPass } from './transfers.ts'
import { unmetNeedPass } from './unmet-need.ts'

/** The Logs view: a row per member, and a column per index. */
export const LOGS_VIEW: StageView = {
  passes: [
    // A close-up fades out as the rows unroll.
    (context, below) => context.insideView.closeUpPass(context, below),
    subjectRowPass,
    countedColumnPass,
    arcsPass,
    rowsPass,
    partitionLinesPass,
    cutWallsPass,
    progressPass,
    variablesPass,
    bracketPass,
    legendPass,
    requestsPass,
    outlinesPass,
    membersPass,
    bandsPass,
    comparisonPass,
    unmetNeedPass,
    rulesOffPass,
    transfersPass,
    messagesPass,
    selectionPass,
  ],
  cardPass: decisionCardPass,
  fitMessage,
  findTrack: (flight, _, glyph, context) => arcToTrack(findArc(flight, glyph, context), flight, context),
  findEntry: (member, index, context) => {
    const cell = getLogGrid(context)?.boxOf(member, index)
    return cell == null ? null : boxCenter(cell)
  },
}

/** Shortens the responses, whose reasons are on the rows. A vote request gets the color of its candidate's last term. */
function fitMessage(flight: Flight, style: MessageStyle, context: DrawContext): MessageStyle | null {
  const { type, reject, index, logTerm } = flight
  const { layout, t } = context
  const grid = getLogGrid(context)
  if (grid !== null && findCargo(flight, grid, context) !== null) return null
  if (type === 'MsgAppResp' && reject && context.style.messages.isBrief)
    return { shape: 'answer', text: '', counts: false }
  if (style.shape === 'answer' && style.isSpelledOut === true)
    return { ...style, text: t('no'), isSpelledOut: false }
  if ((type !== 'MsgVote' && type !== 'MsgPreVote') || context.style.listsWritesOnly) return style
  const [label, note] = [t(type === 'MsgVote' ? 'askVote' : 'askPreVote'), t('logEndsBrief', { index })]
  const hasRoom = estimateTextWidth(note, layout.minFontSize, WEIGHT.medium) <= (layout.lineup?.arcRoom ?? 0)
  const text = `${label} ${t('logEndsAt', { index })}`
  return { shape: 'tag', text, label, lastTerm: logTerm, ...(hasRoom && { note }) }
}

/** Returns the path of a message that does not travel along a column. Raft's take the arcs, and a client's and a proposal travel beyond the ends of the rows. */
function findArc(flight: Flight, glyph: Box, context: DrawContext): Arc | null {
  const grid = getLogGrid(context)
  const { type, from, to } = flight
  const { positions } = context.layout
  const [cell, receiver] = [grid?.boxOf(from, flight.index), positions.get(to)]
  if (grid === null) return null
  const isCounted = isFeatured(context, 'commit') || (context.style.listsWritesOnly && context.has('quorum'))
  // An ack that is counted swings from its entry toward the leader's row, and into its place in the leader's tally.
  if (isCounted && type === 'MsgAppResp' && cell != null && receiver !== undefined) {
    const { x, y } = boxCenter(cell)
    const [end, direction] = [{ x: measureTicks(grid).x, y }, Math.sign(receiver.y - y)]
    const start = { x, y: y + (direction * cell.height) / 2 }
    return { start, end, control: { x: end.x, y: y + direction * 0.8 * grid.layout.rowPitch } }
  }
  if (type !== 'ClientRequest' && type !== 'ClientReply' && type !== 'MsgProp')
    return findMemberArc(flight, glyph, context)
  const rowEnd = (name: string): Point | undefined => {
    const center = positions.get(name)
    return center && keepOnStage({ x: grid.right + glyph.width / 2 + 4, y: center.y }, glyph, context)
  }
  const box = findRequestBox(flight, context)
  const client = box && keepOnStage({ x: boxCenter(box).x, y: box.y - glyph.height / 2 }, glyph, context)
  const [start, end] = [
    type === 'ClientRequest' ? client : rowEnd(from),
    type === 'ClientReply' ? client : rowEnd(to),
  ]
  if (start === undefined || end === undefined) return null
  const y = type === 'MsgProp' ? (start.y + end.y) / 2 : Math.min(start.y, end.y)
  return { start, end, control: { x: Math.max(start.x, end.x), y } }
}
