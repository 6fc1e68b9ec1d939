import { describe, expect, it } from 'vitest'
import { deepSnapshotObject } from '../support/state-snapshot.ts'
import { Rng } from '../../src/base/rng.ts'
import { comparePos, posAtEndOfInstant, START_POS, type Pos } from '../../src/model/position.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { randomFaultsAndRequests, createTestRecording } from '../support/runs.ts'
import { inputErrorMessage } from '../../src/sim/script/lab-runner.ts'
import { fuzzSeeds } from '../support/seeds.ts'

const expectSameState = (a: RecordingPlayer, b: RecordingPlayer): void => {
  expect(a.sim.hash()).toBe(b.sim.hash())
  expect(deepSnapshotObject(a.sim)).toEqual(deepSnapshotObject(b.sim))
}

describe('the same recording', () => {
  it('produces the same run twice, and a different seed produces a different run', () => {
    const inputs = randomFaultsAndRequests(1, 5, 6)
    const [one, two, other] = [
      createTestRecording(inputs),
      createTestRecording(inputs),
      createTestRecording(inputs, 5, 2),
    ].map((it) => RecordingPlayer.start(it))
    for (const player of [one, two, other]) player?.runTo(posAtEndOfInstant(8_000_000))
    expectSameState(one as RecordingPlayer, two as RecordingPlayer)
    expect(other?.sim.hash()).not.toBe(one?.sim.hash())
  })

  it('produces the same run whether played at once or in increments of any size', () => {
    for (const seed of fuzzSeeds(8)) {
      const whole = RecordingPlayer.start(createTestRecording(randomFaultsAndRequests(seed, 5, 5), 5, seed))
      const pieces = RecordingPlayer.start(whole.recording)
      whole.runTo(posAtEndOfInstant(6_000_000))
      const rng = Rng.fromSeed(seed)
      for (let at = 0; at < 6_000_000; at += rng.between(1, 700_000)) pieces.runTo({ at, seq: rng.below(3) })
      pieces.runTo(posAtEndOfInstant(6_000_000))
      expectSameState(whole, pieces)
    }
  })

  it('continues identically from a clone taken at any point, without affecting the original', () => {
    for (const seed of fuzzSeeds(6)) {
      const origin = RecordingPlayer.start(createTestRecording(randomFaultsAndRequests(seed, 5, 5), 5, seed))
      const alone = RecordingPlayer.start(origin.recording)
      origin.runTo(posAtEndOfInstant(Rng.fromSeed(seed).below(5_000_000)))
      const copy = origin.clone()
      copy.runTo(posAtEndOfInstant(6_000_000))
      origin.runTo(posAtEndOfInstant(6_000_000))
      alone.runTo(posAtEndOfInstant(6_000_000))
      expectSameState(copy, origin)
      expectSameState(alone, origin)
    }
  })
})

describe('seeking', () => {
  it('backward and forward gives the same state as playing from the start, on random recordings', () => {
    for (const seed of fuzzSeeds(15)) {
      const rng = Rng.fromSeed(seed)
      const members = 3 + 2 * rng.below(2)
      const player = RecordingPlayer.start(
        createTestRecording(randomFaultsAndRequests(seed, members, 20), members, seed, {
          workload: rng.below(4),
        }),
      )
      const end = (4 + rng.below(18)) * 1_000_000
      player.runTo(posAtEndOfInstant(end))
      const back: Pos = { at: rng.below(end), seq: rng.below(3) }
      const forward: Pos = { at: rng.between(back.at, end), seq: rng.below(3) }
      const fresh = RecordingPlayer.start(player.recording)
      for (const pos of [back, forward]) {
        player.seek(pos)
        fresh.runTo(pos)
        expectSameState(player, fresh)
        expect(comparePos(player.sim.pos, pos)).toBeLessThanOrEqual(0)
      }
    }
  })

  it('to the start restores the initial state', () => {
    const player = RecordingPlayer.start(createTestRecording([]))
    const { sim } = RecordingPlayer.start(createTestRecording([]))
    player.runTo(posAtEndOfInstant(3_000_000))
    player.seek(START_POS)
    expect(deepSnapshotObject(player.sim)).toEqual(deepSnapshotObject(sim))
    expect(player.sim.pos).toEqual(START_POS)
  })
})

describe('an input', () => {
  it('runs right after the step at its position, as a step of the same instant', () => {
    const plain = RecordingPlayer.start(createTestRecording([]))
    plain.runTo(posAtEndOfInstant(1_500_000))
    const { pos } = plain.sim
    const player = RecordingPlayer.start(
      createTestRecording([{ pos, input: { kind: 'crash', member: 'n1' } }]),
    )
    player.runTo(pos)
    expectSameState(player, plain)
    player.runTo({ at: pos.at, seq: pos.seq + 1 })
    expect(player.sim.pos).toEqual({ at: pos.at, seq: pos.seq + 1 })
    expect(player.sim.member('n1').status).toBe('down')
  })

  it('at the end of an instant runs after all its steps, even if the instant has none', () => {
    const player = RecordingPlayer.start(
      createTestRecording([{ pos: posAtEndOfInstant(1_234_567), input: { kind: 'crash', member: 'n1' } }]),
    )
    player.runTo(posAtEndOfInstant(1_234_567))
    expect(player.sim.pos).toEqual({ at: 1_234_567, seq: 1 })
    expect(player.inputsDone).toBe(1)
  })

  it('can start a member at time 0, before its scheduled start', () => {
    const player = RecordingPlayer.start(
      createTestRecording([{ pos: START_POS, input: { kind: 'restart', member: 'n1' } }]),
    )
    player.runTo(posAtEndOfInstant(3_000_000))
    expect(player.sim.member('n1').status).toBe('running')
  })

  it('that is invalid becomes a no-op step', () => {
    const at = posAtEndOfInstant(1_234_567)
    const player = RecordingPlayer.start(
      createTestRecording([{ pos: at, input: { kind: 'restart', member: 'n1' } }]),
    )
    const plain = RecordingPlayer.start(createTestRecording([]))
    for (const each of [player, plain]) each.runTo(at)
    expect(inputErrorMessage(player.sim, { kind: 'restart', member: 'n1' })).toBe('n1 is already running')
    expect(player.sim.hash()).toBe(plain.sim.hash())
    expect(player.sim.pos.seq).toBe(1)
  })
})

it('a fork shares the common history and matches a fresh run of its own recording', () => {
  const inputs = randomFaultsAndRequests(4, 5, 12, false)
  const player = RecordingPlayer.start(createTestRecording(inputs))
  player.runTo(posAtEndOfInstant(14_000_000))
  const at = posAtEndOfInstant(6_000_000)
  const past = inputs.filter(({ pos }) => comparePos(pos, at) <= 0)
  const branch = { ...player.recording, inputs: [...past, { pos: at, input: { kind: 'heal' } as const }] }
  const fork = player.fork(branch, at)
  const fresh = RecordingPlayer.start(branch)
  fresh.runTo(at)
  expectSameState(fork, fresh)
  for (const each of [fork, fresh]) each.runTo(posAtEndOfInstant(14_000_000))
  expectSameState(fork, fresh)
})

it('a fork at the current position matches a fresh run and leaves the original unchanged', () => {
  const inputs = randomFaultsAndRequests(4, 5, 12, false)
  const player = RecordingPlayer.start(createTestRecording(inputs))
  const at = posAtEndOfInstant(6_000_000)
  player.runTo(at)
  const before = player.sim.hash()
  const past = inputs.filter(({ pos }) => comparePos(pos, at) <= 0)
  const branch = { ...player.recording, inputs: [...past, { pos: at, input: { kind: 'heal' } as const }] }
  const fork = player.fork(branch, at)
  const fresh = RecordingPlayer.start(branch)
  for (const each of [fork, fresh]) each.runTo(posAtEndOfInstant(9_000_000))
  expectSameState(fork, fresh)
  expect(player.sim.hash()).toBe(before)
})
