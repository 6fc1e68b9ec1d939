/** A spotlight's client, which takes the place of the results and the note. Requests start from it, and values return to it. */
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { ClientRequestView } from '../../../model/frames/world.ts'
import { boxCenter, boxPath, circlePath, type Box } from '../../graphics/geometry.ts'
import { shapeMark, transformMarks, type Mark } from '../../graphics/mark.ts'
import { RADIUS, STROKE, WEIGHT } from '../../graphics/measures.ts'
import { BASELINE_EMS, truncateText } from '../../graphics/text-width.ts'
import { isSpotlight } from '../../shared/emphasis.ts'
import { formatCommand, formatRequestState } from '../../shared/request-text.ts'
import { findPhase } from '../../storage/choreography.ts'
import { fittingLabel } from '../../storage/piece-marks.ts'
import type { RevisionsPicture } from './picture.ts'

/** The shoulders of a person around the origin, 24 units high with the head. */
const SHOULDERS = 'M-10 12a10 9 0 0 1 20 0Z'
/** The height of the card beside the lanes, as a multiple of its width. */
const ASPECT = 0.95
/** The progress of a read's answer at which its value has reached the client. */
export const ANSWERED_AT = 0.85

/** Returns the box of the client's card, or null if the picture has none. */
export function findClientBox({ context, regions: { results, note } }: RevisionsPicture): Box | null {
  if (!isSpotlight(context)) return null
  return results === null
    ? note
    : { ...results, y: results.y + 24, height: Math.min(results.height, ASPECT * results.width) }
}

/** Draws the client with its latest command and, once the picture has shown how it came about, the response. */
export function clientMarks(box: Box, picture: RevisionsPicture): readonly Mark[] {
  const { context, regions } = picture
  const request = context.world.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests.at(-1)
  const isRead = request?.what.verb === 'get'
  const response = request === undefined ? '' : describeResponse(request, picture)
  const command = request === undefined ? '' : formatCommand(request).replace(/ --consistency\S*/, '')
  const isWide = regions.results !== null
  const { x, y } = boxCenter(box)
  const size = Math.min(
    regions.font.value + 1,
    (box.width - 16) / (isWide ? 0.62 * Math.max(12, command.length) : 20),
  )
  const figure = isWide
    ? { x, y: box.y + 0.27 * box.height, scale: box.height / 70 }
    : { x: box.x + 26, y, scale: 1.2 }
  const [commandY, responseY] = isWide
    ? [box.y + 0.62 * box.height, box.y + 0.83 * box.height]
    : [y - 10, y + 10]
  const line = {
    x: isWide ? x : box.x + 54,
    anchor: isWide ? 'middle' : 'start',
    weight: WEIGHT.bold,
    fill: 'i1',
  } as const
  const isError = request?.state === 'error' || findFailure(picture) !== undefined
  const responseSize = isRead && !isError && isWide ? 1.6 * size : size
  const item = { kind: 'label', text: `${command} · ${response}`, box } as const
  const person = [
    shapeMark('revisions:client:head', circlePath(5.5), { y: -5, fill: 'i2' }),
    shapeMark('revisions:client:body', SHOULDERS, { fill: 'i2' }),
  ]
  return [
    shapeMark('revisions:client', boxPath(box, RADIUS.card), {
      fill: isError ? 'bad-fill' : 'bg2',
      stroke: isError ? 'bad' : 'i1',
      width: STROKE.regular,
      item,
    }),
    ...transformMarks(person, figure),
    ...fittingLabel('revisions:client:command', [command], Infinity, {
      ...line,
      y: commandY + BASELINE_EMS * size,
      size,
      mono: true,
    }),
    ...fittingLabel(
      'revisions:client:response',
      [truncateText(response, box.width - 12, responseSize)],
      Infinity,
      {
        ...line,
        y: responseY + BASELINE_EMS * responseSize,
        size: responseSize,
        weight: isRead ? WEIGHT.bold : WEIGHT.regular,
      },
    ),
  ]
}

/** Returns the error with which the member has just failed a read, if any. */
function findFailure({ all }: RevisionsPicture): string | undefined {
  return (
    all('request').find(({ exit, enter }) => exit === undefined && enter?.progress !== 0)?.error ?? undefined
  )
}

/** Returns a request's response. A read's arrives with its token, while playback still holds at the member. */
function describeResponse(request: ClientRequestView, picture: RevisionsPicture): string {
  const { t, at } = picture.context
  const { what, state, value, request: id } = request
  if (what.verb !== 'get') return state === 'waiting' ? '' : formatRequestState(request, at, t)
  if (state === 'ok') return value ?? t('noSuchKey')
  const failure = findFailure(picture)
  if (failure !== undefined) return formatRequestState({ ...request, state: 'error', text: failure }, at, t)
  const isAnswered =
    picture.history?.request?.request === id && (findPhase(picture, 'answer')?.progress ?? 1) > ANSWERED_AT
  const result = picture.all('result').find(({ key, exit }) => exit === undefined && key === what.key)
  return isAnswered ? (result?.value ?? '') : ''
}
