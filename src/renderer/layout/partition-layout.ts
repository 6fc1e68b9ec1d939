import { circleOverlapDepth, distance, type Line, type Point } from '../graphics/geometry.ts'
import {
  minMemberDistance,
  spaceBelowMember,
  MEMBER_CLEARANCE_RADIUS,
  countLinksThroughMembers,
  membersFitOnStage,
  spaceAboveMember,
  type MemberPlacement,
  type StageLayoutParams,
} from './layout-constraints.ts'
import { arrangeMembersInRing } from './ring-layout.ts'

interface Candidate extends MemberPlacement {
  /** Total distance in pixels that the members move from their unpartitioned positions. */
  readonly moved: number
}

/**
 * Puts a partition line between two groups without reordering the ring. Returns null if the groups are not contiguous
 * or do not fit at this scale.
 */
export function layoutPartitionInPlace(
  groups: readonly (readonly number[])[],
  input: StageLayoutParams,
  k: number,
): MemberPlacement | null {
  const [a = [], b = []] = groups
  const home = arrangeMembersInRing(input.members.length, input, k)
  const seams = home.filter((_, i) => a.includes(i) !== a.includes((i + 1) % home.length)).length
  return seams === 2 ? relax(home, a, b, input, k, 300) : null
}

/**
 * Reorders the ring so that two groups are contiguous, with a straight partition line between them. Picks the rotation
 * with the fewest crossed members and the least movement. Returns null if none fits at this scale.
 */
export function layoutTwoWayPartition(
  groups: readonly (readonly number[])[],
  input: StageLayoutParams,
  k: number,
): MemberPlacement | null {
  const [a = [], b = []] = groups
  const home = arrangeMembersInRing(input.members.length, input, k)
  let best: Candidate | null = null
  for (let start = 0; start < home.length; start++) {
    const placement = relax(assignPositions(a, b, home, start), a, b, input, k)
    if (placement === null) continue
    const moved = placement.positions.reduce((sum, p, i) => sum + distance(p, home[i] ?? p), 0)
    const better =
      best === null ||
      placement.crossed < best.crossed ||
      (placement.crossed === best.crossed && moved < best.moved)
    if (better) best = { ...placement, moved }
  }
  return best
}

/**
 * Assigns group `a` to consecutive ring positions from `start` and group `b` to the rest, each rotated to minimize
 * movement.
 */
function assignPositions(
  a: readonly number[],
  b: readonly number[],
  home: readonly Point[],
  start: number,
): readonly Point[] {
  const count = home.length
  const seats = Array.from({ length: count }, (_, i) => (start + i) % count)
  const positions: Point[] = Array.from({ length: count }, () => ({ x: 0, y: 0 }))
  for (const [group, own] of [
    [a, seats.slice(0, a.length)],
    [b, seats.slice(a.length)],
  ] as const) {
    let least = Infinity
    let order: readonly number[] = group
    for (let turn = 0; turn < group.length; turn++) {
      const turned = [...group.slice(turn), ...group.slice(0, turn)]
      const cost = turned.reduce((sum, m, i) => sum + gap(home, m, own[i] ?? 0), 0)
      if (cost < least) [least, order] = [cost, turned]
    }
    order.forEach((m, i) => (positions[m] = home[own[i] ?? 0] ?? { x: 0, y: 0 }))
  }
  return positions
}

/**
 * Iteratively pushes members apart, away from the partition line and into the stage. Returns null if they still
 * collide.
 */
function relax(
  from: readonly Point[],
  a: readonly number[],
  b: readonly number[],
  input: StageLayoutParams,
  k: number,
  rounds = 90,
): MemberPlacement | null {
  const positions = from.map((p) => ({ ...p }))
  const u = normal(from, a, b)
  const clear = MEMBER_CLEARANCE_RADIUS * k + 12
  const along = (i: number): number => (positions[i]?.x ?? 0) * u.x + (positions[i]?.y ?? 0) * u.y
  for (let round = 0; round < rounds; round++) {
    const low = Math.min(...a.map(along))
    const high = Math.max(...b.map(along))
    const divider = (low + high) / 2
    let pushed = 0
    for (const [group, sign] of [
      [a, 1],
      [b, -1],
    ] as const) {
      for (const i of group) {
        const short = clear - sign * (along(i) - divider)
        const p = positions[i]
        if (short <= 0 || p === undefined) continue
        p.x += u.x * sign * short
        p.y += u.y * sign * short
        pushed = Math.max(pushed, short)
      }
    }
    pushed = Math.max(pushed, spread(positions, input, k), confine(positions, input, k))
    if (pushed < 0.4) break
    if (round === (rounds >> 2) + 2 && pushed > 5) return null
  }
  const low = Math.min(...a.map(along))
  const high = Math.max(...b.map(along))
  if (high - low > -2 * clear + 3 || !membersFitOnStage(positions, input, k)) return null
  return {
    positions,
    partitionLines: [partitionLineAt(u, (low + high) / 2, input.size)],
    crossed: countLinksThroughMembers(positions, k),
  }
}

/** Pushes overlapping pairs of members apart once. Returns the largest displacement. */
function spread(positions: { x: number; y: number }[], { size }: StageLayoutParams, k: number): number {
  const wanted = minMemberDistance(k, size, positions.length) + 1
  let pushed = 0
  positions.forEach((p, i) => {
    for (const q of positions.slice(i + 1)) {
      const d = distance(p, q)
      if (d >= wanted) continue
      const [dx, dy] = d < 0.01 ? [1, 0] : [(q.x - p.x) / d, (q.y - p.y) / d]
      const by = (wanted - d) / 2
      p.x -= dx * by
      p.y -= dy * by
      q.x += dx * by
      q.y += dy * by
      pushed = Math.max(pushed, by)
    }
  })
  return pushed
}

/** Moves members inside the stage and off the reserved boxes. Returns the largest displacement. */
function confine(
  positions: { x: number; y: number }[],
  { size, reserved }: StageLayoutParams,
  k: number,
): number {
  const side = 80 * k + 4
  let pushed = 0
  for (const p of positions) {
    const before = { ...p }
    for (const box of reserved) {
      const depth = circleOverlapDepth(box, p, MEMBER_CLEARANCE_RADIUS * k + 1)
      if (depth > 0) p.y += box.y < size.height / 2 ? depth : -depth
    }
    p.x = Math.min(Math.max(p.x, side), size.width - side)
    p.y = Math.min(Math.max(p.y, spaceAboveMember(k)), size.height - spaceBelowMember(k))
    pushed = Math.max(pushed, distance(p, before))
  }
  return pushed
}

/** Returns the unit vector from the center of the second group to the center of the first. */
function normal(positions: readonly Point[], a: readonly number[], b: readonly number[]): Point {
  const mean = (group: readonly number[]): Point => ({
    x: group.reduce((sum, i) => sum + (positions[i]?.x ?? 0), 0) / group.length,
    y: group.reduce((sum, i) => sum + (positions[i]?.y ?? 0), 0) / group.length,
  })
  const [p, q] = [mean(a), mean(b)]
  const d = distance(p, q)
  return d < 0.01 ? { x: 1, y: 0 } : { x: (p.x - q.x) / d, y: (p.y - q.y) / d }
}

/** Returns the edge-to-edge line of points whose projection onto `u` equals `at`. */
function partitionLineAt(u: Point, at: number, size: StageLayoutParams['size']): Line {
  const ends: Point[] = []
  for (const x of [0, size.width]) {
    const y = (at - u.x * x) / u.y
    if (Number.isFinite(y) && y >= 0 && y <= size.height) ends.push({ x, y })
  }
  for (const y of [0, size.height]) {
    const x = (at - u.y * y) / u.x
    if (Number.isFinite(x) && x >= 0 && x <= size.width) ends.push({ x, y })
  }
  const [p = { x: 0, y: 0 }] = ends
  const q = ends.reduce((far, end) => (distance(end, p) > distance(far, p) ? end : far), p)
  return { x1: p.x, y1: p.y, x2: q.x, y2: q.y }
}

function gap(home: readonly Point[], from: number, to: number): number {
  const [p, q] = [home[from], home[to]]
  return p === undefined || q === undefined ? 0 : distance(p, q)
}
