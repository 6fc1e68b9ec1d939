import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../pb/raftpb.ts'
import { readRequestContext, type PendingRead, type ReadOnlyQueue } from './pending-reads.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

interface ReadIndexStatus extends PendingRead {
  readonly acks: Map<Id64, boolean>
}

/**
 * The ReadIndex queue of the raft library up to 3.6, which identifies a read by its request context and sends that in
 * heartbeats. If a context is reused, a late response to the first request confirms the retry and every read in between
 * (etcd issue 20418).
 */
export class ContextKeyedReadOnly implements ReadOnlyQueue {
  private readonly pending = new Map<string, ReadIndexStatus>()

  clone(): ReadOnlyQueue {
    const copy = new ContextKeyedReadOnly()
    for (const [key, { req, index, acks }] of this.pending)
      copy.pending.set(key, { req, index, acks: new Map(acks) })
    return copy
  }

  addRequest(index: number, req: Message, self: Id64): Uint8Array {
    const context = readRequestContext(req)
    const key = keyOf(context)
    const status = this.pending.get(key) ?? { req, index, acks: new Map<Id64, boolean>() }
    status.acks.set(self, true)
    this.pending.set(key, status)
    return context
  }

  heartbeatContext(): Uint8Array | null {
    const last = [...this.pending.values()].at(-1)
    return last === undefined ? null : readRequestContext(last.req)
  }

  recvAck(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[] {
    const upTo = keyOf(context)
    const status = this.pending.get(upTo)
    status?.acks.set(from, true)
    if (status === undefined || trk.voteResult(status.acks) !== 'VoteWon') return []
    const confirmed: PendingRead[] = []
    for (const [key, read] of this.pending) {
      confirmed.push(read)
      this.pending.delete(key)
      if (key === upTo) break
    }
    return confirmed
  }

  state(): unknown {
    return [...this.pending.values()].map(({ req, index, acks }) => [req, index, [...acks.keys()]])
  }
}

function keyOf(context: Uint8Array): string {
  let key = ''
  for (const byte of context) key += String.fromCharCode(byte)
  return key
}
