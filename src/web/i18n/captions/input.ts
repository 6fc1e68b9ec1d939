import type { Lang } from '../../../base/lang.ts'
import type { Input } from '../../../model/input/input.ts'
import { asCaptionData, type RichTextPart } from '../text-part.ts'
import type { UserActionTexts } from '../inputs/input-texts.ts'
import { getLanguagePack } from '../translator.ts'
import { TIMELINE_ACTION_ICONS } from './input-icons.ts'

/** Describes a completed user action for the undo line, such as `n2 crashed`. */
export function formatCompletedUserAction(input: Input, lang: Lang): readonly RichTextPart[] {
  return textsForInput(input, lang).done(asCaptionData(input))
}

/** Returns the short timeline label of a user action, such as `crash n2`. */
export function userActionTimelineLabel(input: Input, lang: Lang): string {
  return textsForInput(input, lang).label(asCaptionData(input))
}

/** Returns the caption of a user action, or null if its effect has a trace event with its own caption. */
export function formatUserActionCaption(input: Input, lang: Lang): readonly RichTextPart[] | null {
  return textsForInput(input, lang).caption?.(asCaptionData(input)) ?? null
}

/** Returns the timeline icon of a user action, as an SVG path centered on the origin. */
export function userActionIconPath({ kind }: Input): string {
  return TIMELINE_ACTION_ICONS[kind]
}

function textsForInput({ kind }: Input, lang: Lang): UserActionTexts<Input> {
  return getLanguagePack(lang).inputs[kind] as unknown as UserActionTexts<Input>
}
