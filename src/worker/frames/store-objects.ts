/** Reads the objects in a store that Kubernetes uses. */
import { decodeUtf8, encodeUtf8 } from '../../base/bytes.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { MvccRevisionRow } from '../../etcd/mvcc/row.ts'
import type { MvccKeyString } from '../../etcd/mvcc/tree-index.ts'
import { KUBE_KEY_PREFIX } from '../../features/kubernetes/worker/key.ts'
import { describeKubeRevision } from '../../features/kubernetes/worker/revision.ts'
import { parseKubeValue } from '../../features/kubernetes/worker/value.ts'
import type { RevisionRow } from '../../model/frames/revisions.ts'

/** Every API server creates this Namespace when it starts, and refuses to delete it. */
const DEFAULT_NAMESPACE_KEY = encodeUtf8(`${KUBE_KEY_PREFIX}namespaces/default`)
const EVENTS = { prefix: `${KUBE_KEY_PREFIX}events/`, end: `${KUBE_KEY_PREFIX}events0` }

/** Returns whether a Kubernetes control plane uses a store. */
export function isKubernetesStore(kv: KvStore): boolean {
  const [namespace] = kv.range(DEFAULT_NAMESPACE_KEY).kvs
  return namespace !== undefined && parseKubeValue(namespace.value) !== null
}

/** Yields a store's keys in order, except for Events, which may outnumber all others. */
export function* listKeysWithoutEvents(kv: KvStore): Generator<MvccKeyString> {
  for (const [key] of kv.keyIndexes('')) {
    if (key >= EVENTS.prefix) break
    yield key
  }
  for (const [key] of kv.keyIndexes(EVENTS.end)) yield key
}

/** Describes a row by comparing it with its key's previous revision. Returns undefined unless it is a Kubernetes key. */
export function describeObjectRow(kv: KvStore, main: number, row: MvccRevisionRow): RevisionRow['object'] {
  const [key, put] = row.kind === 'put' ? [row.kv.key, row.kv] : [row.key, null]
  const revision = put?.version === 1 ? undefined : kv.keyIndex(key).get(main - 1)?.modified
  const before = revision && kv.rowAt(revision)
  const object = describeKubeRevision({
    key: decodeUtf8(key),
    value: put?.value ?? null,
    version: put?.version ?? 0,
    previous: before?.kind === 'put' ? before.kv.value : null,
  })
  return object === null ? undefined : { ...object, previous: revision?.main ?? 0 }
}
