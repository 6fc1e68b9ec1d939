import type { MessageType } from '../raft-state.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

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
