import {
  type SlowMotionEpisode,
  type SlowMotionEpisodeKind,
  endOfEpisode,
  PACING_HORIZON_MICROS,
} from '../../model/frames/episode.ts'
import type { PacedSegment } from './floor.ts'
import type { SimMicros } from '../../model/position.ts'

/** The reason for the current automatic playback speed. */
export type PacingReason = SlowMotionEpisodeKind | 'idle' | 'leaderless' | 'waiting' | 'event-hold'

/** An interval with a constant target playback speed, in simulated seconds per second of playback. */
export interface SpeedPlateau {
  readonly from: SimMicros
  readonly to: SimMicros
  readonly speed: number
  readonly reason: PacingReason
}

const SECOND = 1_000_000
const SLOWEST = 1 / 2000
const FASTEST = 1 / 2
const IDLE_SPEED_WITH_LEADER = 1 / 10
/** The speed while the cluster waits for a timeout. */
export const MAX_AUTO_SPEED = 0.7
/** The speed while an action of the user's has to wait. */
const WAITING_SPEED = 2
/** The playback microseconds in which a heartbeat crosses its link, and the speed from then until the next one. */
const HEARTBEAT_FLIGHT = 0.5 * SECOND
const SPEED_BETWEEN_HEARTBEATS = 0.3
/** The playback time allotted to an episode of each kind, in microseconds. */
const BUDGETS: Readonly<Record<SlowMotionEpisodeKind, number>> = {
  election: 5 * SECOND,
  write: 3.8 * SECOND,
  truncation: 3 * SECOND,
  rejection: 1.5 * SECOND,
  'step-down': 1 * SECOND,
  replay: 1 * SECOND,
  fault: 0.4 * SECOND,
  handover: 2 * SECOND,
  snapshot: 2.2 * SECOND,
}
const FIRST_ELECTION = 7 * SECOND
/** A failed election is usually a single round trip, where a successful one takes three. */
const FAILED_ELECTION = 1.6 * SECOND
const BACKGROUND_WRITE = 1.2 * SECOND

type NoteworthyEpisode = SlowMotionEpisode & { readonly kind: SlowMotionEpisodeKind }

/** An episode with its own playback budget, which shrinks with each repeat of its kind since the last user action. */
interface BudgetedEpisode {
  readonly start: SimMicros
  readonly end: SimMicros
  readonly kind: SlowMotionEpisodeKind
  readonly speed: number
}

/**
 * Each counted episode's ordinal within its kind, by trace ID, so that an episode that spans an input keeps its
 * ordinal.
 */
export type EpisodeOrdinalsByTraceId = Map<number, number>

/**
 * Computes the target playback speeds of a segment, without gaps, from its start to `until` (which may be Infinity).
 * Adds the episodes that start before `countUntil` to `ordinals`.
 */
export function targetPlaybackSpeeds(
  segment: PacedSegment,
  until: SimMicros,
  countUntil: SimMicros,
  ordinals: EpisodeOrdinalsByTraceId,
): readonly SpeedPlateau[] {
  const from = segment.from.at
  const episodes = assignBudgets(segment, countUntil, ordinals).filter(
    ({ start, end }) => end > from && start < until,
  )
  const heartbeats = heartbeatSpeeds(segment.episodes)
  const edges = new Set<SimMicros>([from])
  const mark = (at: SimMicros | null): void => {
    if (at !== null && at > from && at < until) edges.add(at)
  }
  for (const { start, end } of episodes) [start, end].forEach(mark)
  for (const interval of [...segment.leaderIntervals, ...segment.skips, ...heartbeats])
    [interval.from, interval.to].forEach(mark)
  const sorted = [...edges].sort((x, y) => x - y)
  const plateaus: SpeedPlateau[] = []
  let active: BudgetedEpisode[] = []
  let nextEpisode = 0
  let nextInterval = 0
  let nextHeartbeat = 0
  for (const [i, at] of sorted.entries()) {
    active = active.filter(({ end }) => end > at)
    for (
      ;
      nextEpisode < episodes.length && (episodes[nextEpisode] as BudgetedEpisode).start <= at;
      nextEpisode++
    ) {
      const episode = episodes[nextEpisode] as BudgetedEpisode
      if (episode.end > at) active.push(episode)
    }
    while (
      nextInterval < segment.leaderIntervals.length &&
      (segment.leaderIntervals[nextInterval]?.to ?? Infinity) <= at
    )
      nextInterval++
    const hasLeader = (segment.leaderIntervals[nextInterval]?.from ?? Infinity) <= at
    while ((heartbeats[nextHeartbeat]?.to ?? Infinity) <= at) nextHeartbeat++
    const idle = segment.skips.some((skip) => skip.from <= at && at < skip.to)
      ? { speed: WAITING_SPEED, reason: 'waiting' as const }
      : idleSpeed(hasLeader, at, heartbeats[nextHeartbeat])
    const slowest = active.toSorted((a, b) => a.speed - b.speed)[0]
    const pace = slowest === undefined ? idle : { speed: slowest.speed, reason: slowest.kind }
    appendPlateau(plateaus, { from: at, to: sorted[i + 1] ?? until, ...pace })
  }
  return plateaus
}

/** @param heartbeat The first of `heartbeatSpeeds` that ends after `at`. */
function idleSpeed(
  hasLeader: boolean,
  at: SimMicros,
  heartbeat: SpeedPlateau | undefined,
): { speed: number; reason: PacingReason } {
  if (!hasLeader) return { speed: MAX_AUTO_SPEED, reason: 'leaderless' }
  return {
    speed: heartbeat !== undefined && heartbeat.from <= at ? heartbeat.speed : IDLE_SPEED_WITH_LEADER,
    reason: 'idle',
  }
}

/** Returns the idle speeds that slow each heartbeat down, and make up for it before the next one. */
function heartbeatSpeeds(episodes: readonly SlowMotionEpisode[]): readonly SpeedPlateau[] {
  const heartbeats = episodes.filter(({ kind }) => kind === 'heartbeat')
  return heartbeats.flatMap((heartbeat, i): readonly SpeedPlateau[] => {
    const [from, to, next = Infinity] = [heartbeat.start, endOfEpisode(heartbeat), heartbeats[i + 1]?.start]
    const flight = {
      from,
      to,
      speed: Math.max(SLOWEST, (to - from) / HEARTBEAT_FLIGHT),
      reason: 'idle',
    } as const
    // Pacing must not depend on a heartbeat beyond its horizon.
    const isNextDue = next > to && next - from < PACING_HORIZON_MICROS / 2
    return isNextDue
      ? [flight, { from: to, to: next, speed: SPEED_BETWEEN_HEARTBEATS, reason: 'idle' }]
      : [flight]
  })
}

function appendPlateau(plateaus: SpeedPlateau[], next: SpeedPlateau): void {
  const last = plateaus.at(-1)
  if (last !== undefined && last.speed === next.speed && last.reason === next.reason) {
    plateaus[plateaus.length - 1] = { ...last, to: next.to }
  } else plateaus.push(next)
}

function assignBudgets(
  segment: PacedSegment,
  countUntil: SimMicros,
  ordinals: EpisodeOrdinalsByTraceId,
): readonly BudgetedEpisode[] {
  const episodes = segment.episodes.filter(hasBudget).sort((x, y) => x.start - y.start || x.id - y.id)
  const byRoot = new Map<number, SlowMotionEpisode[]>()
  for (const episode of episodes) {
    const chain = byRoot.get(episode.root)
    if (chain === undefined) byRoot.set(episode.root, [episode])
    else chain.push(episode)
  }
  const counts = new Map<SlowMotionEpisodeKind, number>()
  const out: BudgetedEpisode[] = []
  for (const episode of episodes) {
    if ((byRoot.get(episode.root) ?? []).some((outer) => isInside(episode, outer))) continue
    let ordinal = ordinals.get(episode.id) ?? 1
    if (episode.start >= segment.from.at && !hasFixedBudget(episode)) {
      ordinal = (counts.get(episode.kind) ?? 0) + 1
      counts.set(episode.kind, ordinal)
      if (episode.start < countUntil) ordinals.set(episode.id, ordinal)
    }
    const end = endOfEpisode(episode)
    const budget = playbackBudgetOf(episode, ordinal) * (episode.share ?? 1)
    const speed = rounded(Math.min(FASTEST, Math.max(SLOWEST, (end - episode.start) / budget)))
    out.push({ start: episode.start, end, kind: episode.kind, speed })
  }
  return out
}

function hasBudget(episode: SlowMotionEpisode): episode is NoteworthyEpisode {
  return episode.kind !== 'heartbeat'
}

/** Rounds a speed so that values differing only by floating-point error compare equal. */
function rounded(speed: number): number {
  return Math.round(speed * 1e9) / 1e9
}

function hasFixedBudget({ kind, isForeground, budget }: SlowMotionEpisode): boolean {
  return budget !== undefined || (kind === 'write' && !isForeground)
}

function playbackBudgetOf(episode: NoteworthyEpisode, ordinal: number): number {
  if (hasFixedBudget(episode)) return episode.budget ?? BACKGROUND_WRITE
  const fullBudget = episode.kind === 'election' && episode.first ? FIRST_ELECTION : BUDGETS[episode.kind]
  let part = fullBudget
  for (let i = 1; i < ordinal && part > fullBudget / 5; i++) part *= 0.6
  const dragsOn =
    episode.kind === 'election' && endOfEpisode(episode) - episode.start === PACING_HORIZON_MICROS
  return Math.min(
    Math.max(part, fullBudget / 5),
    episode.failed === true || dragsOn ? FAILED_ELECTION : Infinity,
  )
}

/**
 * Returns whether one episode is nested in another. An instantaneous episode (step-down, fault) only has to start
 * inside it.
 */
function isInside(inner: SlowMotionEpisode, outer: SlowMotionEpisode): boolean {
  if (inner === outer || inner.start < outer.start || inner.start >= endOfEpisode(outer)) return false
  const moment = inner.kind === 'step-down' || inner.kind === 'fault'
  if (!moment && endOfEpisode(inner) > endOfEpisode(outer)) return false
  const same = inner.start === outer.start && endOfEpisode(inner) === endOfEpisode(outer)
  return !same || outer.id < inner.id
}
