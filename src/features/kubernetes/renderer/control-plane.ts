/** The row above the lanes: the API server's clients, the API server, and the etcd members, with the request between them. */
import { easeCubicInOut, pairs, sum } from 'd3'

import { drawMemberRow } from '../../../renderer/figures/member-row.ts'
import {
  boxCenter,
  boxPath,
  clamp,
  distance,
  inflateBox,
  lerpPoint,
  ORIGIN,
  type Box,
  type Point,
} from '../../../renderer/graphics/geometry.ts'
import { factLabel, fadeInOut, fittingLabel, tokenMarks } from '../../../renderer/storage/piece-marks.ts'
import { shapeMark, transformMarks, type Mark } from '../../../renderer/graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth } from '../../../renderer/graphics/text-width.ts'
import type { Phase } from '../../../renderer/close-up/revisions/phases.ts'
import { findLane, type RevisionsPicture } from '../../../renderer/close-up/revisions/picture.ts'
import {
  CALLERS,
  findExchange,
  formatRequest,
  formatResponse,
  hasExited,
  type Caller,
  type ShownExchange,
} from './exchange.ts'
import { findCommand, isApiServerRestart } from './terminal.ts'
import { cacheMarks, findCacheRead, formatCacheResponse } from './watch-cache.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { shortenManager } from './change-text.ts'
import { CACHE_HEIGHT, MIN_CONTROL_PLANE_WIDTH, measureDensity } from './layout.ts'
import { DASH, WEIGHT } from '../../../renderer/graphics/measures.ts'

const API_SERVER = 'kube-apiserver'
/** Sizes in pixels. */
const SIZES = {
  roomy: { box: 42, padding: 30, gap: 12, font: 15 },
  compact: { box: 34, padding: 16, gap: 8, font: 13 },
  narrow: { box: 24, padding: 12, gap: 6, font: 12 },
} as const
/** The distance in pixels between the members and their frame. */
const FRAME_PADDING = 4
/** The share of the width that the members may take. More of them are drawn smaller. */
const MAX_MEMBERS_SHARE = 0.34
/** The width in pixels of the watch cache. */
const CACHE_WIDTH = 290

interface Places {
  readonly callers: Readonly<Record<Caller, Box>>
  readonly apiServer: Box
  readonly cache: Box
  readonly etcd: Box
  readonly members: readonly Mark[]
  /** The font size of the components' names. */
  readonly font: number
  /** The baselines of the request's text and the response's, and the span in which they are centered. */
  readonly labels: {
    readonly x: number
    readonly width: number
    readonly request: number
    readonly response: number
  }
}

/** Places everything in one row, or on a narrow stage in two, with the texts below them. */
function measurePlaces({ regions, context }: RevisionsPicture): Places {
  const { x, y, width } = regions.area
  const isNarrow = width < MIN_CONTROL_PLANE_WIDTH
  const { box: height, padding, gap, font } = SIZES[isNarrow ? 'narrow' : measureDensity(regions.area)]
  let left = x
  const place = (name: string, top: number): Box => {
    const box = { x: left, y: top, width: estimateTextWidth(name, font, WEIGHT.bold) + padding, height }
    left += box.width + gap
    return box
  }
  const top = y + (isNarrow ? 0 : 6)
  const callers = Object.fromEntries(CALLERS.map((name) => [name, place(name, top)])) as Record<Caller, Box>
  left = isNarrow ? x : left + 0.04 * width
  const apiServer = place(API_SERVER, isNarrow ? top + height + 16 : top)
  const row = drawMemberRow(context.world)
  const scale = Math.min(1, (MAX_MEMBERS_SHARE * width) / row.width)
  const middle = boxCenter(apiServer).y
  const etcd = {
    x: x + width - scale * row.width + 8 - FRAME_PADDING,
    y: middle - 16,
    width: scale * row.width - 8,
    height: 32,
  }
  const members = transformMarks(row.marks, { x: etcd.x, y: middle - 28 * scale, scale })
    .filter(({ kind }) => kind !== 'text' || scale > 0.85)
    .map((mark) => ({ ...mark, id: `etcd:${mark.id}` }))
  const labels = isNarrow
    ? { x, width, request: middle + 32, response: middle + 47 }
    : { x: left, width: etcd.x - left - gap, request: middle - 16, response: middle + font + 12 }
  const cache = {
    x: apiServer.x,
    y: regions.title.y - CACHE_HEIGHT + (isNarrow ? 0 : 2),
    width: Math.min(CACHE_WIDTH, width),
    height: CACHE_HEIGHT,
  }
  return { callers, apiServer, cache, etcd, members, font, labels }
}

export function controlPlaneMarks(picture: RevisionsPicture): readonly Mark[] {
  const { context, regions } = picture
  const places = measurePlaces(picture)
  const { callers, apiServer, etcd, members, font, labels } = places
  const texts = getLanguagePack(context.t.lang).kubernetes
  const exchange = findExchange(picture)
  const command = findCommand(context)
  const isRunning = command !== null && context.at <= command.to
  const isRestarting = isRunning && isApiServerRestart(command) && context.at < command.to
  const isAsking = isRunning && /kubectl|^(watch|list)-/.test(command.text)
  const active = exchange?.caller ?? (isAsking && exchange?.row?.object?.writer == null ? 'kubectl' : null)
  const progress = (phase: Phase): number => exchange?.transition?.phases.get(phase) ?? 1
  const size = Math.max(regions.font.small, apiServer.height > 30 ? regions.font.body - 1 : 0)
  const text = { x: labels.x + labels.width / 2, anchor: 'middle', size, fill: 'i1' } as const
  // A request that stores nothing leaves no manager in the object, so the command has to name it.
  const manager = exchange?.row?.object?.writer ?? /--field-manager=(\w+)/.exec(command?.text ?? '')?.[1]
  const nameOf = (caller: Caller): readonly string[] =>
    caller === 'kubectl' && caller === active && manager != null
      ? [shortenManager(manager), caller]
      : [caller]
  const toEtcd = pathToEtcd(places)
  const cache = cacheMarks(places.cache, picture)
  const stemX = apiServer.x + (apiServer.y > callers.kubectl.y ? 10 : apiServer.width - 18)
  return [
    ...(active === null
      ? CALLERS.filter((caller) => !hasExited(caller, context)).flatMap((caller) =>
          linkMarks(`link:${caller}`, pathFromCaller(caller, places), false),
        )
      : [
          ...linkMarks(`link:${active}`, pathFromCaller(active, places), true),
          ...returnLinkMarks(active, places, picture),
        ]),
    ...cache,
    ...(cache.length === 0
      ? []
      : [
          shapeMark('cache:stem', `M${stemX} ${apiServer.y + apiServer.height}V${places.cache.y}`, {
            stroke: 'i1',
            width: 2,
          }),
        ]),
    ...linkMarks('link:etcd', toEtcd, exchange !== null && progress('send') >= 1),
    ...CALLERS.flatMap((caller) =>
      componentMarks(
        nameOf(caller),
        callers[caller],
        font,
        caller === active,
        hasExited(caller, context) ? texts.exited : null,
      ),
    ),
    ...componentMarks(
      [API_SERVER],
      apiServer,
      font,
      exchange !== null || active !== null,
      isRestarting ? texts.restarting : null,
    ),
    // The arrow ends at this frame, because a request may go to any member.
    shapeMark('etcd', boxPath(inflateBox(etcd, FRAME_PADDING), etcd.height), { fill: 'bg0', stroke: 'l2' }),
    ...members,
    ...fittingLabel('etcd:label', apiServer.height > 30 ? ['etcd'] : [], etcd.width, {
      x: boxCenter(etcd).x,
      y: etcd.y + etcd.height + regions.font.small + 6,
      anchor: 'middle',
      size: regions.font.small + 1,
      weight: WEIGHT.bold,
      fill: 'i2',
    }),
    ...(exchange === null
      ? []
      : [
          ...factLabel('exchange:request', formatRequest(exchange, context), labels.width, {
            ...text,
            y: labels.request,
            weight: WEIGHT.bold,
            opacity: progress('send') < 1 ? 0 : clamp(4 * progress('call')),
          }),
          ...factLabel('exchange:response', formatResponse(exchange, picture), labels.width, {
            ...text,
            y: labels.response,
            ...(isFailure(exchange) ? { weight: WEIGHT.bold } : { fill: 'i2' }),
            opacity: clamp(3 * progress(exchange.row === null ? 'reply' : 'drop') - 1),
          }),
        ]),
  ]
}

function isFailure({ row, request }: ShownExchange): boolean {
  return row === null && request?.state !== 'ok'
}

/** Draws a program's box. `outage` says why it is not running, or is null. */
function componentMarks(
  names: readonly string[],
  box: Box,
  size: number,
  isActive: boolean,
  outage: string | null,
): readonly Mark[] {
  const id = `component:${names.at(-1) ?? ''}`
  const { x, y } = boxCenter(box)
  const notes = outage !== null && box.height > 30 ? [outage] : []
  const paint =
    outage !== null
      ? ({ fill: 'bad-fill', stroke: 'bad', dash: DASH.short } as const)
      : ({ fill: isActive ? 'i1' : 'bg2', stroke: isActive ? 'i1' : 'l3' } as const)
  return [
    shapeMark(id, boxPath(box, box.height / 5), paint),
    ...factLabel(`${id}:outage`, notes, box.width, { x, y: y + 13, anchor: 'middle', size: 12, fill: 'bad' }),
    ...fittingLabel(`${id}:name`, names, box.width - 4, {
      x,
      y: notes.length > 0 ? y - 2 : y + BASELINE_EMS * size,
      anchor: 'middle',
      size,
      weight: WEIGHT.bold,
      fill: outage !== null ? 'bad' : isActive ? 'bg0' : 'i1',
    }),
  ]
}

/** Returns the corners of a caller's link, which runs below the callers to the API server. */
function pathFromCaller(caller: Caller, { callers, apiServer }: Places): readonly Point[] {
  const from = callers[caller]
  const [x, bottom, endX] = [boxCenter(from).x, from.y + from.height, boxCenter(apiServer).x]
  const isBelow = apiServer.y > from.y
  const y = bottom + (isBelow ? 6 : 14)
  return [
    { x, y: bottom },
    { x, y },
    { x: endX, y },
    { x: endX, y: isBelow ? apiServer.y - 1 : apiServer.y + apiServer.height + 2 },
  ]
}

/** Draws the dashed arrow back to a caller: the watch that a controller reacts to, or the cache's response to a command. */
function returnLinkMarks(
  caller: Caller,
  places: Places,
  { context, regions }: RevisionsPicture,
): readonly Mark[] {
  const read = findCacheRead(context)
  // A story may be asking how a controller learns of a write.
  if (caller === 'kubectl' ? read?.to !== context.at : context.hidesHints === true) return []
  const { callers, apiServer, cache, etcd } = places
  const to = callers[caller]
  const [x, bottom, startX] = [boxCenter(to).x - 14, to.y + to.height, boxCenter(apiServer).x + 14]
  const isBelow = apiServer.y > to.y
  const y = read !== null && !isBelow ? boxCenter(cache).y : bottom + (isBelow ? 11 : 24)
  const starts =
    read !== null && !isBelow
      ? [{ x: cache.x, y }]
      : [
          { x: startX, y: apiServer.y + (isBelow ? 0 : apiServer.height) },
          { x: startX, y },
        ]
  const size = regions.font.small + (isBelow ? 0 : 1)
  // In two rows, the label goes beside the arrow, unless the members are in the way.
  const besideX = Math.max(x + 22, startX + 8)
  const label =
    isBelow && besideX + estimateTextWidth('watch', size, WEIGHT.bold) < etcd.x
      ? { x: besideX, y: y + 2 }
      : { x: (x + (isBelow ? startX : apiServer.x)) / 2, y: y + size + 1, anchor: 'middle' as const }
  return [
    ...linkMarks('link:watch', [...starts, { x, y }, { x, y: bottom + 2 }], true, DASH.short),
    ...factLabel('link:watch:name', [read === null ? 'watch' : formatCacheResponse(read)], Infinity, {
      ...label,
      size,
      weight: WEIGHT.bold,
      fill: 'i1',
    }),
  ]
}

function pathToEtcd({ apiServer, etcd }: Places): readonly Point[] {
  const { y } = boxCenter(apiServer)
  return [
    { x: apiServer.x + apiServer.width + 3, y },
    { x: etcd.x - FRAME_PADDING - 3, y },
  ]
}

function linkMarks(
  id: string,
  points: readonly Point[],
  isActive: boolean,
  dash: readonly number[] = [],
): readonly Mark[] {
  const [from, to] = points.slice(-2) as [Point, Point]
  const paint = { stroke: isActive ? 'i1' : 'l2', width: isActive ? 2 : 1.2, round: true } as const
  const rotate = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI
  return [
    shapeMark(id, `M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`, { ...paint, dash }),
    shapeMark(`${id}:head`, 'M-6-4L0 0L-6 4', { ...paint, ...to, rotate }),
  ]
}

/** Draws the token that carries an object from its writer through the API server and etcd to its lane, or a request there and back. */
export function exchangeTokenMarks(picture: RevisionsPicture): readonly Mark[] {
  const exchange = findExchange(picture)
  const phases = exchange?.transition?.isFrozen === false ? exchange.transition.phases : undefined
  if (exchange === null || phases === undefined) return []
  const { row, request, caller } = exchange
  const places = measurePlaces(picture)
  const toEtcd = pathToEtcd(places)
  const label = row?.object?.type ?? (request?.verb === 'get' ? 'Range' : 'Txn')
  const written = picture
    .all('bar')
    .filter(({ enter }) => enter?.transition === exchange.transition && enter.phase === 'tick')
  const fly = (id: string, text: string, points: readonly Point[], phase: Phase): readonly Mark[] => {
    const progress = phases.get(phase) ?? 0
    const opacity = fadeInOut(progress, 12)
    const at = pointAlong(points, easeCubicInOut(progress))
    return opacity <= 0 ? [] : transformMarks(tokenMarks(id, text), { ...at, opacity })
  }
  return [
    ...(caller === null ? [] : fly('exchange:send', label, pathFromCaller(caller, places), 'send')),
    ...fly('exchange:call', label, toEtcd, 'call'),
    ...fly('exchange:reply', isFailure(exchange) ? '×' : 'OK', toEtcd.toReversed(), 'reply'),
    ...written.flatMap((bar) => {
      const { y = 0, height = 0 } = findLane(picture, bar.lane)?.pose ?? {}
      const points = [boxCenter(places.etcd), { x: bar.pose.x + height / 2, y }]
      return fly(`${bar.id}:token`, String(bar.row.main), points, 'drop')
    }),
  ]
}

/** Returns the point at a share of a path's length. */
function pointAlong(points: readonly Point[], share: number): Point {
  const legs = pairs(points as Point[])
  let left = share * sum(legs, ([from, to]) => distance(from, to))
  for (const [from, to] of legs) {
    const length = distance(from, to)
    if (length > 0 && left <= length) return lerpPoint(from, to, left / length)
    left -= length
  }
  return points.at(-1) ?? ORIGIN
}
