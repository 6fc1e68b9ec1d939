import type { Name } from '../../input/input.ts'

/** What *why?* is asked about: an event by its trace id, how one entry stands, or how a leader sends to a member. */
export type WhyQuestion =
  | { readonly about: 'why'; readonly event: number }
  | { readonly about: 'why'; readonly index: number; readonly term: number }
  | { readonly about: 'why'; readonly member: Name; readonly peer: Name }
