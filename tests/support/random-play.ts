/** Random free play on the playground's cluster, for what-ifs that should make no difference. */
import { Rng } from '../../src/base/rng.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'

/**
 * Returns a run of five members in which at most one is ever out of service. As at the Auto speed, many actions come in the middle
 * of an election or a request, or just after one.
 */
export function randomPlay(seed: number, count = 8): Recording {
  const rng = Rng.fromSeed(seed).fork('play')
  const start = { ...DEFAULT_RECORDING, seed }
  const player = RecordingPlayer.start(start)
  player.runTo(PLAYGROUND_START_POS)
  const { sim } = player
  const inputs = [...start.inputs]
  const runFor = (micros: number, isDone = (): boolean => false): void => {
    const { at } = posAtEndOfInstant(sim.pos.at + micros)
    while (!isDone() && (sim.nextAt() ?? Infinity) <= at) sim.step()
    if (!isDone()) sim.advanceTo(at)
  }
  let repair: Input | null = null
  const chooseAction = (): Input => {
    const running = sim.members.flatMap(({ name, status }) => (status === 'running' ? name : []))
    const member = (rng.chance(2, 3) ? sim.leader()?.name : undefined) ?? rng.pick(running)
    if (rng.chance(1, 2)) {
      const request = rng.chance(2, 3)
        ? ({ verb: 'put', key: 'k', value: String(inputs.length) } as const)
        : ({ verb: 'get', key: 'k', serializable: false } as const)
      return { kind: 'client', client: 'you', request, to: [member] }
    }
    const due = repair
    repair = null
    if (due !== null) return due
    const [fault, undo] = rng.pick<readonly [Input, Input]>([
      [
        { kind: 'crash', member },
        { kind: 'restart', member },
      ],
      [
        { kind: 'pause', member },
        { kind: 'resume', member },
      ],
      [
        { kind: 'partition', groups: [[member], running.filter((name) => name !== member)] },
        { kind: 'heal' },
      ],
    ])
    repair = undo
    return fault
  }
  for (let i = 0; i < count; i++) {
    const input = chooseAction()
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
    const leader = sim.leader()
    if (rng.chance(1, 3)) runFor(2_500_000, () => ![null, leader].includes(sim.leader()))
    runFor(rng.between(1, rng.pick([60_000, 60_000, 1_500_000, 3_000_000])))
  }
  return { ...start, inputs }
}
