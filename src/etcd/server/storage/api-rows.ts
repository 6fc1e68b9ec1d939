import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { idToBigint, type Id64 } from '../../../base/id64.ts'
import { ALARM_TYPES } from '../../../model/events/key-space.ts'
import type { AlarmMember } from '../../pb/rpcpb.ts'
import * as pb from '../../pb/schema.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import { type AuthStore, EMPTY_AUTH_STORE } from '../auth/auth-store.ts'
import type { ActiveAlarms } from '../rpc/alarms.ts'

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
