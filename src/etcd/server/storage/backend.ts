import { hexOf } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { DbSize } from '../../../model/events/trace.ts'
import type { BoltDb } from '../../backend/bolt-db.ts'
import type { Disk } from '../../disk/disk.ts'
import { NO_AUTH } from '../auth/auth-store.ts'
import { commitChanges, type StoredState, reopenedDb, type Stored } from './backend-changes.ts'
import { BackendImage } from './backend-image.ts'
import type { ServerHost } from '../server-host.ts'

export const SNAP_DIR = 'member/snap'
export const DB_PATH = `${SNAP_DIR}/db`
/** etcd's --backend-batch-interval. */
export const BATCH_MICROS: SimMicros = 100_000

/**
 * When the backend is written: changes gather and are committed together, on a beat of 100 ms; a snapshot and a clean end commit
 * at once. Between a commit and its fsync a crash leaves the tree before it. What is stored is the server's, handed in at each commit.
 * DIFF(etcd): no commit after 10,000 changes; one that is forced takes no time.
 */
export class Backend {
  /** The last entry that changed something in it. */
  consistentIndex = 0
  /** Something changed since the last commit began. */
  private dirty = false
  /** When the commit began whose fsyncs are under way. */
  private syncingSince: SimMicros | null = null
  private held: StoredState

  constructor(
    private readonly disk: Disk,
    /** As the last commit left it. */
    private db: BoltDb,
    held: StoredState,
    /** The beat's zero. */
    private readonly startedAt: SimMicros,
  ) {
    this.held = held
  }

  /** The same backend on `disk`, which must be a clone of this one's. */
  clone(disk: Disk): Backend {
    const copy = new Backend(disk, this.db, this.held, this.startedAt)
    copy.consistentIndex = this.consistentIndex
    copy.dirty = this.dirty
    copy.syncingSince = this.syncingSince
    return copy
  }

  /** Whether a commit has told it the term of an entry. */
  get knowsTerm(): boolean {
    return this.db.lookup('meta', 'term') !== null
  }

  /** What `endpoint status` tells: bytes of all pages that were ever used, and those without the free ones. */
  get size(): DbSize {
    return { total: this.db.size, inUse: this.db.sizeInUse }
  }

  /** Bytes inside the file that new data may take, also those that the last commit gave up. */
  get free(): number {
    return this.db.sizeFree
  }

  /** A start makes the file, or makes sure of its buckets. */
  opened(isNew: boolean, stored: Stored): void {
    this.held = heldOf(stored)
    if (!isNew) this.db = reopenedDb(this.db)
    this.replace()
    this.disk.fsync(DB_PATH)
  }

  /** An entry changed the key space. */
  changedBy(index: number, host: ServerHost): void {
    this.consistentIndex = index
    this.changed(host)
  }

  /** Something else changed that the backend keeps: the members, the cluster's version. */
  changed(host: ServerHost): void {
    if (!this.dirty && this.syncingSince === null) this.scheduleCommit(host)
    this.dirty = true
  }

  /**
   * The beat: new pages are written, then the page that names them; durable when both fsyncs have ended. False when the disk has no
   * room for them.
   */
  beginCommit(stored: Stored, host: ServerHost): boolean {
    const before = this.db.length
    this.write(stored)
    if (this.disk.full && this.db.length > before) return false
    this.syncingSince = host.now
    host.wake(host.now + 2 * host.fsyncMicros, 'backend-synced')
    return true
  }

  commitSynced(host: ServerHost): void {
    const took = host.now - (this.syncingSince ?? host.now)
    this.syncingSince = null
    this.disk.fsync(DB_PATH)
    host.event({ kind: 'db-committed', index: this.consistentIndexOnDisk(), db: this.size, took })
    if (this.dirty) this.scheduleCommit(host)
  }

  /** Everything that is applied is in the file, durably, before this returns. */
  forceCommit(stored: Stored, host: ServerHost | null): void {
    // After a restart the backend may be ahead of what raft knows to be committed; it never goes back.
    this.consistentIndex = stored.consistentIndex
    // A commit that is under way ends first: the next one takes the pages of the tree before it.
    if (this.syncingSince !== null) this.disk.fsync(DB_PATH)
    this.write(stored)
    this.disk.fsync(DB_PATH)
    this.syncingSince = null
    host?.unwake('backend-commit')
    host?.unwake('backend-synced')
  }

  /** A copy for a follower or a client, of all that is applied. */
  copy(stored: Stored, host: ServerHost): BackendImage {
    this.forceCommit(stored, host)
    return new BackendImage(this.db.copied(), this.consistentIndex)
  }

  /** The rows in a new file, as a defragmentation leaves them. */
  defragment(stored: Stored, host: ServerHost): void {
    this.forceCommit(stored, host)
    this.db = this.db.defragmented()
    this.replace()
    this.disk.fsync(DB_PATH)
  }

  /** Rows of members that the server does not know go. */
  dropStrangers(stored: Stored, host: ServerHost): void {
    const known = stored.membership.members.map(({ id }) => hexOf(id))
    const removed = stored.membership.removed.map(hexOf)
    const strangers = this.db.keys('members').filter((id) => !known.includes(id) && !removed.includes(id))
    if (strangers.length === 0) return
    this.forceCommit(stored, host)
    const txn = this.db.begin()
    for (const id of strangers) txn.delete('members', id)
    this.db = txn.commit()
    this.replace()
    this.disk.fsync(DB_PATH)
  }

  /** Another file took its place. */
  replaced(db: BoltDb, stored: Stored, host: ServerHost): void {
    this.db = reopenedDb(db)
    this.held = heldOf(stored)
    this.replace()
    this.disk.fsync(DB_PATH)
    this.dirty = false
    this.syncingSince = null
    host.unwake('backend-commit')
    host.unwake('backend-synced')
  }

  private write(stored: Stored): void {
    this.dirty = false
    // What is kept of the members is as of the last applied entry, whether that changed the key space or not.
    if (stored.raft !== null) this.consistentIndex = stored.consistentIndex
    this.db = commitChanges(this.db, this.held, { ...stored, consistentIndex: this.consistentIndex })
    this.held = heldOf(stored)
    this.replace()
  }

  private replace(): void {
    this.disk.replace(DB_PATH, new BackendImage(this.db, this.consistentIndex))
  }

  consistentIndexOnDisk(): number {
    const content = this.disk.contentOf(DB_PATH)
    return content instanceof BackendImage ? content.consistentIndex : this.consistentIndex
  }

  private scheduleCommit(host: ServerHost): void {
    const beats = Math.floor((host.now - this.startedAt) / BATCH_MICROS) + 1
    host.wake(this.startedAt + beats * BATCH_MICROS, 'backend-commit')
  }
}

export const NOTHING_HELD: StoredState = { revision: 1, leases: new Map(), alarms: [], auth: NO_AUTH }

function heldOf({ kv, leases, alarms, auth }: Stored): StoredState {
  return { revision: kv.rev, leases, alarms, auth }
}
