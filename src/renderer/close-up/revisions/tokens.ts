/** The things that travel: a write to its column, a value from its row to the note, and a watch's cursor and events. */
import { easeCubicInOut } from 'd3'

import type { RevisionWatch } from '../../../model/frames/revisions.ts'
import {
  boxAround,
  boxCenter,
  circlePath,
  clamp,
  formatCoord,
  lerpPoint,
  ORIGIN,
  overlaps,
  type Box,
  type Point,
} from '../../graphics/geometry.ts'
import { presenceOf, findPhase } from '../../storage/choreography.ts'
import { fadeInOut, fallMarks, tokenMarks } from '../../storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark, termLineColor } from '../../graphics/mark.ts'
import { progressIn, type Interval } from '../../graphics/animation.ts'
import { measureDotEnd } from './bar-labels.ts'
import { measureBarStart } from './bar-start.ts'
import { verticalPath } from './vertical-path.ts'
import { measureGrid } from './grid.ts'
import {
  LOOKUP,
  findLookedUp,
  findLane,
  formatWrite,
  type LivePiece,
  type RevisionsPicture,
} from './picture.ts'
import { isCurrentAt, laneId } from './pieces.ts'
import { PHASE_MS } from '../../../playback/motions.ts'
import { FONT_SIZE, STROKE } from '../../graphics/measures.ts'

/** The least distance in pixels between a token's center and the edge of the close-up. */
const TOKEN_MARGIN = 50
/** An arrow appears once it is longer than its head, which has this many pixels. */
const ARROW_HEAD = 8
/** How far a revision's dot is from the end of its column, in columns. */
const DOT_BEFORE_COLUMN_END = 0.8

/** A token's text is as large as a bar's. */
function tokenScale({ regions }: RevisionsPicture): number {
  return regions.font.body / FONT_SIZE.note
}

/** Returns the point in the note at which requests start and responses arrive. */
function locateClient({ regions: { note } }: RevisionsPicture): Point {
  return { x: note.x + 0.3 * note.width, y: boxCenter(note).y }
}

/** Draws a write's token, which comes from `source` or else from the note, and becomes the new bar at the end of its lane. */
export function writeTokenMarks(
  bar: LivePiece<'bar'>,
  picture: RevisionsPicture,
  source?: Point,
): readonly Mark[] {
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
  return transformMarks(marks, {
    ...lerpPoint(source ?? locateClient(picture), { x: end, y: lane.pose.y }, easeCubicInOut(arrived)),
    scale,
    opacity: Math.min(clamp(6 * arrived), clamp(2 - 2.5 * ticked)),
  })
}

/** Draws a read's way: in the key index from its line back to the key's last revision, and then down to that row. */
export function lookupMarks(
  request: LivePiece<'request'>,
  picture: RevisionsPicture,
  texts: readonly Box[],
): readonly Mark[] {
  const { id, pose, enter, exit } = request
  const { rows, hasRows, laneKind } = picture.regions
  const bar = findLookedUp(request, picture)
  const lane = bar && findLane(picture, bar.lane)
  if (bar === undefined || lane === undefined || !hasRows || !request.lanes.includes(bar.row.key)) return []
  const { y, height } = lane.pose
  const x = bar.pose.x + measureBarStart(lane, picture).anchor
  const grow = (part: Interval, length: number): number =>
    Math.round(length * easeCubicInOut(progressIn(part, enter?.progress ?? 1)))
  const back =
    laneKind === 'index' ? grow(LOOKUP.back, pose.x - bar.pose.x - measureDotEnd(bar, lane, picture)) : 0
  const top = y + height / 2
  const down = bar.row.value === null ? 0 : grow(LOOKUP.down, rows.y - 3 - top)
  const paint = {
    stroke: 'i1',
    width: STROKE.highlight,
    round: true,
    opacity: 1 - (exit?.progress ?? 0),
  } as const
  const shaft = verticalPath(x, top, top + down, texts)
  const headBox = boxAround({ x, y: top + down - ARROW_HEAD / 2 }, 2 * ARROW_HEAD, ARROW_HEAD + 2)
  const head = texts.some((text) => overlaps(text, headBox))
    ? ''
    : `M-6 ${formatCoord(top + down - ARROW_HEAD)}l6 8l6-8`
  return [
    ...(back < ARROW_HEAD
      ? []
      : [shapeMark(`${id}:back`, `M0 0H${-back}m8-6l-8 6l8 6`, { ...paint, x: pose.x, y })]),
    ...(down < ARROW_HEAD ? [] : [shapeMark(`${id}:down`, shaft + head, { ...paint, x })]),
  ]
}

/** Draws the values that a read has found on their way to the note, from their rows or else from their bars. */
export function answerMarks(request: LivePiece<'request'>, picture: RevisionsPicture): readonly Mark[] {
  const { id, verb, error, lanes, revision, enter } = request
  const { rows, hasRows } = picture.regions
  if (verb !== 'get' || error !== null) return []
  const answered = enter?.transition.phases.get('answer') ?? 1
  return picture.all('bar').flatMap((bar) => {
    const lane = findLane(picture, bar.lane)?.pose
    const { key, value } = bar.row
    if (lane === undefined || value === null || !lanes.includes(key) || !isCurrentAt(bar, revision)) return []
    const from = { x: bar.pose.x + lane.width / 2, y: hasRows ? boxCenter(rows).y : lane.y }
    return flyMarks(`${id}:${bar.id}:value`, value, from, answered, picture)
  })
}

/** Draws a response on its way to the note. */
function flyMarks(
  id: string,
  text: string,
  from: Point,
  progress: number,
  picture: RevisionsPicture,
): readonly Mark[] {
  const opacity = fadeInOut(progress)
  return opacity <= 0
    ? []
    : transformMarks(tokenMarks(id, text), {
        ...lerpPoint(from, locateClient(picture), easeCubicInOut(progress)),
        scale: tokenScale(picture),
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

const EYE_HEIGHT = 14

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
    return flyMarks(`${id}:event:${i}`, formatWrite(event, picture), from, progress, picture)
  })
  // On a thin bar, its lower half must end above the bar's text.
  const scale = clamp((lane.pose.height - picture.regions.font.small + 1) / EYE_HEIGHT, 0.5, 1)
  return [...transformMarks(eye, { ...at, scale, opacity: presenceOf(cursor) * presenceOf(lane) }), ...events]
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
    shapeMark(`${id}:cross`, 'M-8 7L8-7', { stroke: 'bad', width: STROKE.heavy, round: true }),
  ]
  const { y, height } = lane.pose
  // Like a cursor, it sits on the bar's upper edge, clear of the text.
  const lift = Math.max(height / 2, picture.regions.font.small)
  const place = { x: pose.x - 8, y: y - lift, scale: clamp(height / 26, 0.75, 1.3) }
  return transformMarks(marks, { ...place, opacity: presenceOf(request) })
}

function eyeMarks(id: string): readonly Mark[] {
  return [
    shapeMark(id, 'M-12 0Q0-14 12 0Q0 14-12 0Z', { fill: 'bg2', stroke: 'i1', width: STROKE.regular }),
    shapeMark(`${id}:pupil`, circlePath(3.6), { fill: 'i1' }),
  ]
}
