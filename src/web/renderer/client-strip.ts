import type { ClientView } from '../../model/protocol/view/world.ts'
import type { FrameContext, PlacedCard } from './frame.ts'
import { DISC_RADIUS } from './layout-constraints.ts'
import type { StageLayout } from './layout.ts'
import { formatRequestState, listCommandForms } from './request-text.ts'
import { estimateTextWidth } from './text-width.ts'
import { FONT } from './inside/parts.ts'

/** The height of a card and the gap between its texts, in pixels. */
const [HEIGHT, GAP] = [22, 8]

/** The place for one-line cards: they are stacked up from `bottom`, end at `right`, and are at most `room` pixels wide. */
interface StripArea {
  readonly right: number
  readonly bottom: number
  readonly room: number
  readonly count: number
}

/** Returns the area in the Logs view's footer or above a narrow cutaway, or null if the layout has room for whole cards. */
export function findStripArea(
  { cutaways, logs, positions, k, size }: StageLayout,
  { rulesOff }: FrameContext,
): StripArea | null {
  if (logs !== undefined) {
    const { footer, gutter, isNarrow } = logs
    const right = footer.x + footer.width
    if (!isNarrow) return { right, bottom: footer.y + footer.height, room: 0.6 * footer.width, count: 1 }
    return { right, bottom: footer.y + 92, room: gutter === null ? 0 : footer.width, count: 2 }
  }
  const cutaway = cutaways?.at(-1)
  if (cutaway?.isNarrow !== true) return null
  const peers = [...positions.values()].filter(({ y }) => y < cutaway.box.y)
  const left = Math.max(4, ...peers.map(({ x }) => x + DISC_RADIUS * k + 6))
  return {
    right: size.width - 6,
    bottom: cutaway.box.y - 4,
    room: size.width - 6 - left,
    count: rulesOff.length > 0 ? 1 : 2,
  }
}

/** Lays out one-line cards for the clients that were active last. A command that does not fit is shortened, down to its verb. */
export function placeClientStrips(
  clients: readonly ClientView[],
  { right, bottom, room, count }: StripArea,
  { at, t }: FrameContext,
): readonly PlacedCard[] {
  const latest = clients
    .flatMap(({ name, requests }) => requests.slice(-1).map((request) => ({ name, request })))
    .sort((a, b) => a.request.request - b.request.request)
    .slice(-count)
    .sort((a, b) => a.name.localeCompare(b.name))
  return latest.flatMap(({ name, request }, row) => {
    const states = [formatRequestState(request, at, t), formatRequestState(request, at, t, 'brief')]
    const forms = listCommandForms(request)
    const variants = [...forms, forms[0]?.split(' ')[0] ?? ''].flatMap((form) =>
      states.map((state) => [form, state] as const),
    )
    for (const [command, result] of variants) {
      let width = GAP
      const lines = (
        [
          [name, 'name'],
          [command, 'command'],
          [result, 'state'],
        ] as const
      ).map(([text, style]) => {
        const indent = width - GAP
        // Measure the widest digits, so that a running clock does not resize the card.
        width += estimateTextWidth(text.replace(/\d/g, '0'), FONT.small, 440, style === 'command') + GAP
        return { text, style, indent }
      })
      const y = bottom - (latest.length - row) * (HEIGHT + 2)
      const box = { x: right - width, y, width, height: HEIGHT }
      if (width <= room) return { client: name, box, lines, fontSize: FONT.small }
    }
    return []
  })
}
