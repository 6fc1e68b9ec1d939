import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'

export type DiskEvent =
  | {
      readonly kind: 'written'
      readonly member: Name
      readonly first: number
      readonly last: number
      readonly bytes: number
      /** The WAL's rolling CRC after this write, which covers all earlier bytes. */
      readonly crc: number
      readonly mustSync: boolean
      readonly hardState: boolean
      /** Set if the hard state records a new vote, and not only a later term or commit index. */
      readonly hasVote?: true
      /** The number of entries in the WAL that this write supersedes, because they have index `first` or later. */
      readonly overwritten: number
    }
  /** `isSkipped` is set if the member runs with `--unsafe-no-fsync`, so that nothing became durable. */
  | { readonly kind: 'synced'; readonly member: Name; readonly durable: number; readonly isSkipped?: true }
  /**
   * A snapshot at `index` started, because `applied` entries (more than `snapshotCount`) were applied since index
   * `since`.
   */
  | {
      readonly kind: 'snapshot-taken'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly since: number
      readonly applied: number
    }
  /**
   * The snapshot file and its WAL record are durable. The in-memory log was compacted up to `compacted` (0 if not at
   * all). `released` counts the WAL segments on disk that a restart no longer needs.
   */
  | {
      readonly kind: 'snapshot-saved'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly compacted: number
      readonly released: number
    }
  /**
   * The leader sends `to` a snapshot at `index`, because its log starts at `first` and no longer has the entries
   * needed.
   */
  | {
      readonly kind: 'snapshot-sent'
      readonly member: Name
      readonly to: Name
      readonly index: number
      readonly term: number
      readonly first: number
      /**
       * Set if the cause is instead that `to` acknowledged more entries than the leader has. Only happens after
       * committed data was lost.
       */
      readonly ahead?: true
    }
  /** The leader's db snapshot is on the follower's disk, next to the follower's own db. Its log ends at `lastBefore`. */
  | {
      readonly kind: 'snapshot-received'
      readonly member: Name
      readonly from: Name
      readonly index: number
      readonly term: number
      readonly lastBefore: number
    }
  /**
   * A snapshot replaced the member's entire state. `consistentIndex` is the last entry applied to its db, which can
   * exceed `index` if the leader had just restarted.
   */
  | {
      readonly kind: 'snapshot-restored'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly consistentIndex: number
      readonly revision: number
    }
  /** The backend durably committed everything up to entry `index`. */
  | {
      readonly kind: 'db-committed'
      readonly member: Name
      readonly index: number
    }
  /** The WAL rotated to a new segment. */
  | { readonly kind: 'wal-cut'; readonly member: Name; readonly path: string }
  /** An obsolete file was purged. A purge keeps at least the newest `limit` files of its type. */
  | { readonly kind: 'purged'; readonly member: Name; readonly path: string; readonly limit: number }
  /**
   * Defragmentation rewrites the db without its free pages, from `before` to `after` bytes. Reads block until it
   * finishes.
   */
  | {
      readonly kind: 'defragmented'
      readonly member: Name
      readonly stage: 'begun' | 'done'
      readonly before: number
      readonly after: number
    }

/** Specs of storage events: WAL writes and segments, snapshots, and the backend db. */
export const DISK_EVENT_SPECS = {
  written: { hashed: ['member', 'first', 'last', 'bytes', 'crc', 'mustSync'], display: 'drawn' },
  synced: { hashed: ['member', 'durable'], display: 'drawn' },
  'snapshot-taken': { hashed: null, display: 'captioned' },
  'snapshot-saved': {
    hashed: ['member', 'index', 'term', 'compacted'],
    display: 'captioned',
  },
  'snapshot-sent': { hashed: null, display: 'captioned' },
  'snapshot-received': { hashed: ['member', 'index', 'term'], display: 'captioned' },
  'snapshot-restored': {
    hashed: ['member', 'index', 'term', 'revision'],
    display: 'captioned',
    why: { scene: 'snapshot-transfer' },
  },
  'db-committed': { hashed: ['member', 'index'], display: 'drawn' },
  'wal-cut': { hashed: ['member', 'path'], display: 'captioned' },
  purged: { hashed: ['member', 'path'], display: 'captioned' },
  defragmented: {
    hashed: null,
    display: 'captioned',
    why: { scene: 'lesson-compaction' },
  },
} satisfies TraceEventSpecTable<DiskEvent>
