import type { Lang } from '../base/lang.ts'
import type { StepCaption, StepCaptionFacts } from '../model/steps/captions.ts'
import { asCaptionData, type RichTextPart, type StepCaptionTable } from './text-part.ts'
import { getLanguagePack } from './translator.ts'

export function formatStepCaption<K extends keyof StepCaptionFacts>(
  caption: StepCaption<K>,
  lang: Lang,
): readonly RichTextPart[] {
  const templates: StepCaptionTable<StepCaptionFacts> = getLanguagePack(lang).steps
  return templates[caption.kind](asCaptionData<StepCaptionFacts[K]>(caption))
}
