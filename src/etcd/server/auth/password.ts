import { sha256 } from '@noble/hashes/sha2.js'

import { bcrypt } from '../../../base/bcrypt.ts'
import { encodeUtf8 } from '../../../base/bytes.ts'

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
