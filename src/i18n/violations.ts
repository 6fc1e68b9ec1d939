/** Every text of a violation names the damage first. The invariant follows as a demand, which cannot be read as a fact. */
import type { InvariantName } from '../model/invariants.ts'

interface InvariantText {
  readonly name: string
  /** What must hold, as a clause. */
  readonly demand: string
  /** The damage in a few words, for a place that has no room for its values. */
  readonly harm: string
}

export type InvariantTexts = Readonly<Record<InvariantName, InvariantText>>
