import type { MemberView, World } from '../../model/protocol/view/world.ts'
import {
  circleOverlapDepth,
  isBoxInside,
  formatCoord,
  overlapArea,
  polarToPoint,
  type Box,
  type Point,
} from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { OVERLAY_Z_INDEX, shapeMark, textMark, type Mark } from './mark.ts'
import type { StageTexts } from './scene-texts.ts'
import type { EntryLookup } from './entry-lookup.ts'
import type { StageDetailLevel, StageLayer } from '../../model/protocol/view/layers.ts'
import { estimateTextWidth } from './text-width.ts'
import { simpleRingSlotMidAngle, findWritesInLog } from './write-ring.ts'

/** Point where each layer's callout line starts, relative to the center of a member glyph at scale 1. */
const CALLOUT_ANCHORS: Partial<Record<StageLayer, { readonly x: number; readonly y: number }>> = {
  timer: { x: 68, y: 0 },
  votes: { x: 68, y: 0 },
  crown: { x: 15, y: -82 },
  log: { x: 51, y: 0 },
}
/** Minimum stage width in pixels for callouts. */
export const MIN_CALLOUT_STAGE_WIDTH = 640
const TITLE_SIZE = 15.2
const DETAIL_SIZE = 11.7
/** Number of entries labeled when the log layer is introduced. */
const MAX_LABELED_WRITES = 4

/** Draws a callout that names the most recently introduced layer, pointing at one member that shows it. */
export function layerCalloutMarks(
  { members }: Pick<World, 'members'>,
  layout: StageLayout,
  { named }: StageDetailLevel,
  cards: readonly Box[],
  texts: StageTexts,
  entryAt: EntryLookup,
): readonly Mark[] {
  const root = named === null ? undefined : CALLOUT_ANCHORS[named]
  if (named === null || layout.size.width < MIN_CALLOUT_STAGE_WIDTH) return []
  const taken = [...cards, ...layout.reserved]
  if (named === 'term') return leaderWriteLabels(members, layout, taken, entryAt)
  if (root === undefined) return []
  for (const member of membersShowing(members, named)) {
    const spot = layout.positions.get(member.name)
    const words = texts.layerCallout(named, member)
    if (spot === undefined || words[0] === '') continue
    const writes = named === 'log' ? writeLabelMarks(member, spot, layout, taken, entryAt) : []
    if (writes === null) continue
    for (const side of named === 'timer' ? ([1, -1] as const) : ([-1, 1] as const)) {
      if (named === 'log' && side === 1) continue
      const marks = calloutAt(words, spot, root, side, layout, taken)
      if (marks !== null) return [...marks, ...writes]
    }
  }
  return []
}

/** Labels the writes in one member's log, preferably the leader's, so that term colors can be tied to entries. */
function leaderWriteLabels(
  members: readonly MemberView[],
  layout: StageLayout,
  taken: readonly Box[],
  entryAt: EntryLookup,
): readonly Mark[] {
  for (const member of membersShowing(members, 'log')) {
    const spot = layout.positions.get(member.name)
    const marks = spot === undefined ? null : writeLabelMarks(member, spot, layout, taken, entryAt)
    if (marks !== null) return marks
  }
  return []
}

/** Returns the running members that currently show a layer, in order of preference for its callout. */
function membersShowing(members: readonly MemberView[], layer: StageLayer): readonly MemberView[] {
  const running = members.filter(({ status }) => status === 'running')
  const leader = running.filter(({ role }) => role === 'leader')
  if (layer === 'timer') return running.filter(({ role }) => role === 'follower').reverse()
  if (layer === 'votes') return running.filter(({ role }) => role === 'candidate')
  return layer === 'crown' ? leader : [...leader, ...running.filter((one) => !leader.includes(one)).reverse()]
}

function calloutAt(
  [word, facts]: readonly [string, string],
  spot: Point,
  root: Point,
  side: 1 | -1,
  layout: StageLayout,
  taken: readonly Box[],
): readonly Mark[] | null {
  const { k } = layout
  const [title, small] = [TITLE_SIZE * k, Math.max(14, DETAIL_SIZE * k)]
  const y = spot.y + root.y * k
  const from = spot.x + side * root.x * k
  const to = spot.x + side * (root.y === 0 ? 104 : 58) * k
  const at = to + side * 7 * k
  const width = Math.max(estimateTextWidth(word, title, 680), estimateTextWidth(facts, small)) + 4
  const box = {
    x: side === 1 ? at : at - width,
    y: y - title,
    width,
    height: title * (facts === '' ? 2 : 3.2),
  }
  if (!isFree(box, layout, taken)) return null
  const style = { x: at, anchor: side === 1 ? 'start' : 'end', z: OVERLAY_Z_INDEX + 4, halo: 'bg0' } as const
  return [
    shapeMark('callout:line', `M${formatCoord(from)} ${formatCoord(y)}H${formatCoord(to)}`, {
      z: OVERLAY_Z_INDEX + 3,
      stroke: 'i1',
      width: 2,
    }),
    textMark('callout:word', word, { ...style, y: y + title * 0.34, size: title, weight: 680 }),
    ...(facts === ''
      ? []
      : [
          textMark('callout:facts', facts, {
            ...style,
            y: y + title * 0.34 + small * 1.42,
            size: small,
            fill: 'i2',
          }),
        ]),
  ]
}

/**
 * Labels the latest writes in a member's log with their keys, to the right of its glyph. Returns null if there is no
 * room.
 */
function writeLabelMarks(
  member: MemberView,
  spot: Point,
  layout: StageLayout,
  taken: readonly Box[],
  entryAt: EntryLookup,
): readonly Mark[] | null {
  const { k } = layout
  const size = 13 * k
  const writes = findWritesInLog(member, entryAt).slice(-MAX_LABELED_WRITES)
  const end = spot.x + 104 * k
  const width = Math.max(0, ...writes.map(({ key }) => estimateTextWidth(key, size, 640, true)))
  const box = { x: end, y: spot.y - 98 * k, width: width + 8 * k, height: 24 * k * writes.length }
  if (!isFree(box, layout, taken)) return null
  return writes.flatMap(({ ordinal, index, key }, i) => {
    const slot = polarToPoint(48, simpleRingSlotMidAngle(ordinal))
    const row = -89 + 24 * i
    const elbow = slot.x + Math.abs(slot.y - row) * 0.55
    const d = `M${formatCoord(spot.x + slot.x * k)} ${formatCoord(spot.y + slot.y * k)}L${formatCoord(spot.x + elbow * k)} ${formatCoord(spot.y + row * k)}H${formatCoord(end)}`
    const at = { x: end + 6 * k, y: spot.y + row * k + size * 0.36, anchor: 'start' } as const
    return [
      shapeMark(`callout:write:${index}:line`, d, { z: OVERLAY_Z_INDEX + 3, stroke: 'i1', width: 1.5 }),
      textMark(`callout:write:${index}`, key, {
        ...at,
        z: OVERLAY_Z_INDEX + 4,
        mono: true,
        size,
        weight: 560,
        halo: 'bg0',
      }),
    ]
  })
}

function isFree(box: Box, { positions, k, size }: StageLayout, taken: readonly Box[]): boolean {
  return (
    isBoxInside(box, size, 4) &&
    taken.every((other) => overlapArea(box, other) === 0) &&
    [...positions.values()].every((spot) => circleOverlapDepth(box, spot, 74 * k) <= 0)
  )
}
