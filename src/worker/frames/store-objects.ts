/** Reads the objects in a store with the installed codecs. */
import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { MvccRevisionRow } from '../../etcd/mvcc/row.ts'
import type { MvccKeyString } from '../../etcd/mvcc/tree-index.ts'
import { listCodecs, type ApplicationCodec, type ObjectRevision } from '../../model/application.ts'

/** Returns the codec of the application that uses a store, or undefined. */
export function findStoreCodec(kv: KvStore): ApplicationCodec | undefined {
  return listCodecs().find((codec) => codec.usesStore((key) => kv.range(encodeUtf8(key)).kvs[0]?.value))
}

/** Yields a store's keys in order, and skips those with a prefix without visiting them. */
export function* listKeysExcept(kv: KvStore, prefix: MvccKeyString): Generator<MvccKeyString> {
  for (const [key] of kv.keyIndexes('')) {
    if (key >= prefix) break
    yield key
  }
  // A key has one code unit per byte, so this sorts after every key with the prefix.
  for (const [key] of kv.keyIndexes(`${prefix}\u0100`)) yield key
}

/** Describes a row by comparing it with its key's previous revision. Returns undefined if no codec knows its key. */
export function describeObjectRow(
  kv: KvStore,
  main: number,
  row: MvccRevisionRow,
): ObjectRevision | undefined {
  const [key, put] = row.kind === 'put' ? [row.kv.key, row.kv] : [row.key, null]
  const revision = put?.version === 1 ? undefined : kv.keyIndex(key).get(main - 1)?.modified
  const before = revision && kv.rowAt(revision)
  const write = {
    key: decodeUtf8(key),
    value: put?.value ?? null,
    version: put?.version ?? 0,
    previous: before?.kind === 'put' ? before.kv.value : null,
  }
  for (const codec of listCodecs()) {
    const change = codec.describeWrite(write)
    if (change !== null) return { ...change, application: codec.name, previous: revision?.main ?? 0 }
  }
  return undefined
}
