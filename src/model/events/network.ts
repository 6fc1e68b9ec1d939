import type { Name } from '../name.ts'
import type { TraceEventSpecTable } from './event-spec.ts'
import type { IgnoreReason, MessageType } from '../raft-state.ts'
import type { SimMicros } from '../position.ts'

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
  /** `member` does not act on a message. `from` is `member` itself for a MsgHup, and the target for a MsgTransferLeader. */
  | ({
      readonly kind: 'message-ignored'
      readonly member: Name
      readonly from: Name
      readonly type: MessageType
      /** Set if the message refuses a vote. */
      readonly isRejection?: true
    } & IgnoreReason)

/** Heartbeats are not notable, because they would flood the recent events. */
const isNotHeartbeat = ({ type }: { readonly type: FlightMessageType }): boolean =>
  type !== 'MsgHeartbeat' && type !== 'MsgHeartbeatResp'

/** Returns whether a member has ignored a vote that it would be unsafe to count: an old one, or a duplicate. */
export function isInvalidVote({
  type,
  why,
  isRejection,
}: {
  readonly type: MessageType
  readonly why: string
  readonly isRejection?: true
}): boolean {
  return type.endsWith('VoteResp') && isRejection !== true && (why === 'old-term' || why === 'duplicate-vote')
}

/**
 * Specs of link and message events. In these events, `msg` is the message number and `sent` is the ID of its send
 * event.
 */
export const NETWORK_EVENT_SPECS = {
  partitioned: { hashed: null, display: 'captioned' },
  healed: { hashed: null, display: 'captioned' },
  'link-cut': { hashed: null, display: 'captioned' },
  'link-restored': { hashed: null, display: 'captioned' },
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
    isNotable: isNotHeartbeat,
  },
  received: { hashed: ['msg'], display: 'drawn', isNotable: isNotHeartbeat },
  dropped: {
    hashed: ['msg'],
    display: 'captioned',
    isNotable: isNotHeartbeat,
  },
  'message-ignored': {
    hashed: null,
    display: 'captioned',
    // Every write ends with acknowledgments that say nothing new.
    isNotable: (event) => isNotHeartbeat(event) && event.why !== 'old-ack',
    why: { when: isInvalidVote, scene: null },
  },
} satisfies TraceEventSpecTable<NetworkEvent>

/**
 * Why a message was dropped: a `cut` link, random `loss`, a receiver that is `down`, the `user`, a receiver
 * in another cluster (`cluster-mismatch`), or two members that both listen elsewhere than the other expects (`address`).
 */
export type MessageDropReason = 'cut' | 'loss' | 'down' | 'user' | 'cluster-mismatch' | 'address'

/** The type of an in-flight message: a Raft message between members, or a client request or reply. */
export type FlightMessageType = MessageType | 'ClientRequest' | 'ClientReply'

/** The event emitted when a message is sent. */
export interface MessageSentEvent {
  readonly kind: 'sent'
  /**
   * The message's number in the run, starting at 1 and including client messages. Inputs and URLs refer to messages by
   * it.
   */
  readonly msg: number
  readonly type: FlightMessageType
  readonly from: Name
  readonly to: Name
  readonly term: number
  readonly index: number
  readonly logTerm: number
  readonly commit: number
  readonly entries: number
  /** The term of the last entry in the message, or 0 if it has none. */
  readonly entriesTerm: number
  readonly reject: boolean
  /** Whether this is a heartbeat or heartbeat response that carries a ReadIndex context. */
  readonly reads: boolean
  /** When the message will arrive, unless it is dropped. */
  readonly arrivesAt: SimMicros
  /**
   * When the message will be dropped, if that is already known at send time (loss, cut link, receiver down). Otherwise
   * -1.
   */
  readonly diesAt: SimMicros
  readonly why: MessageDropReason | null
  /** The number of the client request that the message carries or responds to, or 0 for none. */
  readonly request: number
}
