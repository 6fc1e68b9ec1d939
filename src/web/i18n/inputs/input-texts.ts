import type { InputKind, InputOf } from '../../../model/input/input.ts'
import type { CaptionData, TextPart } from '../text-part.ts'

type Template<I, T> = (input: CaptionData<I>) => T

/** Labels and caption for one kind of `Input`. */
export interface InputTexts<I> {
  /** Short label next to the timeline icon, such as `crash n2`. */
  readonly label: Template<I, string>
  /** Past-tense description for the undo line, such as `n2 crashed`. */
  readonly done: Template<I, readonly TextPart[]>
  /** Narration caption. Omitted when the input causes a trace event that has its own caption. */
  readonly caption?: Template<I, readonly TextPart[]>
}

export type InputTextsByKind = { readonly [K in InputKind]: InputTexts<InputOf<K>> }
