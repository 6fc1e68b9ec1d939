import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'

import { Rng } from '../../base/rng.ts'
import { BoltDb } from './bolt-db.ts'
import { type BoltFile, openBolt } from './bolt-reader.ts'
import { buildBoltPageMap } from '../../../tests/support/bolt-page-map.ts'
import { caseCount } from '../../../tests/support/scale.ts'

type Rows = readonly (readonly [string, Uint8Array])[]

function rows(count: number, valueBytes: number): Rows {
  return Array.from({ length: count }, (_, i) => [
    String(i).padStart(8, '0'),
    new Uint8Array(valueBytes).fill(i % 251),
  ])
}

const BUCKETS: readonly (readonly [string, Rows])[] = [
  ['alarm', []],
  ['key', rows(3000, 40)],
  ['lease', rows(3, 9000)],
  ['meta', rows(3, 8)],
]

function writeBuckets(buckets = BUCKETS, from = BoltDb.create()): BoltDb {
  const txn = from.begin()
  for (const [name, list] of buckets) {
    txn.create(name)
    for (const [key, value] of list) txn.put(name, key, value)
  }
  return txn.commit()
}

function openOrThrow(bytes: Uint8Array): BoltFile {
  const file = openBolt(bytes)
  if (!file.ok) throw new Error(file.error)
  return file.value
}

function dumpBuckets(file: BoltFile): Map<string, string[]> {
  const texts = [...file.buckets].map(([name, list]): [string, string[]] => [
    name,
    list.map(
      ({ key, value }) => `${Buffer.from(key).toString('latin1')}=${Buffer.from(value).toString('hex')}`,
    ),
  ])
  return new Map(texts)
}

describe('a bbolt file', () => {
  it('round-trips inline buckets, branch pages and overflow pages', () => {
    const texts = dumpBuckets(openOrThrow(writeBuckets().bytes()))
    expect([...texts]).toEqual(
      BUCKETS.map(([name, list]) => [
        name,
        list.map(([key, value]) => `${key}=${Buffer.from(value).toString('hex')}`),
      ]),
    )
  })

  it('falls back to the older meta page, and fails to open if both are corrupt', () => {
    const db = writeBuckets([['key', rows(3, 3)]], writeBuckets())
    const bytes = db.bytes().slice()
    expect(openOrThrow(bytes).txid).toBe(3)
    bytes[4096 + 30] = 1
    const older = openOrThrow(bytes)
    expect([older.txid, older.buckets.get('key')?.length]).toEqual([2, 3000])
    bytes[30] = 1
    expect(openBolt(bytes)).toEqual({ ok: false, error: 'checksum error' })
  })

  it('either opens or fails after random corruption, and never loops forever', () => {
    const rng = Rng.fromSeed(7)
    const total = writeBuckets().bytes()
    let failures = 0
    for (let i = 0; i < 300; i++) {
      const bytes = total.slice()
      for (let k = 0; k < 8; k++) bytes[8192 + rng.below(bytes.length - 8192)] = rng.below(256)
      if (i % 3 === 0) bytes[8192 + 4096 * rng.below(40) + 8 + rng.below(8)] = rng.below(256)
      if (!openBolt(bytes).ok) failures++
    }
    expect(failures).toBeGreaterThan(0)
  })
})

/** Generates transactions, each a list of puts and deletes on a single bucket. */
const transactions = fc.array(
  fc.array(
    fc.record({
      key: fc.nat(400),
      bytes: fc.oneof(fc.nat(40), fc.nat(900), fc.nat(6000)),
      del: fc.boolean(),
    }),
    { maxLength: 40 },
  ),
  { maxLength: 25 },
)
type Op = { readonly key: number; readonly bytes: number; readonly del: boolean }

function commitOps(db: BoltDb, model: Map<string, number>, ops: readonly Op[]): BoltDb {
  const txn = db.begin()
  txn.create('b')
  for (const { key, bytes, del } of ops) {
    const name = `k${String(key).padStart(4, '0')}`
    if (del) txn.delete('b', name)
    else txn.put('b', name, new Uint8Array(bytes).fill(key))
    if (del) model.delete(name)
    else model.set(name, bytes)
  }
  return txn.commit()
}

describe('commits', () => {
  it('match a plain Map, with no page used twice and no page leaked', async () => {
    await fc.assert(
      fc.property(transactions, (plan) => {
        let db = BoltDb.create()
        const model = new Map<string, number>()
        for (const ops of plan) {
          db = commitOps(db, model, ops)
          const file = openOrThrow(db.bytes())
          const got = (file.buckets.get('b') ?? []).map(({ key, value }) => [
            Buffer.from(key).toString(),
            value.length,
          ])
          expect(got).toEqual([...model].sort(([a], [b]) => (a < b ? -1 : 1)))
          const free = [...db.free, ...db.pending].sort((a, b) => a - b)
          const unused = buildBoltPageMap(file, 'key').kinds.flatMap((kind, id) =>
            kind === 'free' ? [id] : [],
          )
          expect(free).toEqual(unused)
        }
      }),
      { numRuns: caseCount(60) },
    )
  })

  it('produce identical bytes whether or not the file is reopened between them', async () => {
    await fc.assert(
      fc.property(transactions, (plan) => {
        let [kept, again] = [BoltDb.create(), BoltDb.create()]
        for (const ops of plan) {
          kept = commitOps(kept, new Map(), ops)
          const bytes = commitOps(again, new Map(), ops).bytes()
          expect(Buffer.from(bytes).equals(Buffer.from(kept.bytes()))).toBe(true)
          again = BoltDb.open(bytes, openOrThrow(bytes))
        }
      }),
      { numRuns: caseCount(40) },
    )
  })

  it('leave the previous tree intact when a power loss interrupts their writes at any point', () => {
    let db = writeBuckets()
    for (let i = 0; i < caseCount(3); i++) {
      const before = db
      const rest = new Map<string, number>()
      db = commitOps(
        db,
        rest,
        Array.from({ length: 60 }, (_, k) => ({ key: (k * 7 + i) % 400, bytes: 90, del: i % 3 === 2 })),
      )
      const want = dumpBuckets(openOrThrow(before.bytes()))
      const total = db.bytesWritten
      for (let bytes = 0; bytes <= total - 4096; bytes += 1024) {
        const torn = openOrThrow(db.tornImage(before.bytes(), bytes))
        expect([torn.txid, dumpBuckets(torn)]).toEqual([before.meta.txid, want])
      }
      expect(Buffer.from(db.tornImage(before.bytes(), total)).equals(Buffer.from(db.bytes()))).toBe(true)
    }
  })

  it('reuse freed pages, so the file does not grow needlessly', () => {
    let db = writeBuckets([['meta', rows(3, 8)]])
    for (let i = 0; i < 100; i++) db = writeBuckets([['meta', rows(3, 8)]], db)
    expect([db.size, db.sizeInUse]).toEqual([5 * 4096, 4 * 4096])
  })

  it('that delete rows free pages without shrinking the file, and defragmentation reclaims the space', () => {
    const full = writeBuckets()
    const txn = full.begin()
    for (const [key] of rows(2900, 0)) txn.delete('key', key)
    const emptied = txn.commit().begin().commit()
    expect(emptied.length).toBeGreaterThanOrEqual(full.length)
    expect(emptied.sizeInUse).toBeLessThan(full.sizeInUse / 3)
    const dense = emptied.defragment()
    expect(dense.size).toBeLessThan(full.size / 3)
    expect(dumpBuckets(openOrThrow(dense.bytes()))).toEqual(dumpBuckets(openOrThrow(emptied.bytes())))
  })
})

it('the page map classifies every page and identifies the pages of one bucket', () => {
  const file = openOrThrow(writeBuckets().bytes())
  const { kinds, bucketPages, levels, leaves } = buildBoltPageMap(file, 'key')
  expect(kinds.slice(0, 3)).toEqual(['meta', 'meta', 'free'])
  expect(kinds.filter((kind) => kind === 'free')).toHaveLength(file.pages.free)
  expect(levels.map((level) => level.length)).toEqual([1])
  expect(levels[0]?.[0]?.items.map(({ child }) => child?.id)).toEqual(leaves.map(({ id }) => id))
  expect([...bucketPages].sort((a, b) => a - b)).toEqual(
    [...levels.flat(), ...leaves].map(({ id }) => id).sort((a, b) => a - b),
  )
  expect(leaves.flatMap(({ items }) => items.map(({ key }) => Buffer.from(key).toString()))).toEqual(
    rows(3000, 40).map(([key]) => key),
  )
  const [lease] = buildBoltPageMap(file, 'lease').leaves
  expect(lease).toMatchObject({ leaf: true, span: 7 })
  expect(kinds.slice(lease?.id, (lease?.id ?? 0) + 7)).toEqual(['leaf', ...Array<string>(6).fill('overflow')])
})
