import type { LazyDbFileContent } from '../../etcd/disk/content-file.ts'
import type { Message } from '../../etcd/pb/raftpb.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { MessageDropReason, FlightMessageType } from '../../model/events/network.ts'
import type { TraceEventOf } from '../../model/events/trace.ts'
import type { ServerResponse } from '../../etcd/server/server-host.ts'

/** A message in flight on the simulated network. Immutable. */
export interface SimFlight {
  /** Message number, counted from 1 within the run. */
  readonly id: number
  /** A copy of the message's `sent` event, because a long run evicts old events from the trace. */
  readonly sent: TraceEventOf<'sent'>
  /** Trace ID of the message's `sent` event. */
  readonly sentId: number
  readonly type: FlightMessageType
  readonly from: Name
  readonly to: Name
  readonly sentAt: SimMicros
  readonly arrivesAt: SimMicros
  /** Time at which the message is dropped, or -1 if it is due to arrive. */
  readonly diesAt: SimMicros
  readonly why: MessageDropReason | null
  readonly delayed: boolean
  /** The Raft message, or null for client traffic. */
  readonly message: Message | null
  /** For a MsgSnap, the leader's backend db, which is sent along with it. Otherwise null. */
  readonly db: LazyDbFileContent | null
  /** Number of the client request that this message carries or replies to, or 0. */
  readonly request: number
  /** The server's response if this is a reply to a client, or else null. */
  readonly reply: ServerResponse | null
  /** Incarnation of the receiver's process at the time of sending. */
  readonly incarnation: number
}
