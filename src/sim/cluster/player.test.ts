import { describe, expect, it } from 'vitest'
import { snapshotState } from '../../../tests/state-snapshot.ts'
import { Rng } from '../../base/rng.ts'
import { comparePos, endOfInstant, START_POS, type Pos } from '../../model/position.ts'
import { Player } from './player.ts'
import { randomInputs, createRecording } from '../../../tests/support/runs.ts'
import { inputErrorMessage } from '../script/input-error-message.ts'
import { seeds } from '../../../tests/support/seeds.ts'

const expectSameState = (a: Player, b: Player): void => {
  expect(a.sim.hash()).toBe(b.sim.hash())
  expect(snapshotState(a.sim)).toEqual(snapshotState(b.sim))
}

describe('the same recording', () => {
  it('produces the same run twice, and a different seed produces a different run', () => {
    const inputs = randomInputs(1, 5, 6)
    const [one, two, other] = [
      createRecording(inputs),
      createRecording(inputs),
      createRecording(inputs, 5, 2),
    ].map((it) => Player.start(it))
    for (const player of [one, two, other]) player?.runTo(endOfInstant(8_000_000))
    expectSameState(one as Player, two as Player)
    expect(other?.sim.hash()).not.toBe(one?.sim.hash())
  })

  it('produces the same run whether played at once or in increments of any size', () => {
    for (const seed of seeds(8)) {
      const whole = Player.start(createRecording(randomInputs(seed, 5, 5), 5, seed))
      const pieces = Player.start(whole.recording)
      whole.runTo(endOfInstant(6_000_000))
      const rng = Rng.fromSeed(seed)
      for (let at = 0; at < 6_000_000; at += rng.between(1, 700_000)) pieces.runTo({ at, seq: rng.below(3) })
      pieces.runTo(endOfInstant(6_000_000))
      expectSameState(whole, pieces)
    }
  })

  it('continues identically from a clone taken at any point, without affecting the original', () => {
    for (const seed of seeds(6)) {
      const origin = Player.start(createRecording(randomInputs(seed, 5, 5), 5, seed))
      const alone = Player.start(origin.recording)
      origin.runTo(endOfInstant(Rng.fromSeed(seed).below(5_000_000)))
      const copy = origin.clone()
      copy.runTo(endOfInstant(6_000_000))
      origin.runTo(endOfInstant(6_000_000))
      alone.runTo(endOfInstant(6_000_000))
      expectSameState(copy, origin)
      expectSameState(alone, origin)
    }
  })
})

describe('seeking', () => {
  it('backward and forward gives the same state as playing from the start, on random recordings', () => {
    for (const seed of seeds(15)) {
      const rng = Rng.fromSeed(seed)
      const members = 3 + 2 * rng.below(2)
      const player = Player.start(
        createRecording(randomInputs(seed, members, 20), members, seed, { workload: rng.below(4) }),
      )
      const end = (4 + rng.below(18)) * 1_000_000
      player.runTo(endOfInstant(end))
      const back: Pos = { at: rng.below(end), seq: rng.below(3) }
      const forward: Pos = { at: rng.between(back.at, end), seq: rng.below(3) }
      const fresh = Player.start(player.recording)
      for (const pos of [back, forward]) {
        player.seek(pos)
        fresh.runTo(pos)
        expectSameState(player, fresh)
        expect(comparePos(player.sim.pos, pos)).toBeLessThanOrEqual(0)
      }
    }
  })

  it('to the start restores the initial state', () => {
    const player = Player.start(createRecording([]))
    const { sim } = Player.start(createRecording([]))
    player.runTo(endOfInstant(3_000_000))
    player.seek(START_POS)
    expect(snapshotState(player.sim)).toEqual(snapshotState(sim))
    expect(player.sim.pos).toEqual(START_POS)
  })
})

describe('an input', () => {
  it('runs right after the step at its position, as a step of the same instant', () => {
    const plain = Player.start(createRecording([]))
    plain.runTo(endOfInstant(1_500_000))
    const { pos } = plain.sim
    const player = Player.start(createRecording([{ pos, input: { kind: 'crash', member: 'n1' } }]))
    player.runTo(pos)
    expectSameState(player, plain)
    player.runTo({ at: pos.at, seq: pos.seq + 1 })
    expect(player.sim.pos).toEqual({ at: pos.at, seq: pos.seq + 1 })
    expect(player.sim.member('n1').status).toBe('down')
  })

  it('at the end of an instant runs after all its steps, even if the instant has none', () => {
    const player = Player.start(
      createRecording([{ pos: endOfInstant(1_234_567), input: { kind: 'crash', member: 'n1' } }]),
    )
    player.runTo(endOfInstant(1_234_567))
    expect(player.sim.pos).toEqual({ at: 1_234_567, seq: 1 })
    expect(player.inputsDone).toBe(1)
  })

  it('can start a member at time 0, before its scheduled start', () => {
    const player = Player.start(
      createRecording([{ pos: START_POS, input: { kind: 'restart', member: 'n1' } }]),
    )
    player.runTo(endOfInstant(3_000_000))
    expect(player.sim.member('n1').status).toBe('running')
  })

  it('that is invalid becomes a no-op step', () => {
    const at = endOfInstant(1_234_567)
    const player = Player.start(createRecording([{ pos: at, input: { kind: 'restart', member: 'n1' } }]))
    const plain = Player.start(createRecording([]))
    for (const each of [player, plain]) each.runTo(at)
    expect(inputErrorMessage(player.sim, { kind: 'restart', member: 'n1' })).toBe('n1 is already running')
    expect(player.sim.hash()).toBe(plain.sim.hash())
    expect(player.sim.pos.seq).toBe(1)
  })
})

it('a fork shares the common history and matches a fresh run of its own recording', () => {
  const inputs = randomInputs(4, 5, 12, false)
  const player = Player.start(createRecording(inputs))
  player.runTo(endOfInstant(14_000_000))
  const at = endOfInstant(6_000_000)
  const past = inputs.filter(({ pos }) => comparePos(pos, at) <= 0)
  const branch = { ...player.recording, inputs: [...past, { pos: at, input: { kind: 'heal' } as const }] }
  const fork = player.fork(branch, at)
  const fresh = Player.start(branch)
  fresh.runTo(at)
  expectSameState(fork, fresh)
  for (const each of [fork, fresh]) each.runTo(endOfInstant(14_000_000))
  expectSameState(fork, fresh)
})

it('a fork at the current position matches a fresh run and leaves the original unchanged', () => {
  const inputs = randomInputs(4, 5, 12, false)
  const player = Player.start(createRecording(inputs))
  const at = endOfInstant(6_000_000)
  player.runTo(at)
  const before = player.sim.hash()
  const past = inputs.filter(({ pos }) => comparePos(pos, at) <= 0)
  const branch = { ...player.recording, inputs: [...past, { pos: at, input: { kind: 'heal' } as const }] }
  const fork = player.fork(branch, at)
  const fresh = Player.start(branch)
  for (const each of [fork, fresh]) each.runTo(endOfInstant(9_000_000))
  expectSameState(fork, fresh)
  expect(player.sim.hash()).toBe(before)
})
