import type { Lang } from '../../../base/lang.ts'
import { EVENT_SPECS, type NotableEventKind } from '../../../model/events/event-specs.ts'
import type { TraceEvent, TraceEventOf } from '../../../model/events/trace.ts'

/** Short timeline labels for notable events. */
const LABELS: {
  readonly [K in NotableEventKind]: Readonly<Record<Lang, (event: TraceEventOf<K>) => string>>
} = {
  stopped: {
    en: (e) => `${e.member} ${e.why === 'fatal' ? 'gave up' : 'removed'}`,
    zh: (e) => `${e.member} ${e.why === 'fatal' ? '自己停了' : '已移除'}`,
  },
  'snapshot-restored': { en: (e) => `${e.member} from snapshot`, zh: (e) => `${e.member} 换上快照` },
  'lease-expired': { en: () => 'lease ran out', zh: () => '租约到期' },
  'leases-restarted': { en: () => 'leases start anew', zh: () => '租约重新计时' },
  compacted: { en: (e) => `compacted to ${e.revision}`, zh: (e) => `历史压缩到 ${e.revision}` },
  alarm: {
    en: (e) => (e.subject === '' ? 'alarm' : `alarm of ${e.subject}`),
    zh: (e) => `${e.subject} 告警`.trimStart(),
  },
}

export function notableEventLabel(event: TraceEventOf<NotableEventKind>, lang: Lang): string {
  return (LABELS[event.kind][lang] as (event: TraceEvent) => string)(event)
}

export function notableEventIconPath({ kind }: TraceEventOf<NotableEventKind>): string {
  return EVENT_SPECS[kind].mark.icon
}
