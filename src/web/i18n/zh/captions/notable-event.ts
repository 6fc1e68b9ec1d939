import type { NotableEventLabels } from '../../text-part.ts'

/** Short timeline labels for notable events. */
export const notableEventLabels: NotableEventLabels = {
  stopped: (e) => `${e.member} ${e.why === 'fatal' ? '自己停了' : '已移除'}`,
  'snapshot-restored': (e) => `${e.member} 换上快照`,
  'lease-expired': () => '租约到期',
  'leases-restarted': () => '租约重新计时',
  compacted: (e) => `历史压缩到 ${e.revision}`,
  alarm: (e) => `${e.subject} 告警`.trimStart(),
}
