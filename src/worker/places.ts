import type { Simulation } from '../sim/cluster/simulation.ts'
import type { Landmark } from '../model/protocol/messages.ts'
import { comparePos, endOf, type Pos, type SimMicros } from '../model/position.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { SeekableRun } from './seekable-run.ts'

/** How far ahead a place is looked for. */
export const SEARCH_MICROS: SimMicros = 120_000_000
const CHUNK: SimMicros = 100_000

type Counts = (event: TraceEvent) => boolean

/** Whether an event is one that a landmark's name means. Violations are not in the trace. */
export function isLandmark(what: Exclude<Landmark, 'violation'>): Counts {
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

/** The n-th position after `from` (before it, for negative n) at which such an event happened; null for none. */
export function findPlace(run: SeekableRun, from: Pos, n: number, counts: Counts): Pos | null {
  run.moveTo(from)
  return n < 0 ? findBefore(run.sim, from, -n, counts) : findAfter(run, from, n, counts)
}

function findBefore(sim: Simulation, from: Pos, n: number, counts: Counts): Pos | null {
  let left = n
  let last: Pos = from
  for (let id = sim.trace.length - 1; id >= sim.trace.firstHeld; id--) {
    const event = sim.trace.at(id)
    if (comparePos(event, last) >= 0 || !counts(event)) continue
    last = { at: event.at, seq: event.seq }
    if (--left === 0) return last
  }
  return null
}

function findAfter(run: SeekableRun, from: Pos, n: number, counts: Counts): Pos | null {
  let left = n
  let last: Pos = from
  let traced = run.sim.trace.length
  const end = from.at + SEARCH_MICROS
  for (let at = from.at; at < end; at += CHUNK) {
    run.advance(endOf(at))
    for (; traced < run.sim.trace.length; traced++) {
      const event = run.sim.trace.at(traced)
      if (comparePos(event, last) <= 0 || !counts(event)) continue
      last = { at: event.at, seq: event.seq }
      if (--left === 0) return last
    }
  }
  return null
}

/** The next or previous broken promise. */
export function findViolation(run: SeekableRun, from: Pos, direction: 'next' | 'previous'): Pos | null {
  if (direction === 'next') {
    for (let at = from.at; at < from.at + SEARCH_MICROS; at += 10 * CHUNK) {
      run.moveTo(endOf(at))
      const next = run.violations.find(({ pos }) => comparePos(pos, from) > 0)
      if (next !== undefined) return next.pos
    }
    return null
  }
  return run.violations.findLast(({ pos }) => comparePos(pos, from) < 0)?.pos ?? null
}
