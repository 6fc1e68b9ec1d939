import type { Name } from '../name.ts'

/** The captions of the demos about Raft and membership. A key that ends in `what-if` labels that button. */
export interface ClusterCaptionFacts {
  'vote-setup': { readonly stale: Name }
  'vote-cause': { readonly leader: Name; readonly stale: Name }
  'vote-effect': { readonly voter: Name; readonly stale: Name }
  'vote-rule': { readonly stale: Name }
  'vote-what-if': { readonly stale: Name }
}
