import { isKeyRequest } from '../../../src/model/input/client-request.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import type { RecordedInput } from '../../../src/model/recording/recording.ts'
import type { Simulation } from '../../../src/sim/cluster/simulation.ts'
import type { FuzzAttackStep } from './attacks.ts'

/** Steps a simulation under the checkers, counting and recording the inputs applied to it. */
export class FuzzDriver {
  readonly sim: Simulation
  /** Called after each step and each input. */
  private readonly observe: (sim: Simulation) => void
  readonly inputs: RecordedInput[] = []
  readonly faults: Record<string, number> = {}

  constructor(sim: Simulation, observe: (sim: Simulation) => void) {
    this.sim = sim
    this.observe = observe
  }

  runTo(at: SimMicros): void {
    const { sim, observe } = this
    for (let next = sim.nextAt(); next !== null && next <= at; next = sim.nextAt()) {
      sim.step()
      observe(sim)
    }
    sim.advanceTo(at)
  }

  /** Makes an attack's moves in order, and gives up if one times out. */
  runMoves(moves: readonly FuzzAttackStep[]): void {
    const { sim, observe } = this
    for (const { isReady, timeout, input } of moves) {
      const giveUpAt = sim.pos.at + timeout
      while (!isReady(sim)) {
        const next = sim.nextAt()
        if (next === null || next > giveUpAt) return
        sim.step()
        observe(sim)
      }
      this.apply(input)
    }
  }

  apply(input: Input): void {
    if (this.sim.validate(input) !== null) return
    this.inputs.push({ pos: this.sim.pos, input })
    const act = input.kind === 'client' ? input.request.verb : input.kind
    if (input.kind !== 'client' || !(isKeyRequest(input.request) || act === 'txn'))
      this.faults[act] = (this.faults[act] ?? 0) + 1
    this.sim.apply(input)
    this.observe(this.sim)
  }
}
