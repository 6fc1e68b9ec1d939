/** Draws the messages that travel along the Logs view's columns: entries, commit indexes and snapshots. */
import { easeCubicInOut, easeQuadIn } from 'd3'

import type { TraceEventOf } from '../../model/events/trace.ts'
import { termAtIndex, flightEnd, type Flight, type MemberView } from '../../model/frames/world.ts'
import { matchIndexOf } from '../../model/frames/voter-sets.ts'
import { labelObjectPut } from '../../model/stored-objects.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import { DROP_MS, LANDING_MS } from '../shared/effects.ts'
import type { DrawContext, DrawPass } from '../shared/draw-context.ts'
import {
  boxAround,
  boxCenter,
  boxPath,
  clamp,
  formatCoord,
  inflateBox,
  lerp,
  ORIGIN,
  overlapArea,
  type Box,
} from '../graphics/geometry.ts'
import { entryLabels, isClientEntry } from '../shared/entry-text.ts'
import {
  listDrawnItems,
  shapeMark,
  termFillColor,
  textMark,
  transformMarks,
  type Mark,
  termLineColor,
  withRole,
} from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText, wrapText } from '../graphics/text-width.ts'
import { findCutWall } from './cut-walls.ts'
import { getLogGrid, measureGap, type LogGrid, type LogGridRow } from './grid.ts'
import { isFeatured, termInAppend } from '../shared/emphasis.ts'
import { afterHold } from '../../model/playhead-time.ts'
import { DASH, RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'
import { isBesidePicked, listVisibleFlights } from '../passes/messages.ts'

const LANDING_FADE_OUT: Interval = { from: 0.4, to: 1 }
const SNAPSHOT_SPREAD: Interval = { from: 0.8, to: 1 }
/** Playback milliseconds in which a message leaves its row. */
const LAUNCH_MS = 200
/** The distance in pixels between a dropped message and the cross ahead of it. */
const CROSS_GAP = 8
/** The pixels between a resting message and its frame, and the length of the frame's pointer. */
const [FRAME_MARGIN, POINTER] = [2, 5]
/** The most entries to examine for keys that have changed since a snapshot was sent. */
const MAX_SCAN = 50

/** A message that is drawn around y = 0, at the x of its columns. */
interface Cargo {
  readonly marks: readonly Mark[]
  readonly height: number
  /** The x of the dotted trail that it leaves, or null for none. */
  readonly trailX: number | null
}

/** Draws the messages that travel along the Logs view's columns. A still picture leaves out those that would overlap. */
export const transfersPass: DrawPass = (context) => {
  const { callout } = context.motion
  const snapshots = findSnapshotTransfers(context)
  const taken: Box[] = []
  return listVisibleFlights(context).flatMap((flight) => {
    const marks = isBesidePicked(flight, context) ? [] : (transferMarks(flight, context) ?? [])
    const box = listDrawnItems(marks).at(-1)?.box
    if (
      box === undefined ||
      (context.style.skipsTransitions && taken.some((other) => overlapArea(box, other) > 0))
    )
      return []
    taken.push(box)
    // A decision or a snapshot has the stage to itself.
    const hidden = Math.max(
      callout !== null && flight.to !== callout.member ? callout.presence : 0,
      ...(flight.type === 'MsgSnap' ? [] : snapshots.map(({ presence }) => presence)),
    )
    return transformMarks(withRole('message', marks), { x: 0, y: 0, opacity: 1 - hidden })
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

/** Draws a message that travels along the columns. Returns null for any other, and outside the Logs view. */
export function transferMarks(flight: Flight, context: DrawContext): readonly Mark[] | null {
  const grid = getLogGrid(context)
  if (grid === null) return null
  const [from, to] = [flight.from, flight.to].map((name) =>
    grid.rows.find(({ member }) => member.name === name),
  )
  if (from === undefined || to === undefined) return null
  // A newcomer misses the leader's first probe, which would look like a lost write.
  if (grid.layout.isWritesOnly && flight.dropped?.why === 'down' && to.member.last.index === 0) return []
  const cargo =
    flight.type === 'MsgSnap'
      ? snapshotCargo(flight, from.member, to.member, grid, context)
      : flight.type !== 'MsgApp'
        ? null
        : grid.layout.isWritesOnly
          ? writesCargo(flight, from.member, grid, context)
          : appendCargo(flight, from.member, to.member, grid, context)
  if (cargo === null) return null
  const { at, age } = context
  const { cellHeight, rowPitch } = grid.layout
  const end = flightEnd(flight)
  const direction = Math.sign(to.y - from.y)
  const startY = from.y + (direction * Math.min(rowPitch, cellHeight + cargo.height)) / 2
  const endY = findStop(flight, startY, to.y, cargo.height, context)
  if (isParked(flight, context)) return parkedMarks(flight, cargo, from.y, to, grid)
  if (at < end) {
    const launched = launchProgress(flight, context)
    const y = lerp(startY, endY, clamp((at - flight.sent.at) / (end - flight.sent.at)))
    const trail = trailMarks(flight, cargo, [[from.y + (direction * cellHeight) / 2, y]])
    return launched <= 0
      ? []
      : transformMarks([...trail, ...transformMarks(cargo.marks, { x: 0, y })], {
          ...ORIGIN,
          opacity: launched,
        })
  }
  if (flight.dropped === null) {
    const landed = progressIn(LANDING_FADE_OUT, age(end) / LANDING_MS)
    return transformMarks(cargo.marks, { x: 0, y: endY, opacity: 1 - easeCubicInOut(landed) })
  }
  const fallen = Number.isFinite(age(end)) ? clamp(age(end) / DROP_MS) : 0.3
  const cross = shapeMark(`message:${flight.id}:dropped`, 'M-6-6L6 6M6-6L-6 6', {
    x: cargo.trailX ?? 0,
    y: endY + direction * (cargo.height / 2 + CROSS_GAP),
    stroke: 'i1',
    width: STROKE.highlight,
    opacity: 1 - fallen,
  })
  return [
    ...(cargo.trailX === null || findCutWall(flight.from, flight.to, context) !== null ? [] : [cross]),
    ...transformMarks(cargo.marks, {
      x: 0,
      y: endY - direction * 14 * easeQuadIn(fallen),
      opacity: 1 - fallen,
    }),
  ]
}

/** Returns whether a message rests beside its receiver's row, as it does in a still picture, so that it covers no entries. */
function isParked({ type, dropped, arrivesAt }: Flight, { style, at }: DrawContext): boolean {
  const { parked } = style.messages
  const rests = parked === 'all' || (parked === 'appends' && type === 'MsgApp')
  return rests && dropped === null && at < arrivesAt
}

/** Draws a message that rests, in a frame that points at its receiver, so that it cannot pass for part of a log. */
function parkedMarks(
  flight: Flight,
  cargo: Cargo,
  fromY: number,
  to: LogGridRow,
  grid: LogGrid,
): readonly Mark[] {
  const { cellHeight } = grid.layout
  const direction = Math.sign(to.y - fromY)
  const gap = measureGap(grid, to.y, -direction)
  const half = cargo.height / 2 + FRAME_MARGIN
  // If the gap is too narrow, it reaches into the cells that it will fill, provided that they are empty.
  const isEmpty = flight.index >= to.member.last.index
  const y = to.y - direction * (cellHeight / 2 + Math.min(half + POINTER, isEmpty ? gap - half - 2 : gap / 2))
  const box = listDrawnItems(cargo.marks).at(-1)?.box
  const id = `message:${flight.id}`
  const frame =
    box === undefined || cargo.trailX === null
      ? []
      : [
          shapeMark(`${id}:pointer`, `M-7 0H7L0 ${direction * (POINTER + 1)}Z`, {
            x: cargo.trailX,
            y: direction * half,
            fill: 'i1',
          }),
          shapeMark(`${id}:frame`, boxPath(inflateBox(box, FRAME_MARGIN), RADIUS.large), {
            fill: 'bg2',
            stroke: 'i1',
            width: STROKE.regular,
          }),
        ]
  // The trail skips the rows that it crosses, whose text it would strike through.
  const stretches = grid.rows
    .filter((row) => (row.y - fromY) * direction >= 0 && (to.y - row.y) * direction > 0)
    .map((row) => {
      const start = row.y + (direction * cellHeight) / 2
      const length = Math.min(measureGap(grid, row.y, direction), (y - start) * direction)
      return [start, start + direction * length] as const
    })
  const contents = cargo.marks.map((mark): Mark =>
    mark.item === undefined || frame.length === 0
      ? mark
      : { ...mark, item: { ...mark.item, isFramed: true } },
  )
  return [...trailMarks(flight, cargo, stretches), ...transformMarks([...frame, ...contents], { x: 0, y })]
}

/** Draws a message's dotted trail. Each stretch is a pair of y coordinates. */
function trailMarks(
  { id }: Flight,
  { trailX }: Cargo,
  stretches: readonly (readonly [number, number])[],
): readonly Mark[] {
  if (trailX === null) return []
  const d = stretches.map(([from, to]) => `M0 ${formatCoord(from)}V${formatCoord(to)}`).join('')
  const paint = { stroke: 'i2', width: STROKE.regular, dash: DASH.dotted, opacity: 0.6 } as const
  return [shapeMark(`message:${id}:trail`, d, { ...paint, x: trailX })]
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

/** Draws an append as a token per column. Without entries, it is a short commit bar if it advances the follower's. */
function appendCargo(
  flight: Flight,
  leader: MemberView,
  follower: MemberView,
  grid: LogGrid,
  context: DrawContext,
): Cargo | null {
  const { t, entryAt } = context
  const id = `message:${flight.id}`
  const { minFontSize } = context.layout
  const size = Math.max(minFontSize, 0.88 * grid.fontSize)
  const height = Math.round((isParked(flight, context) ? 1.2 : 1.75) * size)
  const pill = (first: number, last: number): Box => {
    const { x = 0, width = 0 } = grid.boxOf(leader.name, first, last) ?? {}
    const inset = Math.min(3, width / 14)
    return { x: x + inset, y: -height / 2, width: width - 2 * inset, height }
  }
  /** Draws the first of `texts` that fits a box, a little smaller if need be. */
  const caption = (
    textId: string,
    texts: readonly string[],
    box: Box,
    mono: boolean,
    fill: 'on-term' | 'i1',
  ): readonly Mark[] => {
    const sizeOf = (text: string): number =>
      Math.min(size, (box.width - 3) / estimateTextWidth(text, 1, WEIGHT.bold, mono))
    const text = texts.find((one) => sizeOf(one) >= minFontSize)
    if (text === undefined) return []
    return [
      textMark(textId, text, {
        x: boxCenter(box).x,
        y: BASELINE_EMS * sizeOf(text),
        size: sizeOf(text),
        weight: WEIGHT.bold,
        mono,
        fill,
      }),
    ]
  }
  const marks: Mark[] = []
  const isProbe = isProbing(flight, leader, follower, context)
  if (isProbe) {
    const box = pill(flight.index, flight.index)
    const question = `${t('termNumber', { term: flight.logTerm })}?`
    const item = { kind: 'message', message: flight.id, text: question, box } as const
    marks.push(
      shapeMark(flight.entries === 0 ? id : `${id}:probe`, boxPath(box, height), {
        fill: termFillColor(flight.logTerm),
        stroke: 'i1',
        width: STROKE.strong,
        item: flight.entries === 0 ? item : undefined,
      }),
      ...caption(
        `${id}:probe:text`,
        [question, `${flight.logTerm}?`, String(flight.logTerm)],
        box,
        false,
        'i1',
      ),
    )
  }
  const [first, last] = [flight.index + 1, flight.index + flight.entries]
  if (flight.entries === 0) {
    if (isProbe) return { marks, height, trailX: boxCenter(pill(flight.index, flight.index)).x }
    if (flight.commit <= follower.commit && context.at < flightEnd(flight)) return null
    if (context.at >= flightEnd(flight) && context.motion.of(follower.name).commits.length === 0) return null
    if (!context.style.messages.hasRoutine) {
      // This message matters only to a commit. It is then named, on the way to the followers that have the entry.
      if (!isFeatured(context, 'commit') || matchIndexOf(leader, follower.name) < flight.commit) return null
      const [box, text] = [pill(flight.commit, flight.commit), t('commitIndex', { index: flight.commit })]
      return {
        marks: [
          shapeMark(id, boxPath(box, height), {
            fill: termLineColor(flight.term),
            item: { kind: 'message', message: flight.id, text, box },
          }),
          ...caption(`${id}:text`, [text], box, false, 'on-term'),
        ],
        height,
        trailX: null,
      }
    }
    const box = boxAround({ x: grid.edge(Math.min(flight.commit, flight.index) + 1), y: 0 }, 7, height)
    const item = {
      kind: 'message',
      message: flight.id,
      text: t('commitIndex', { index: flight.commit }),
      box,
    } as const
    return {
      marks: [
        shapeMark(id, boxPath(box, RADIUS.small), { fill: 'i1', stroke: 'bg0', width: STROKE.regular, item }),
      ],
      height,
      trailX: null,
    }
  }
  const termOf = (index: number): number => termInAppend(flight, leader, index)
  const entryOf = (index: number) => entryAt(index, termOf(index), leader.name)
  for (const span of grid.spans) {
    const [start, end] = [Math.max(first, span.first), Math.min(last, span.last)]
    if (start > end || !span.isCurrent) continue
    const [box, entry] = [pill(start, end), entryOf(start)]
    const [label = ''] = entryLabels(entry, context)
    const isWrite = entry?.kind === 'put'
    const isLabeled = label !== '' && box.width >= 4 * size && !grid.layout.notation
    const labels = isLabeled ? [label] : []
    const texts = span.isFold ? [`+${end - start + 1}`] : [...labels, String(termOf(start))]
    marks.push(
      shapeMark(`${id}:${start}`, boxPath(box, RADIUS.medium), {
        fill: termLineColor(termOf(start)),
      }),
      ...caption(`${id}:${start}:text`, texts, box, isWrite, 'on-term'),
    )
  }
  const box = pill(isProbe ? flight.index : first, last)
  const text =
    flight.entries > 1 ? t('entries', { n: flight.entries }) : (entryLabels(entryOf(last), context)[0] ?? '')
  marks.push(shapeMark(id, boxPath(box), { item: { kind: 'token', message: flight.id, text, box } }))
  return { marks, height, trailX: boxCenter(isProbe ? pill(flight.index, flight.index) : box).x }
}

/** Draws an append in a list of writes, as a token for each client's entry. Returns null if it has none. */
function writesCargo(flight: Flight, leader: MemberView, grid: LogGrid, context: DrawContext): Cargo | null {
  const size = Math.max(context.layout.minFontSize, 0.88 * grid.fontSize)
  const height = Math.round(1.6 * size)
  const last = flight.index + flight.entries
  const tokens = grid.spans.flatMap(({ first: index }) => {
    const term = termInAppend(flight, leader, index)
    const [entry, cell] = [context.entryAt(index, term, leader.name), grid.boxOf(leader.name, index)]
    if (index <= flight.index || index > last || !isClientEntry(entry) || cell === null) return []
    const box = { x: cell.x + 3, y: -height / 2, width: cell.width - 6, height }
    const labels = entryLabels(entry, context)
    const text =
      labels.find((one) => estimateTextWidth(one, size, WEIGHT.bold, true) <= box.width) ??
      truncateText(labels.at(-1) ?? '', box.width, size, true)
    const [id, x] = [`message:${flight.id}:${index}`, boxCenter(box).x]
    const marks = [
      shapeMark(id, boxPath(box, RADIUS.medium), {
        fill: termLineColor(context.colorTerm(term)),
        item: { kind: 'token', text, box },
      }),
      textMark(`${id}:text`, text, {
        x,
        y: BASELINE_EMS * size,
        size,
        weight: WEIGHT.bold,
        mono: true,
        fill: 'on-term',
      }),
    ]
    return { marks, x }
  })
  const trailX = tokens.at(-1)?.x
  return trailX === undefined ? null : { marks: tokens.flatMap(({ marks }) => marks), height, trailX }
}

/** Returns whether an append is part of the leader's search for the last entry that a follower shares with it (§5.3). */
function isProbing(
  flight: Flight,
  leader: MemberView,
  follower: MemberView,
  { events }: DrawContext,
): boolean {
  const { state } = leader.progress?.find(({ peer }) => peer === follower.name) ?? {}
  if (state !== 'StateProbe' || flight.index < Math.max(1, follower.firstIndex) || follower.status === 'down')
    return false
  return (
    termAtIndex(follower, flight.index) !== flight.logTerm ||
    events.some(
      (event) =>
        event.kind === 'append-rejected' &&
        event.member === follower.name &&
        event.leader === leader.name &&
        event.prev.index > flight.index,
    )
  )
}

/** Draws the leader's db as a block with its keys, which widens to the part of the follower's row that it replaces. */
function snapshotCargo(
  flight: Flight,
  leader: MemberView,
  follower: MemberView,
  grid: LogGrid,
  context: DrawContext,
): Cargo {
  const { t, events, at } = context
  const id = `message:${flight.id}`
  const sent = events.findLast(
    (event): event is TraceEventOf<'snapshot-sent'> =>
      event.kind === 'snapshot-sent' && event.to === follower.name && event.at <= flight.sent.at,
  )
  const { cells, cellHeight } = grid.layout
  const size = Math.max(context.layout.minFontSize, 0.92 * grid.fontSize)
  const width = Math.min(cells.width, 17 * size)
  const title = sent === undefined ? t('snapshot') : t('dbUpTo', { name: leader.name, index: sent.index })
  const keys = sent === undefined ? [] : listKeysAt(leader, sent.index, context)
  const isFlat = isParked(flight, context)
  const lines = keys.length === 0 || isFlat ? [] : wrapText(keys.join('  '), width - 20, size, 2, true)
  const natural = { ...boxAround(ORIGIN, width, (isFlat ? 1.3 : 1.5 * lines.length + 2.5) * size), x: 0 }
  const replaced = grid.boxOf(follower.name, 1, sent?.index ?? leader.firstIndex - 1) ?? natural
  const x = clamp(boxCenter(replaced).x - width / 2, cells.x, cells.x + cells.width - width)
  const traveled = isFlat ? 0 : (at - flight.sent.at) / (flight.arrivesAt - flight.sent.at)
  const spread = easeCubicInOut(progressIn(SNAPSHOT_SPREAD, traveled))
  const height = lerp(natural.height, cellHeight, spread)
  const box = {
    x: lerp(x, replaced.x, spread),
    y: -height / 2,
    width: lerp(width, replaced.width, spread),
    height,
  }
  const center = boxCenter(box).x
  const titleY = lerp(natural.y + 1.6 * size, BASELINE_EMS * size, isFlat ? 1 : spread)
  const marks = [
    shapeMark(id, boxPath(box, RADIUS.large + 2), {
      fill: termLineColor(flight.term),
      item: { kind: 'message', message: flight.id, text: title, box },
    }),
    textMark(`${id}:title`, title, { x: center, y: titleY, size, weight: WEIGHT.bold, fill: 'on-term' }),
    ...lines.map((line, i) =>
      textMark(`${id}:keys:${i}`, line, {
        x: center,
        y: titleY + 1.5 * size * (i + 1),
        size,
        mono: true,
        fill: 'on-term',
        opacity: clamp(1 - 3 * spread),
      }),
    ),
  ]
  return { marks, height: natural.height, trailX: center }
}

/** Returns the `key=value` pairs among a member's latest keys that no entry after `index` has changed, newest first. */
function listKeysAt(member: MemberView, index: number, { entryAt }: DrawContext): readonly string[] {
  if (member.applied - index > MAX_SCAN) return []
  const later = Array.from({ length: Math.max(0, member.applied - index) }, (_, i) =>
    entryAt(index + 1 + i, termAtIndex(member, index + 1 + i), member.name),
  )
  if (later.some((entry) => entry === undefined || entry.kind === 'txn')) return []
  // The list's keys may be truncated.
  const isChanged = (key: string): boolean =>
    later.some((entry) => entry?.key.startsWith(key.replace(/…$/, '')) === true)
  return member.list.items
    .filter(({ key }) => !isChanged(key))
    .map(({ key, value }) => labelObjectPut(key, value) ?? `${key}=${value}`)
    .toReversed()
}
