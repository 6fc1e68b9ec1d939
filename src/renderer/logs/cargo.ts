/** Draws the contents of the messages that travel along the Logs view's columns: entries, commit indexes and snapshots. */
import { easeCubicInOut } from 'd3'

import type { TraceEventOf } from '../../model/events/trace.ts'
import { termAtIndex, flightEnd, type Flight, type MemberView } from '../../model/frames/world.ts'
import { matchIndexOf } from '../../model/frames/voter-sets.ts'
import { labelObjectPut } from '../../model/stored-objects.ts'
import { progressIn, type Interval } from '../graphics/animation.ts'
import type { DrawContext } from '../shared/draw-context.ts'
import { boxAround, boxCenter, boxPath, clamp, lerp, ORIGIN, type Box } from '../graphics/geometry.ts'
import { entryLabels, hasClientEntry, isClientEntry } from '../shared/entry-text.ts'
import { fadeText, shapeMark, termFillColor, textMark, type Mark, termLineColor } from '../graphics/mark.ts'
import { BASELINE_EMS, estimateTextWidth, truncateText, wrapText } from '../graphics/text-width.ts'
import type { LogGrid } from './grid.ts'
import { isFeatured, termInAppend } from '../shared/emphasis.ts'
import { RADIUS, STROKE, WEIGHT } from '../graphics/measures.ts'

const SNAPSHOT_SPREAD: Interval = { from: 0.8, to: 1 }
/** A token's text fades in over this range of its height, in multiples of the minimum font size. */
const TEXT_FADE_IN: Interval = { from: 0.9, to: 1.1 }
/** The most entries to examine for keys that have changed since a snapshot was sent. */
const MAX_SCAN = 50

/** A message that is drawn around y = 0, at the x of its columns. */
export interface Cargo {
  /** Its box at full height. */
  readonly box: Box
  /** Draws it flattened to a height in pixels. A snapshot keeps its height. */
  readonly draw: (height: number) => readonly Mark[]
  /** The x of the dotted trail that it leaves, or null for none. */
  readonly trailX: number | null
}

/** A rounded box within a cargo. */
interface Token {
  readonly id: string
  readonly box: Box
  readonly radius: number
  readonly paint: Omit<Parameters<typeof shapeMark>[2], 'item'>
  readonly item?: Omit<NonNullable<Mark['item']>, 'box'> | undefined
  readonly caption?: Mark | undefined
}

/** Returns the cargo of a message that travels along the columns, or null for any other. */
export function findCargo(flight: Flight, grid: LogGrid, context: DrawContext): Cargo | null {
  const [from, to] = [flight.from, flight.to].map(
    (name) => grid.rows.find(({ member }) => member.name === name)?.member,
  )
  if (from === undefined || to === undefined) return null
  const { isWritesOnly } = grid.layout
  if (flight.type === 'MsgSnap') return snapshotCargo(flight, from, to, grid, context)
  if (flight.type !== 'MsgApp') return null
  return isWritesOnly
    ? writesCargo(flight, from, grid, context)
    : appendCargo(flight, from, to, grid, context)
}

/** Returns whether a message rests beside its receiver's row, as it does in a still picture. */
export function isParked({ type, dropped, arrivesAt }: Flight, { style, at }: DrawContext): boolean {
  const { parked } = style.messages
  const rests = parked === 'all' || (parked === 'appends' && type === 'MsgApp')
  return rests && dropped === null && at < arrivesAt
}

function packTokens(tokens: readonly Token[], box: Box, trailX: number | null, context: DrawContext): Cargo {
  const draw = (height: number): readonly Mark[] =>
    fadeText(
      tokens.flatMap(({ id, box: full, radius, paint, item, caption }) => {
        const flat = { ...full, y: -height / 2, height }
        const shape = shapeMark(id, boxPath(flat, radius), { ...paint, item: item && { ...item, box: flat } })
        return caption === undefined ? shape : [shape, caption]
      }),
      progressIn(TEXT_FADE_IN, height / context.layout.minFontSize),
    )
  return { box, draw, trailX }
}

/** Returns the functions that size and label the tokens of an append. */
function measureTokens(flight: Flight, grid: LogGrid, context: DrawContext) {
  const { minFontSize } = context.layout
  const size = Math.max(minFontSize, 0.88 * grid.fontSize)
  const height = Math.min(grid.layout.cellHeight, Math.round((isParked(flight, context) ? 1.2 : 1.75) * size))
  const pill = (first: number, last: number): Box => {
    const { x = 0, width = 0 } = grid.boxOf(flight.from, first, last) ?? {}
    const inset = Math.min(3, width / 14)
    return { x: x + inset, y: -height / 2, width: width - 2 * inset, height }
  }
  /** Draws the first of `texts` that fits a box, a little smaller if need be. */
  const caption = (
    id: string,
    texts: readonly string[],
    box: Box,
    mono = false,
    fill: 'on-term' | 'i1' = 'on-term',
  ): Mark | undefined => {
    const sizeOf = (text: string): number =>
      Math.min(size, (box.width - 3) / estimateTextWidth(text, 1, WEIGHT.bold, mono))
    const text = texts.find((one) => sizeOf(one) >= minFontSize)
    if (text === undefined) return undefined
    const at = { x: boxCenter(box).x, y: BASELINE_EMS * sizeOf(text) }
    return textMark(`${id}:text`, text, { ...at, size: sizeOf(text), weight: WEIGHT.bold, mono, fill })
  }
  return { size, height, pill, caption }
}

/**
 * Draws one token for the entries from the first of `flight` to the index `last`, which is fractional while another
 * append merges with it.
 */
export function mergedCargo(flight: Flight, last: number, grid: LogGrid, context: DrawContext): Cargo {
  const { pill, caption } = measureTokens(flight, grid, context)
  const [id, box] = [`message:${flight.id}`, pill(flight.index + 1, last)]
  const count = Math.ceil(last) - flight.index
  const text = context.t('entries', { n: count })
  const token = {
    id,
    box,
    radius: RADIUS.medium,
    paint: { fill: termLineColor(flight.entriesTerm) },
    item: { kind: 'token', message: flight.id, text },
    caption: caption(id, [text, `+${count}`], box),
  } as const
  return packTokens([token], box, boxCenter(box).x, context)
}

/** Draws an append as a token per column, after one for its probe. Entries that etcd writes for itself share one token. */
function appendCargo(
  flight: Flight,
  leader: MemberView,
  follower: MemberView,
  grid: LogGrid,
  context: DrawContext,
): Cargo | null {
  const { t, entryAt } = context
  const id = `message:${flight.id}`
  const { size, height, pill, caption } = measureTokens(flight, grid, context)
  const tokens: Token[] = []
  const isProbe = isProbing(flight, leader, follower, context)
  const probe = pill(flight.index, flight.index)
  if (isProbe) {
    const question = `${t('termNumber', { term: flight.logTerm })}?`
    const texts = [question, `${flight.logTerm}?`, String(flight.logTerm)]
    tokens.push({
      id: flight.entries === 0 ? id : `${id}:probe`,
      box: probe,
      radius: height,
      paint: { fill: termFillColor(flight.logTerm), stroke: 'i1', width: STROKE.strong },
      item: flight.entries === 0 ? { kind: 'message', message: flight.id, text: question } : undefined,
      caption: caption(`${id}:probe`, texts, probe, false, 'i1'),
    })
  }
  if (flight.entries === 0)
    return isProbe
      ? packTokens(tokens, probe, boxCenter(probe).x, context)
      : commitCargo(flight, leader, follower, grid, context)
  const [first, last] = [flight.index + 1, flight.index + flight.entries]
  const termOf = (index: number): number => termInAppend(flight, leader, index)
  const isInternal = !hasClientEntry(leader, first, last, context) && termOf(first) === termOf(last)
  if (isInternal && first < last && !isProbe) return mergedCargo(flight, last, grid, context)
  const entryOf = (index: number) => entryAt(index, termOf(index), leader.name)
  for (const span of grid.spans) {
    const [start, end] = [Math.max(first, span.first), Math.min(last, span.last)]
    if (start > end || !span.isCurrent) continue
    const [box, entry] = [pill(start, end), entryOf(start)]
    const [label = ''] = entryLabels(entry, context)
    const isLabeled = label !== '' && box.width >= 4 * size && !grid.layout.notation
    const labels = isLabeled ? [label] : []
    const texts = span.isFold ? [`+${end - start + 1}`] : [...labels, String(termOf(start))]
    tokens.push({
      id: `${id}:${start}`,
      box,
      radius: RADIUS.medium,
      paint: { fill: termLineColor(termOf(start)) },
      caption: caption(`${id}:${start}`, texts, box, entry?.kind === 'put'),
    })
  }
  const box = pill(isProbe ? flight.index : first, last)
  const text =
    flight.entries > 1 ? t('entries', { n: flight.entries }) : (entryLabels(entryOf(last), context)[0] ?? '')
  tokens.push({ id, box, radius: 0, paint: {}, item: { kind: 'token', message: flight.id, text } })
  return packTokens(tokens, box, boxCenter(isProbe ? probe : box).x, context)
}

/** Draws an append without entries as a short commit bar. Returns null unless it advances the follower's. */
function commitCargo(
  flight: Flight,
  leader: MemberView,
  follower: MemberView,
  grid: LogGrid,
  context: DrawContext,
): Cargo | null {
  const advances =
    context.at < flightEnd(flight)
      ? flight.commit > follower.commit
      : context.motion.of(follower.name).commits.length > 0
  if (!advances) return null
  const { height, pill, caption } = measureTokens(flight, grid, context)
  const [id, text] = [`message:${flight.id}`, context.t('commitIndex', { index: flight.commit })]
  const item = { kind: 'message', message: flight.id, text } as const
  if (context.style.messages.hasRoutine) {
    const box = boxAround({ x: grid.edge(Math.min(flight.commit, flight.index) + 1), y: 0 }, 7, height)
    const paint = { fill: 'i1', stroke: 'bg0', width: STROKE.regular } as const
    return packTokens([{ id, box, radius: RADIUS.small, paint, item }], box, null, context)
  }
  // This message matters only to a commit. It is then named, on the way to the followers that have the entry.
  if (!isFeatured(context, 'commit') || matchIndexOf(leader, follower.name) < flight.commit) return null
  const [box, paint] = [pill(flight.commit, flight.commit), { fill: termLineColor(flight.term) }]
  return packTokens(
    [{ id, box, radius: 0, paint, item, caption: caption(id, [text], box) }],
    box,
    null,
    context,
  )
}

/** Draws an append in a list of writes, as a token for each client's entry. Returns null if it has none. */
function writesCargo(flight: Flight, leader: MemberView, grid: LogGrid, context: DrawContext): Cargo | null {
  const size = Math.max(context.layout.minFontSize, 0.88 * grid.fontSize)
  const height = Math.round(1.6 * size)
  const last = flight.index + flight.entries
  const tokens = grid.spans.flatMap(({ first: index }): readonly Token[] => {
    const term = termInAppend(flight, leader, index)
    const [entry, cell] = [context.entryAt(index, term, leader.name), grid.boxOf(leader.name, index)]
    if (index <= flight.index || index > last || !isClientEntry(entry) || cell === null) return []
    const box = { x: cell.x + 3, y: -height / 2, width: cell.width - 6, height }
    const labels = entryLabels(entry, context)
    const text =
      labels.find((one) => estimateTextWidth(one, size, WEIGHT.bold, true) <= box.width) ??
      truncateText(labels.at(-1) ?? '', box.width, size, true)
    const id = `message:${flight.id}:${index}`
    const caption = textMark(`${id}:text`, text, {
      x: boxCenter(box).x,
      y: BASELINE_EMS * size,
      size,
      weight: WEIGHT.bold,
      mono: true,
      fill: 'on-term',
    })
    const paint = { fill: termLineColor(context.colorTerm(term)) }
    return [{ id, box, radius: RADIUS.medium, paint, item: { kind: 'token', text }, caption }]
  })
  const end = tokens.at(-1)?.box
  if (end === undefined) return null
  const x = Math.min(...tokens.map(({ box }) => box.x))
  return packTokens(tokens, { ...end, x, width: end.x + end.width - x }, boxCenter(end).x, context)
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
  return { draw: () => marks, box: { ...box, y: natural.y, height: natural.height }, trailX: center }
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
