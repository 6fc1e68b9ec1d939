import { expect, test } from 'vitest'

import { main } from '../../node/cli/main.ts'
import type { Release } from '../../model/releases/releases.ts'
import { swarmRun, type SwarmOutcome } from './swarm-run.ts'
import { metTwoOutcomes } from './two-outcomes.ts'
import { Player } from '../cluster/player.ts'
import { INPUT_KINDS, inputSpec } from '../../model/input/input.ts'
import { endOf } from '../../model/position.ts'
import { seeds } from '../../../tests/support/seeds.ts'

const options = { micros: 6_000_000, config: null, rulesOff: [] }

test('random faults violate no invariant, and every cluster recovers', () => {
  const outcomes: SwarmOutcome[] = []
  for (const seed of seeds(60)) outcomes.push(swarmRun(seed, options))
  expect(
    outcomes.flatMap(({ seed, violations }) =>
      violations.map(({ claim, detail }) => ({ seed, claim, detail })),
    ),
  ).toEqual([])
  expect(outcomes.filter(({ converged }) => !converged).map(({ seed, apart }) => ({ seed, apart }))).toEqual(
    [],
  )
  const kinds = new Set(outcomes.flatMap(({ faults }) => Object.keys(faults)))
  const wanted = INPUT_KINDS.filter((kind) => inputSpec(kind).swarm > 0)
  for (const kind of [...wanted, 'start', 'member-add', 'member-remove', 'member-promote', 'restore-files'])
    expect(kinds).toContain(kind)
})

test('a swarm’s run is a recording: played again it does the same', () => {
  const { recording, events } = swarmRun(11, options)
  const again = swarmRun(11, options)
  expect(again.recording).toEqual(recording)
  const player = Player.start(recording)
  player.runTo({ at: 120_000_000, seq: 0 })
  expect(player.sim.trace.length).toBeGreaterThanOrEqual(events)
  expect(player.inputsDone).toBe(recording.inputs.length)
})

test('whoever lost its disk, or had one that lies, is replaced: no promise breaks, and every cluster heals', () => {
  const micros = 25_000_000
  let replaced = 0
  for (const seed of seeds(6)) {
    const { recording, violations, apart, faults } = swarmRun(seed, { ...options, micros, tamper: true })
    expect([...violations, apart]).toEqual([''])
    replaced += faults['member-add'] ?? 0
    const player = Player.start(recording)
    player.runTo(endOf(micros))
    // The checkers looked on all the time.
    expect(player.sim.tampered).toBe(false)
  }
  expect(replaced).toBeGreaterThan(6)
})

/** Found among 10,000: while the dice fall as they do now, each brings its fault back if it returns. */
test.each([
  [4471, 'a received snapshot overtook an own one in the WAL, and 3.7 could not start'],
  [5306, 'a proposal that was sent twice was done twice'],
  [6939, 'a stop begins a handover, which gives a leader without a majority more time'],
])('seed %i breaks no promise any more: %s', (seed) => {
  const { violations, apart } = swarmRun(seed, { ...options, micros: 60_000_000 })
  expect([...violations, apart]).toEqual([''])
})

test('while members are upgraded one by one, in whatever trouble, no promise breaks, and every cluster heals', () => {
  let mixed = 0
  for (const seed of seeds(12)) {
    const { recording, violations, apart } = swarmRun(seed, { ...options, micros: 15_000_000, upgrade: true })
    expect({ seed, violations, apart }).toEqual({ seed, violations: [], apart: '' })
    if (recording.inputs.some(({ input }) => input.kind === 'restart' && input.release !== undefined)) mixed++
  }
  expect(mixed).toBeGreaterThan(3)
})

test('on an old patch the swarm finds the bugs that it had, on the newest 3.7 none', () => {
  const found = (release: Release, seeds: readonly number[]): readonly string[] =>
    seeds.flatMap((seed) =>
      swarmRun(seed, { micros: 40_000_000, config: null, rulesOff: [], release }).violations.map(
        ({ claim }) => claim,
      ),
    )
  const old = found('3.5.12', [1, 2, 3])
  expect(old).toContain('state-machine-safety')
  expect(found('3.7.4', [1, 2, 3])).toEqual([])
})

test('the newest 3.6 breaks promises only by One transaction, two outcomes', () => {
  const asked = { micros: 10_000_000, config: null, rulesOff: [], release: '3.6.17' } as const
  expect(metTwoOutcomes(swarmRun(1, asked))).toBe(true)
  expect(swarmRun(1, { ...asked, sparesTwoOutcomes: true })).toMatchObject({ violations: [], apart: '' })
})

test.each(['3.5', '3.6', '3.7'])(
  'a minute of random faults on the newest %s finds nothing new',
  async (release) => {
    const range = `${seeds(1)[0]}..${seeds(1).at(-1)}`
    let output = ''
    const print = (text: string): void => void (output += text)
    await main(['swarm', '--seeds', range, '--release', release, '--json'], { out: print, err: () => {} })
    // Only 3.7 is free of etcd's issue 18667. Seeds that hit it are listed and replayed without that transaction.
    const known = release === '3.7' ? { twoOutcomes: [] } : {}
    expect(JSON.parse(output)).toMatchObject({ violations: [], unconverged: [], ...known })
  },
)

const ONCE_WRONG = [
  // a write is torn while the log is cut
  [4688, '3.7.4'],
  // a backup of a joint configuration is restored
  [4490, '3.6.17'],
  // a learner is left behind by a restore
  [958, '3.5.37'],
] as const

test.each(ONCE_WRONG)('seed %i on %s, where the simulation itself was wrong, is clean', (seed, release) => {
  const asked = {
    micros: 60_000_000,
    config: null,
    rulesOff: [],
    release,
    sparesTwoOutcomes: release !== '3.7.4',
  }
  expect(swarmRun(seed, asked)).toMatchObject({ violations: [], apart: '' })
})
