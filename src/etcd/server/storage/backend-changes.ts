import { equalBytes, utf8 } from '../../../base/bytes.ts'
import { hexOf, type Id64 } from '../../../base/id64.ts'
import { decodeMember, encodeMember, type Member } from '../../../model/pb/membership.ts'
import { encodeTombstone } from '../../../model/pb/mvccpb.ts'
import type { ConfState } from '../../../model/pb/raftpb.ts'
import { BoltDb, type BoltTxn } from '../../backend/bolt-db.ts'
import type { Lease } from '../../lease/lessor.ts'
import { keyText } from '../../mvcc/key-range.ts'
import type { KvStore } from '../../mvcc/kv-store.ts'
import { type Revision, revisionBytes } from '../../mvcc/revision.ts'
import type { AuthStore } from '../auth/auth-store.ts'
import { alarmRow, leaseRow } from './api-rows.ts'
import { putAuth } from './auth-rows.ts'
import { be64 } from '../../../base/be64.ts'
import { type ClusterRows, confStateJson, downgradeJson } from './cluster-rows.ts'
import type { Alarms } from '../rpc/alarms.ts'
import type { KnownCluster } from '../membership/known-cluster.ts'

/** What a server holds of what its backend keeps. */
export interface Stored extends KnownCluster {
  /** Raft's configuration and the term of the last applied entry, where the release keeps them. */
  readonly raft: { readonly term: number; readonly confState: ConfState } | null
  readonly storageVersion: string | null
  readonly downgrade: ClusterRows['downgrade']
  readonly kv: KvStore
  readonly leases: ReadonlyMap<Id64, Lease>
  readonly alarms: Alarms
  readonly auth: AuthStore
  readonly consistentIndex: number
  /** Who is a learner in the db stays one there. */
  readonly keepsLearners?: boolean
}

/** What of it a db has already. */
export interface StoredState {
  readonly revision: number
  readonly leases: ReadonlyMap<Id64, Lease>
  readonly alarms: Alarms
  readonly auth: AuthStore
}

/** etcd's fill of the bucket whose rows only come at the end. */
const APPEND_FILL = 0.9
const BUCKETS = [
  ...['alarm', 'auth', 'authRoles', 'authUsers', 'cluster', 'key'],
  ...['lease', 'members', 'members_removed', 'meta'],
]

/** A new db with etcd's buckets, after the four commits that a first start makes before it serves. */
export function createdDb(): BoltDb {
  created ??= createDb()
  return created
}

/** Every new db begins with the same pages, which never change. */
let created: BoltDb | null = null

function createDb(): BoltDb {
  let txn = BoltDb.created().begin()
  for (const name of ['key', 'meta']) txn.create(name)
  txn = txn.commit().begin()
  txn.create('lease')
  txn = txn.commit().begin()
  for (const name of ['auth', 'authRoles', 'authUsers']) txn.create(name)
  txn.put('auth', 'authRevision', be64(1))
  txn = txn.commit().begin()
  for (const name of BUCKETS) txn.create(name)
  return txn.commit()
}

/** A db that was opened, after as many commits of what is there already. */
export function reopenedDb(opened: BoltDb): BoltDb {
  let db = opened
  for (let i = 0; i < 4; i++) {
    const txn = db.begin()
    for (const name of BUCKETS) txn.create(name)
    db = txn.commit()
  }
  return db
}

/** One commit: everything that is stored and not held yet, or no longer. Empties the key space's list of dropped rows. */
export function commitChanges(db: BoltDb, held: StoredState, stored: Stored): BoltDb {
  const txn = db.begin()
  putRows(txn, held.revision, stored.kv)
  putLeases(txn, held.leases, stored.leases)
  if (held.alarms !== stored.alarms) {
    for (const { key } of held.alarms.map(alarmRow)) txn.delete('alarm', keyText(key))
    for (const { key, value } of stored.alarms.map(alarmRow)) txn.put('alarm', keyText(key), value)
  }
  putAuth(txn, held.auth, stored.auth)
  const sync = (bucket: string, key: string, value: Uint8Array): void => {
    const before = db.lookup(bucket, key)
    if (before === null || !equalBytes(before, value)) txn.put(bucket, key, value)
  }
  for (const member of stored.membership.members) {
    const key = hexOf(member.id)
    const stays = stored.keepsLearners === true && isLearnerRow(db.lookup('members', key))
    sync('members', key, memberRow(stays ? { ...member, isLearner: true } : member))
  }
  for (const id of stored.membership.removed) {
    sync('members_removed', hexOf(id), utf8('removed'))
    if (db.lookup('members', hexOf(id)) !== null) txn.delete('members', hexOf(id))
  }
  if (stored.clusterVersion !== null) sync('cluster', 'clusterVersion', utf8(stored.clusterVersion))
  if (stored.consistentIndex > 0) sync('meta', 'consistent_index', be64(stored.consistentIndex))
  if (stored.raft !== null) {
    sync('meta', 'confState', confStateJson(stored.raft.confState))
    sync('meta', 'term', be64(stored.raft.term))
  }
  if (stored.storageVersion !== null) sync('meta', 'storageVersion', utf8(stored.storageVersion))
  else if (db.lookup('meta', 'storageVersion') !== null) txn.delete('meta', 'storageVersion')
  if (stored.downgrade !== null) sync('cluster', 'downgrade', downgradeJson(stored.downgrade))
  const { compactRev, finishedCompactRev } = stored.kv
  if (compactRev >= 0) sync('meta', 'scheduledCompactRev', revisionBytes({ main: compactRev, sub: 0 }, false))
  if (finishedCompactRev >= 0) {
    sync('meta', 'finishedCompactRev', revisionBytes({ main: finishedCompactRev, sub: 0 }, false))
  }
  return txn.commit()
}

/** The rows of members, which hardly ever change, are wanted at each commit. */
const MEMBER_ROWS = new WeakMap<Member, Uint8Array>()

function memberRow(member: Member): Uint8Array {
  const row = MEMBER_ROWS.get(member) ?? encodeMember(member)
  MEMBER_ROWS.set(member, row)
  return row
}

function isLearnerRow(row: Uint8Array | null): boolean {
  const member = row === null ? null : decodeMember(row)
  return member?.ok === true && member.value.isLearner
}

function putRows(txn: BoltTxn, revision: number, kv: KvStore): void {
  for (const [at, row] of kv.changes(revision + 1)) {
    txn.fill('key', APPEND_FILL)
    if (row.kind === 'put') txn.put('key', rowKey(at, false), row.kv)
    else txn.put('key', rowKey(at, true), encodeTombstone(row.key))
  }
  for (const { revision: at, tombstone } of kv.takeDropped()) txn.delete('key', rowKey(at, tombstone))
}

function putLeases(txn: BoltTxn, before: ReadonlyMap<Id64, Lease>, leases: ReadonlyMap<Id64, Lease>): void {
  if (before === leases) return
  for (const [id, lease] of before) {
    if (!leases.has(id)) txn.delete('lease', keyText(leaseRow(lease).key))
  }
  for (const [id, lease] of leases) {
    if (before.get(id)?.ttl === lease.ttl) continue
    const { key, value } = leaseRow(lease)
    txn.put('lease', keyText(key), value)
  }
}

function rowKey(revision: Revision, tombstone: boolean): string {
  return keyText(revisionBytes(revision, tombstone))
}
