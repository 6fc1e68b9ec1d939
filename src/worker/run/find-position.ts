import { assertNever } from '../../base/assert.ts'
import { err, ok, type Result } from '../../base/result.ts'
import { isUserAction, STEP_EVENTS } from '../../model/events/event-display.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import { isStop } from '../../playback/milestone-timing.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { JumpToEventKind, SeekTarget } from '../../model/protocol/messages.ts'
import { comparePos, posAtEndOfInstant, START_POS, type Pos, type SimMicros } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { SeekableRun } from './seekable-run.ts'

/** How far ahead, in simulated time, a seek searches for an event. */
const EVENT_SEARCH_HORIZON_MICROS: SimMicros = 120_000_000
const CHUNK: SimMicros = 100_000

type EventPredicate = (event: TraceEvent) => boolean

/**
 * Returns a predicate for the events of a landmark kind. Violations are excluded, because they are not in the trace.
 */
function jumpToEventPredicate(what: Exclude<JumpToEventKind, 'violation'>, run: SeekableRun): EventPredicate {
  switch (what) {
    case 'election':
      return (event) => run.listMilestonesAt(event).some(({ name }) => name === 'won')
    case 'refusal':
      return (event) => event.kind === 'vote' && !event.granted
    case 'commit':
      return (event) => event.kind === 'committed' && event.leads
    case 'fault':
      return (event) => isUserAction(event) && event.input.kind !== 'client'
  }
}

/** Returns the n-th position after `from` (before it, for negative n) with a matching event, or null. Moves the run. */
function findEventPosition(run: SeekableRun, from: Pos, n: number, matches: EventPredicate): Pos | null {
  run.moveTo(from)
  return n < 0 ? findBefore(run.sim, from, -n, matches) : findAfter(run, from, n, matches)
}

function findBefore(sim: Simulation, from: Pos, n: number, matches: EventPredicate): Pos | null {
  let left = n
  let last: Pos = from
  const found = sim.trace.findLast((event) => {
    if (comparePos(event, last) >= 0 || !matches(event)) return false
    last = { at: event.at, seq: event.seq }
    return --left === 0
  })
  return found === null ? null : last
}

function searchEnd(run: SeekableRun, from: Pos): SimMicros {
  return Math.min(
    from.at + EVENT_SEARCH_HORIZON_MICROS,
    run.memoryFullAt ?? Infinity,
    run.knownUntil + 10 * CHUNK,
  )
}

function findAfter(run: SeekableRun, from: Pos, n: number, matches: EventPredicate): Pos | null {
  let left = n
  let last: Pos = from
  let traced = run.sim.trace.length
  for (let at = from.at; at < searchEnd(run, from); at += CHUNK) {
    run.advance(posAtEndOfInstant(at))
    const events = run.sim.trace.since(traced)
    traced = run.sim.trace.length
    for (const event of events) {
      if (comparePos(event, last) <= 0 || !matches(event)) continue
      last = { at: event.at, seq: event.seq }
      if (--left === 0) return last
    }
  }
  // Steps that were added up must go as far as they would have gone one by one.
  return left < n ? last : null
}

/** Returns the position of the next or previous invariant violation, or null. */
function findViolationPosition(run: SeekableRun, from: Pos, direction: 'next' | 'previous'): Pos | null {
  if (direction === 'next') {
    for (let at = from.at; at < searchEnd(run, from); at += 10 * CHUNK) {
      run.moveTo(posAtEndOfInstant(at))
      const next = run.violations.find(({ pos }) => comparePos(pos, from) > 0)
      if (next !== undefined) return next.pos
    }
    return null
  }
  return run.violations.findLast(({ pos }) => comparePos(pos, from) < 0)?.pos ?? null
}

/** Returns the position that a seek asks for. A step by caption goes to a milestone of the view. */
export function resolveSeekTarget(
  run: SeekableRun,
  target: SeekTarget,
  opened: OpenedMember | null,
): Result<Pos, UserError> {
  switch (target.kind) {
    case 'pos':
      return run.isTooLate(target.pos) ? err({ why: 'too-late' }) : ok(target.pos)
    case 'step': {
      const isAtStop: EventPredicate = (event) =>
        run.listMilestonesAt(event).some((one) => isStop(one, opened))
      const matches = target.unit === 'caption' ? isAtStop : STEP_EVENTS[target.unit]
      const resolved = findEventPosition(run, target.from, target.n, matches)
      if (resolved !== null) return ok(resolved)
      if (target.n < 0 && comparePos(target.from, START_POS) > 0) return ok(START_POS)
      return err({ why: target.n < 0 ? 'at-start' : 'nothing-more' })
    }
    case 'landmark': {
      const { from, direction, what } = target
      const found =
        what === 'violation'
          ? findViolationPosition(run, from, direction)
          : findEventPosition(run, from, direction === 'next' ? 1 : -1, jumpToEventPredicate(what, run))
      if (found !== null) return ok(found)
      return err({ why: direction === 'next' ? 'none-ahead' : 'none-behind', what })
    }
    default:
      return assertNever(target)
  }
}
