import type { Lang } from '../../base/lang.ts'
import type { Input } from '../../model/input/input.ts'
import { asCaptionData, type RichTextPart } from '../text-part.ts'
import type { UserActionTexts } from '../inputs/input-texts.ts'
import { getLanguagePack } from '../translator.ts'

/** Describes a completed user action for the undo line, such as `n2 crashed`. */
export function formatCompletedUserAction(input: Input, lang: Lang): readonly RichTextPart[] {
  return textsForInput(input, lang).done(asCaptionData(input))
}

/** Returns the caption of a user action, or null if its effect has a trace event with its own caption. */
export function formatUserActionCaption(input: Input, lang: Lang): readonly RichTextPart[] | null {
  return textsForInput(input, lang).caption?.(asCaptionData(input)) ?? null
}

function textsForInput({ kind }: Input, lang: Lang): UserActionTexts<Input> {
  return getLanguagePack(lang).inputs[kind] as unknown as UserActionTexts<Input>
}
