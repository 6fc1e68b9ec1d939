import { AppendList } from '../../src/base/append-list.ts'
import { crc32c } from '../../src/base/crc32c.ts'
import { Heap } from '../../src/base/heap.ts'
import { BoltDb } from '../../src/etcd/backend/bolt-db.ts'
import { CopyOnWriteDbFile } from '../../src/etcd/disk/content-file.ts'
import { DiskFile } from '../../src/etcd/disk/disk-file.ts'
import { OrderedMap } from '../../src/etcd/mvcc/ordered-map.ts'
import { ContiguousEntries } from '../../src/etcd/raft/entry-seq.ts'
import { SimClusterState } from '../../src/sim/cluster/cluster-state.ts'
import { TraceLog } from '../../src/sim/cluster/trace-log.ts'

/** Pairs a class with the function that extracts the logical state of its instances. */
function extractor<T>(
  of: { readonly prototype: T },
  state: (thing: T) => unknown,
): [unknown, (thing: never) => unknown] {
  return [of, state]
}

/**
 * Classes whose logical state differs from their fields, because equal states can have different memory layouts or
 * because they hold more than state.
 */
const STATE_EXTRACTORS = new Map([
  // These share a larger backing store, or materialize their contents lazily.
  extractor(AppendList, (list: AppendList<unknown>) => [...list]),
  extractor(DiskFile, (file) => [file.durableLength, file.size, file.read()]),
  extractor(CopyOnWriteDbFile, (file) => [file.content.bytes(), file.durableLength, file.unsyncedBytes]),
  extractor(BoltDb, (db) => db.bytes()),
  extractor(ContiguousEntries, (entries) => [entries.first, entries.slice(entries.first, entries.end)]),
  extractor(Heap, (heap: Heap<unknown>) => heap.sorted()),
  extractor(OrderedMap, (map) => [...map.entries()]),
  // The events are covered by the trace hash.
  extractor(TraceLog, ({ length }) => length),
  // Hosts are created lazily, and the two maps are only lookup indexes.
  extractor(SimClusterState, (cluster) =>
    Object.assign({}, cluster, { hosts: null, byName: null, byId: null }),
  ),
])

/**
 * Returns a deep snapshot of an object's state as plain data. Equal snapshots mean equal states, whether reached by
 * running, cloning or replaying. It shares nothing with the object, so it can be used to detect later changes.
 */
export function deepSnapshotObject(thing: unknown): unknown {
  return new StateWalker().deepSnapshotObject(thing)
}

class StateWalker {
  /** Cache, so that a shared object is visited only once. */
  private readonly seen = new Map<object, unknown>()

  deepSnapshotObject(thing: unknown): unknown {
    if (typeof thing !== 'object' || thing === null) return typeof thing === 'function' ? 'code' : thing
    if (this.seen.has(thing)) return this.seen.get(thing)
    const state = this.visit(thing)
    this.seen.set(thing, state)
    return state
  }

  private visit(thing: object): unknown {
    if (thing instanceof Uint8Array) return `${thing.length} bytes, ${crc32c(thing)}`
    if (Array.isArray(thing)) return thing.map((item) => this.deepSnapshotObject(item))
    if (thing instanceof Map || thing instanceof Set)
      return [...thing].map((item) => this.deepSnapshotObject(item))
    const extract = STATE_EXTRACTORS.get(thing.constructor)
    if (extract !== undefined) return this.deepSnapshotObject(extract(thing as never))
    return Object.fromEntries(
      Object.entries(thing).map(([name, value]) => [name, this.deepSnapshotObject(value)]),
    )
  }
}
