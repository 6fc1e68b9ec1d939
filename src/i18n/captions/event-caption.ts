import type { Lang } from '../../base/lang.ts'
import type { TraceEvent, TraceEventKind } from '../../model/events/trace.ts'
import { asCaptionData, type RichTextPart, type EventCaptionTemplate } from '../text-part.ts'
import { formatUserActionCaption } from './input.ts'
import { getLanguagePack } from '../translator.ts'

/** Returns the caption of a trace event in the given language, or null if the event has none. */
export function formatEventCaption(event: TraceEvent, lang: Lang): readonly RichTextPart[] | null {
  if (event.kind === 'input') return formatUserActionCaption(event.input, lang)
  const template = getLanguagePack(lang).captions[event.kind as never] as
    | EventCaptionTemplate<TraceEventKind>
    | undefined
  return template?.(asCaptionData(event)) ?? null
}
