import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'

import { encodeUtf8 } from '../src/base/bytes.ts'
import { Rng } from '../src/base/rng.ts'
import { KvStore } from '../src/etcd/mvcc/kv-store.ts'
import type { BenchResult } from './engine.ts'

const KEYS = 1000
const VALUE = encodeUtf8('x'.repeat(64))

/** Benchmarks the MVCC store on its own: puts, reads at old revisions, compaction and memory use. */
export function run(): Promise<BenchResult[]> {
  const store = new KvStore()
  const rng = Rng.fromSeed(1)
  const seconds = timed(() => fill(store, rng, 100_000))
  const old = timed(() => {
    for (let i = 0; i < 20; i++) store.range(Uint8Array.of(0), Uint8Array.of(0), KEYS * 2 + i)
  })
  const small = timed(() => {
    const copy = cloneHalfSizeStore()
    copy.compact(copy.rev)
  })
  const large = timed(() => store.compact(store.rev))
  return Promise.resolve([
    { name: 'puts applied to a key space', value: 100_000 / seconds, unit: '/ s' },
    { name: `range of ${KEYS} keys at an old revision`, value: (old / 20) * 1000, unit: 'ms' },
    { name: 'compaction of 100,000 revisions', value: large * 1000, unit: 'ms' },
    { name: 'growth from 50,000 keys (2 is linear)', value: large / small, unit: 'times' },
    { name: 'memory of 10,000 revisions', value: measureStoreKb(10_000), unit: 'kB' },
  ])
}

/** A store with 50,000 revisions, built up front so that filling it is not timed. */
const HALF_SIZE_STORE = new KvStore()
function cloneHalfSizeStore(): KvStore {
  return HALF_SIZE_STORE.clone()
}
fill(HALF_SIZE_STORE, Rng.fromSeed(2), 50_000)

function fill(store: KvStore, rng: Rng, puts: number): void {
  for (let i = 0; i < puts; i++) store.put(encodeUtf8(`key/${rng.below(KEYS)}`), VALUE)
}

function measureStoreKb(revisions: number): number {
  const before = heapUsedAfterGc()
  const stores = Array.from({ length: 4 }, (_, i) => {
    const store = new KvStore()
    fill(store, Rng.fromSeed(i), revisions)
    return store
  })
  const kilobytes = (heapUsedAfterGc() - before) / 1024 / stores.length
  return stores.every(({ rev }) => rev === revisions + 1) ? kilobytes : NaN
}

function heapUsedAfterGc(): number {
  setFlagsFromString('--expose-gc')
  const gc = runInNewContext('gc') as () => void
  gc()
  return process.memoryUsage().heapUsed
}

function timed(work: () => void): number {
  const start = performance.now()
  work()
  return (performance.now() - start) / 1000
}
