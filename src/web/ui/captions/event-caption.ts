import { type Lang, LANGS } from '../../../base/lang.ts'
import { asCaptionData, partsToPlainText, type RichTextPart } from '../../i18n/text-part.ts'
import { formatEventCaption } from '../../i18n/captions/event-caption.ts'
import type { TraceEvent } from '../../../model/events/trace.ts'
import { captionPriorityIndex, isRoutineCommit, type PrioritizedCaptionEvent } from './caption-scheduler.ts'
import { getLanguagePack } from '../../i18n/translator.ts'

export interface EventCaption extends PrioritizedCaptionEvent {
  readonly parts: readonly RichTextPart[]
}

const captionCache = new Map(LANGS.map((lang) => [lang, new WeakMap<TraceEvent, EventCaption | 'untold'>()]))

/** Rank of events that appear only in the event feed, never in the caption bar. */
export const EVENT_FEED_ONLY_PRIORITY = 99

/** Returns the captions of all events that have one. Captions are cached per event and language. */
export function captionsForEvents(events: readonly TraceEvent[], lang: Lang): readonly EventCaption[] {
  return events.flatMap((_, i) => {
    const caption = captionAt(events, i, lang)
    return caption === 'untold' ? [] : [caption]
  })
}

/**
 * Returns the last `count` captions that the caption bar may show, oldest first. Skips events for which `shouldSkip` is
 * true.
 */
export function latestCaptions(
  events: readonly TraceEvent[],
  lang: Lang,
  count: number,
  shouldSkip: (event: TraceEvent) => boolean,
): readonly EventCaption[] {
  const last: EventCaption[] = []
  for (let i = events.length - 1; i >= 0 && last.length < count; i--) {
    const caption = captionAt(events, i, lang)
    if (caption !== 'untold' && caption.rank < EVENT_FEED_ONLY_PRIORITY && !shouldSkip(caption.event))
      last.push(caption)
  }
  return last.reverse()
}

function captionAt(events: readonly TraceEvent[], i: number, lang: Lang): EventCaption | 'untold' {
  const event = events[i] as TraceEvent
  const known = captionCache.get(lang)?.get(event)
  if (known !== undefined) return known
  const before = CONTEXT_DEPENDENT_KINDS.has(event.kind) ? events.slice(Math.max(0, i - 400), i) : []
  const caption = buildCaption(event, before, lang)
  captionCache.get(lang)?.set(event, caption)
  return caption
}

/** Event kinds whose caption or priority depends on earlier events. */
const CONTEXT_DEPENDENT_KINDS: ReadonlySet<TraceEvent['kind']> = new Set(['committed', 'client-done'])

function buildCaption(event: TraceEvent, before: readonly TraceEvent[], lang: Lang): EventCaption | 'untold' {
  const parts = routineCommitParts(event, before, lang) ?? formatEventCaption(event, lang)
  if (parts === null) return 'untold'
  const rank = captionPriorityIndex(event, before) ?? EVENT_FEED_ONLY_PRIORITY
  return {
    event,
    rank,
    parts,
    length: partsToPlainText(parts).length,
    msPerChar: getLanguagePack(lang).locale.readingMsPerChar,
  }
}

/** Returns the short caption for a routine commit, or null for any other event. */
function routineCommitParts(
  event: TraceEvent,
  before: readonly TraceEvent[],
  lang: Lang,
): readonly RichTextPart[] | null {
  return event.kind === 'committed' && isRoutineCommit(event, before)
    ? getLanguagePack(lang).shortCommitCaption(asCaptionData(event))
    : null
}
