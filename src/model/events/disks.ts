import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { EventTable } from './event-spec.ts'

/** Bytes of the backend's file: of all pages that were ever used, and of those without the free ones. */
export interface DbSize {
  readonly total: number
  readonly inUse: number
}

export type DiskFacts =
  | {
      readonly kind: 'written'
      readonly member: Name
      readonly first: number
      readonly last: number
      readonly bytes: number
      /** The write-ahead log's running CRC behind it, which every byte before has a part in. */
      readonly crc: number
      readonly mustSync: boolean
      readonly hardState: boolean
    }
  | { readonly kind: 'synced'; readonly member: Name; readonly durable: number }
  /** `applied` entries, more than `snapshotCount`, were applied since index `since`: the state at `index` is being saved. */
  | {
      readonly kind: 'snapshot-taken'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly since: number
      readonly applied: number
    }
  /** Its file and the WAL's record of it are durable; the log in memory lost its entries up to `compacted`, 0 for none. */
  | {
      readonly kind: 'snapshot-saved'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly compacted: number
    }
  /** What `to` needs is no longer in the leader's log, which begins at `first`: it gets the state at `index`. */
  | {
      readonly kind: 'snapshot-sent'
      readonly member: Name
      readonly to: Name
      readonly index: number
      readonly term: number
      readonly first: number
      /** Another reason: `to` has confirmed more than the leader's log holds. Only where something committed was lost. */
      readonly ahead?: true
    }
  /** The leader's key space lies on the disk, beside the own one. */
  | {
      readonly kind: 'snapshot-received'
      readonly member: Name
      readonly from: Name
      readonly index: number
      readonly term: number
    }
  /**
   * It took the place of everything that the member had. `holds`: the last entry that its key space has seen, which a leader that
   * had just restarted may have held beyond `index`.
   */
  | {
      readonly kind: 'snapshot-restored'
      readonly member: Name
      readonly index: number
      readonly term: number
      readonly holds: number
      readonly revision: number
      readonly db: DbSize
    }
  /** The backend's file holds everything up to entry `index`, durably. `took`: since the commit began. */
  | {
      readonly kind: 'db-committed'
      readonly member: Name
      readonly index: number
      readonly db: DbSize
      readonly took: SimMicros
    }
  /** A new segment was begun. */
  | { readonly kind: 'wal-cut'; readonly member: Name; readonly path: string }
  /** A file that is no longer needed was removed. */
  | { readonly kind: 'purged'; readonly member: Name; readonly path: string }
  /** The db is written anew without its free pages, from `before` to `after` bytes; until it is done, reads wait. */
  | {
      readonly kind: 'defragmented'
      readonly member: Name
      readonly stage: 'begun' | 'done'
      readonly before: number
      readonly after: number
    }

/** The write-ahead log and its segments, snapshots, and the backend's file. */
export const DISKS = {
  written: { hashed: ['member', 'first', 'last', 'bytes', 'crc', 'mustSync'], learnt: 'drawn' },
  synced: { hashed: ['member', 'durable'], learnt: 'drawn' },
  'snapshot-taken': { hashed: null, learnt: 'said', rank: 'other' },
  'snapshot-saved': { hashed: ['member', 'index', 'term', 'compacted'], learnt: 'said', rank: 'other' },
  'snapshot-sent': { hashed: null, learnt: 'said', rank: 'change' },
  'snapshot-received': { hashed: ['member', 'index', 'term'], learnt: 'said', rank: 'other' },
  'snapshot-restored': {
    hashed: ['member', 'index', 'term', 'revision'],
    learnt: 'news',
    rank: 'change',
    why: { scene: 'away-too-long' },
    mark: { sign: 'M-4-4H4V4H-4ZM0-2V2M-2 0L0 2L2 0' },
  },
  'db-committed': { hashed: ['member', 'index'], learnt: 'drawn' },
  'wal-cut': { hashed: ['member', 'path'], learnt: 'said', rank: 'other' },
  purged: { hashed: ['member', 'path'], learnt: 'said', rank: 'other' },
  defragmented: { hashed: null, learnt: 'said', rank: 'change', why: { scene: 'still-as-large' } },
} satisfies EventTable<DiskFacts>
