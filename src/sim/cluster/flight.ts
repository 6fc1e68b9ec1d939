import type { FileContent } from '../../etcd/disk/disk.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import type { Name } from '../../model/input/input.ts'
import type { SimMicros } from '../../model/position.ts'
import type { DropReason, FlightType } from '../../model/events/sent-facts.ts'
import type { TraceOf } from '../../model/events/trace.ts'
import type { ServerAnswer } from '../../etcd/server/server-host.ts'

/** A message under way. Never changed in place. */
export interface SimFlight {
  /** Its number in the run, from 1. */
  readonly id: number
  /** What was told when it was sent: a long run forgets its first events. */
  readonly sent: TraceOf<'sent'>
  /** Trace id of that event. */
  readonly sentId: number
  readonly type: FlightType
  readonly from: Name
  readonly to: Name
  readonly sentAt: SimMicros
  readonly arrivesAt: SimMicros
  /** -1 while nothing kills it. */
  readonly diesAt: SimMicros
  readonly why: DropReason | null
  readonly delayed: boolean
  /** Of a member's message; null for a client's. */
  readonly message: Message | null
  /** Of a MsgSnap: the leader's backend, which travels beside it. */
  readonly db: FileContent | null
  /** The client's request that it carries or answers; 0 for none. */
  readonly request: number
  /** Of a client's reply. */
  readonly answer: ServerAnswer | null
  /** The receiver's process that it was sent to. */
  readonly incarnation: number
}
