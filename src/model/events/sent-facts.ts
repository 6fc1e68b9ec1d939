import type { MessageType } from '../pb/raftpb.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'

/** `cut`: a cut link; `loss`: chance; `down`: no process; `reader`: dropped by hand; `stranger`: the receiver is of another cluster. */
export type DropReason = 'cut' | 'loss' | 'down' | 'reader' | 'stranger'

/** Messages between members, and the two of a client's connection. */
export type FlightType = MessageType | 'ClientRequest' | 'ClientReply'

/** A message leaves. */
export interface SentFacts {
  readonly kind: 'sent'
  /** Numbers the messages of the whole run, clients' among them, from 1. Inputs and addresses name a message by it. */
  readonly msg: number
  readonly type: FlightType
  readonly from: Name
  readonly to: Name
  readonly term: number
  readonly index: number
  readonly logTerm: number
  readonly commit: number
  readonly entries: number
  /** Term of the last entry carried; 0 with none. */
  readonly entriesTerm: number
  readonly reject: boolean
  /** A heartbeat, or its answer, that confirms the leader for a read: it carries the read's context. */
  readonly reads: boolean
  /** When it will arrive if nothing kills it. */
  readonly arrivesAt: SimMicros
  /** When and why it will die, as far as this is settled at the start (loss, a cut link, no process); -1 else. */
  readonly diesAt: SimMicros
  readonly why: DropReason | null
  /** The client's request that it carries or answers; 0 for none. */
  readonly request: number
}
