import { toBinaryString } from '../../../base/binary-string.ts'
import { decodeUtf8, encodeUtf8 } from '../../../base/bytes.ts'
import { ROLE_SCHEMA, USER_SCHEMA } from '../../pb/authpb.ts'
import type { Schema } from '../../pb/schema.ts'
import type { BoltTxn } from '../../backend/bolt-db.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import { type AuthStore, EMPTY_AUTH_STORE } from '../auth/auth-store.ts'
import { encodeUint64BE, decodeUint64BE } from '../../../base/uint64-be.ts'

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
