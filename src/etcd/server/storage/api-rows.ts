import {
  EMPTY_BYTES,
  toBinaryString,
  decodeUtf8,
  encodeUtf8,
  encodeUint64BE,
  decodeUint64BE,
} from '../../../base/bytes.ts'
import { idToBigint, type Id64 } from '../../../base/id64.ts'
import { ALARM_TYPES } from '../../../model/events/key-space.ts'
import type { AlarmMember } from '../../pb/rpcpb.ts'
import * as pb from '../../pb/schema.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import { type AuthStore, EMPTY_AUTH_STORE } from '../auth/auth-store.ts'
import type { ActiveAlarms } from '../rpc/alarms.ts'
import { ROLE_SCHEMA, USER_SCHEMA } from '../../pb/authpb.ts'
import type { Schema } from '../../pb/schema.ts'
import type { BoltTxn } from '../../backend/bolt-db.ts'

/** A lease as the backend stores it. */
export interface LeaseRow {
  readonly id: Id64
  /** The granted TTL in seconds. */
  readonly ttl: number
}

/** The backend's contents other than keys and members: leases, alarms and auth data. */
export interface LeaseAlarmAuthRows {
  readonly leases: readonly LeaseRow[]
  readonly alarms: ActiveAlarms
  readonly auth: AuthStore
}

export const EMPTY_LEASE_ALARM_AUTH_ROWS: LeaseAlarmAuthRows = {
  leases: [],
  alarms: [],
  auth: EMPTY_AUTH_STORE,
}

/** leasepb.Lease. */
const LEASE_SCHEMA = pb.message<LeaseRow>({
  id: pb.implicit(1, 'ID', pb.id),
  ttl: pb.implicit(2, 'TTL', pb.int),
})

const ALARM_MEMBER_SCHEMA = pb.message<AlarmMember>({
  memberId: pb.implicit(1, 'memberID', pb.id),
  alarm: pb.implicit(2, 'alarm', pb.enumOf(ALARM_TYPES)),
})

/** Encodes a lease as a bbolt row. The key is its big-endian ID, so rows sort by ID. */
export function encodeLeaseRow({ id, ttl }: LeaseRow): BoltRow {
  const key = new Uint8Array(8)
  new DataView(key.buffer).setBigUint64(0, idToBigint(id))
  return { key, value: LEASE_SCHEMA.encode({ id, ttl }) }
}

export function decodeLeaseRow({ value }: BoltRow): readonly LeaseRow[] {
  const lease = LEASE_SCHEMA.decode(value)
  return lease.ok ? [lease.value] : []
}

/** Encodes an alarm as a bbolt row. The whole record is the key, and the value is empty. */
export function encodeAlarmRow(alarm: AlarmMember): BoltRow {
  return { key: ALARM_MEMBER_SCHEMA.encode(alarm), value: EMPTY_BYTES }
}

export function decodeAlarmRow({ key }: BoltRow): ActiveAlarms {
  const alarm = ALARM_MEMBER_SCHEMA.decode(key)
  return alarm.ok ? [alarm.value] : []
}

/** Keys in the `auth` bucket. Users and roles are stored by name in their own buckets. */
const ENABLED_KEY = 'authEnabled'
const REVISION_KEY = 'authRevision'

/** Decodes the auth store from the backend, skipping malformed rows. `getRows` returns a bucket's rows. */
export function readAuthStore(getRows: (bucket: string) => readonly BoltRow[]): AuthStore {
  const valueOf = (name: string): Uint8Array | undefined =>
    getRows('auth').find(({ key }) => decodeUtf8(key) === name)?.value
  const revision = valueOf(REVISION_KEY)
  return {
    enabled: valueOf(ENABLED_KEY)?.[0] === 1,
    revision: revision?.length === 8 ? decodeUint64BE(revision) : EMPTY_AUTH_STORE.revision,
    users: decodeByName(getRows('authUsers'), USER_SCHEMA),
    roles: decodeByName(getRows('authRoles'), ROLE_SCHEMA),
  }
}

/** Writes the difference between two auth stores to the backend. */
export function writeAuthChanges(txn: BoltTxn, before: AuthStore, auth: AuthStore): void {
  if (before === auth) return
  const { enabled, revision, users, roles } = auth
  if (enabled !== before.enabled) txn.put('auth', ENABLED_KEY, Uint8Array.of(enabled ? 1 : 0))
  if (revision !== before.revision) txn.put('auth', REVISION_KEY, encodeUint64BE(revision))
  writeChangedRecords(txn, 'authUsers', before.users, users, USER_SCHEMA)
  writeChangedRecords(txn, 'authRoles', before.roles, roles, ROLE_SCHEMA)
}

function decodeByName<T extends { readonly name: string }>(
  rows: readonly BoltRow[],
  schema: Schema<T>,
): ReadonlyMap<string, T> {
  const found = rows.flatMap(({ value }) => {
    const one = schema.decode(value)
    return one.ok ? [one.value] : []
  })
  return new Map(found.map((one) => [one.name, one]))
}

function writeChangedRecords<T>(
  txn: BoltTxn,
  bucket: string,
  before: ReadonlyMap<string, T>,
  now: ReadonlyMap<string, T>,
  schema: Schema<T>,
): void {
  for (const name of before.keys()) if (!now.has(name)) txn.delete(bucket, toBinaryString(encodeUtf8(name)))
  for (const [name, one] of now) {
    if (before.get(name) !== one) txn.put(bucket, toBinaryString(encodeUtf8(name)), schema.encode(one))
  }
}
