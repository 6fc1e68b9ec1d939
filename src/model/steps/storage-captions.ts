import type { Name } from '../name.ts'

/** The captions of the demos about revisions and the WAL. A key that ends in `what-if` labels that button. */
export interface StorageCaptionFacts {
  'history-put': { readonly key: string; readonly value: string; readonly revision: number }
  'history-other-key': { readonly key: string; readonly revision: number }
  'history-put-again': { readonly key: string; readonly old: string; readonly revision: number }
  'history-rule': { readonly key: string }
  'history-what-if': { readonly key: string }
  'history-delete': { readonly key: string; readonly revision: number }
  'history-recreate': { readonly key: string; readonly revision: number }
  'history-delete-rule': { readonly old: string }
  'read-setup': { readonly key: string }
  'read-cause': { readonly key: string; readonly revision: number }
  'read-effect': { readonly found: number }
  'read-rule': { readonly key: string; readonly value: string; readonly revision: number }
  'read-what-if': object
  'read-compact': { readonly revision: number; readonly old: string }
  'read-compacted-rule': { readonly revision: number }
  'compaction-setup': object
  'compaction-cause': { readonly revision: number }
  'compaction-effect': { readonly revision: number }
  'compaction-rule': object
  'compaction-what-if': object
  'defrag-setup': object
  'defrag-compact': object
  'defrag-copy': { readonly member: Name }
  'defrag-rule': { readonly before: number; readonly after: number }
  'rotation-setup': object
  'rotation-cause': object
  'rotation-effect': { readonly member: Name }
  'rotation-name': { readonly seq: number; readonly index: number; readonly hex: string }
  'rotation-rule': object
  'rotation-what-if': object
  'oversize-cause': { readonly member: Name }
  'oversize-rule': object
  'snapshot-setup': object
  'snapshot-due': { readonly limit: number }
  'snapshot-cause': { readonly index: number }
  'snapshot-effect': { readonly member: Name; readonly index: number }
  'snapshot-rule': { readonly index: number }
  'snapshot-what-if': { readonly member: Name }
  'restart-setup': object
  'restart-crash': { readonly member: Name }
  'restart-replay': { readonly member: Name; readonly index: number }
  'restart-rule': { readonly replayed: number; readonly last: number }
  'purge-setup': object
  'purge-cause': { readonly keep: number }
  'purge-effect': { readonly member: Name; readonly count: number }
  'purge-rule': object
  'purge-what-if': object
  'no-snapshot-setup': object
  'no-snapshot-effect': { readonly count: number }
  'no-snapshot-rule': object
  'recovery-setup': { readonly member: Name }
  'recovery-crash': { readonly member: Name; readonly index: number }
  'recovery-restart': { readonly member: Name }
  'recovery-apply': {
    readonly member: Name
    readonly index: number
    readonly key: string
    readonly value: string
  }
  'recovery-rule': object
  'recovery-what-if': object
  'unsynced-append': { readonly member: Name; readonly index: number }
  'unsynced-crash': { readonly index: number }
  'unsynced-restart': { readonly member: Name; readonly last: number }
  'unsynced-rule': { readonly member: Name; readonly index: number }
}
