import { type Lang, LANGS } from '../../../base/lang.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import { formatEventCaption } from '../../../i18n/captions/event-caption.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { hasWhyCard } from '../../../model/events/event-display.ts'
import { isStorageEvent } from '../../../model/events/storage-topics.ts'
import { formatStorageText } from '../../../i18n/captions/storage-caption.ts'

export interface EventCaption {
  readonly event: TraceEvent
  readonly parts: readonly RichTextPart[]
  readonly hasWhyCard: boolean
}

const createCache = () => new Map(LANGS.map((lang) => [lang, new WeakMap<TraceEvent, EventCaption | null>()]))
const [clusterCache, insideCache] = [createCache(), createCache()]

/**
 * Returns an event's caption while the member `inside` is open, or null if it has none. The same arguments always yield the
 * same object.
 */
export function captionForEvent(
  event: TraceEvent,
  lang: Lang,
  inside: string | null = null,
): EventCaption | null {
  const isStorage = isStorageEvent(event) && event.member === inside
  const cache = (isStorage ? insideCache : clusterCache).get(lang)
  const known = cache?.get(event)
  if (known !== undefined) return known
  const parts = isStorage ? formatStorageText(event, 'caption', lang) : formatEventCaption(event, lang)
  const caption = parts === null ? null : { event, parts, hasWhyCard: isStorage || hasWhyCard(event) }
  cache?.set(event, caption)
  return caption
}
