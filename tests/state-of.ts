import { AppendList } from '../src/base/append-list.ts'
import { crc32c } from '../src/base/crc32c.ts'
import { Heap } from '../src/base/heap.ts'
import { BoltDb } from '../src/etcd/backend/bolt-db.ts'
import { ContentFile } from '../src/etcd/disk/content-file.ts'
import { DiskFile } from '../src/etcd/disk/disk-file.ts'
import { OrderedMap } from '../src/etcd/mvcc/ordered-map.ts'
import { EntrySeq } from '../src/etcd/raft/entry-seq.ts'
import { Cluster } from '../src/sim/cluster/cluster.ts'
import { TraceLog } from '../src/sim/cluster/trace-log.ts'

/** `of`: a class, whose things mean what `state` says of them. */
function means<T>(
  of: { readonly prototype: T },
  state: (thing: T) => unknown,
): [unknown, (thing: never) => unknown] {
  return [of, state]
}

/** Whose fields are not its state one by one: it may lie in memory in several ways and mean the same, or has more than its state. */
const MEANINGS = new Map([
  // They share what is longer than they are, or made only when somebody reads it.
  means(AppendList, (list: AppendList<unknown>) => [...list]),
  means(DiskFile, (file) => [file.durableLength, file.size, file.read()]),
  means(ContentFile, (file) => [file.content.bytes(), file.durableLength, file.unsyncedBytes]),
  means(BoltDb, (db) => db.bytes()),
  means(EntrySeq, (entries) => [entries.first, entries.slice(entries.first, entries.end)]),
  means(Heap, (heap: Heap<unknown>) => heap.sorted()),
  means(OrderedMap, (map) => [...map.entries()]),
  // The hash stands for the events.
  means(TraceLog, ({ length }) => length),
  // What surrounds the servers is made when it is needed; members are found by these maps.
  means(Cluster, (cluster) => Object.assign({}, cluster, { hosts: null, byName: null, byId: null })),
])

/**
 * The whole state of a thing as plain data, field by field: equal data mean the same state, however it was reached (kept running, cloned,
 * or simulated again). It shares nothing with the thing, so that what changes later can be told by it.
 */
export function stateOf(thing: unknown): unknown {
  return new Walk().stateOf(thing)
}

class Walk {
  /** What several things have is looked at once. */
  private readonly seen = new Map<object, unknown>()

  stateOf(thing: unknown): unknown {
    if (typeof thing !== 'object' || thing === null) return typeof thing === 'function' ? 'code' : thing
    if (this.seen.has(thing)) return this.seen.get(thing)
    const state = this.look(thing)
    this.seen.set(thing, state)
    return state
  }

  private look(thing: object): unknown {
    if (thing instanceof Uint8Array) return `${thing.length} bytes, ${crc32c(thing)}`
    if (Array.isArray(thing)) return thing.map((item) => this.stateOf(item))
    if (thing instanceof Map || thing instanceof Set) return [...thing].map((item) => this.stateOf(item))
    const meaning = MEANINGS.get(thing.constructor)
    if (meaning !== undefined) return this.stateOf(meaning(thing as never))
    return Object.fromEntries(Object.entries(thing).map(([name, value]) => [name, this.stateOf(value)]))
  }
}
