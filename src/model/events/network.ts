import type { Name } from '../name.ts'
import type { EventTable } from './event-spec.ts'
import type { DropReason, FlightType, SentFacts } from './sent-facts.ts'

export type NetworkFacts =
  | { readonly kind: 'partitioned'; readonly groups: readonly (readonly Name[])[] }
  | { readonly kind: 'healed' }
  | { readonly kind: 'link-cut'; readonly from: Name; readonly to: Name }
  /** `apart`: a partition still lies between them. */
  | { readonly kind: 'link-mended'; readonly from: Name; readonly to: Name; readonly apart: boolean }
  | SentFacts
  | {
      readonly kind: 'received'
      readonly msg: number
      readonly sent: number
      readonly type: FlightType
      readonly from: Name
      readonly to: Name
    }
  | {
      readonly kind: 'dropped'
      readonly msg: number
      readonly sent: number
      readonly type: FlightType
      readonly from: Name
      readonly to: Name
      readonly why: DropReason
    }

/** Heartbeats are too many for the list of all events. */
const isNoHeartbeat = ({ type }: { readonly type: FlightType }): boolean =>
  type !== 'MsgHeartbeat' && type !== 'MsgHeartbeatResp'

/** Links, and messages: `msg` is a message's number, `sent` the id of the event that sent it. */
export const NETWORK = {
  partitioned: { hashed: null, learnt: 'said', rank: 'action' },
  healed: { hashed: null, learnt: 'said', rank: 'action' },
  'link-cut': { hashed: null, learnt: 'said', rank: 'action' },
  'link-mended': { hashed: null, learnt: 'said', rank: 'action' },
  sent: {
    // The number of one that is sent follows from its place.
    hashed: [
      'type',
      'from',
      'to',
      'term',
      'index',
      'logTerm',
      'commit',
      'entries',
      'entriesTerm',
      'reject',
      'arrivesAt',
      'diesAt',
    ],
    learnt: 'drawn',
    isListed: isNoHeartbeat,
  },
  received: { hashed: ['msg'], learnt: 'drawn', isListed: isNoHeartbeat },
  dropped: {
    hashed: ['msg'],
    learnt: 'said',
    rank: ({ why }) => (why === 'reader' || why === 'stranger' ? 'action' : null),
    isListed: isNoHeartbeat,
  },
} satisfies EventTable<NetworkFacts>
