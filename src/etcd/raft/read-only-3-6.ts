import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import { contextOf, type PendingRead, type ReadOnly } from './pending-reads.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

interface Asked extends PendingRead {
  readonly acks: Map<Id64, boolean>
}

/**
 * Of the library up to 3.6: a read is known by its client's context, and heartbeats bring that. Who asks again in the same context is
 * confirmed by a late answer to the first question, and so is every read that came between (etcd's issue 20418).
 */
export class OlderReadOnly implements ReadOnly {
  private readonly pending = new Map<string, Asked>()

  clone(): ReadOnly {
    const copy = new OlderReadOnly()
    for (const [key, { req, index, acks }] of this.pending)
      copy.pending.set(key, { req, index, acks: new Map(acks) })
    return copy
  }

  ask(index: number, req: Message, self: Id64): Uint8Array {
    const context = contextOf(req)
    const key = keyOf(context)
    const asked = this.pending.get(key) ?? { req, index, acks: new Map<Id64, boolean>() }
    asked.acks.set(self, true)
    this.pending.set(key, asked)
    return context
  }

  heartbeatContext(): Uint8Array | null {
    const last = [...this.pending.values()].at(-1)
    return last === undefined ? null : contextOf(last.req)
  }

  answered(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[] {
    const upTo = keyOf(context)
    const asked = this.pending.get(upTo)
    asked?.acks.set(from, true)
    if (asked === undefined || trk.voteResult(asked.acks) !== 'VoteWon') return []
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
