import { describe, expect, it } from 'vitest'
import type { TraceEvent, TraceEventData } from '../../../model/events/trace.ts'
import {
  createTestCluster,
  traceEventsOfKind,
  followerNames,
  feedEventsToChecker,
  leaderOf,
  putAndWait,
  randomFaultsAndRequests,
  runSimFor,
  runSimUntil,
  runUntilLeader,
  runWithCheckers,
} from '../../../../tests/support/runs.ts'
import type { Simulation } from '../simulation.ts'
import { durabilityChecker } from './durability.ts'
import { electionSafetyChecker } from './election-safety.ts'
import { INVARIANT_CHECKERS } from './index.ts'
import { leaderAppendOnlyChecker } from './leader-append-only.ts'
import { leaderCompletenessChecker } from './leader-completeness.ts'
import { logMatchingChecker } from './log-matching.ts'
import { stateMachineSafetyChecker } from './state-machine-safety.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'
import { INVARIANT_NAMES } from '../../../model/invariants.ts'

/** Builds synthetic trace events, one per step. */
const events = (...facts: readonly TraceEventData[]): TraceEvent[] =>
  facts.map((fact, id) => ({ id, at: id, seq: 1, cause: -1, ...fact }))

const wins = (member: string, term: number): TraceEventData => ({
  kind: 'role',
  member,
  from: 'candidate',
  to: 'leader',
  term,
  lead: member,
  why: 'election-won',
})

function clusterWithLeader(members = 3): Simulation {
  const sim = createTestCluster(members)
  runUntilLeader(sim)
  runSimFor(sim, 1)
  return sim
}

it('no checker reports a violation on random runs with all rules enabled', () => {
  for (const seed of fuzzSeeds(6)) {
    const sim = createTestCluster(seed % 2 === 0 ? 3 : 5, seed, { workload: 4 })
    const found = runWithCheckers(sim, 14_000_000, randomFaultsAndRequests(seed, sim.members.length, 10))
    expect(found).toEqual([])
  }
})

it('members converge after all faults are healed, on random runs', () => {
  for (let seed = 21; seed <= 28; seed++) {
    const sim = createTestCluster(5, seed, { workload: 4 })
    runWithCheckers(sim, 9_000_000, randomFaultsAndRequests(seed, 5, 8))
    runSimFor(sim, 8)
    const { applied, kv } = leaderOf(sim).server ?? {}
    expect(applied).toBeGreaterThan(12)
    const revisions = sim.members.map(({ server }) => server?.kv.rev)
    expect(Math.max(...revisions.map((rev) => (kv?.rev ?? 0) - (rev ?? 0)))).toBeLessThanOrEqual(1)
  }
})

it('every invariant that the page lists has one checker', () => {
  expect(INVARIANT_CHECKERS.map(({ name }) => name)).toEqual(INVARIANT_NAMES)
})

describe('each checker detects a violation of its invariant', () => {
  it('election safety: two leaders in a term', () => {
    expect(
      feedEventsToChecker(
        electionSafetyChecker.create(),
        clusterWithLeader(),
        events(wins('n1', 3), wins('n1', 3), wins('n2', 4)),
      ),
    ).toEqual([])
    expect(
      feedEventsToChecker(
        electionSafetyChecker.create(),
        clusterWithLeader(),
        events(wins('n1', 3), wins('n2', 3)),
      ),
    ).toEqual(['n1 and n2 were both elected in term 3.'])
  })

  it('leader append-only: a leader truncates its own log', () => {
    const truncation: TraceEventData = {
      kind: 'truncated',
      member: 'n1',
      from: 4,
      last: 5,
      oldTerm: 2,
      newTerm: 3,
      entries: [],
    }
    expect(
      feedEventsToChecker(
        leaderAppendOnlyChecker.create(),
        clusterWithLeader(),
        events(truncation, wins('n1', 3)),
      ),
    ).toEqual([])
    expect(
      feedEventsToChecker(
        leaderAppendOnlyChecker.create(),
        clusterWithLeader(),
        events(wins('n1', 3), truncation),
      ),
    ).toHaveLength(1)
  })

  it('log matching: two logs share an entry but differ before it', () => {
    const sim = clusterWithLeader()
    const checker = logMatchingChecker.create()
    expect(feedEventsToChecker(checker, sim, events({ kind: 'synced', member: 'n1', durable: 8 }))).toEqual(
      [],
    )
    const { storage } = sim.member('n2').server?.node ?? { storage: null }
    const entries = storage?.entries(7, 9, Infinity) ?? []
    if (typeof entries === 'string') throw new Error(entries)
    storage?.append(
      entries.map((entry) => (entry.index === 7 ? { ...entry, data: Uint8Array.of(1) } : entry)),
    )
    expect(
      feedEventsToChecker(checker, sim, events({ kind: 'synced', member: 'n2', durable: 8 })),
    ).toHaveLength(1)
  })

  it('leader completeness: a leader lacks a committed entry', () => {
    const sim = clusterWithLeader()
    const { name } = leaderOf(sim)
    const other = name === 'n1' ? 'n2' : 'n1'
    sim.apply({ kind: 'pause', member: other })
    putAndWait(sim, name, 'a', '1')
    const checker = leaderCompletenessChecker.create()
    expect(feedEventsToChecker(checker, sim, traceEventsOfKind(sim, 'committed'))).toEqual([])
    expect(feedEventsToChecker(checker, sim, events(wins(other, 3)))).toEqual([
      `${other} leads term 3 without entry 9, which was committed.`,
    ])
  })

  it('state-machine safety: two entries applied at one index', () => {
    const applied = (member: string, term: number): TraceEventData => ({
      kind: 'applied',
      member,
      index: 9,
      term,
      entry: 'put',
      revision: 2,
    })
    expect(
      feedEventsToChecker(
        stateMachineSafetyChecker.create(),
        clusterWithLeader(),
        events(applied('n1', 2), applied('n2', 2)),
      ),
    ).toEqual([])
    expect(
      feedEventsToChecker(
        stateMachineSafetyChecker.create(),
        clusterWithLeader(),
        events(applied('n1', 2), applied('n2', 3)),
      ),
    ).toHaveLength(1)
  })

  it('durability: a write is acknowledged before a quorum has fsynced it', () => {
    const sim = createTestCluster(3, 1, { rulesOff: ['fsync-before-answer'] })
    runUntilLeader(sim)
    runSimFor(sim, 4)
    for (const member of followerNames(sim)) sim.apply({ kind: 'slow-disk', member, micros: 300_000 })
    const { name } = leaderOf(sim)
    const checker = durabilityChecker.create()
    expect(putAndWait(sim, name, 'a', '1').status).toBe('ok')
    expect(feedEventsToChecker(checker, sim, sim.trace.since(0))).toHaveLength(1)
  })

  it('election safety: a member that does not persist its vote votes twice', () => {
    const violations = (rulesOff: readonly 'persist-vote'[]): readonly string[] => {
      const sim = createTestCluster(3, 1, { rulesOff })
      runSimFor(sim, 0.1)
      sim.apply({ kind: 'cut', from: 'n1', to: 'n2' })
      sim.apply({ kind: 'campaign', member: 'n1' })
      runSimUntil(sim, () =>
        traceEventsOfKind(sim, 'sent').some(({ type, from }) => type === 'MsgVoteResp' && from === 'n3'),
      )
      sim.apply({ kind: 'crash', member: 'n3' })
      sim.apply({ kind: 'restart', member: 'n3' })
      sim.apply({ kind: 'cut', from: 'n1', to: 'n3' })
      sim.apply({ kind: 'campaign', member: 'n2' })
      runSimFor(sim, 0.5)
      return feedEventsToChecker(electionSafetyChecker.create(), sim, sim.trace.since(0))
    }
    expect(violations([])).toEqual([])
    expect(violations(['persist-vote'])).toEqual(['n1 and n2 were both elected in term 2.'])
  })
})
