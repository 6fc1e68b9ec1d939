import type { ClientView } from '../../../model/protocol/view/world.ts'
import type { FrameContext, PlacedCard } from '../frame.ts'
import { DISC_RADIUS } from '../layout-constraints.ts'
import type { StageLayout } from '../layout.ts'
import { formatRequestState, listCommandForms } from '../request-text.ts'
import { estimateTextWidth } from '../text-width.ts'
import { FONT } from './parts.ts'

/** The height of a card and the gap between its texts, in pixels. */
const [HEIGHT, GAP] = [22, 8]

/**
 * Lays out one-line cards for the two clients that were active last, above a narrow cutaway and beside its peers. A command
 * that does not fit is shortened, down to its verb.
 */
export function placeClientStrips(
  clients: readonly ClientView[],
  { cutaways, positions, k, size }: StageLayout,
  { at, t, rulesOff }: FrameContext,
): readonly PlacedCard[] {
  const top = cutaways?.at(-1)?.box.y ?? 0
  const peers = [...positions.values()].filter(({ y }) => y < top)
  const room = size.width - 6 - Math.max(4, ...peers.map(({ x }) => x + DISC_RADIUS * k + 6))
  const latest = clients
    .flatMap(({ name, requests }) => requests.slice(-1).map((request) => ({ name, request })))
    .sort((a, b) => a.request.request - b.request.request)
    .slice(rulesOff.length > 0 ? -1 : -2)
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
      const y = top - 4 - (latest.length - row) * (HEIGHT + 2)
      const box = { x: size.width - 6 - width, y, width, height: HEIGHT }
      if (width <= room) return { client: name, box, lines, fontSize: FONT.small }
    }
    return []
  })
}
