import type { ClientRequestView, ClientView } from '../../model/frames/world.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { DrawInputs, PlacedCard } from '../shared/draw-context.ts'
import { showsWritesOnly } from '../shared/emphasis.ts'
import { clamp } from '../graphics/geometry.ts'
import type { StageLayout } from '../layout/layout.ts'
import {
  describeUserRequest,
  formatRequestState,
  isSerializableRead,
  listCommandForms,
  type RequestReport,
} from '../shared/request-text.ts'
import { estimateTextWidth } from '../graphics/text-width.ts'
import { FONT_SIZE, WEIGHT } from '../graphics/measures.ts'
import { requestOpacity } from './request-cards.ts'
import { clientDisplayName } from '../../i18n/translator.ts'

/** The height of a card and the gap between its texts, in pixels. */
const [HEIGHT, GAP] = [22, 8]
const CLOSE_UP_TITLE_WIDTH = 230

/** The pixels that the Logs view's legend and a card need side by side. Below shorter rows, the cards reach under the gutter. */
const MIN_FOOTER_WIDTH = 540

/** The place for one-line cards: they are stacked up from `bottom`, end at `right`, and are at most `room` pixels wide. */
interface StripArea {
  readonly right: number
  readonly bottom: number
  readonly room: number
  readonly count: number
  readonly fontSize: number
  /** Set to put the cards side by side instead, from right to left. */
  readonly isRow?: true
  /** Set to center a single card in the room. */
  readonly isCentered?: true
}

/** Returns the area in the Logs view's footer or in a close-up's header, or null if the layout has room for whole cards. */
export function findStripArea(
  { closeUps, logs, size, minFontSize }: StageLayout,
  { isFreePlay, emphasis }: DrawInputs,
): StripArea | null {
  if (logs !== undefined) {
    const { footer, gutter, isNarrow } = logs
    const common = {
      right: footer.x + footer.width,
      count: 2,
      fontSize: Math.max(FONT_SIZE.tiny, minFontSize),
    }
    if (logs.isWritesOnly)
      return {
        ...common,
        count: 1,
        fontSize: FONT_SIZE.body,
        bottom: footer.y + footer.height,
        room: footer.width,
        isCentered: true,
      }
    if (!isNarrow) {
      const width = clamp(MIN_FOOTER_WIDTH, footer.width, size.width - footer.x - GAP)
      return {
        ...common,
        right: footer.x + width,
        bottom: footer.y + footer.height,
        room: (width - GAP) / 2,
        isRow: true,
      }
    }
    return { ...common, bottom: footer.y + 92, room: gutter === null ? 0 : footer.width }
  }
  const closeUp = closeUps?.at(-1)
  if (closeUp === undefined) return null
  const { header, actionsWidth } = closeUp
  return {
    right: header.x + header.width - actionsWidth,
    bottom: header.y + (header.height + HEIGHT) / 2 + 2,
    room: isFreePlay && emphasis.mode === 'plain' ? header.width - actionsWidth - CLOSE_UP_TITLE_WIDTH : 0,
    count: 1,
    fontSize: FONT_SIZE.tiny,
  }
}

/** Lays out one-line cards for the clients that were active last. A command that does not fit is shortened, down to its verb. */
export function placeClientStrips(
  clients: readonly ClientView[],
  { right, bottom, room, count, fontSize, isRow, isCentered }: StripArea,
  context: DrawInputs,
): readonly PlacedCard[] {
  const { at, t, isFreePlay } = context
  const latest = clients
    .flatMap(({ name, requests }) => requests.slice(-1).map((request) => ({ name, request })))
    .sort((a, b) => a.request.request - b.request.request)
    .slice(-count)
    .sort((a, b) => b.name.localeCompare(a.name))
  let end = right
  return latest.flatMap(({ name, request }, row) => {
    const report = isFreePlay && name === USER_CLIENT_NAME ? describeUserRequest(request, context) : null
    const states =
      report !== null
        ? listOneLineReports(report, request).slice(showsWritesOnly(context) && !report.isAlert ? -1 : 0)
        : [
            ...(showsWritesOnly(context) ? [] : [formatRequestState(request, at, t)]),
            formatRequestState(request, at, t, 'brief'),
          ]
    const forms = listCommandForms(request).map(context.shorten)
    const verbs = isSerializableRead(request) ? [] : [forms[0]?.split(' ')[0] ?? '']
    const variants = [...forms, ...verbs].flatMap((form) => states.map((state) => [form, state] as const))
    for (const [command, result] of variants) {
      let width = GAP
      const lines = (
        [
          [clientDisplayName(name, t.lang), 'name'],
          [command, 'command'],
          [result, report?.isAlert === true ? 'alert' : 'state'],
        ] as const
      ).map(([text, style]) => {
        const indent = width - GAP
        // Measure the widest digits, so that a running clock does not resize the card.
        width +=
          estimateTextWidth(
            text.replace(/\d/g, '0'),
            fontSize,
            style === 'alert' ? WEIGHT.bold : WEIGHT.regular,
            style === 'command',
          ) + GAP
        return { text, style, indent }
      })
      if (width > room) continue
      const box = {
        x: end - (isCentered ? (room + width) / 2 : width),
        y: bottom - (isRow ? 1 : row + 1) * (HEIGHT + 2),
        width,
        height: HEIGHT,
      }
      if (isRow) end = box.x - GAP
      return {
        client: name,
        box,
        lines,
        fontSize,
        ...(report && { request, opacity: requestOpacity(request, context) }),
      }
    }
    return []
  })
}

/** Returns ever shorter forms of a result with its reason. A stuck or lost request keeps its reason, and any other its result. */
function listOneLineReports(
  { results, reasons, isAlert }: RequestReport,
  { state, verdict, lostAt }: ClientRequestView,
): readonly string[] {
  if (!isAlert && verdict === undefined) return results
  const both = reasons.map((reason) => `${results[0]} · ${reason}`)
  return [...both, ...(state === 'waiting' || (state !== 'ok' && lostAt !== undefined) ? reasons : results)]
}
