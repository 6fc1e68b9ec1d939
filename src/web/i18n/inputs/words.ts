import type { InputKind, InputOf } from '../../../model/input/input.ts'
import type { Carried, Part } from '../part.ts'

interface InBoth<I, T> {
  en(input: Carried<I>): T
  zh(input: Carried<I>): T
}

/** How the page speaks of one kind of Input. */
export interface InputWords<I> {
  /** Its sign on the tape: an SVG path around 0,0, six units each way. */
  readonly sign: string
  /** Beside the sign, as short as can be: `crash n2`. */
  readonly mark: InBoth<I, string>
  /** What was done, for the undo line: `n2 crashed`. */
  readonly done: InBoth<I, readonly Part[]>
  /** A sentence for the narration; absent when an event of its own tells what came of it. */
  readonly told?: InBoth<I, readonly Part[]>
}

export type AllInputWords = { readonly [K in InputKind]: InputWords<InputOf<K>> }
