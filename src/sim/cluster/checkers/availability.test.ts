import { describe, expect, it } from 'vitest'
import type { ClusterConfig, SafetyRule } from '../../../model/recording/config.ts'
import type { MembershipRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import {
  createTestCluster,
  followerNames,
  leaderOf,
  runSimFor,
  runUntilLeader,
  runWithCheckers,
} from '../../../../tests/support/runs.ts'
import type { Simulation } from '../simulation.ts'

/** Availability invariants: each test disables the rule that upholds one and expects the checker to report it. */

const SECOND = 1_000_000

/**
 * Applies inputs to a settled cluster at the given offsets in seconds. Returns the names of the violated invariants.
 */
function violatedInvariants(
  changes: Partial<ClusterConfig>,
  inputs: (sim: Simulation) => readonly (readonly [number, Input])[],
  members = 3,
): readonly string[] {
  const sim = createTestCluster(members, 1, changes)
  runUntilLeader(sim)
  runSimFor(sim, 6)
  const start = sim.pos.at
  const recorded = inputs(sim).map(([seconds, input]): RecordedInput => ({
    pos: posAtEndOfInstant(start + seconds * SECOND),
    input,
  }))
  return runWithCheckers(sim, start + 14 * SECOND, recorded).map(({ invariant }) => invariant)
}

const without = (rule: SafetyRule): Partial<ClusterConfig> => ({ rulesOff: [rule] })
const isolate = (sim: Simulation, ...names: readonly Name[]): Input => ({
  kind: 'partition',
  groups: [names, sim.members.map(({ name }) => name).filter((name) => !names.includes(name))],
})
const clientInput = (to: Name, request: MembershipRequest): Input => ({
  kind: 'client',
  client: 'c1',
  request,
  to: [to],
})
const restartWithout = (member: Name, flag: string) =>
  [
    [0, { kind: 'crash', member }],
    [0.1, { kind: 'restart', member, flags: { [flag]: 'false' } }],
  ] as const
const ADD = { verb: 'member-add', name: 'n9', peerURLs: ['http://10.0.0.9:2380'], learner: false } as const

describe('check-quorum', () => {
  const cutOff = (sim: Simulation) => [[0, isolate(sim, leaderOf(sim).name)]] as const

  it('an isolated leader steps down; without the rule it stays leader', () => {
    expect(violatedInvariants({}, cutOff)).toEqual([])
    expect(violatedInvariants(without('check-quorum'), cutOff)).toContain('check-quorum')
  })

  it('is not checked when CheckQuorum is disabled', () => {
    expect(violatedInvariants({ checkQuorum: false }, cutOff)).toEqual([])
  })

  it('allows for ticks that a leader lost to a slow disk (fuzz seeds 134 and 307)', () => {
    expect(
      violatedInvariants({ workload: 20 }, (sim) => {
        const { name } = leaderOf(sim)
        return [
          [0, { kind: 'slow-disk', member: name, micros: 400_000 }],
          [0.4, isolate(sim, name)],
          [2.9, { kind: 'slow-disk', member: name, micros: 2000 }],
        ]
      }),
    ).toEqual([])
  })

  it('one silent follower, a pause, a slow disk and a failed transfer are not violations', () => {
    expect(
      violatedInvariants({}, (sim) => {
        const [first = '', second = ''] = followerNames(sim)
        const { name } = leaderOf(sim)
        return [
          [0, isolate(sim, first)],
          [3, { kind: 'transfer', member: first }],
          [5, { kind: 'heal' }],
          [6, { kind: 'pause', member: name }],
          [10, { kind: 'resume', member: name }],
          [11, { kind: 'slow-disk', member: second, micros: 900_000 }],
        ]
      }),
    ).toEqual([])
  })
})

describe('pre-vote', () => {
  const leaves = (sim: Simulation) =>
    [
      [0, isolate(sim, followerNames(sim)[0] ?? '')],
      [8, { kind: 'heal' }],
    ] as const

  it('an isolated member keeps its term; without the rule it raises it while the others have a leader', () => {
    expect(violatedInvariants({ preVote: true }, leaves)).toEqual([])
    expect(violatedInvariants({ preVote: true, ...without('pre-vote') }, leaves)).toContain('pre-vote')
  })

  it('is not checked when PreVote is disabled', () => {
    expect(violatedInvariants({ preVote: false }, leaves)).toEqual([])
  })

  it('is still checked when another member runs with --pre-vote=false', () => {
    const inputs = (sim: Simulation) => {
      const [cutOff = '', other = ''] = followerNames(sim)
      return [...restartWithout(other, 'pre-vote'), [5, isolate(sim, cutOff)]] as const
    }
    expect(violatedInvariants({}, inputs)).toEqual([])
    expect(violatedInvariants(without('pre-vote'), inputs)).toContain('pre-vote')
  })

  it('an election after the leader is removed is not a violation (fuzz seeds 994 and 2936)', () => {
    for (const members of [3, 4, 5]) {
      const removed = violatedInvariants(
        { preVote: true },
        (sim) => {
          const { name, id } = leaderOf(sim)
          return [[0, clientInput(name, { verb: 'member-remove', id })]] as const
        },
        members,
      )
      expect(removed).toEqual([])
    }
  })

  it('a leadership transfer and an election that a majority supports are not violations', () => {
    expect(
      violatedInvariants({ preVote: true }, (sim) => [
        [0, { kind: 'transfer', member: followerNames(sim)[0] ?? '' }],
        [4, { kind: 'crash', member: followerNames(sim)[0] ?? '' }],
      ]),
    ).toEqual([])
  })
})

describe('strict reconfiguration check', () => {
  const addToTwoOfThree = (sim: Simulation) =>
    [
      [0, { kind: 'crash', member: followerNames(sim)[0] ?? '' }],
      [1, clientInput(leaderOf(sim).name, ADD)],
    ] as const

  it('rejects adding a voter while one of three is down; without the rule the quorum is lost', () => {
    expect(violatedInvariants({}, addToTwoOfThree)).toEqual([])
    expect(violatedInvariants(without('strict-reconfig-check'), addToTwoOfThree)).toContain(
      'strict-reconfig-check',
    )
  })

  it('rejects removing a healthy voter while one of three is down; without the rule the quorum is lost', () => {
    const remove = (sim: Simulation) => {
      const [dead = '', alive = ''] = followerNames(sim)
      const id = sim.member(alive).id
      return [
        [0, { kind: 'crash', member: dead }],
        [1, clientInput(leaderOf(sim).name, { verb: 'member-remove', id })],
      ] as const
    }
    expect(violatedInvariants({}, remove)).toEqual([])
    expect(violatedInvariants(without('strict-reconfig-check'), remove)).toContain('strict-reconfig-check')
  })

  it('is not checked when disabled, and a single voter may add a second one', () => {
    expect(violatedInvariants({ strictReconfigCheck: false }, addToTwoOfThree)).toEqual([])
    expect(violatedInvariants({}, (sim) => [[0, clientInput(leaderOf(sim).name, ADD)]], 1)).toEqual([])
  })

  it('is still checked when another member runs with --strict-reconfig-check=false', () => {
    const inputs = (sim: Simulation) => {
      const [dead = '', other = ''] = followerNames(sim)
      return [
        ...restartWithout(other, 'strict-reconfig-check'),
        [7, { kind: 'crash', member: dead }],
        [8, clientInput(leaderOf(sim).name, ADD)],
      ] as const
    }
    expect(violatedInvariants({}, inputs)).toEqual([])
    expect(violatedInvariants(without('strict-reconfig-check'), inputs)).toContain('strict-reconfig-check')
  })

  it('allows removing a member that is down', () => {
    expect(
      violatedInvariants({}, (sim) => {
        const [dead = ''] = followerNames(sim)
        const { id } = sim.member(dead)
        return [
          [0, { kind: 'crash', member: dead }],
          [1, clientInput(leaderOf(sim).name, { verb: 'member-remove', id })],
        ]
      }),
    ).toEqual([])
  })
})
