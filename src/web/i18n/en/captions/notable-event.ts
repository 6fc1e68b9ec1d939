import type { NotableEventLabels } from '../../text-part.ts'

/** Short timeline labels for notable events. */
export const notableEventLabels: NotableEventLabels = {
  stopped: (e) => `${e.member} ${e.why === 'fatal' ? 'gave up' : 'removed'}`,
  'snapshot-restored': (e) => `${e.member} from snapshot`,
  'lease-expired': () => 'lease ran out',
  'leases-restarted': () => 'leases restart',
  compacted: (e) => `compacted to ${e.revision}`,
  alarm: (e) => (e.subject === '' ? 'alarm' : `alarm of ${e.subject}`),
}
