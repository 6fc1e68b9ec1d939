/** Reads the objects in a store that Kubernetes uses. */
import { decodeUtf8 } from '../../base/bytes.ts'
import { bytesOfKey } from '../../etcd/mvcc/key-range.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { MvccRevisionRow } from '../../etcd/mvcc/row.ts'
import { isKubeKey, KUBE_KEY_PREFIX } from '../../model/kubernetes/key.ts'
import { describeKubeRevision } from '../../model/kubernetes/revision.ts'
import { parseKubeValue } from '../../model/kubernetes/value.ts'
import type { RevisionRow } from '../../model/protocol/view/revisions.ts'

/** Returns whether the first key under `/registry/` holds a Kubernetes object. */
export function isKubernetesStore(kv: KvStore): boolean {
  for (const [key] of kv.keyIndexes(KUBE_KEY_PREFIX)) {
    if (!isKubeKey(key)) break
    const [current] = kv.range(bytesOfKey(key)).kvs
    if (current !== undefined) return parseKubeValue(current.value) !== null
  }
  return false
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
