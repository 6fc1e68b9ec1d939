import type { MemberView, World } from '../../model/protocol/view/world.ts'
import { discDepth, inside, n, overlap, polar, type Box, type Point } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { OVER, shape, text, type Mark } from './mark.ts'
import type { SceneTexts } from './scene-texts.ts'
import type { EntryAt } from './entry-at.ts'
import type { Shown, Sign } from '../../model/protocol/view/signs.ts'
import { textWidth } from './text-width.ts'
import { writeMiddle, writesOf } from './writes.ts'

/** Where the line to a sign's word begins on its dial, at k = 1: how far to the side, and how high. */
const ROOT: Partial<Record<Sign, { readonly x: number; readonly y: number }>> = {
  timer: { x: 68, y: 0 },
  votes: { x: 68, y: 0 },
  crown: { x: 15, y: -82 },
  log: { x: 51, y: 0 },
}
/** A stage has room for them from this width on. */
export const CALLOUTS = 640
const TITLE = 15.2
const FACTS = 11.7
/** Entries that are called by name beside the first log. */
const NAMED = 4

/** A new sign has its word beside it, at one member, with a line to it. */
export function calloutMarks(
  { members }: Pick<World, 'members'>,
  layout: StageLayout,
  { named }: Shown,
  ports: readonly Box[],
  texts: SceneTexts,
  entryAt: EntryAt,
): readonly Mark[] {
  const root = named === null ? undefined : ROOT[named]
  if (named === null || layout.size.width < CALLOUTS) return []
  const taken = [...ports, ...layout.reserved]
  if (named === 'term') return writesOfLeader(members, layout, taken, entryAt)
  if (root === undefined) return []
  for (const member of wearers(members, named)) {
    const spot = layout.spots.get(member.name)
    const words = texts.sign(named, member)
    if (spot === undefined || words[0] === '') continue
    const writes = named === 'log' ? writeNames(member, spot, layout, taken, entryAt) : []
    if (writes === null) continue
    for (const side of named === 'timer' ? ([1, -1] as const) : ([-1, 1] as const)) {
      if (named === 'log' && side === 1) continue
      const marks = calloutAt(words, spot, root, side, layout, taken)
      if (marks !== null) return [...marks, ...writes]
    }
  }
  return []
}

/** Colours are of entries: they keep their names beside them. */
function writesOfLeader(
  members: readonly MemberView[],
  layout: StageLayout,
  taken: readonly Box[],
  entryAt: EntryAt,
): readonly Mark[] {
  for (const member of wearers(members, 'log')) {
    const spot = layout.spots.get(member.name)
    const marks = spot === undefined ? null : writeNames(member, spot, layout, taken, entryAt)
    if (marks !== null) return marks
  }
  return []
}

/** Who shows the sign now, whoever leads first. */
function wearers(members: readonly MemberView[], sign: Sign): readonly MemberView[] {
  const running = members.filter(({ status }) => status === 'running')
  const leader = running.filter(({ role }) => role === 'leader')
  if (sign === 'timer') return running.filter(({ role }) => role === 'follower').reverse()
  if (sign === 'votes') return running.filter(({ role }) => role === 'candidate')
  return sign === 'crown' ? leader : [...leader, ...running.filter((one) => !leader.includes(one)).reverse()]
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
  const [title, small] = [TITLE * k, Math.max(14, FACTS * k)]
  const y = spot.y + root.y * k
  const from = spot.x + side * root.x * k
  const to = spot.x + side * (root.y === 0 ? 104 : 58) * k
  const at = to + side * 7 * k
  const width = Math.max(textWidth(word, title, 680), textWidth(facts, small)) + 4
  const box = {
    x: side === 1 ? at : at - width,
    y: y - title,
    width,
    height: title * (facts === '' ? 2 : 3.2),
  }
  if (!isFree(box, layout, taken)) return null
  const look = { x: at, anchor: side === 1 ? 'start' : 'end', z: OVER + 4, halo: 'bg0' } as const
  return [
    shape('callout:line', `M${n(from)} ${n(y)}H${n(to)}`, { z: OVER + 3, stroke: 'i1', width: 2 }),
    text('callout:word', word, { ...look, y: y + title * 0.34, size: title, weight: 680 }),
    ...(facts === ''
      ? []
      : [
          text('callout:facts', facts, {
            ...look,
            y: y + title * 0.34 + small * 1.42,
            size: small,
            fill: 'i2',
          }),
        ]),
  ]
}

/** The last writes of a log by their names, right of its dial; null where there is no room for them. */
function writeNames(
  member: MemberView,
  spot: Point,
  layout: StageLayout,
  taken: readonly Box[],
  entryAt: EntryAt,
): readonly Mark[] | null {
  const { k } = layout
  const size = 13 * k
  const writes = writesOf(member, entryAt).slice(-NAMED)
  const end = spot.x + 104 * k
  const width = Math.max(0, ...writes.map(({ key }) => textWidth(key, size, 640, true)))
  const box = { x: end, y: spot.y - 98 * k, width: width + 8 * k, height: 24 * k * writes.length }
  if (!isFree(box, layout, taken)) return null
  return writes.flatMap(({ place, index, key }, i) => {
    const slot = polar(48, writeMiddle(place))
    const row = -89 + 24 * i
    const elbow = slot.x + Math.abs(slot.y - row) * 0.55
    const d = `M${n(spot.x + slot.x * k)} ${n(spot.y + slot.y * k)}L${n(spot.x + elbow * k)} ${n(spot.y + row * k)}H${n(end)}`
    const at = { x: end + 6 * k, y: spot.y + row * k + size * 0.36, anchor: 'start' } as const
    return [
      shape(`callout:write:${index}:line`, d, { z: OVER + 3, stroke: 'i1', width: 1.5 }),
      text(`callout:write:${index}`, key, { ...at, z: OVER + 4, mono: true, size, weight: 560, halo: 'bg0' }),
    ]
  })
}

function isFree(box: Box, { spots, k, size }: StageLayout, taken: readonly Box[]): boolean {
  return (
    inside(box, size, 4) &&
    taken.every((other) => overlap(box, other) === 0) &&
    [...spots.values()].every((spot) => discDepth(box, spot, 74 * k) <= 0)
  )
}
