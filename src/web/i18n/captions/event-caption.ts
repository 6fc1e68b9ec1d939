import type { Lang } from '../../../base/lang.ts'
import type { TraceEvent, TraceKind } from '../../../model/events/trace.ts'
import { asCaptionData, type TextPart, type EventCaptionTemplate } from '../text-part.ts'
import { formatInputCaption } from './input.ts'
import { getLanguage } from '../translator.ts'

/** Returns the caption of a trace event in the given language, or null if the event has none. */
export function formatEventCaption(event: TraceEvent, lang: Lang): readonly TextPart[] | null {
  if (event.kind === 'input') return formatInputCaption(event.input, lang)
  const template = getLanguage(lang).captions[event.kind as never] as
    | EventCaptionTemplate<TraceKind>
    | undefined
  return template?.(asCaptionData(event)) ?? null
}
