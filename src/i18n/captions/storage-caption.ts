import type { Lang } from '../../base/lang.ts'
import type { StorageEvent } from '../../model/events/storage-topics.ts'
import { asCaptionData, type RichTextPart, type StateClaimTemplate } from '../text-part.ts'
import { getLanguagePack } from '../translator.ts'

/** Returns an event's caption in the inside view, or the question or the answer on its why-card. */
export function formatStorageText(
  event: StorageEvent,
  text: 'caption' | 'question' | 'answer',
  lang: Lang,
): readonly RichTextPart[] {
  const template = getLanguagePack(lang).storage[event.kind][text] as StateClaimTemplate<StorageEvent>
  return template(asCaptionData(event))
}
