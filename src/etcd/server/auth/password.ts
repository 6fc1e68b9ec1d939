import { sha256 } from '@noble/hashes/sha2.js'

import { bcrypt } from '../../../base/bcrypt.ts'
import { utf8 } from '../../../base/bytes.ts'

/**
 * DIFF(etcd): as with `--bcrypt-cost 4`. With etcd's own 10 a hash takes 100 ms instead of 2, and up to 3.4 every member makes one for each
 * new password.
 */
const COST = 4
const SALT_BYTES = 16

/** `salt`: something that no other hash of the run is made with. */
export function hashOf(password: string, salt: string): string {
  return bcrypt(password, sha256(utf8(salt)).subarray(0, SALT_BYTES), COST)
}
