import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../../model/recording/config.ts'
import type { TraceEvent, TraceEventData } from '../../../model/events/trace.ts'
import { Simulation } from '../simulation.ts'
import { linearizabilityChecker } from './linearizability.ts'
import { revisionMonotonicityChecker } from './revision-monotonicity.ts'

/** Builds synthetic trace events, one per step. */
const events = (...facts: readonly TraceEventData[]): TraceEvent[] =>
  facts.map((fact, id) => ({ id, at: id, seq: 1, cause: -1, ...fact }))

const get = { verb: 'get', key: 'k', serializable: false } as const
const put = { verb: 'put', key: 'k', value: 'v' } as const

const sent = (request: number, what: typeof get | typeof put): TraceEventData => ({
  kind: 'client-sent',
  client: 'c1',
  request,
  to: 'n1',
  what,
  isForeground: true,
  deadline: 5_000_000,
})

const done = (request: number, what: typeof get | typeof put, revision: number): TraceEventData => ({
  kind: 'client-done',
  client: 'c1',
  request,
  status: 'ok',
  what,
  text: '',
  revision,
  value: null,
})

const three = Simulation.create(1, defaultClusterConfig(3))

test('a read must not be older than a response received before it began', () => {
  const stale = events(sent(1, put), done(1, put, 5), sent(2, get), done(2, get, 4))
  expect(linearizabilityChecker.create().observe(stale, three)).toMatchObject([
    { invariant: 'linearizability', at: 3 },
  ])
  const concurrent = events(sent(1, put), sent(2, get), done(1, put, 5), done(2, get, 4))
  expect(linearizabilityChecker.create().observe(concurrent, three)).toEqual([])
})

test('a write’s revision must be higher than every revision returned before it began', () => {
  const twice = events(sent(1, put), done(1, put, 5), sent(2, put), done(2, put, 5))
  expect(linearizabilityChecker.create().observe(twice, three)).toHaveLength(1)
})

test('a cloned checker keeps the highest revision seen', () => {
  const checker = linearizabilityChecker.create()
  const [first, second, third, last] = events(sent(1, put), done(1, put, 5), sent(2, get), done(2, get, 4))
  checker.observe([first!, second!, third!], three)
  expect(checker.clone().observe([last!], three)).toHaveLength(1)
})

test('a revision that decreases or skips is a violation, except across a restart', () => {
  const applied = (index: number, revision: number): TraceEventData => ({
    kind: 'applied',
    member: 'n1',
    index,
    term: 2,
    entry: 'put',
    revision,
  })
  const started: TraceEventData = {
    kind: 'started',
    member: 'n1',
    restart: true,
    term: 2,
    last: { term: 2, index: 9 },
    commit: 9,
    repairs: [],
  }
  const countViolations = (...facts: readonly TraceEventData[]): number =>
    revisionMonotonicityChecker.create().observe(events(...facts), three).length
  expect(countViolations(applied(8, 2), applied(9, 3), started, applied(1, 1))).toBe(0)
  expect(countViolations(applied(8, 3), applied(9, 2))).toBe(1)
  expect(countViolations(applied(8, 3), applied(9, 5))).toBe(1)
  expect(countViolations(applied(8, 3), applied(10, 4))).toBe(1)
})
