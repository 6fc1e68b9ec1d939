import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

export type KeySpaceEvent =
  /**
   * A lease expired on the leader, which proposes to revoke it and delete its `keys` keys. `lease` is the ID in hex, as
   * etcdctl prints it.
   */
  | {
      readonly kind: 'lease-expired'
      readonly member: Name
      readonly lease: string
      readonly ttl: number
      readonly keys: number
    }
  /** A new leader reset every lease to its full TTL, since only the leader tracks lease expiry. */
  | { readonly kind: 'leases-restarted'; readonly member: Name; readonly leases: number }
  /**
   * Revisions below `revision` are no longer readable. Emitted once, by the first member to apply the compaction.
   * `auto` marks auto-compaction.
   */
  | {
      readonly kind: 'compacted'
      readonly member: Name
      readonly revision: number
      readonly auto: boolean
    }
  /**
   * An alarm was raised or cleared. Emitted once, by the first member to apply it. `subject` is the alarm's member (''
   * if unspecified), and `left` counts the alarms now active.
   */
  | {
      readonly kind: 'alarm'
      readonly member: Name
      readonly subject: Name
      readonly alarm: AlarmType
      readonly raised: boolean
      readonly left: number
    }

/** Specs of events that affect the whole key space: leases, compaction and alarms. */
export const KEY_SPACE_EVENT_SPECS = {
  'lease-expired': {
    hashed: null,
    display: 'captioned',
    why: { scene: 'lease-keepalive' },
  },
  'leases-restarted': {
    hashed: null,
    display: 'captioned',
    why: { scene: 'lease-keepalive' },
  },
  compacted: {
    hashed: null,
    display: 'captioned',
    why: { scene: 'lesson-compaction' },
  },
  alarm: {
    hashed: null,
    display: 'captioned',
    why: { when: ({ raised, alarm }) => raised && alarm === 'NOSPACE', scene: 'space-quota' },
  },
} satisfies TraceEventSpecTable<KeySpaceEvent>

/** Alarm types in protobuf enum order. */
export const ALARM_TYPES = ['NONE', 'NOSPACE', 'CORRUPT'] as const
export type AlarmType = (typeof ALARM_TYPES)[number]
