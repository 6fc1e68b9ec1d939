import { type Lang, LANGS } from '../../../base/lang.ts'
import type { RichTextPart } from '../../i18n/text-part.ts'
import { formatEventCaption } from '../../i18n/captions/event-caption.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'

export interface EventCaption {
  readonly event: TraceEvent
  readonly parts: readonly RichTextPart[]
}

const captionCache = new Map(LANGS.map((lang) => [lang, new WeakMap<TraceEvent, EventCaption | null>()]))

/** Returns an event's caption, or null if it has none. The same event and language always yield the same object. */
export function captionForEvent(event: TraceEvent, lang: Lang): EventCaption | null {
  const known = captionCache.get(lang)?.get(event)
  if (known !== undefined) return known
  const parts = formatEventCaption(event, lang)
  const caption = parts === null ? null : { event, parts }
  captionCache.get(lang)?.set(event, caption)
  return caption
}
