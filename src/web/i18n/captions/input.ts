import type { Lang } from '../../../base/lang.ts'
import type { Input } from '../../../model/input/input.ts'
import { asCaptionData, type TextPart, type EventCaptionTemplate } from '../text-part.ts'
import { clientInputTexts } from '../inputs/client.ts'
import { diskInputTexts } from '../inputs/disk.ts'
import { networkInputTexts } from '../inputs/network.ts'
import { processInputTexts } from '../inputs/process.ts'
import { raftInputTexts } from '../inputs/raft.ts'
import type { InputTextsByKind, InputTexts } from '../inputs/input-texts.ts'

const INPUT_TEXTS: InputTextsByKind = {
  ...processInputTexts,
  ...raftInputTexts,
  ...networkInputTexts,
  ...diskInputTexts,
  ...clientInputTexts,
}

/** Caption for a user action whose effect has no trace event of its own. */
export const inputCaption: EventCaptionTemplate<'input'> = {
  en: (e) => textsForInput(e.input).caption?.en(e.input) ?? null,
  zh: (e) => textsForInput(e.input).caption?.zh(e.input) ?? null,
}

/** Describes a completed user action for the undo line, such as `n2 crashed`. */
export function formatCompletedInput(input: Input, lang: Lang): readonly TextPart[] {
  return textsForInput(input).done[lang](asCaptionData(input))
}

/** Returns the short timeline label of a user action, such as `crash n2`. */
export function inputTimelineLabel(input: Input, lang: Lang): string {
  return textsForInput(input).label[lang](asCaptionData(input))
}

/** Returns the timeline icon of a user action, as an SVG path centered on the origin. */
export function inputIconPath(input: Input): string {
  return textsForInput(input).icon
}

function textsForInput({ kind }: Pick<Input, 'kind'>): InputTexts<Input> {
  return INPUT_TEXTS[kind] as unknown as InputTexts<Input>
}
