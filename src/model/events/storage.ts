import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

/** Events that exist for the inside view, which captions them (`storage-topics.ts`). */
export type StorageDetailEvent =
  /**
   * Follows `crashed`. The WAL's entries end at `last`, and the db has the effects of those up to `consistentIndex`. `isTorn`
   * is set if the WAL ends in a partial record, and `lostSegment` if its newest file was not durable yet.
   */
  | {
      readonly kind: 'memory-lost'
      readonly member: Name
      readonly lostEntries: number
      readonly last: number
      readonly consistentIndex: number
      readonly isTorn: boolean
      readonly lostSegment: boolean
    }
  /**
   * Follows `started` at a restart. The log was read from the WAL, after the snapshot at index `snapshot` (0 if there is
   * none) and up to `last`. The db lacks the effects of entry `next` and later ones.
   */
  | {
      readonly kind: 'replayed'
      readonly member: Name
      readonly snapshot: number
      readonly last: number
      readonly next: number
      /** Whether a torn record was removed from the end of the WAL first. */
      readonly isRepaired: boolean
      /** As in the `started` event. */
      readonly resurrected?: number
    }
  /**
   * A read of one key at `revision` was served. `found` is the key's last change up to that revision, or 0 if the index has
   * none. If the outcome is `compacted`, it is the compaction revision instead.
   */
  | {
      readonly kind: 'read-served'
      readonly member: Name
      readonly request: number
      readonly key: string
      readonly revision: number
      readonly outcome: 'found' | 'deleted' | 'missing' | 'compacted'
      readonly found: number
    }
  /** One batch of the compaction at `revision` deleted `removed` rows. `bytes` is the size of the db file. */
  | {
      readonly kind: 'rows-compacted'
      readonly member: Name
      readonly revision: number
      readonly removed: number
      readonly bytes: number
    }
  /** A backend commit increased the number of leaf pages in the `key` bucket to `leaves`. */
  | { readonly kind: 'leaf-split'; readonly member: Name; readonly leaves: number }
  /**
   * A watch was sent `events` events, the last of which has `revision`. If there are none, the watch was canceled, because
   * it needs history from before the compaction at `revision`.
   */
  | {
      readonly kind: 'watch-notified'
      readonly member: Name
      readonly request: number
      readonly events: number
      readonly revision: number
    }

const DETAIL = { hashed: null, display: 'drawn', isNotable: () => false } as const

export const STORAGE_DETAIL_EVENT_SPECS = {
  'memory-lost': DETAIL,
  replayed: DETAIL,
  'read-served': DETAIL,
  'rows-compacted': DETAIL,
  'leaf-split': DETAIL,
  'watch-notified': DETAIL,
} satisfies TraceEventSpecTable<StorageDetailEvent>
