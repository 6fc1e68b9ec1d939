import { byteText } from '../../../base/byte-text.ts'
import { textOf, utf8 } from '../../../base/bytes.ts'
import {
  readRole,
  readUser,
  type AuthRole,
  type User,
  writeRole,
  writeUser,
} from '../../../model/pb/authpb.ts'
import { decode, encode, type ReadRecord, type WriteRecord } from '../../../model/pb/wire.ts'
import type { BoltTxn } from '../../backend/bolt-db.ts'
import type { BoltRow } from '../../backend/bolt-page.ts'
import { type AuthStore, NO_AUTH } from '../auth/auth-store.ts'
import { be64, readBe64 } from '../../../base/be64.ts'

/** Of the bucket `auth`; users and roles are in buckets of their own, by name. */
const ENABLED = 'authEnabled'
const REVISION = 'authRevision'

/** `rowsOf`: the rows of a bucket. What cannot be read is left out. */
export function authOf(rowsOf: (bucket: string) => readonly BoltRow[]): AuthStore {
  const valueOf = (name: string): Uint8Array | undefined =>
    rowsOf('auth').find(({ key }) => textOf(key) === name)?.value
  const revision = valueOf(REVISION)
  return {
    enabled: valueOf(ENABLED)?.[0] === 1,
    revision: revision?.length === 8 ? readBe64(revision) : NO_AUTH.revision,
    users: named(rowsOf('authUsers'), readUser),
    roles: named(rowsOf('authRoles'), readRole),
  }
}

/** What is not in the backend yet, or no longer to be there. */
export function putAuth(txn: BoltTxn, before: AuthStore, auth: AuthStore): void {
  if (before === auth) return
  const { enabled, revision, users, roles } = auth
  if (enabled !== before.enabled) txn.put('auth', ENABLED, Uint8Array.of(enabled ? 1 : 0))
  if (revision !== before.revision) txn.put('auth', REVISION, be64(revision))
  putNamed<User>(txn, 'authUsers', before.users, users, writeUser)
  putNamed<AuthRole>(txn, 'authRoles', before.roles, roles, writeRole)
}

function named<T extends { readonly name: string }>(
  rows: readonly BoltRow[],
  read: ReadRecord<T>,
): ReadonlyMap<string, T> {
  const found = rows.flatMap(({ value }) => {
    const one = decode(read, value)
    return one.ok ? [one.value] : []
  })
  return new Map(found.map((one) => [one.name, one]))
}

function putNamed<T>(
  txn: BoltTxn,
  bucket: string,
  before: ReadonlyMap<string, T>,
  now: ReadonlyMap<string, T>,
  write: WriteRecord<T>,
): void {
  for (const name of before.keys()) if (!now.has(name)) txn.delete(bucket, byteText(utf8(name)))
  for (const [name, one] of now) {
    if (before.get(name) !== one) txn.put(bucket, byteText(utf8(name)), encode(write, one))
  }
}
