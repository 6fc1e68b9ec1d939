import { sha256 } from '@noble/hashes/sha2.js'

import { compareBytes, encodeUtf8 } from '../../../base/bytes.ts'
import type { AuthRole, AuthUser } from '../../pb/authpb.ts'
import { bcrypt } from '../../../base/bcrypt.ts'

/**
 * The immutable set of users, roles and permissions. It is replicated through the log, so it is the same on every
 * member.
 */
export interface AuthStore {
  /** True if requests must be authenticated. */
  readonly enabled: boolean
  /** The auth revision, which increases with every change to users or roles. */
  readonly revision: number
  readonly users: ReadonlyMap<string, AuthUser>
  readonly roles: ReadonlyMap<string, AuthRole>
}

export const EMPTY_AUTH_STORE: AuthStore = { enabled: false, revision: 1, users: new Map(), roles: new Map() }

/** The name of the user that must exist before auth can be enabled, and of the role that has all permissions. */
export const ROOT_USER_AND_ROLE = 'root'

/** Sorts names by their UTF-8 bytes, as the backend and Go do. */
export function sortByUtf8Bytes(names: Iterable<string>): readonly string[] {
  return [...names].sort((a, b) => compareBytes(encodeUtf8(a), encodeUtf8(b)))
}

/** Returns a copy of a map with the entry for `name` set, or removed if the value is null. */
export function withMapEntry<T>(
  all: ReadonlyMap<string, T>,
  name: string,
  value: T | null,
): ReadonlyMap<string, T> {
  const copy = new Map(all)
  if (value === null) copy.delete(name)
  else copy.set(name, value)
  return copy
}

/**
 * DIFF(etcd): equivalent to `--bcrypt-cost 4`. At etcd's default of 10 a hash takes 100 ms instead of 2, and up to 3.4
 * every member hashes each new password.
 */
const BCRYPT_COST = 4
const SALT_BYTES = 16

/** Hashes a password with bcrypt. `salt` must be unique within the simulation run. */
export function hashPassword(password: string, salt: string): string {
  return bcrypt(password, sha256(encodeUtf8(salt)).subarray(0, SALT_BYTES), BCRYPT_COST)
}
