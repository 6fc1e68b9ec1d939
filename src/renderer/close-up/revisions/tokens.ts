/** The things that travel: a write to its column, a value from its row to the results, and a watch's cursor and events. */
import { easeCubicInOut } from 'd3'

import type { RevisionWatch } from '../../../model/frames/revisions.ts'
import {
  boxAround,
  boxCenter,
  circlePath,
  clamp,
  lerpPoint,
  ORIGIN,
  type Point,
} from '../../graphics/geometry.ts'
import { findPhase } from '../../storage/choreography.ts'
import { arrowMarks, fadeInOut, fallMarks, tokenMarks } from '../../storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark, termLineColor } from '../../graphics/mark.ts'
import { findClientBox } from './client.ts'
import { measureGrid } from './grid.ts'
import { findLane, formatWrite, presenceOf, type LivePiece, type RevisionsPicture } from './picture.ts'
import { isCurrentAt, laneId } from './pieces.ts'
import { isSpotlight } from '../../shared/emphasis.ts'
import { PHASE_MS } from '../../../playback/motions.ts'
import { STROKE } from '../../graphics/measures.ts'

/** The least distance in pixels between a token's center and the edge of the close-up. */
const TOKEN_MARGIN = 50
const SPOTLIGHT_TOKEN_SCALE = 1.45
/** How far a revision's dot is from the end of its column, in columns. */
const DOT_BEFORE_COLUMN_END = 0.8

/** A spotlight has one token at a time, which can then be as large as a bar. */
function tokenScale({ context, regions }: RevisionsPicture): number {
  return isSpotlight(context) && regions.density === 'roomy' ? SPOTLIGHT_TOKEN_SCALE : 1
}

/** Draws a write's token, which comes from the client, or else along its lane, to the end of the history, and becomes the new bar there. */
export function writeTokenMarks(bar: LivePiece<'bar'>, picture: RevisionsPicture): readonly Mark[] {
  const { phases, before } =
    bar.enter?.phase === 'tick' ? bar.enter.transition : { phases: null, before: null }
  const [arrived, ticked] = [phases?.get('arrive') ?? 0, phases?.get('tick') ?? 1]
  const lane = findLane(picture, bar.lane)
  if (arrived === 0 || ticked === 1 || lane === undefined || before?.revisions == null) return []
  const { lanes } = picture.regions
  const marks = tokenMarks(`${bar.id}:token`, formatWrite(bar.row, picture), termLineColor(bar.hue))
  const scale = tokenScale(picture)
  const half = ((marks[0]?.item?.box.width ?? 0) * scale) / 2
  const end = Math.min(measureGrid(before.revisions, picture).head + half, lanes.x + lanes.width - half)
  const client = findClientBox(picture)
  const from = client === null ? { x: lanes.x + half, y: lane.pose.y } : boxCenter(client)
  return transformMarks(marks, {
    ...lerpPoint(from, { x: end, y: lane.pose.y }, easeCubicInOut(arrived)),
    scale,
    opacity: Math.min(clamp(6 * arrived), clamp(2 - 2.5 * ticked)),
  })
}

/** In a spotlight, draws a read as a token, which comes from the client and pushes the read line along its key's lane. */
export function readTokenMarks(
  { id, pose }: LivePiece<'readLine'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const key = picture.all('request').findLast(({ verb }) => verb === 'get')?.lanes[0]
  const lane = key === undefined ? undefined : findLane(picture, laneId(key))
  const progress = findPhase(picture, 'read')?.progress ?? 1
  const [opacity, client] = [fadeInOut(progress, 12), findClientBox(picture)]
  if (client === null || lane === undefined || opacity <= 0) return []
  const { lanes } = picture.regions
  const [marks, scale] = [tokenMarks(`${id}:token`, `get ${key}`), tokenScale(picture)]
  const half = ((marks[0]?.item?.box.width ?? 0) * scale) / 2
  const x = Math.min(pose.x + half, lanes.x + lanes.width - half)
  const at = lerpPoint(boxCenter(client), { x, y: lane.pose.y }, easeCubicInOut(clamp(3 * progress)))
  return transformMarks(marks, { ...at, scale, opacity })
}

/** Draws a read's way from the index to the db: a pointer from the picked dot to its row, and the value that comes back. */
export function lookupMarks(request: LivePiece<'request'>, picture: RevisionsPicture): readonly Mark[] {
  const { all, regions, line } = picture
  if (request.verb !== 'get' || request.error !== null) return []
  const picked = all('bar').filter(
    (bar) =>
      request.lanes.includes(bar.row.key) && bar.row.value !== null && isCurrentAt(bar, request.revision),
  )
  const answered = request.enter?.transition.phases.get('answer') ?? 1
  return picked.flatMap((bar) => {
    const lane = findLane(picture, bar.lane)?.pose
    if (lane === undefined) return []
    const dot = { x: bar.pose.x + lane.height / 2, y: lane.y + lane.height / 2 + 2 }
    const row = { x: dot.x, y: regions.rows.y - 3 }
    const tip = lerpPoint({ ...dot, y: dot.y + 1 }, row, easeCubicInOut(request.enter?.progress ?? 1))
    const hasPointer = picked.length === 1 && line === null && bar.row.key !== picture.key
    const from = { x: dot.x + 20, y: boxCenter(regions.rows).y }
    const client = findClientBox(picture)
    const to =
      client !== null || regions.results === null
        ? boxCenter(client ?? regions.note)
        : { x: regions.results.x + TOKEN_MARGIN, y: lane.y }
    return [
      ...arrowMarks(`${request.id}:${bar.id}:pointer`, dot, dot, tip, hasPointer ? presenceOf(request) : 0),
      ...flyMarks(
        `${request.id}:${bar.id}:value`,
        bar.row.value ?? '',
        from,
        to,
        answered,
        tokenScale(picture),
      ),
    ]
  })
}

function flyMarks(
  id: string,
  text: string,
  from: Point,
  to: Point,
  progress: number,
  scale = 1,
): readonly Mark[] {
  const opacity = fadeInOut(progress)
  return opacity <= 0
    ? []
    : transformMarks(tokenMarks(id, text), {
        ...lerpPoint(from, to, easeCubicInOut(progress)),
        scale,
        opacity,
      })
}

/** Returns a watch's events, each with how far it has traveled to its client, from 0 to 1. It leaves as the cursor passes it. */
export function listEventProgress(
  { request, events, position }: RevisionWatch,
  picture: RevisionsPicture,
): readonly (readonly [RevisionWatch['events'][number], number])[] {
  const transition = findPhase(picture, 'deliver')?.transition
  const before = transition?.before.revisions?.watches.find((one) => one.request === request)
  if (transition === undefined || before === undefined) return events.map((event) => [event, 1])
  const { phases } = transition
  const { notify: notifyMs, deliver: flightMs } = PHASE_MS.revisions
  const catchUpMs = phases.has('notify') ? notifyMs : 0
  const elapsedMs = catchUpMs * (phases.get('notify') ?? 0) + flightMs * (phases.get('deliver') ?? 1)
  return events.map((event) => {
    const passed = clamp(
      (event.main - DOT_BEFORE_COLUMN_END - before.position) / (position - before.position),
    )
    const startMs = catchUpMs * invertEasing(passed)
    return [event, event.main <= before.position ? 1 : clamp((elapsedMs - startMs) / flightMs)]
  })
}

/** Returns the progress at which `easeCubicInOut` reaches a value. */
function invertEasing(eased: number): number {
  return eased < 0.5 ? Math.cbrt(eased / 4) : 1 - Math.cbrt((1 - eased) / 4)
}

/** Draws a watch as an eye on its lane, after the last revision that it has seen, and sends its events to the note. */
export function cursorMarks(cursor: LivePiece<'cursor'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, watch, pose, exit } = cursor
  const lane = findLane(picture, cursor.lane)
  if (lane === undefined) return []
  const item = {
    kind: 'watch',
    member: picture.view.member,
    text: picture.context.t('watchTitle', { client: watch.client, key: watch.key }),
    box: boxAround(ORIGIN, 24, 16),
  } as const
  const eye = eyeMarks(id).map((mark, i) => (i === 0 && exit === undefined ? { ...mark, item } : mark))
  const at = {
    x: Math.min(pose.x, picture.regions.lanes.x + picture.regions.lanes.width - 6),
    y: lane.pose.y - lane.pose.height / 2,
  }
  if (exit?.phase === 'cancel') return fallMarks(eye, at, exit.progress, 1)
  const events = listEventProgress(watch, picture).flatMap(([event, progress], i) => {
    if (laneId(event.key) !== lane.id) return []
    const bar = picture.all('bar').find(({ row }) => row.main === event.main && row.key === event.key)
    const from = { x: (bar?.pose.x ?? lane.pose.x) + TOKEN_MARGIN, y: lane.pose.y }
    return flyMarks(
      `${id}:event:${i}`,
      formatWrite(event, picture),
      from,
      boxCenter(picture.regions.note),
      progress,
    )
  })
  return [...transformMarks(eye, { ...at, opacity: presenceOf(cursor) * presenceOf(lane) }), ...events]
}

/** Draws a canceled watch as a crossed-out eye, at the compacted revision from which it wanted to start. */
export function canceledWatchMarks(
  request: LivePiece<'request'>,
  picture: RevisionsPicture,
): readonly Mark[] {
  const { id, verb, lanes, pose } = request
  const lane = findLane(picture, laneId(lanes[0] ?? null))
  if (verb !== 'watch' || lane === undefined) return []
  const marks = [
    ...eyeMarks(id),
    shapeMark(`${id}:cross`, 'M-10 10L10-10', { stroke: 'bad', width: STROKE.heavy, round: true }),
  ]
  return transformMarks(marks, { x: pose.x - 8, y: lane.pose.y, scale: 1.3, opacity: presenceOf(request) })
}

function eyeMarks(id: string): readonly Mark[] {
  return [
    shapeMark(id, 'M-12 0Q0-14 12 0Q0 14-12 0Z', { fill: 'bg2', stroke: 'i1', width: STROKE.regular }),
    shapeMark(`${id}:pupil`, circlePath(3.6), { fill: 'i1' }),
  ]
}
