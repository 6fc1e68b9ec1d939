import { assert } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

export interface PendingRead {
  readonly req: Message
  /** The commit index when the read was asked for. */
  readonly index: number
}

/** Reads that wait until a quorum has confirmed the leader, oldest first. */
export interface ReadOnly {
  clone(): ReadOnly
  /** Notes a read at the commit index `index`. The context of the heartbeats that ask for its sake. `self`: the leader answers itself. */
  ask(index: number, req: Message, self: Id64): Uint8Array
  /** What every other heartbeat brings; null: nobody waits. */
  heartbeatContext(): Uint8Array | null
  /** A member answered the heartbeat with this context. The reads that a quorum has confirmed now. */
  answered(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[]
  /** As plain data. */
  state(): unknown
}

export function contextOf(req: Message): Uint8Array {
  const data = req.entries[0]?.data
  assert(data !== undefined, 'a read index request carries its context in its first entry')
  return data ?? new Uint8Array(0)
}
