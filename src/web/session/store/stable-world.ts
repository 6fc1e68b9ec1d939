import type { MemberView, PeerProgressView, World } from '../../../model/protocol/view/world.ts'

/**
 * Returns a world whose identity, and that of its members, changes only when something other than a timer does.
 * Heartbeats reset timers ten times a second, which would otherwise re-render everything. Fields in `TIMER_FIELDS` may
 * be stale; all others equal those of `world`.
 */
export function memoizeWorldIgnoringTimers(world: World): World {
  const known = seen.get(world)
  if (known !== undefined) return known
  const stable = reuseUnchanged(last, world)
  seen.set(world, stable)
  last = stable
  return stable
}

/** Fields that only track timers or recent activity. */
const TIMER_FIELDS: ReadonlySet<string> = new Set<keyof MemberView | keyof PeerProgressView>([
  'timer',
  'quorumCheck',
  'recentActive',
])

const seen = new WeakMap<World, World>()
let last: World | null = null

function reuseUnchanged(before: World | null, world: World): World {
  if (before === null) return world
  const members = world.members.map((member, i) => {
    const was = before.members[i]
    return was !== undefined && isEqualIgnoringTimers(was, member, 3) ? was : member
  })
  const same =
    members.length === before.members.length && members.every((one, i) => one === before.members[i])
  const rest = (['links', 'clients', 'cluster', 'violations'] as const).every((key) =>
    isEqualIgnoringTimers(before[key], world[key], 3),
  )
  return same && rest ? before : { ...world, members }
}

/** Compares two values up to `depth` levels deep, ignoring timer fields. */
function isEqualIgnoringTimers(a: unknown, b: unknown, depth: number): boolean {
  if (a === b) return true
  if (depth === 0 || typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>]
  const keys = Object.keys(one)
  return (
    keys.length === Object.keys(other).length &&
    keys.every(
      (key) =>
        TIMER_FIELDS.has(key) || (key in other && isEqualIgnoringTimers(one[key], other[key], depth - 1)),
    )
  )
}
