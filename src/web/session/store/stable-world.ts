import { isRemoteClientName, WORKLOAD_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type {
  ClusterView,
  DiskView,
  MemberView,
  PeerProgressView,
  World,
} from '../../../model/frames/world.ts'
import type { AppState } from './app-state.ts'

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

/** Fields that only track timers or recent traffic. */
const TIMER_FIELDS: ReadonlySet<string> = new Set<keyof MemberView | keyof PeerProgressView>([
  'timer',
  'quorumCheck',
  'recentActive',
])

/** Fields that every write changes. */
const LOG_FIELDS: ReadonlySet<string> = new Set([
  ...TIMER_FIELDS,
  ...([
    'runs',
    'firstIndex',
    'last',
    'durable',
    'commit',
    'applied',
    'revision',
    'list',
    'progress',
    'files',
  ] satisfies (keyof MemberView)[]),
  ...(['sync', 'walBytes', 'durableBytes', 'segmentFill', 'segments', 'db'] satisfies (keyof DiskView)[]),
  'committed' satisfies keyof ClusterView,
])

/** Simulated microseconds for which a coarse world may show old logs. */
const COARSE_MICROS = 1_000_000

/**
 * Creates a selector for the world as controls need it. While paused, it is exact except for timers. During playback,
 * `LOG_FIELDS`, the background client and remote requests may be up to a simulated second old, so that traffic
 * re-renders little.
 */
export function createCoarseWorldSelector(): (
  state: Pick<AppState, 'moment' | 'playback' | 'run'>,
) => World | null {
  let kept: { readonly world: World; readonly period: string } | null = null
  let checked: World | null = null
  const outline = (world: World): World => ({
    ...world,
    clients: world.clients
      .filter(({ name }) => name !== WORKLOAD_CLIENT_NAME)
      .map((client) => (isRemoteClientName(client.name) ? { ...client, requests: [] } : client)),
  })
  return ({ moment, playback, run }) => {
    if (moment === null) return null
    const { world, pos } = moment
    const period = `${run.epoch} ${Math.floor(pos.at / COARSE_MICROS)}`
    if (
      playback.currentSpeed.speed === 0 ||
      playback.currentSpeed.reason === 'paused' ||
      kept?.period !== period ||
      (world !== checked && !isEqualIgnoring(LOG_FIELDS, outline(kept.world), outline(world), 6))
    )
      kept = { world: memoizeWorldIgnoringTimers(world), period }
    checked = world
    return kept.world
  }
}

const seen = new WeakMap<World, World>()
let last: World | null = null

function reuseUnchanged(before: World | null, world: World): World {
  if (before === null) return world
  const members = world.members.map((member, i) => {
    const was = before.members[i]
    return was !== undefined && isEqualIgnoring(TIMER_FIELDS, was, member, 3) ? was : member
  })
  const same =
    members.length === before.members.length && members.every((one, i) => one === before.members[i])
  const rest = (['links', 'clients', 'cluster', 'violations'] as const).every((key) =>
    isEqualIgnoring(TIMER_FIELDS, before[key], world[key], 3),
  )
  return same && rest ? before : { ...world, members }
}

/** Compares two values up to `depth` levels deep, ignoring `fields` at every level. */
function isEqualIgnoring(fields: ReadonlySet<string>, a: unknown, b: unknown, depth: number): boolean {
  if (a === b) return true
  if (depth === 0 || typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  const [one, other] = [a as Record<string, unknown>, b as Record<string, unknown>]
  const keys = Object.keys(one)
  return (
    keys.length === Object.keys(other).length &&
    keys.every(
      (key) => fields.has(key) || (key in other && isEqualIgnoring(fields, one[key], other[key], depth - 1)),
    )
  )
}
