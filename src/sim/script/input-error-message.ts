import type { Input } from '../../model/input/input.ts'
import { formatUserError } from '../../model/recording/user-error-text.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Returns the English error message for an input that cannot be applied now, or null if it is valid. */
export function inputErrorMessage(sim: Simulation, input: Input): string | null {
  const error = sim.validate(input)
  return error === null ? null : formatUserError(error)
}
