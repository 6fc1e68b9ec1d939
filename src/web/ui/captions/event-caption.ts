import { type Lang, LANGS } from '../../../base/lang.ts'
import { formatEventCaption } from '../../../i18n/captions.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'

export interface EventCaption {
  readonly event: TraceEvent
  readonly parts: readonly RichTextPart[]
}

const CACHES = new Map(LANGS.map((lang) => [lang, new WeakMap<TraceEvent, EventCaption | null>()]))

/** Returns an event's line in the event list, or null if it has none. The same arguments always yield the same object. */
export function captionForEvent(event: TraceEvent, lang: Lang): EventCaption | null {
  const known = CACHES.get(lang)?.get(event)
  if (known !== undefined) return known
  const parts = formatEventCaption(event, lang)
  const caption = parts && { event, parts }
  CACHES.get(lang)?.set(event, caption)
  return caption
}
