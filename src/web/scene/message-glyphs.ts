import type { Flight } from '../../model/protocol/view/world.ts'
import { circlePath } from './geometry.ts'
import { termLineColor, shapeMark, textMark, type Mark, type ColorToken } from './mark.ts'

const SLIP = 'M-13-9H8L13-4V9H-13Z'
const BALLOT = 'M-8-10H8V10H-8Z'
const BALLOT_SLOT = 'M-4-5.5H4'
const BOX = 'M-10-7L0-11L10-7V7L0 11L-10 7Z'
const BOX_EDGES = 'M-10-7L0-3L10-7M0-3V11'
const BOLT = 'M2-11L-7 2H-1L-2 11L7-2H1Z'
const TICK = 'M-3.6 2.8l2.6 2.8 4.6-5.6'
const CROSS = 'M-3.6-1.6L3.6 5.6M3.6-1.6L-3.6 5.6'
const CROSS_MIDDLE = 'M-4-4L4 4M4-4L-4 4'

/** Shape used to draw a family of message types. */
export type MessageGlyphShape = 'dot' | 'slip' | 'ballot' | 'dotted-ballot' | 'box' | 'ring' | 'bolt' | 'card'

interface MessageGlyph {
  readonly glyph: MessageGlyphShape
  readonly reply: boolean
}

export function getMessageGlyph({ type, reads }: Pick<Flight, 'type' | 'reads'>): MessageGlyph {
  if (reads) return { glyph: 'ring', reply: type === 'MsgHeartbeatResp' }
  switch (type) {
    case 'MsgApp':
    case 'MsgProp':
      return { glyph: 'slip', reply: false }
    case 'MsgAppResp':
      return { glyph: 'slip', reply: true }
    case 'MsgVote':
      return { glyph: 'ballot', reply: false }
    case 'MsgVoteResp':
      return { glyph: 'ballot', reply: true }
    case 'MsgPreVote':
      return { glyph: 'dotted-ballot', reply: false }
    case 'MsgPreVoteResp':
      return { glyph: 'dotted-ballot', reply: true }
    case 'MsgSnap':
      return { glyph: 'box', reply: false }
    case 'MsgSnapStatus':
      return { glyph: 'box', reply: true }
    case 'MsgReadIndex':
      return { glyph: 'ring', reply: false }
    case 'MsgReadIndexResp':
      return { glyph: 'ring', reply: true }
    case 'MsgTimeoutNow':
    case 'MsgTransferLeader':
      return { glyph: 'bolt', reply: false }
    case 'MsgHeartbeatResp':
      return { glyph: 'dot', reply: true }
    case 'ClientRequest':
      return { glyph: 'card', reply: false }
    case 'ClientReply':
      return { glyph: 'card', reply: true }
    default:
      return { glyph: 'dot', reply: false }
  }
}

/** Returns half the width and height of a message glyph, in pixels at scale 1. */
export function messageGlyphExtent(flight: Pick<Flight, 'type' | 'reads'>): {
  readonly x: number
  readonly y: number
} {
  switch (getMessageGlyph(flight).glyph) {
    case 'dot':
      return { x: 5, y: 5 }
    case 'slip':
      return { x: 13, y: 9 }
    case 'card':
      return { x: 11, y: 7 }
    default:
      return { x: 10, y: 11 }
  }
}

/**
 * Returns a message's color: that of its entries' term for an append, neutral for a client message, otherwise that of
 * its own term.
 */
export function messageColor(flight: Flight): ColorToken {
  const glyph = getMessageGlyph(flight).glyph
  if (glyph === 'card') return 'i2'
  return termLineColor(
    glyph === 'slip' && flight.entries > 0 && flight.entriesTerm > 0 ? flight.entriesTerm : flight.term,
  )
}

/**
 * Draws a message glyph centered on the origin. Requests are filled, responses hollow, and rejections hollow with a
 * cross.
 */
export function messageGlyphMarks(flight: Flight): readonly Mark[] {
  const { glyph, reply } = getMessageGlyph(flight)
  const hue = messageColor(flight)
  const id = `message:${flight.id}`
  const body = (d: string, dash: readonly number[] = []): Mark =>
    shapeMark(id, d, {
      layer: 'moving',
      z: 40,
      fill: reply ? 'bg0' : hue,
      stroke: hue,
      width: 2,
      dash,
      label: flight.type,
    })
  const ink = reply ? hue : 'on-term'
  const line = (part: string, d: string, width = 2): Mark =>
    shapeMark(`${id}:${part}`, d, { layer: 'moving', z: 41, stroke: ink, width })
  const word = (content: string, y: number): Mark =>
    textMark(`${id}:word`, content, {
      layer: 'moving',
      z: 41,
      y,
      size: content.length > 2 ? 11 : 13,
      weight: 700,
      fill: ink,
    })
  switch (glyph) {
    case 'dot':
      return [
        shapeMark(id, circlePath(reply ? 4 : 4.8), {
          layer: 'moving',
          z: 40,
          fill: reply ? 'bg0' : hue,
          stroke: hue,
          width: 2,
          label: flight.type,
        }),
      ]
    case 'slip':
      if (flight.reject) return [body(SLIP), line('cross', CROSS_MIDDLE)]
      return [
        body(SLIP),
        ...(reply ? [line('tick', 'M-4 0l3 3.2 5.2-6.4')] : [word(String(flight.entries), 4.7)]),
      ]
    case 'ballot':
    case 'dotted-ballot': {
      const dash = glyph === 'dotted-ballot' ? [2, 2.5] : []
      const inner = reply
        ? line('answer', flight.reject ? CROSS : TICK)
        : textMark(`${id}:word`, String(flight.term), {
            layer: 'moving',
            z: 41,
            y: 7,
            size: 12,
            weight: 700,
            fill: ink,
          })
      return [body(BALLOT, dash), line('slot', BALLOT_SLOT), inner]
    }
    case 'box':
      return [
        body(BOX),
        shapeMark(`${id}:edges`, BOX_EDGES, {
          layer: 'moving',
          z: 41,
          stroke: reply ? hue : 'bg0',
          width: 1.6,
        }),
      ]
    case 'ring':
      return [
        shapeMark(id, circlePath(8), {
          layer: 'moving',
          z: 40,
          fill: 'bg0',
          stroke: hue,
          width: 3,
          label: flight.type,
        }),
        ...(reply ? [] : [shapeMark(`${id}:dot`, circlePath(2.6), { layer: 'moving', z: 41, fill: hue })]),
      ]
    case 'bolt':
      return [body(BOLT)]
    case 'card':
      return cardMarks(flight, reply, id)
  }
}

/** Draws a client request or response as a small card in a neutral color, since it belongs to no term. */
function cardMarks(flight: Flight, reply: boolean, id: string): readonly Mark[] {
  const body = shapeMark(id, 'M-11-7H11V7H-11Z', {
    layer: 'moving',
    z: 40,
    fill: reply ? 'bg0' : 'i2',
    stroke: 'i2',
    width: 2,
    label: flight.type,
  })
  const d = reply ? (flight.reject ? CROSS_MIDDLE : 'M-4 0l3 3.2 5.2-6.4') : 'M-6-2.4H6M-6 2.4H2'
  return [
    body,
    shapeMark(`${id}:lines`, d, { layer: 'moving', z: 41, stroke: reply ? 'i2' : 'bg0', width: 2 }),
  ]
}

/** Draws the clock badge of a message that a fault has delayed. */
export function delayBadgeMarks(id: string): readonly Mark[] {
  return [
    shapeMark(`${id}:clock`, circlePath(8), {
      layer: 'moving',
      z: 42,
      x: 12,
      y: -11,
      fill: 'bg0',
      stroke: 'i1',
      width: 1.8,
    }),
    shapeMark(`${id}:hands`, 'M0-4.5V0L3 2', {
      layer: 'moving',
      z: 43,
      x: 12,
      y: -11,
      stroke: 'i1',
      width: 1.8,
    }),
  ]
}
