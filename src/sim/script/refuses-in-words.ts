import type { Input } from '../../model/input/input.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Why an Input makes no sense now, in one English sentence; null when it does. */
export function refusesInWords(sim: Simulation, input: Input): string | null {
  const refusal = sim.refuses(input)
  return refusal === null ? null : refusalText(refusal)
}
