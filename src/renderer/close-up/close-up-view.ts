/** The members beside a close-up. It is part of the first load, and the close-up itself is not. */
import type { Flight } from '../../model/frames/world.ts'
import { lerpPoint, type Box } from '../graphics/geometry.ts'
import { measureTopBar } from '../layout/layout-constraints.ts'
import type { Arc } from '../layout/lineup.ts'
import { arcsPass, partitionLinesPass } from '../logs/arcs.ts'
import { arcToTrack, findMemberArc, keepOnStage } from '../passes/arc-track.ts'
import { bandsPass } from '../passes/band.ts'
import { membersPass, outlinesPass } from '../passes/members.ts'
import { messageGlyph } from '../passes/message-glyph.ts'
import { messagesPass } from '../passes/messages.ts'
import { selectionPass } from '../passes/overlays.ts'
import { requestsPass } from '../passes/requests.ts'
import type { DrawContext, StageView } from '../shared/draw-context.ts'
import type { MessageStyle } from '../shared/message-style.ts'

/** A close-up's panel, and the members in a line beside it. It has no room for a card. */
export const CLOSE_UP_VIEW: StageView = {
  passes: [
    (context, below) => context.insideView.closeUpPass(context, below),
    arcsPass,
    partitionLinesPass,
    requestsPass,
    outlinesPass,
    membersPass,
    bandsPass,
    messagesPass,
    selectionPass,
  ],
  cardPass: () => [],
  fitMessage,
  findTrack: (flight, _, glyph, context) =>
    arcToTrack(
      findMemberArc(flight, glyph, context) ?? findClientPath(flight, glyph, context),
      flight,
      context,
    ),
  // A token would cover the whole of a small disc.
  findEntry: () => null,
}

/** Keeps a message to the members' margin. One that is too large loses its text, or else becomes a dot. */
function fitMessage(flight: Flight, usual: MessageStyle, context: DrawContext): MessageStyle {
  const { lineup } = context.layout
  const style = shortenMessage(flight, usual, context)
  if (lineup === undefined || style.shape === 'dot') return style
  const fits = (variant: MessageStyle): boolean =>
    messageGlyph(flight, variant, context).box[lineup.isRow ? 'height' : 'width'] <= lineup.arcRoom
  const variants = style.shape === 'heart' ? [style] : [style, withoutText(style)]
  return variants.find(fits) ?? { shape: 'dot', isResponse: style.shape === 'answer' }
}

function shortenMessage(
  { type, reject, entries }: Flight,
  style: MessageStyle,
  { t }: DrawContext,
): MessageStyle {
  if (type === 'MsgApp' && entries === 0) return { shape: 'dot', isResponse: false }
  if (type === 'MsgApp' && style.shape === 'token') return { ...style, label: String(style.index) }
  if (type === 'MsgAppResp' && reject) return { shape: 'answer', text: '', counts: false }
  if (style.shape === 'answer' && style.isSpelledOut === true)
    return { ...style, text: t('no'), isSpelledOut: false }
  return style.shape === 'snapshot' ? { ...style, text: t('snapshotOfDb') } : style
}

function withoutText(style: Exclude<MessageStyle, { shape: 'dot' | 'heart' }>): MessageStyle {
  if (style.shape === 'tag')
    return { shape: 'tag', text: style.text.endsWith('?') || style.note !== undefined ? '?' : '' }
  return { ...style, label: '' }
}

/** Returns the path of a client's message, between its member and the side of the stage. */
function findClientPath({ from, to }: Flight, glyph: Box, context: DrawContext): Arc | null {
  const { layout, disc, size, reserved } = context
  const member = layout.positions.get(from) ?? layout.positions.get(to)
  if (member === undefined) return null
  const y = member.y - disc.radius - glyph.height / 2
  const [near, far] =
    layout.lineup?.isRow === true
      ? [
          { x: member.x, y },
          { x: member.x < size.width / 2 ? size.width : 0, y },
        ]
      : [
          { x: member.x - disc.radius - glyph.width / 2, y: member.y },
          { x: 0, y: measureTopBar(reserved) + glyph.height },
        ]
  const isReply = layout.positions.has(from)
  const [start, end] = [
    keepOnStage(isReply ? near : far, glyph, context),
    keepOnStage(isReply ? far : near, glyph, context),
  ]
  return { start, end, control: lerpPoint(start, end, 0.5) }
}
