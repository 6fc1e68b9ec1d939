import type { InputKind, InputOf } from '../../../model/input/input.ts'
import type { CaptionData, TextPart } from '../text-part.ts'

interface Localized<I, T> {
  en(input: CaptionData<I>): T
  zh(input: CaptionData<I>): T
}

/** Icon, labels and caption for one kind of `Input`. */
export interface InputTexts<I> {
  /** Timeline icon: an SVG path within six units of the origin. */
  readonly icon: string
  /** Short label next to the timeline icon, such as `crash n2`. */
  readonly label: Localized<I, string>
  /** Past-tense description for the undo line, such as `n2 crashed`. */
  readonly done: Localized<I, readonly TextPart[]>
  /** Narration caption. Omitted when the input causes a trace event that has its own caption. */
  readonly caption?: Localized<I, readonly TextPart[]>
}

export type InputTextsByKind = { readonly [K in InputKind]: InputTexts<InputOf<K>> }
