import fc from 'fast-check'
import { expect, test } from 'vitest'

import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import { ID_NONE, parseId64 } from '../../base/id64.ts'
import { ClientApiState } from '../../etcd/server/rpc/api-state.ts'
import { KvStore } from '../../etcd/mvcc/kv-store.ts'
import { MachineClock } from '../../sim/cluster/machine-clock.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { KeysPanelQuery, KeySpaceView, KeyChangeMarker } from '../../model/protocol/view/keys.ts'
import { buildKeysPanelResponse } from './keys.ts'
import { RevisionToEntryLookup } from './revision-origins.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const DEFAULT_QUERY: KeysPanelQuery = {
  about: 'keys',
  member: 'n1',
  prefix: '',
  first: 0,
  rows: 100,
  columns: 100,
  per: 1,
  from: null,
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

test('the read column matches the reference model at that revision, or shows why the read fails', () => {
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

test('single-revision markers match the changes between consecutive revisions of the model', () => {
  fc.assert(
    fc.property(history, (ops) => {
      const { kv, maps } = played(ops)
      const { rows, columns } = queryKeys(kv)
      for (const { key: name, markers } of rows)
        for (const marker of markers) {
          if (marker.kind === 'fold') throw new Error('a column of one revision holds one change of a key')
          expect(marker.revision).toBe(columns.from + marker.column)
          expect(marker).toMatchObject({ index: marker.revision + 8, term: 3 })
          const held = maps[marker.revision]?.get(nameOf(name))
          if (marker.kind === 'delete') expect(held).toBeUndefined()
          else
            expect(held).toMatchObject({
              create: marker.create,
              mod: marker.revision,
              version: marker.version,
            })
        }
      // No change after the compaction revision is missing.
      for (let revision = Math.max(2, kv.compactRev + 1); revision < maps.length; revision++) {
        const [before, after] = [maps[revision - 1], maps[revision]]
        const changed = [...new Set([...before!.keys(), ...after!.keys()])]
          .filter((name) => before!.get(name)?.mod !== after!.get(name)?.mod)
          .sort(byBytes)
        const marked = rows
          .filter(({ markers }) =>
            markers.some((marker) => marker.kind !== 'fold' && marker.revision === revision),
          )
          .map((row) => nameOf(row.key))
        expect(marked).toEqual(changed)
      }
    }),
    { numRuns: caseCount(200) },
  )
})

test('folded columns have one marker each and count the same changes', () => {
  fc.assert(
    fc.property(history, fc.integer({ min: 2, max: 9 }), (ops, per) => {
      const { kv } = played(ops)
      const single = queryKeys(kv)
      const folded = queryKeys(kv, { per })
      for (const [i, { markers }] of folded.rows.entries()) {
        const columns = markers.map(({ column }) => column)
        expect(new Set(columns).size).toBe(columns.length)
        const all = single.rows[i]!.markers
        expect(sum(markers, 'put')).toBe(sum(all, 'put'))
        expect(sum(markers, 'delete')).toBe(sum(all, 'delete'))
      }
    }),
    { numRuns: caseCount(200) },
  )
})

test('a generation spans the consecutive revisions at which the key exists', () => {
  fc.assert(
    fc.property(history, (ops) => {
      const { kv, maps } = played(ops)
      for (const { key: name, generations } of queryKeys(kv).rows)
        for (let revision = Math.max(2, kv.compactRev); revision < maps.length; revision++) {
          const lives = generations.some(
            ({ created, ended }) => created <= revision && (ended === null || revision < ended),
          )
          expect(lives).toBe(maps[revision]!.has(nameOf(name)))
        }
    }),
    { numRuns: caseCount(200) },
  )
})

test('any page of keys is a slice of the full list, and the selected key is found even outside it', () => {
  fc.assert(
    fc.property(
      history,
      fc.nat(6),
      fc.nat(4),
      fc.constantFrom('', 'd/', 'zz'),
      (ops, first, rows, prefix) => {
        const { kv } = played(ops)
        const all = queryKeys(kv).rows.filter((row) => row.key.startsWith(prefix))
        const part = queryKeys(kv, { first, rows, prefix, key: all.at(-1)?.key ?? null })
        expect(part.keys).toBe(all.length)
        expect(part.rows).toEqual(all.slice(first, first + rows))
        expect(part.selected?.rank ?? -1).toBe(all.length - 1)
      },
    ),
    { numRuns: caseCount(200) },
  )
})

test('leases are listed with their keys, and those that do not fit are counted', () => {
  const api = new ClientApiState(1000)
  api.lessor.promote(0, 0)
  for (let i = 1; i <= 30; i++) api.lessor.grant(parseId64(String(i))!, 60, 0)
  for (let i = 0; i < 12; i++) api.lessor.attach(`k${String.fromCharCode(97 + i)}`, parseId64('1')!)
  const { leases, moreLeases, countsLeases } = queryKeys(new KvStore(), {}, api)
  expect([leases.length, moreLeases, countsLeases]).toEqual([24, 6, true])
  expect(leases[0]).toEqual({
    id: '1',
    ttl: 60,
    expiry: 60_000_000,
    keys: ['ka', 'kb', 'kc', 'kd', 'ke', 'kf', 'kg', 'kh'],
    keyCount: 12,
  })
  expect(leases[1]?.id).not.toBe(ID_NONE)
})

test('the response for 2,000 keys with 50,000 revisions contains only one screenful', () => {
  const kv = new KvStore()
  for (let i = 0; i < 50_000; i++)
    kv.put(encodeUtf8(`key/${String((i * 7919) % 2000).padStart(5, '0')}`), encodeUtf8(`v${i}`))
  const all = queryKeys(kv, { first: 1500, rows: 24, columns: 20, per: 0 })
  expect([all.keys, all.rows.length, all.columns.per]).toEqual([2000, 24, 2500])
  for (const { markers } of all.rows) {
    expect(markers.length).toBeLessThanOrEqual(20)
    expect(sum(markers, 'put')).toBe(25)
  }
  const newest = queryKeys(kv, { rows: 24, columns: 20 })
  expect(newest.columns.from).toBe(50_001 - 19)
  expect(JSON.stringify(newest).length).toBeLessThan(10_000)
})

function sum(markers: readonly KeyChangeMarker[], kind: 'put' | 'delete'): number {
  return markers.reduce((total, marker) => {
    if (marker.kind === 'fold') return total + (kind === 'put' ? marker.puts : marker.deletes)
    return total + (marker.kind === kind ? 1 : 0)
  }, 0)
}

function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
