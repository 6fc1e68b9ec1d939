import type { Simulation } from '../sim/cluster/simulation.ts'
import type { JumpToEventKind } from '../model/protocol/messages.ts'
import { comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../model/position.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { SeekableRun } from './seekable-run.ts'

/** How far ahead, in simulated time, a seek searches for an event. */
export const EVENT_SEARCH_HORIZON_MICROS: SimMicros = 120_000_000
const CHUNK: SimMicros = 100_000

type EventPredicate = (event: TraceEvent) => boolean

/**
 * Returns a predicate for the events of a landmark kind. Violations are excluded, because they are not in the trace.
 */
export function jumpToEventPredicate(what: Exclude<JumpToEventKind, 'violation'>): EventPredicate {
  switch (what) {
    case 'election':
      return (event) => event.kind === 'election' && event.result === 'won' && !event.pre
    case 'refusal':
      return (event) => event.kind === 'vote' && !event.granted
    case 'commit':
      return (event) => event.kind === 'committed' && event.leads
    case 'fault':
      return (event) => event.kind === 'input' && event.input.kind !== 'client'
  }
}

/** Returns the n-th position after `from` (before it, for negative n) with a matching event, or null. Moves the run. */
export function findEventPosition(
  run: SeekableRun,
  from: Pos,
  n: number,
  matches: EventPredicate,
): Pos | null {
  run.moveTo(from)
  return n < 0 ? findBefore(run.sim, from, -n, matches) : findAfter(run, from, n, matches)
}

function findBefore(sim: Simulation, from: Pos, n: number, matches: EventPredicate): Pos | null {
  let left = n
  let last: Pos = from
  for (let id = sim.trace.length - 1; id >= sim.trace.firstRetainedId; id--) {
    const event = sim.trace.at(id)
    if (comparePos(event, last) >= 0 || !matches(event)) continue
    last = { at: event.at, seq: event.seq }
    if (--left === 0) return last
  }
  return null
}

function findAfter(run: SeekableRun, from: Pos, n: number, matches: EventPredicate): Pos | null {
  let left = n
  let last: Pos = from
  let traced = run.sim.trace.length
  const end = from.at + EVENT_SEARCH_HORIZON_MICROS
  for (let at = from.at; at < end; at += CHUNK) {
    run.advance(posAtEndOfInstant(at))
    for (; traced < run.sim.trace.length; traced++) {
      const event = run.sim.trace.at(traced)
      if (comparePos(event, last) <= 0 || !matches(event)) continue
      last = { at: event.at, seq: event.seq }
      if (--left === 0) return last
    }
  }
  return null
}

/** Returns the position of the next or previous invariant violation, or null. */
export function findViolationPosition(
  run: SeekableRun,
  from: Pos,
  direction: 'next' | 'previous',
): Pos | null {
  if (direction === 'next') {
    for (let at = from.at; at < from.at + EVENT_SEARCH_HORIZON_MICROS; at += 10 * CHUNK) {
      run.moveTo(posAtEndOfInstant(at))
      const next = run.violations.find(({ pos }) => comparePos(pos, from) > 0)
      if (next !== undefined) return next.pos
    }
    return null
  }
  return run.violations.findLast(({ pos }) => comparePos(pos, from) < 0)?.pos ?? null
}
