import type { Name } from '../name.ts'

export type EntryKind =
  | 'conf-change'
  | 'no-op'
  | 'attributes'
  | 'version'
  | 'put'
  | 'delete'
  | 'txn'
  | 'compaction'
  | 'lease-grant'
  | 'lease-revoke'
  | 'alarm'
  /** A request that changes or queries users or roles. */
  | 'auth'
  | 'other'

/** A description of one log entry, emitted once when a leader first appends it. Payload text is not truncated. */
export interface EntrySummary {
  readonly index: number
  readonly term: number
  readonly kind: EntryKind
  /** The key of a put or delete, otherwise ''. */
  readonly key: string
  /**
   * The value of a put, the keys of a txn, the revision of a compaction, the TTL in seconds of a lease grant, the
   * action of an alarm, or the command of an auth entry.
   */
  readonly value: string
  /**
   * The member of a conf change, attributes or alarm entry, the version of a version entry, a lease ID in hex, or
   * `create`, `update` or `delete` for a txn on a stored object. Otherwise ''.
   */
  readonly subject: string
  readonly bytes: number
  /** The client and request that proposed the entry. Absent for entries that the cluster proposes itself. */
  readonly asked?: { readonly client: Name; readonly request: number }
  /** Set if the entry is truncated although it was committed, which takes a disabled rule or a damaged disk. */
  readonly committed?: true
}

/**
 * Returns whether two entries have the same content. Index and term are not enough once a term has had two leaders or
 * the cluster was recreated.
 */
export function isSameEntry(a: EntrySummary, b: EntrySummary): boolean {
  return a.kind === b.kind && a.key === b.key && a.value === b.value && a.subject === b.subject
}

/** Returns whether an entry holds a client's request, other than a membership change. */
export function isClientWrite({ kind, asked }: EntrySummary): boolean {
  return asked !== undefined && kind !== 'conf-change'
}
