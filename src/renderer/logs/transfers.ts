/** Moves messages along the Logs view's columns. Appends merge on their link, and pass behind the rows and each other. */
import { easeCubicInOut, easeQuadIn, easeQuadInOut, group } from 'd3'

import { flightEnd, type Flight } from '../../model/frames/world.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { DROP_MS, LANDING_MS } from '../shared/effects.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxCenter,
  boxPath,
  clamp,
  formatCoord,
  inflateBox,
  lerp,
  ORIGIN,
  type Box,
} from '../graphics/geometry.ts'
import { listDrawnItems, shapeMark, transformMarks, type Mark, withRole } from '../graphics/mark.ts'
import { findCargo, isParked, mergedCargo, type Cargo } from './cargo.ts'
import { findCutWall } from './cut-walls.ts'
import { getLogGrid, measureGap, type LogGrid, type LogGridRow } from './grid.ts'
import { afterHold } from '../../model/playhead-time.ts'
import { DASH, RADIUS, STROKE } from '../graphics/measures.ts'
import { isBesidePicked, listVisibleFlights } from '../passes/messages.ts'

const LANDING_FADE_OUT: Interval = { from: 0.4, to: 1 }
/** An append fades in over this range of its visible height, in pixels. */
const SLIVER_FADE_IN: Interval = { from: 2, to: 6 }
/** A cell or a message that fades in takes its room over this range of its opacity. */
const OBSTACLE_GROWTH: Interval = { from: 0, to: 0.15 }
/** Playback milliseconds in which a message leaves its row. */
const LAUNCH_MS = 200
/** An append merges with the one ahead if it is sent before that has covered this share of its way. */
const MERGE_SHARE = 0.5
/** In pixels: between a dropped message and the cross ahead of it, and between an append and anything that it passes. */
const [CROSS_GAP, CLEARANCE] = [8, 1]
/** The pixels between a resting message and its frame, and the length of the frame's pointer. */
const [FRAME_MARGIN, POINTER] = [2, 5]

/** A message, or several appends that have merged, between two rows. */
interface Transfer {
  readonly flight: Flight
  /** The message whose progress it follows: the first of those that merged. */
  readonly pacer: Flight
  readonly cargo: Cargo
  readonly from: LogGridRow
  readonly to: LogGridRow
  readonly opacity: number
}

/** A cell of `member`, or else a message. */
interface Obstacle {
  readonly box: Box
  readonly member?: string | undefined
}

/** Draws the messages that travel along the Logs view's columns. */
export const transfersPass: DrawPass = (context, below) => {
  const grid = getLogGrid(context)
  const transfers = grid === null ? [] : listTransfers(grid, context)
  if (grid === null || transfers.length === 0) return []
  const { callout } = context.motion
  const snapshots = findSnapshotTransfers(context)
  const cells = below.filter(({ item }) => ['entry', 'fold', 'snapshot'].includes(item?.kind ?? ''))
  const obstacles = cells.flatMap(toObstacle)
  return transfers.flatMap((transfer) => {
    const { flight } = transfer
    // A decision or a snapshot has the stage to itself.
    const hidden = Math.max(
      callout !== null && flight.to !== callout.member ? callout.presence : 0,
      ...(flight.type === 'MsgSnap' ? [] : snapshots.map(({ presence }) => presence)),
    )
    const marks = transformMarks(
      (isParked(flight, context) ? parkedMarks : movingMarks)(transfer, obstacles, grid, context),
      { ...ORIGIN, opacity: transfer.opacity * (1 - hidden) },
    )
    obstacles.push(...marks.flatMap(toObstacle))
    return withRole('message', marks)
  })
}

function toObstacle(mark: Mark): readonly Obstacle[] {
  return listDrawnItems([mark]).map(({ box, member }) => {
    const height = box.height * progressIn(OBSTACLE_GROWTH, mark.opacity)
    return { box: inflateBox({ ...box, y: boxCenter(box).y - height / 2, height }, CLEARANCE), member }
  })
}

/** Returns the snapshots in transit. `presence` rises to 1 after one leaves, and falls to 0 after it arrives. */
export function findSnapshotTransfers({
  flights,
  at,
  age,
}: DrawContext): readonly { readonly flight: Flight; readonly presence: number }[] {
  return flights.flatMap((flight) => {
    if (flight.type !== 'MsgSnap' || flight.dropped !== null) return []
    const presence =
      at < flight.arrivesAt
        ? clamp(age(flight.sent.at) / LANDING_MS)
        : 1 - clamp(age(flight.arrivesAt) / DROP_MS)
    return presence > 0 ? { flight, presence } : []
  })
}

/** Returns how far a message has appeared, from 0 to 1. One that is sent at a held instant leaves when the hold ends. */
export function launchProgress({ sent }: Flight, { restedAt, age }: DrawContext): number {
  return sent.at === restedAt ? 1 : clamp(age(afterHold(sent.at)) / LAUNCH_MS)
}

/** Lists the visible messages that have a cargo, oldest first. Appends that have merged count as one. */
function listTransfers(grid: LogGrid, context: DrawContext): readonly Transfer[] {
  const visible = listVisibleFlights(context).filter((flight) => !isBesidePicked(flight, context))
  const isUnderWay = (flight: Flight): boolean => context.at < flightEnd(flight) && visible.includes(flight)
  const bursts = listBursts(grid, context)
  return visible.flatMap((flight) => {
    const [from, to] = [flight.from, flight.to].map((name) =>
      grid.rows.find(({ member }) => member.name === name),
    )
    const own = findCargo(flight, grid, context)
    if (from === undefined || to === undefined || own === null) return []
    // A newcomer misses the leader's first probe, which would look like a lost write.
    if (grid.layout.isWritesOnly && flight.dropped?.why === 'down' && to.member.last.index === 0) return []
    const burst = bursts.get(flight) ?? [flight]
    const merged = isUnderWay(flight) ? burst.filter(isUnderWay) : [flight]
    if (merged[0] !== flight) return []
    const last = merged
      .slice(1)
      .reduce((sum, one) => sum + one.entries * launchProgress(one, context), flight.index + flight.entries)
    const cargo = last > flight.index + flight.entries ? mergedCargo(flight, last, grid, context) : own
    // A commit index merges into the next append on its link, which carries it too.
    const isSuperseded = (one: Flight): boolean =>
      one.type === 'MsgApp' && one.id > flight.id && one.from === flight.from && one.to === flight.to
    const next = cargo.trailX === null ? context.flights.find(isSuperseded) : undefined
    const opacity = next === undefined ? 1 : 1 - launchProgress(next, context)
    return { flight, pacer: burst[0] ?? flight, cargo, from, to, opacity }
  })
}

/** Maps each moving append to its burst: the appends of consecutive entries that follow each other closely on one link. */
function listBursts(grid: LogGrid, context: DrawContext): ReadonlyMap<Flight, readonly Flight[]> {
  const bursts = new Map<Flight, Flight[]>()
  // A list of writes has no column for every index, so a token cannot span a range of them.
  if (grid.layout.isWritesOnly) return bursts
  const appends = context.flights.filter(
    (one) =>
      one.type === 'MsgApp' &&
      one.entries > 0 &&
      one.dropped === null &&
      !one.delayed &&
      !isParked(one, context),
  )
  for (const link of group(appends, ({ from, to }) => `${from} ${to}`).values())
    for (const [i, flight] of link.entries()) {
      const ahead = link[i - 1]
      const joins =
        ahead !== undefined &&
        flight.index === ahead.index + ahead.entries &&
        flight.sent.at <= lerp(ahead.sent.at, ahead.arrivesAt, MERGE_SHARE)
      const burst = (joins ? bursts.get(ahead) : undefined) ?? []
      burst.push(flight)
      bursts.set(flight, burst)
    }
  return bursts
}

/** Returns the part of a cargo at `y` that no obstacle hides, as its center and its height. The height may be negative. */
function findVisiblePart(
  { box }: Cargo,
  y: number,
  obstacles: readonly Obstacle[],
): { readonly y: number; readonly height: number } {
  let [top, bottom] = [y - box.height / 2, y + box.height / 2]
  for (const { box: other } of obstacles) {
    if (other.x >= box.x + box.width || other.x + other.width <= box.x) continue
    if (boxCenter(other).y <= y) top = Math.max(top, other.y + other.height)
    else bottom = Math.min(bottom, other.y)
  }
  return { y: (top + bottom) / 2, height: bottom - top }
}

/** Draws a message on its way, as it lands or as it is dropped. Only a snapshot covers the rows that it crosses. */
function movingMarks(
  transfer: Transfer,
  obstacles: readonly Obstacle[],
  grid: LogGrid,
  context: DrawContext,
): readonly Mark[] {
  const { flight, pacer, cargo, from, to } = transfer
  const { at, age } = context
  const { height } = cargo.box
  const isSnapshot = flight.type === 'MsgSnap'
  const inTheWay = isSnapshot
    ? []
    : obstacles.filter(({ member }) => member !== flight.to || flight.dropped !== null)
  const cargoMarks = (y: number, opacity: number): readonly Mark[] => {
    const part = findVisiblePart(cargo, y, inTheWay)
    const shown = opacity * progressIn(SLIVER_FADE_IN, part.height)
    return shown > 0 ? transformMarks(cargo.draw(part.height), { x: 0, y: part.y, opacity: shown }) : []
  }
  const end = flightEnd(flight)
  const direction = Math.sign(to.y - from.y)
  const gaps = listGaps(transfer, grid)
  const startY = from.y + (direction * (grid.layout.cellHeight + height + 2 * CLEARANCE)) / 2
  const endY = findStop(flight, startY, to.y, height, context)
  if (at < end) {
    const launched = launchProgress(pacer, context)
    const share = clamp((at - pacer.sent.at) / (flightEnd(pacer) - pacer.sent.at))
    const between = gaps
      .slice(1)
      .map(([near, far]) => (near + far) / 2)
      .filter((y) => (endY - y) * direction > height)
    const y = isSnapshot ? lerp(startY, endY, share) : stepThrough([startY, ...between, endY], share)
    return [
      ...transformMarks(trailMarks(transfer, y - (direction * height) / 2, grid), {
        ...ORIGIN,
        opacity: launched,
      }),
      ...cargoMarks(y, launched),
    ]
  }
  if (flight.dropped === null)
    return cargoMarks(endY, 1 - easeCubicInOut(progressIn(LANDING_FADE_OUT, age(end) / LANDING_MS)))
  const fallen = Number.isFinite(age(end)) ? clamp(age(end) / DROP_MS) : 0.3
  const cross = shapeMark(`message:${flight.id}:dropped`, 'M-6-6L6 6M6-6L-6 6', {
    x: cargo.trailX ?? 0,
    y: endY + direction * (height / 2 + CROSS_GAP),
    stroke: 'i1',
    width: STROKE.highlight,
    opacity: 1 - fallen,
  })
  return [
    ...(cargo.trailX === null || findCutWall(flight.from, flight.to, context) !== null ? [] : [cross]),
    ...cargoMarks(endY - direction * 14 * easeQuadIn(fallen), 1 - fallen),
  ]
}

/** Interpolates along `stops`, and slows down at each, so that an append spends most of its time where it can be read. */
function stepThrough(stops: readonly number[], share: number): number {
  const position = share * (stops.length - 1)
  const [from = 0, to = from] = stops.slice(Math.floor(position))
  return lerp(from, to, easeQuadInOut(position % 1))
}

/** Lists the gaps between the rows that a message crosses, in its order. Each is the y at which it enters and leaves. */
function listGaps({ from, to }: Transfer, grid: LogGrid): readonly (readonly [number, number])[] {
  const direction = Math.sign(to.y - from.y)
  return grid.rows
    .filter(({ y }) => (y - from.y) * direction >= 0 && (to.y - y) * direction > 0)
    .toSorted((a, b) => (a.y - b.y) * direction)
    .map(({ y }) => {
      const near = y + (direction * grid.layout.cellHeight) / 2
      return [near, near + direction * measureGap(grid, y, direction)] as const
    })
}

/**
 * Draws a message that rests, in a frame that points at its receiver, so that it cannot pass for part of a log. It is
 * flattened if its gap is too narrow, and left out if an earlier message rests there.
 */
function parkedMarks(transfer: Transfer, obstacles: readonly Obstacle[], grid: LogGrid): readonly Mark[] {
  const { flight, cargo, from, to } = transfer
  const direction = Math.sign(to.y - from.y)
  const gap = measureGap(grid, to.y, -direction)
  const full = cargo.box.height / 2 + FRAME_MARGIN
  // It may reach into the cells that it will fill, provided that they are empty.
  const isEmpty = flight.index >= to.member.last.index
  const offset = Math.min(full + POINTER, isEmpty ? gap - full - 2 : gap / 2)
  const rest = to.y - direction * (grid.layout.cellHeight / 2 + offset)
  const { y, height } = findVisiblePart(cargo, rest, obstacles)
  if (height < SLIVER_FADE_IN.to) return []
  const id = `message:${flight.id}`
  const box = inflateBox({ ...cargo.box, y: -height / 2, height }, FRAME_MARGIN)
  const frame =
    cargo.trailX === null
      ? []
      : [
          shapeMark(`${id}:pointer`, `M-7 0H7L0 ${direction * (POINTER + 1)}Z`, {
            x: cargo.trailX,
            y: (direction * box.height) / 2,
            fill: 'i1',
          }),
          shapeMark(`${id}:frame`, boxPath(box, RADIUS.large), {
            fill: 'bg2',
            stroke: 'i1',
            width: STROKE.regular,
          }),
        ]
  const contents = cargo
    .draw(height)
    .map((mark): Mark =>
      mark.item === undefined || frame.length === 0
        ? mark
        : { ...mark, item: { ...mark.item, isFramed: true } },
    )
  return [...trailMarks(transfer, y, grid), ...transformMarks([...frame, ...contents], { x: 0, y })]
}

/** Draws a message's dotted trail as far as `y`. It skips the rows, whose text it would strike through. */
function trailMarks(transfer: Transfer, y: number, grid: LogGrid): readonly Mark[] {
  const { flight, cargo } = transfer
  const d = listGaps(transfer, grid)
    .filter(([near, far]) => (y - near) * (far - near) > 0)
    .map(
      ([near, far]) =>
        `M0 ${formatCoord(near)}V${formatCoord(clamp(y, Math.min(near, far), Math.max(near, far)))}`,
    )
    .join('')
  if (cargo.trailX === null || d === '') return []
  const paint = { stroke: 'i2', width: STROKE.regular, dash: DASH.dotted, opacity: 0.6 } as const
  return [shapeMark(`message:${flight.id}:trail`, d, { ...paint, x: cargo.trailX })]
}

/** Returns the y at which a message ends: its receiver's row, or short of it if it is dropped. */
function findStop(
  { from, to, dropped, sent, arrivesAt }: Flight,
  startY: number,
  toY: number,
  height: number,
  context: DrawContext,
): number {
  if (dropped === null) return toY
  const { layout } = context
  const direction = Math.sign(toY - startY)
  const walls = [...layout.partitionLines.map(({ y1 }) => y1), findCutWall(from, to, context)]
    .flatMap((y) => (y === null ? [] : (y - startY) * direction))
    .filter((ahead) => ahead > -height && ahead < Math.abs(toY - startY))
  if (dropped.why === 'cut' && walls.length > 0)
    return startY + direction * (Math.min(...walls) - height / 2 - CROSS_GAP)
  const shortOfRow = toY - (direction * ((layout.logs?.cellHeight ?? 0) + height)) / 2
  return lerp(startY, shortOfRow, clamp((dropped.at - sent.at) / Math.max(1, arrivesAt - sent.at)))
}
