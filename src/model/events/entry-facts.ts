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
  /** A change of users or roles, or a question about them. */
  | 'auth'
  | 'other'

/** What one log entry is, said once, when a leader first appends it. Payload text is not shortened. */
export interface EntryFacts {
  readonly index: number
  readonly term: number
  readonly kind: EntryKind
  /** For put and delete; '' else. */
  readonly key: string
  /** For put; for a txn its keys, for a compaction its revision, for a grant its seconds, for an alarm what becomes of it, for auth its words. */
  readonly value: string
  /** For conf-change, attributes and alarm: the member; for version: the version text; for a lease: its id in hex; '' else. */
  readonly subject: string
  readonly bytes: number
  /** The client that asked for it, and its request; absent for what the cluster does by itself. */
  readonly asked?: { readonly client: Name; readonly request: number }
  /** Of an entry that is struck although a leader had committed it: without a rule, or with a damaged disk. */
  readonly committed?: true
}

/** Whether two entries say the same. Index and term do not tell, once a term had two leaders or a cluster was made anew. */
export function isSameEntry(a: EntryFacts, b: EntryFacts): boolean {
  return a.kind === b.kind && a.key === b.key && a.value === b.value && a.subject === b.subject
}
