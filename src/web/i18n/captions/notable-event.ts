import type { Lang } from '../../../base/lang.ts'
import { TRACE_EVENT_SPECS, type TimelineMarkerEventKind } from '../../../model/events/event-specs.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'
import { getLanguagePack } from '../translator.ts'

export function notableEventLabel(event: TraceEventOf<TimelineMarkerEventKind>, lang: Lang): string {
  return (getLanguagePack(lang).notableEventLabels[event.kind] as (event: TraceEvent) => string)(event)
}

export function notableEventIconPath({ kind }: TraceEventOf<TimelineMarkerEventKind>): string {
  return TRACE_EVENT_SPECS[kind].mark.icon
}
