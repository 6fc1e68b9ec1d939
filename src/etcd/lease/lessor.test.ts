import { expect, test } from 'vitest'
import { ID_NONE, id64, type Id64 } from '../../base/id64.ts'
import { Lessor, leaseRemainingSeconds } from './lessor.ts'

const SECOND = 1_000_000
const [a, b] = [id64(0xa), id64(0xb)]

function lessorWithTwoLeases(): Lessor {
  const lessor = new Lessor(2)
  lessor.grant(a, 10, 0)
  lessor.grant(b, 1, 0)
  return lessor
}

test('grant rejects a duplicate ID, ID 0 and an excessive TTL, and raises a short TTL to the minimum', () => {
  const lessor = lessorWithTwoLeases()
  expect(lessor.lookup(a)?.ttl).toBe(10)
  expect(lessor.lookup(b)?.ttl).toBe(2)
  expect(lessor.grant(a, 5, 0)).toBe('ErrLeaseExists')
  expect(lessor.grant(ID_NONE, 5, 0)).toBe('ErrLeaseNotFound')
  expect(lessor.grant(id64(1), 9_000_000_001, 0)).toBe('ErrLeaseTTLTooLarge')
})

test("a key is attached to at most one lease, and revoke returns the lease's keys in order", () => {
  const lessor = lessorWithTwoLeases()
  for (const key of ['k2', 'k1', 'k3']) lessor.attach(key, a)
  lessor.attach('k3', b)
  lessor.attach('k2', ID_NONE)
  expect(lessor.leaseOfKey('k3')).toBe(b)
  lessor.attach('k0', a)
  expect(lessor.revoke(a)).toEqual(['k0', 'k1'])
  expect(lessor.revoke(a)).toBeNull()
  expect(lessor.leaseOfKey('k1')).toBe(ID_NONE)
  expect(lessor.revoke(b)).toEqual(['k3'])
})

const expired = (lessor: Lessor, now: number, limit: number): readonly Id64[] =>
  lessor.takeExpired(now, limit, 3 * SECOND).map(({ lease }) => lease.id)

test('leases expire only on the leader, and their TTLs restart with each promotion', () => {
  const lessor = lessorWithTwoLeases()
  expect(expired(lessor, 100 * SECOND, 9)).toEqual([])
  lessor.promote(100 * SECOND, SECOND)
  expect(expired(lessor, 102.9 * SECOND, 9)).toEqual([])
  expect(expired(lessor, 103 * SECOND, 9)).toEqual([b])
  lessor.demote()
  expect(expired(lessor, 200 * SECOND, 9)).toEqual([])
  lessor.promote(200 * SECOND, SECOND)
  expect(expired(lessor, 203 * SECOND, 9)).toEqual([b])
  expect(expired(lessor, 211 * SECOND, 9)).toEqual([a, b].toReversed())
})

test('expired leases are returned earliest first, up to the limit, and again only after three seconds', () => {
  const lessor = lessorWithTwoLeases()
  lessor.promote(0, 0)
  expect(expired(lessor, 20 * SECOND, 1)).toEqual([b])
  expect(expired(lessor, 21 * SECOND, 9)).toEqual([a])
  expect(expired(lessor, 22 * SECOND, 9)).toEqual([])
  expect(expired(lessor, 23 * SECOND, 9)).toEqual([b])
})

test('a repeated expiry is flagged as a retry until the lease is renewed or the leader changes', () => {
  const lessor = lessorWithTwoLeases()
  lessor.promote(0, 0)
  const retryFlags = (seconds: number): readonly boolean[] =>
    lessor.takeExpired(seconds * SECOND, 1, 3 * SECOND).map((one) => one.isRetry)
  expect([retryFlags(5), retryFlags(8)]).toEqual([[false], [true]])
  lessor.renew(b, 9 * SECOND)
  expect(retryFlags(20)).toEqual([false])
  lessor.demote()
  lessor.promote(20 * SECOND, 0)
  expect(retryFlags(30)).toEqual([false])
})

test('renewing a lease restores its full TTL', () => {
  const lessor = lessorWithTwoLeases()
  lessor.promote(0, 0)
  expect(lessor.renew(a, 9 * SECOND)).toBe(10)
  const lease = lessor.lookup(a)
  expect(lease === undefined ? null : leaseRemainingSeconds(lease, 10.5 * SECOND)).toBe(8)
  expect(lessor.renew(id64(7), 0)).toBeNull()
})

test('a clone is independent of the original', () => {
  const lessor = lessorWithTwoLeases()
  const copy = lessor.clone()
  lessor.attach('k', a)
  copy.revoke(b)
  expect(copy.lookup(a)?.keys.size).toBe(0)
  expect(lessor.lookup(b)).toBeDefined()
  expect(lessor).not.toEqual(copy)
})
