import fc from 'fast-check'
import { expect, test } from 'vitest'

import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { ID_NONE, parseId64 } from '../../base/id64.ts'
import { ClientApiState } from '../../etcd/server/rpc/api-state.ts'
import { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { KeysPanelQuery, KeySpaceView } from '../../model/panels/keys.ts'
import { buildKeysPanelResponse } from './keys.ts'
import { RevisionToEntryLookup } from './revision-origins.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const DEFAULT_QUERY: KeysPanelQuery = {
  about: 'keys',
  member: 'n1',
  prefix: '',
  read: 0,
  key: null,
}

function queryKeys(
  kv: KvStore,
  query: Partial<KeysPanelQuery> = {},
  api = new ClientApiState(1000),
): KeySpaceView {
  const member = { name: 'n1', clock: MachineClock.ACCURATE, server: { kv, api } } as unknown as SimMember
  const sim = { clients: [], members: [member] } as unknown as Simulation
  const made = Array.from({ length: kv.rev }, (_, i) => ({ id: i, revision: i + 2, index: i + 10, term: 3 }))
  const { space } = buildKeysPanelResponse(
    sim,
    member,
    { ...DEFAULT_QUERY, ...query },
    new RevisionToEntryLookup(made),
  )
  return space!
}

/** A key's value and metadata at one revision. */
interface ModelValue {
  readonly value: string
  readonly create: number
  readonly mod: number
  readonly version: number
}

type Op =
  | { readonly kind: 'put'; readonly key: string }
  | { readonly kind: 'delete'; readonly key: string }
  | { readonly kind: 'txn'; readonly keys: readonly string[] }
  | { readonly kind: 'compact'; readonly back: number }

const key = fc.constantFrom('a', 'b', 'c', 'd/1', 'd/2', '键')
const op: fc.Arbitrary<Op> = fc.oneof(
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('put' as const), key }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('delete' as const), key }) },
  {
    weight: 2,
    arbitrary: fc.record({ kind: fc.constant('txn' as const), keys: fc.uniqueArray(key, { minLength: 2 }) }),
  },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('compact' as const), back: fc.nat(6) }) },
)

/** Applies the operations to a store and to a reference model with one full map per revision. */
function played(ops: readonly Op[]): { kv: KvStore; maps: ReadonlyMap<string, ModelValue>[] } {
  const kv = new KvStore()
  const maps: ReadonlyMap<string, ModelValue>[] = [new Map(), new Map()]
  const put = (map: Map<string, ModelValue>, name: string, value: string): void => {
    const before = map.get(name)
    const mod = maps.length
    map.set(name, { value, create: before?.create ?? mod, mod, version: (before?.version ?? 0) + 1 })
  }
  for (const [i, one] of ops.entries()) {
    const map = new Map(maps.at(-1))
    if (one.kind === 'compact') {
      kv.compact(kv.rev - one.back)
    } else if (one.kind === 'delete') {
      kv.deleteRange(encodeUtf8(one.key))
      if (map.delete(one.key)) maps.push(map)
    } else {
      const keys = one.kind === 'put' ? [one.key] : one.keys
      kv.write((txn) => keys.forEach((name) => void txn.put(encodeUtf8(name), encodeUtf8(`v${i}`))))
      for (const name of keys) put(map, name, `v${i}`)
      maps.push(map)
    }
  }
  return { kv, maps }
}

const history = fc.array(op, { maxLength: 40 })

function nameOf(text: string): string {
  return decodeUtf8(Uint8Array.from(text, (unit) => unit.charCodeAt(0)))
}

test('the listed values match the reference model at that revision, or the response says why the read fails', () => {
  fc.assert(
    fc.property(history, fc.integer({ min: 1, max: 45 }), (ops, read) => {
      const { kv, maps } = played(ops)
      const { read: readResult, rows } = queryKeys(kv, { read })
      if (read > kv.rev) {
        expect(readResult.error).toBe('etcdserver: mvcc: required revision is a future revision')
      } else if (read < kv.compactRev) {
        expect(readResult.error).toBe('etcdserver: mvcc: required revision has been compacted')
      } else {
        expect(readResult).toEqual({ revision: read, error: null })
        const shown = rows.flatMap(({ key: name, read: held }) =>
          held === null ? [] : [[nameOf(name), held] as const],
        )
        expect(shown.map(([name]) => name)).toEqual([...(maps[read]?.keys() ?? [])].sort(byBytes))
        for (const [name, { value, create, mod, version }] of shown)
          expect({ value: decodeUtf8(value), create, mod, version }).toEqual(maps[read]?.get(name))
        return
      }
      expect(rows.every(({ read: held }) => held === null)).toBe(true)
    }),
    { numRuns: caseCount(300) },
  )
})

test('a value names the entry that wrote it, and a deleted key the revision of its tombstone', () => {
  fc.assert(
    fc.property(history, fc.nat(5), (ops, back) => {
      const { kv, maps } = played(ops)
      const at = Math.max(1, kv.compactRev, kv.rev - back)
      for (const { key: name, read, deletedAt } of queryKeys(kv, { read: at }).rows) {
        const lastAlive = maps.slice(0, at + 1).findLastIndex((map) => map.has(nameOf(name)))
        if (read !== null) expect(read.entry).toEqual({ index: read.mod + 8, term: 3 })
        else if (lastAlive >= Math.max(0, kv.compactRev)) expect(deletedAt).toBe(lastAlive + 1)
        else if (lastAlive < 0) expect(deletedAt).toBeNull()
      }
    }),
    { numRuns: caseCount(200) },
  )
})

test('a prefix filters the list, and the selected key is found even outside it', () => {
  fc.assert(
    fc.property(history, fc.constantFrom('', 'd/', 'zz'), (ops, prefix) => {
      const { kv } = played(ops)
      const all = queryKeys(kv).rows
      const matching = all.filter((row) => row.key.startsWith(prefix))
      const part = queryKeys(kv, { prefix, key: all.at(-1)?.key ?? null })
      expect(part).toMatchObject({ keys: matching.length, rows: matching, selected: all.at(-1) ?? null })
      expect(queryKeys(kv, { key: 'd' }).selected).toBeNull()
    }),
    { numRuns: caseCount(200) },
  )
})

test('leases are listed with their keys, and those that do not fit are counted', () => {
  const api = new ClientApiState(1000)
  api.lessor.promote(0, 0)
  for (let i = 1; i <= 30; i++) api.lessor.grant(parseId64(String(i))!, 60, 0)
  for (let i = 0; i < 12; i++) api.lessor.attach(`k${String.fromCharCode(97 + i)}`, parseId64('1')!)
  const { leases, moreLeases } = queryKeys(new KvStore(), {}, api)
  expect([leases.length, moreLeases]).toEqual([24, 6])
  expect(leases[0]).toEqual({
    id: '1',
    ttl: 60,
    expiry: 60_000_000,
    keys: ['ka', 'kb', 'kc', 'kd', 'ke', 'kf', 'kg', 'kh'],
    keyCount: 12,
  })
  expect(leases[1]?.id).not.toBe(ID_NONE)
})

test('the response for 2,000 keys with 50,000 revisions lists only the first 100', () => {
  const kv = new KvStore()
  for (let i = 0; i < 50_000; i++)
    kv.put(encodeUtf8(`key/${String((i * 7919) % 2000).padStart(5, '0')}`), encodeUtf8(`v${i}`))
  const all = queryKeys(kv, { key: 'key/01500' })
  expect([all.keys, all.rows.length, all.selected?.read?.version]).toEqual([2000, 100, 25])
  const some = queryKeys(kv, { prefix: 'key/01' })
  expect([some.keys, some.rows.length, some.rows[0]?.key]).toEqual([1000, 100, 'key/01000'])
})

function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
