import type { Lang } from '../../../base/lang.ts'
import { EVENT_SPECS, type NotableEventKind } from '../../../model/events/event-specs.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import { getLanguage } from '../translator.ts'

export function notableEventLabel(event: TraceEventOf<NotableEventKind>, lang: Lang): string {
  return (getLanguage(lang).notableEventLabels[event.kind] as (event: TraceEvent) => string)(event)
}

export function notableEventIconPath({ kind }: TraceEventOf<NotableEventKind>): string {
  return EVENT_SPECS[kind].mark.icon
}
