import type { Name } from '../name.ts'

/** The facts from the run that each caption of a step states, by key. The texts are in `src/i18n/<lang>/steps.ts`. */
export interface StepCaptionFacts extends ActionCaptionFacts, ClusterCaptionFacts, StorageCaptionFacts {}

/** A caption as plain data, which each language formats. */
export type StepCaption<K extends keyof StepCaptionFacts = keyof StepCaptionFacts> = {
  [P in K]: { readonly kind: P } & StepCaptionFacts[P]
}[K]

export type RepairKind = 'network' | 'disks' | 'clocks' | 'alarms' | 'client'

/** The captions of waits and repairs, which any plan may need. */
export interface ActionCaptionFacts {
  /** `joining` is the member that is added after the wait. */
  'wait-leader': { readonly joining?: Name }
  'wait-connections': { readonly joining?: Name }
  'wait-expiry': object
  /** The inputs that prepare a campaign of `member`. `crashed` is the leader, and `delaysOthers` stands for `long-timers`. */
  'ask-for-votes': {
    readonly member: Name
    readonly crashed: Name | null
    readonly revival: 'restart' | 'resume' | null
    readonly reconnects: boolean
    readonly delaysOthers: boolean
  }
  /** `members` are restarted or resumed, and `others` lists the remaining kinds of repair. */
  repair: { readonly members: readonly Name[]; readonly others: readonly RepairKind[] }
}

/** The captions of the demos about Raft and membership. A key that ends in `what-if` labels that button. */
export interface ClusterCaptionFacts {
  'heartbeats-sent': { readonly leader: Name; readonly ms: number }
  'heartbeats-missed': { readonly member: Name }
  'heartbeats-resumed': { readonly member: Name }
  'heartbeats-rule': { readonly leader: Name }
  'heartbeats-what-if': object
  'heartbeats-timeout': { readonly member: Name }
  'heartbeats-timeout-rule': { readonly leader: Name; readonly isIgnored: boolean }
  'election-crash': { readonly leader: Name }
  'election-pre-vote': { readonly member: Name }
  'election-vote': { readonly member: Name; readonly term: number }
  'election-won': { readonly member: Name }
  'election-rule': { readonly member: Name; readonly term: number }
  'election-what-if': object
  'split-crash': { readonly leader: Name }
  'split-votes': { readonly first: Name; readonly second: Name }
  'split-tie': { readonly term: number }
  'split-retry': { readonly member: Name; readonly term: number }
  'split-rule': object
  'vote-setup': { readonly stale: Name }
  'vote-cause': {
    readonly leader: Name
    readonly candidate: Name
    readonly last: number
    readonly isPre: boolean
  }
  'vote-effect': { readonly voter: Name; readonly own: number; readonly theirs: number }
  'vote-answers': { readonly stale: Name }
  'vote-rule': { readonly stale: Name; readonly isCommitted: boolean }
  'vote-what-if': { readonly stale: Name }
  'granted-setup': { readonly member: Name }
  'granted-effect': { readonly voter: Name; readonly member: Name }
  'granted-won': { readonly member: Name; readonly term: number }
  'granted-rule': object
  'commit-append': { readonly leader: Name; readonly index: number }
  'commit-replicate': { readonly leader: Name }
  'commit-majority': { readonly leader: Name; readonly acks: number; readonly voters: number }
  'commit-notify': { readonly leader: Name }
  'commit-rule': { readonly leader: Name; readonly slow: readonly Name[] }
  'commit-what-if': object
  'minority-setup': { readonly up: number; readonly voters: number }
  'minority-acks': { readonly leader: Name; readonly acks: number; readonly quorum: number }
  'minority-rule': { readonly index: number }
  'add-request': { readonly member: Name }
  'add-configured': { readonly member: Name; readonly voters: number; readonly quorum: number }
  'add-join': { readonly member: Name; readonly leader: Name; readonly isSnapshot: boolean }
  'add-rule': { readonly member: Name; readonly voters: number; readonly quorum: number }
  'add-what-if': object
  'refused-setup': { readonly members: readonly Name[] }
  'refused-request': { readonly leader: Name; readonly member: Name }
  'refused-rule': object
  'replace-setup': { readonly dead: Name }
  'replace-preview': { readonly dead: Name; readonly up: number; readonly quorum: number }
  'replace-remove': { readonly dead: Name; readonly voters: number; readonly quorum: number }
  'replace-add': { readonly member: Name; readonly voters: number; readonly quorum: number }
  'replace-rule': { readonly dead: Name }
  'replace-what-if': object
  'add-first-request': { readonly member: Name; readonly dead: Name }
  'add-first-rule': { readonly member: Name; readonly up: number; readonly quorum: number }
  'catch-up-setup': { readonly member: Name }
  'catch-up-gap': {
    readonly member: Name
    readonly leader: Name
    readonly next: number
    readonly first: number
  }
  'catch-up-snapshot': { readonly member: Name; readonly leader: Name }
  'catch-up-rule': { readonly member: Name; readonly index: number }
  'catch-up-what-if': object
  'few-setup': { readonly member: Name }
  'few-restart': { readonly member: Name; readonly leader: Name; readonly next: number }
  'few-append': { readonly leader: Name }
  'few-rule': object
}

/** The captions of the demos about revisions and the WAL. A key that ends in `what-if` labels that button. */
export interface StorageCaptionFacts {
  'history-put': { readonly key: string; readonly value: string; readonly revision: number }
  'history-other-key': { readonly key: string; readonly revision: number }
  'history-put-again': { readonly key: string; readonly old: string; readonly revision: number }
  'history-read': { readonly key: string; readonly value: string; readonly revision: number }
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
  'purge-snapshot': { readonly index: number }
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
  'recovery-apply': { readonly member: Name; readonly index: number }
  'recovery-rule': object
  'recovery-what-if': object
  'unsynced-append': { readonly member: Name; readonly index: number }
  'unsynced-crash': { readonly index: number }
  'unsynced-restart': { readonly member: Name; readonly last: number }
  'unsynced-rule': { readonly member: Name; readonly index: number }
}
