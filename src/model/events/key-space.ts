import type { AlarmType } from '../pb/etcdserverpb.ts'
import type { Name } from '../name.ts'
import type { EventTable } from './event-spec.ts'

export type KeySpaceFacts =
  /** A lease ran out on the leader, which proposes its revocation: `keys` keys go with it. `lease`: hex, as etcdctl prints it. */
  | {
      readonly kind: 'lease-expired'
      readonly member: Name
      readonly lease: string
      readonly ttl: number
      readonly keys: number
    }
  /** Time for leases runs on the leader alone: a new one gives each its whole time again. */
  | { readonly kind: 'leases-restarted'; readonly member: Name; readonly leases: number }
  /**
   * Revisions below `revision` can no longer be read. Told once, by the first member that applied it; `auto`: `member` asked
   * for it by itself.
   */
  | {
      readonly kind: 'compacted'
      readonly member: Name
      readonly revision: number
      readonly auto: boolean
    }
  /** Told once, by the first member that applied it. `subject`: whose alarm it is, '' when it does not say so; `left`: those that are raised now. */
  | {
      readonly kind: 'alarm'
      readonly member: Name
      readonly subject: Name
      readonly alarm: AlarmType
      readonly raised: boolean
      readonly left: number
    }

const CLOCK = 'M-5 0A5 5 0 1 0 5 0A5 5 0 1 0-5 0M0-3V0'

/** What becomes of all keys at once: leases, compaction, alarms. */
export const KEY_SPACE = {
  'lease-expired': {
    hashed: null,
    learnt: 'news',
    rank: 'change',
    why: { scene: 'alive' },
    mark: { sign: `${CLOCK}H3` },
  },
  'leases-restarted': {
    hashed: null,
    learnt: 'news',
    rank: 'change',
    why: { scene: 'alive' },
    mark: { sign: `${CLOCK}L-3 0` },
  },
  compacted: {
    hashed: null,
    learnt: 'news',
    rank: 'change',
    why: { scene: 'still-as-large' },
    mark: { sign: 'M-5-4V4M5-4V4M-5 0H-1M5 0H1M-3-2L-1 0L-3 2M3-2L1 0L3 2', when: ({ auto }) => auto },
  },
  alarm: {
    hashed: null,
    learnt: 'news',
    rank: 'refusal',
    why: { when: ({ raised, alarm }) => raised && alarm === 'NOSPACE', scene: 'no-space' },
    mark: { sign: 'M0-5L5 4H-5ZM0-2V1', when: ({ raised }) => raised },
  },
} satisfies EventTable<KeySpaceFacts>
