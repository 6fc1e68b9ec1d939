import type { Name } from '../name.ts'

/**
 * A query for a why-card about an event (by trace ID), an entry's commit status, or a leader's replication to a peer.
 */
export type WhyCardQuery =
  | { readonly about: 'why'; readonly event: number }
  | { readonly about: 'why'; readonly index: number; readonly term: number }
  | { readonly about: 'why'; readonly member: Name; readonly peer: Name }
