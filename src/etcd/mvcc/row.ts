import type { KeyValue } from '../pb/mvccpb.ts'

/** One put or delete, stored as a row of etcd's `key` bucket. */
export type MvccRevisionRow =
  | { readonly kind: 'put'; readonly kv: KeyValue }
  | { readonly kind: 'delete'; readonly key: Uint8Array; readonly modRevision: number }
