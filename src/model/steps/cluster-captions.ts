import type { Name } from '../name.ts'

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
