import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'
import type { MessageDropReason, FlightMessageType, MessageSentEvent } from './sent-event.ts'

type Groups = readonly (readonly Name[])[]

export type NetworkEvent =
  /** In these two events, `before` is the partition that ended, or null if there was none. */
  | { readonly kind: 'partitioned'; readonly groups: Groups; readonly before: Groups | null }
  | { readonly kind: 'healed'; readonly before: Groups | null }
  | { readonly kind: 'link-cut'; readonly from: Name; readonly to: Name }
  /** A cut link was restored. `stillPartitioned` is true if a partition still separates the two members. */
  | {
      readonly kind: 'link-restored'
      readonly from: Name
      readonly to: Name
      readonly stillPartitioned: boolean
    }
  | MessageSentEvent
  | {
      readonly kind: 'received'
      readonly msg: number
      readonly sent: number
      readonly type: FlightMessageType
      readonly from: Name
      readonly to: Name
    }
  | {
      readonly kind: 'dropped'
      readonly msg: number
      readonly sent: number
      readonly type: FlightMessageType
      readonly from: Name
      readonly to: Name
      readonly why: MessageDropReason
    }

/** Filters heartbeats out of the event log, which they would flood. */
const isNotHeartbeat = ({ type }: { readonly type: FlightMessageType }): boolean =>
  type !== 'MsgHeartbeat' && type !== 'MsgHeartbeatResp'

/**
 * Specs of link and message events. In these events, `msg` is the message number and `sent` is the ID of its send
 * event.
 */
export const NETWORK_EVENT_SPECS = {
  partitioned: { hashed: null, display: 'captioned', priority: 'action' },
  healed: { hashed: null, display: 'captioned', priority: 'action' },
  'link-cut': { hashed: null, display: 'captioned', priority: 'action' },
  'link-restored': { hashed: null, display: 'captioned', priority: 'action' },
  sent: {
    // The message number is not hashed, because it follows from the send order.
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
    display: 'drawn',
    isListed: isNotHeartbeat,
  },
  received: { hashed: ['msg'], display: 'drawn', isListed: isNotHeartbeat },
  dropped: {
    hashed: ['msg'],
    display: 'captioned',
    priority: ({ why }) =>
      why === 'user' || why === 'cluster-mismatch' || why === 'address' ? 'action' : null,
    isListed: isNotHeartbeat,
  },
} satisfies TraceEventSpecTable<NetworkEvent>
