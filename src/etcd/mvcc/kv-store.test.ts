import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { encodeKvStore } from '../../../tests/support/encode-kv-store.ts'
import { ByteWriter } from '../../base/byte-writer.ts'
import { compareBytes, decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { KeyValue } from '../pb/mvccpb.ts'
import { KvStore } from './kv-store.ts'
import { caseCount } from '../../../tests/support/scale.ts'

const k = (text: string): Uint8Array => encodeUtf8(text)

function formatKv({ key, value, createRevision, modRevision, version }: KeyValue): string {
  return `${decodeUtf8(key)}=${decodeUtf8(value)} c${createRevision} m${modRevision} v${version}`
}

function all(store: KvStore, at = 0): string[] {
  return store.range(k('\0'), k('\0'), at).kvs.map(formatKv)
}

describe('revisions', () => {
  test('a new store is at revision 1, and its first put creates revision 2', () => {
    const store = new KvStore()
    expect(store.rev).toBe(1)
    expect(store.put(k('a'), k('1'))).toEqual({ revision: 2, prev: null })
    expect(all(store)).toEqual(['a=1 c2 m2 v1'])
  })

  test('a put on a live key keeps its create revision and increments its version', () => {
    const store = new KvStore()
    store.put(k('a'), k('1'))
    const { prev } = store.put(k('a'), k('2'))
    expect(formatKv(prev!)).toBe('a=1 c2 m2 v1')
    expect(all(store)).toEqual(['a=2 c2 m3 v2'])
  })

  test('a delete that matches no key creates no revision', () => {
    const store = new KvStore()
    store.put(k('a'), k('1'))
    expect(store.deleteRange(k('b'))).toEqual({ revision: 2, deleted: 0, prevKvs: [] })
    expect(store.rev).toBe(2)
  })

  test('a put after a delete starts a new generation at version 1', () => {
    const store = new KvStore()
    store.put(k('a'), k('1'))
    expect(store.deleteRange(k('a')).revision).toBe(3)
    store.put(k('a'), k('2'))
    expect(all(store)).toEqual(['a=2 c4 m4 v1'])
  })

  test('all changes in a transaction share one revision and are visible inside it', () => {
    const store = new KvStore()
    store.put(k('a'), k('1'))
    const seen = store.write((txn) => {
      txn.put(k('b'), k('2'))
      txn.deleteRange(k('a'), null)
      txn.put(k('a'), k('3'))
      return txn.range(k('\0'), k('\0')).kvs.map(formatKv)
    })
    expect(seen).toEqual(['a=3 c3 m3 v1', 'b=2 c3 m3 v1'])
    expect(store.rev).toBe(3)
    expect([...store.changes(3)].map(([{ main, sub }, { kind }]) => `${main}.${sub} ${kind}`)).toEqual([
      '3.0 put',
      '3.1 delete',
      '3.2 put',
    ])
  })

  test('a read-only transaction creates no revision', () => {
    const store = new KvStore()
    expect(store.write((txn) => txn.range(k('a'), null).revision)).toBe(1)
    expect(store.rev).toBe(1)
  })
})

describe('ranges', () => {
  const store = new KvStore()
  for (const key of ['a', 'ab', 'b', 'é', 'c']) store.put(k(key), k(key))

  test('an empty range end means one key, and \\\\0 means all following keys in byte order', () => {
    const keys = (start: string, end: string | null): string[] =>
      store.range(k(start), end === null ? null : k(end)).kvs.map(({ key }) => decodeUtf8(key))
    expect(keys('a', null)).toEqual(['a'])
    expect(keys('a', '')).toEqual(['a'])
    expect(keys('a', 'b')).toEqual(['a', 'ab'])
    expect(keys('ab', '\0')).toEqual(['ab', 'b', 'c', 'é'])
    expect(keys('x', 'a')).toEqual([])
  })

  test('a limit truncates the results but not the count', () => {
    expect(store.range(k('a'), k('\0'), 0, 2)).toMatchObject({ count: 5, kvs: { length: 2 } })
  })

  test('a past revision returns the old values, and a future revision fails', () => {
    expect(all(store, 3)).toEqual(['a=a c2 m2 v1', 'ab=ab c3 m3 v1'])
    expect(store.range(k('a'), null, store.rev + 1)).toMatchObject({ error: 'ErrFutureRev', kvs: [] })
    expect(store.range(k('a'), null, store.rev).error).toBeNull()
  })
})

type Op =
  | { readonly kind: 'put'; readonly key: string; readonly value: string }
  | { readonly kind: 'delete'; readonly key: string; readonly end: string | null }

const keys = fc.constantFrom('a', 'a\0', 'aa', 'b', '\u00ff', '\u{1f600}')
const op: fc.Arbitrary<Op> = fc.oneof(
  fc.record({ kind: fc.constant('put'), key: keys, value: fc.string({ maxLength: 3 }) }),
  fc.record({ kind: fc.constant('delete'), key: keys, end: fc.option(fc.oneof(keys, fc.constant('\0'))) }),
)

/** Reference model: a full copy of the key space for every revision. */
class ReferenceStore {
  readonly states: ReadonlyMap<string, string>[] = [new Map(), new Map()]
  private readonly versions = new Map<string, { readonly created: number; readonly version: number }>()

  write(ops: readonly Op[]): void {
    const main = this.states.length
    const state = new Map(this.states[main - 1])
    let changed = false
    for (const op of ops) {
      const hit =
        op.kind === 'put' ? [op.key] : [...state.keys()].filter((key) => inRange(key, op.key, op.end))
      changed ||= hit.length > 0
      for (const key of hit) {
        if (op.kind === 'delete') {
          state.delete(key)
          this.versions.delete(key)
          continue
        }
        const { created, version } = this.versions.get(key) ?? { created: main, version: 0 }
        this.versions.set(key, { created, version: version + 1 })
        state.set(key, `${key}=${op.value} c${created} m${main} v${version + 1}`)
      }
    }
    if (changed) this.states.push(state)
  }

  at(revision: number): string[] {
    return [...this.states[revision]!].sort(([a], [b]) => compareBytes(k(a), k(b))).map(([, text]) => text)
  }
}

function inRange(key: string, start: string, end: string | null): boolean {
  if (end === null) return key === start
  return compareBytes(k(key), k(start)) >= 0 && (end === '\0' || compareBytes(k(key), k(end)) < 0)
}

test('every revision matches the reference model, including in clones that diverged', async () => {
  const plan = fc.array(fc.tuple(fc.nat(5), fc.array(op, { minLength: 1, maxLength: 4 })), { maxLength: 20 })
  await fc.assert(
    fc.property(plan, fc.nat(19), (txns, cloneAt) => {
      const pairs: { store: KvStore; model: ReferenceStore; history: (readonly Op[])[] }[] = [
        { store: new KvStore(), model: new ReferenceStore(), history: [] },
      ]
      for (const [i, [pick, ops]] of txns.entries()) {
        if (i === cloneAt) pairs.push(cloned(pairs[0]!))
        const { store, model, history } = pairs[pick % pairs.length]!
        apply(store, ops)
        model.write(ops)
        history.push(ops)
      }
      for (const { store, model } of pairs) {
        expect(store.rev).toBe(model.states.length - 1)
        for (let revision = 1; revision <= store.rev; revision++) {
          expect(all(store, revision)).toEqual(model.at(revision))
        }
        expect(store.count()).toBe(model.at(store.rev).length)
      }
    }),
    { numRuns: caseCount(60) },
  )
})

function apply(store: KvStore, ops: readonly Op[]): void {
  store.write((txn) => {
    for (const op of ops) {
      if (op.kind === 'put') txn.put(k(op.key), k(op.value))
      else txn.deleteRange(k(op.key), op.end === null ? null : k(op.end))
    }
  })
}

function cloned({ store, history }: { store: KvStore; history: (readonly Op[])[] }) {
  const model = new ReferenceStore()
  for (const ops of history) model.write(ops)
  return { store: store.clone(), model, history: history.slice() }
}

test('compaction preserves reads at or above its revision and rejects earlier ones', async () => {
  const txns = fc.array(fc.array(op, { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 20 })
  await fc.assert(
    fc.property(txns, fc.array(fc.nat(30), { minLength: 1, maxLength: 3 }), (plan, picks) => {
      const store = new KvStore()
      const model = new ReferenceStore()
      for (const [i, ops] of plan.entries()) {
        apply(store, ops)
        model.write(ops)
        const pick = picks[i % picks.length]!
        if (pick > store.compactRev && pick <= store.rev && pick > 0) {
          const before = store.clone()
          expect(store.compact(pick)).toBeNull()
          expect(all(before, store.rev)).toEqual(all(store))
        }
      }
      for (let revision = 1; revision <= store.rev; revision++) {
        const { error } = store.range(k('a'), null, revision)
        expect(error).toBe(revision < store.compactRev ? 'ErrCompacted' : null)
        if (error === null) expect(all(store, revision)).toEqual(model.at(revision))
      }
    }),
    { numRuns: caseCount(60) },
  )
})

test('a key’s version keeps counting through repeated compactions', () => {
  const store = new KvStore()
  for (const value of ['1', '2', '3', '4']) store.compact(store.put(k('a'), k(value)).revision)
  expect(all(store)).toEqual(['a=4 c2 m5 v4'])
})

test('compacting a future or already compacted revision fails', () => {
  const store = new KvStore()
  store.put(k('a'), k('1'))
  store.put(k('a'), k('2'))
  expect(store.compact(4)).toBe('ErrFutureRev')
  expect(store.compact(3)).toBeNull()
  expect(store.compact(3)).toBe('ErrCompacted')
  expect(store.rev).toBe(3)
  expect([...store.changes(0)].length).toBe(1)
})

test('a tombstone at exactly the compaction revision is removed along with its key', () => {
  const store = new KvStore()
  store.put(k('a'), k('1'))
  store.deleteRange(k('a'))
  store.compact(3)
  expect([...store.changes(0)]).toEqual([])
  store.put(k('a'), k('2'))
  expect(all(store)).toEqual(['a=2 c4 m4 v1'])
})

test('newer releases keep such a tombstone until the next compaction, and the hash is the same either way', () => {
  const newer = { keepsLastTombstones: true, hashesCompactions: true }
  const [old, current] = [new KvStore(), new KvStore()]
  const hashes: number[] = []
  for (const store of [old, current]) {
    store.put(k('a'), k('1'))
    store.deleteRange(k('a'))
    store.put(k('b'), k('1'))
    hashes.push(store.hashKv(3))
    store.scheduleCompaction(3)
    store.compactBatch(Infinity, store === current ? newer : undefined)
  }
  expect([...old.changes(0)].length).toBe(1)
  expect([...current.changes(0)].length).toBe(2)
  expect(current.hashKv()).toBe(old.hashKv())
  expect(old.hashes).toEqual([])
  expect(current.hashes).toEqual([{ hash: hashes[0], revision: 3, compactRevision: -1 }])
  current.scheduleCompaction(4)
  current.compactBatch(Infinity, newer)
  expect([...current.changes(0)].length).toBe(1)
})

test('a compaction that was queued behind another one is not hashed', () => {
  const facts = { keepsLastTombstones: true, hashesCompactions: true }
  const store = new KvStore()
  for (const value of ['1', '2', '3']) store.put(k('a'), k(value))
  store.scheduleCompaction(2)
  store.scheduleCompaction(4)
  while (store.isCompacting) store.compactBatch(1, facts)
  expect(store.hashes.map(({ revision }) => revision)).toEqual([2])
})

test('equal stores have equal encodings, and different stores have different ones', () => {
  const encoded = (...values: string[]): string => {
    const store = new KvStore()
    for (const value of values) store.put(k('a'), k(value))
    const out = new ByteWriter()
    encodeKvStore(store, out)
    return Buffer.from(out.finish()).toString('hex')
  }
  expect(encoded('1', '2')).toBe(encoded('1', '2'))
  expect(encoded('1', '2')).not.toBe(encoded('2', '1'))
})
