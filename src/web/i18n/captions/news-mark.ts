import type { Lang } from '../../../base/lang.ts'
import { EVENTS, type NewsKind } from '../../../model/events/events.ts'
import type { TraceEvent, TraceOf } from '../../../model/events/trace.ts'

/** Beside its sign on the tape, as short as can be. */
const WORDS: {
  readonly [K in NewsKind]: Readonly<Record<Lang, (event: TraceOf<K>) => string>>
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

export function newsMark(event: TraceOf<NewsKind>, lang: Lang): string {
  return (WORDS[event.kind][lang] as (event: TraceEvent) => string)(event)
}

export function newsSign({ kind }: TraceOf<NewsKind>): string {
  return EVENTS[kind].mark.sign
}
