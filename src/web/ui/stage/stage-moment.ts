import { comparePos, type Pos, type SimMicros } from '../../../model/position.ts'
import { resetsTimer, type Flight } from '../../../model/frames/world.ts'
import { MAX_EFFECT_MS } from '../../../renderer/shared/effects.ts'
import type { StageMoment } from '../../../renderer/shared/input.ts'
import type { PlayheadClock } from '../../../playback/clock.ts'
import type { Session } from '../../session/session.ts'
import type { PlaybackSpeed } from '../../../playback/playhead.ts'
import { entryIndexTermKey } from '../../session/store/entry-store.ts'
import type { StorageStep } from '../../../model/frames/storage.ts'
import { listRecentSubjects } from '../../../renderer/inside/subject.ts'

/** Converts between simulated time and the milliseconds in which transitions are timed. */
interface ViewClock {
  viewMs(at: number): number
  atViewMs(ms: number): number
}

/** The most past and future messages to keep. Only very fast playback has more, and cannot show them anyway. */
const MAX_FLIGHTS = 250
const MAX_STORAGE_STEPS = 40

/** Returns the clock for transitions, which take the same real time at any playback speed. */
export function transitionClock(
  speed: PlaybackSpeed,
  paced: ViewClock,
): Readonly<Record<keyof ViewClock, (time: number) => number>> {
  if (speed === 'auto') return { viewMs: (at) => paced.viewMs(at), atViewMs: (ms) => paced.atViewMs(ms) }
  // A side-by-side run has no speed while the main run is held.
  const microsPerMs = Math.max(0.1, 1000 * speed)
  return { viewMs: (at) => at / microsPerMs, atViewMs: (ms) => ms * microsPerMs }
}

/**
 * Returns the messages that may be visible between the playhead and simulated time `until`, and for each member the last
 * earlier one that reset its election timer.
 */
export function flightsNear(
  session: Session,
  { at, speed }: PlayheadClock,
  until: SimMicros = at,
): readonly Flight[] {
  const clock = transitionClock(speed, session)
  const since = clock.atViewMs(clock.viewMs(at) - MAX_EFFECT_MS) - 1
  const near: Flight[] = []
  const resets = new Map<string, Flight>()
  for (const flight of session.store.getState().run.flights.values())
    if (flight.arrivesAt >= since && flight.sent.at <= until) near.push(flight)
    else if (flight.arrivesAt < since && resetsTimer(flight)) resets.set(flight.to, flight)
  return [
    ...resets.values(),
    ...near.filter(({ sent }) => sent.at <= at).slice(-MAX_FLIGHTS),
    ...near.filter(({ sent }) => sent.at > at).slice(0, MAX_FLIGHTS),
  ]
}

/** Returns the storage steps up to `until` that may still be in transition at the playhead, and the one before them. */
export function storageNear(
  session: Session,
  { at, speed }: PlayheadClock,
  until: Pos,
): readonly StorageStep[] {
  const clock = transitionClock(speed, session)
  const since = clock.atViewMs(clock.viewMs(at) - MAX_EFFECT_MS) - 2
  const { storage } = session.store.getState().run
  const end = storage.findLastIndex(({ pos }) => comparePos(pos, until) <= 0) + 1
  const start = storage.findLastIndex(({ pos }) => pos.at < since)
  return storage.slice(Math.max(0, Math.min(start, end - 1), end - MAX_STORAGE_STEPS), end)
}

/** Returns the run at the session's playhead, or null before it has loaded. */
export function currentStageMoment(session: Session): StageMoment | null {
  const { moment, run } = session.store.getState()
  if (moment === null) return null
  const clock = session.clock()
  const { viewMs } = transitionClock(clock.speed, session)
  return {
    world: moment.world,
    events: moment.events,
    flights: flightsNear(session, clock),
    entryAt: (index, term, member) => run.entries.get(entryIndexTermKey(index, term), member),
    at: clock.at,
    restedAt: clock.restedAt,
    viewMs,
    storage: storageNear(session, clock, moment.pos),
    subjects: listRecentSubjects(run.segments, clock.at),
  }
}
