import { EMPTY_BYTES } from '../../../base/bytes.ts'
import { idToBigint, ID_NONE, type Id64 } from '../../../base/id64.ts'
import { ALARM_TYPES } from '../../../model/pb/etcdserverpb.ts'
import type { AlarmMember } from '../../../model/pb/rpcpb.ts'
import { decodeProto, encodeProto, type ProtoWireReader } from '../../../model/pb/wire.ts'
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

/** Encodes a lease as a bbolt row. The key is its big-endian ID, so rows sort by ID. */
export function encodeLeaseRow({ id, ttl }: LeaseRow): BoltRow {
  const key = new Uint8Array(8)
  new DataView(key.buffer).setBigUint64(0, idToBigint(id))
  return { key, value: encodeProto((out) => void out.idIfSet(1, id).numberIfSet(2, ttl), null) }
}

export function decodeLeaseRow({ value }: BoltRow): readonly LeaseRow[] {
  const lease = decodeProto(readLease, value)
  return lease.ok ? [lease.value] : []
}

/** Encodes an alarm as a bbolt row. The whole record is the key, and the value is empty. */
export function encodeAlarmRow({ memberId, alarm }: AlarmMember): BoltRow {
  const kind = ALARM_TYPES.indexOf(alarm)
  return {
    key: encodeProto((out) => void out.idIfSet(1, memberId).numberIfSet(2, kind), null),
    value: EMPTY_BYTES,
  }
}

export function decodeAlarmRow({ key }: BoltRow): ActiveAlarms {
  const alarm = decodeProto(readAlarm, key)
  return alarm.ok ? [alarm.value] : []
}

function readLease(fields: ProtoWireReader): LeaseRow {
  let id = ID_NONE
  let ttl = 0
  while (fields.next()) {
    if (fields.field === 1) id = fields.id()
    else if (fields.field === 2) ttl = fields.number()
    else fields.skip()
  }
  return { id, ttl }
}

function readAlarm(fields: ProtoWireReader): AlarmMember {
  let memberId = ID_NONE
  let alarm: AlarmMember['alarm'] = 'NONE'
  while (fields.next()) {
    if (fields.field === 1) memberId = fields.id()
    else if (fields.field === 2) alarm = fields.oneOf(ALARM_TYPES)
    else fields.skip()
  }
  return { memberId, alarm }
}
