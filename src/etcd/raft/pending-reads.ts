import { assert } from '../../base/assert.ts'
import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../pb/raftpb.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

export interface PendingRead {
  readonly req: Message
  /** The commit index at the time of the request. */
  readonly index: number
}

/** The leader's queue of ReadIndex requests waiting for a quorum to confirm its leadership, oldest first. */
export interface ReadOnlyQueue {
  clone(): ReadOnlyQueue
  /**
   * Queues a read at commit index `index` and returns the context for the heartbeats that confirm it. The leader,
   * `self`, counts as having acknowledged.
   */
  addRequest(index: number, req: Message, self: Id64): Uint8Array
  /** Returns the context for periodic heartbeats, or null if no read is pending. */
  heartbeatContext(): Uint8Array | null
  /** Records a member's heartbeat response and returns the reads that a quorum has now confirmed. */
  recvAck(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[]
  /** Returns the state as plain data. */
  state(): unknown
}

export function readRequestContext(req: Message): Uint8Array {
  const data = req.entries[0]?.data
  assert(data !== undefined, 'a read index request carries its context in its first entry')
  return data ?? new Uint8Array(0)
}
