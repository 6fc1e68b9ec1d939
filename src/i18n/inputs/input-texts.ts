import type { SimInputKind, SimInputOfKind } from '../../model/input/input.ts'
import type { BrandedCaptionData, RichTextPart } from '../text-part.ts'

type Template<I, T> = (input: BrandedCaptionData<I>) => T

/** The description and caption for one kind of `Input`. */
export interface UserActionTexts<I> {
  /** Past-tense description for the undo line, such as `n2 crashed`. */
  readonly done: Template<I, readonly RichTextPart[]>
  /** Narration caption. Omitted when the input causes a trace event that has its own caption. */
  readonly caption?: Template<I, readonly RichTextPart[]>
}

export type UserActionTextsByKind = { readonly [K in SimInputKind]: UserActionTexts<SimInputOfKind<K>> }
