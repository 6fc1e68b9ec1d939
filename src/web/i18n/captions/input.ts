import type { Lang } from '../../../base/lang.ts'
import type { Input } from '../../../model/input/input.ts'
import { asCaptionData, type TextPart } from '../text-part.ts'
import type { InputTexts } from '../inputs/input-texts.ts'
import { getLanguage } from '../translator.ts'
import { INPUT_ICONS } from './input-icons.ts'

/** Describes a completed user action for the undo line, such as `n2 crashed`. */
export function formatCompletedInput(input: Input, lang: Lang): readonly TextPart[] {
  return textsForInput(input, lang).done(asCaptionData(input))
}

/** Returns the short timeline label of a user action, such as `crash n2`. */
export function inputTimelineLabel(input: Input, lang: Lang): string {
  return textsForInput(input, lang).label(asCaptionData(input))
}

/** Returns the caption of a user action, or null if its effect has a trace event with its own caption. */
export function formatInputCaption(input: Input, lang: Lang): readonly TextPart[] | null {
  return textsForInput(input, lang).caption?.(asCaptionData(input)) ?? null
}

/** Returns the timeline icon of a user action, as an SVG path centered on the origin. */
export function inputIconPath({ kind }: Input): string {
  return INPUT_ICONS[kind]
}

function textsForInput({ kind }: Input, lang: Lang): InputTexts<Input> {
  return getLanguage(lang).inputs[kind] as unknown as InputTexts<Input>
}
