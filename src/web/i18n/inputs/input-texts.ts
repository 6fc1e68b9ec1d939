import type { SimInputKind, SimInputOfKind } from '../../../model/input/input.ts'
import type { BrandedCaptionData, RichTextPart } from '../text-part.ts'

type Template<I, T> = (input: BrandedCaptionData<I>) => T

/** Labels and caption for one kind of `Input`. */
export interface UserActionTexts<I> {
  /** Short label next to the timeline icon, such as `crash n2`. */
  readonly label: Template<I, string>
  /** Past-tense description for the undo line, such as `n2 crashed`. */
  readonly done: Template<I, readonly RichTextPart[]>
  /** Narration caption. Omitted when the input causes a trace event that has its own caption. */
  readonly caption?: Template<I, readonly RichTextPart[]>
}

export type UserActionTextsByKind = { readonly [K in SimInputKind]: UserActionTexts<SimInputOfKind<K>> }
