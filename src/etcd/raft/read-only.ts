import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../../model/pb/raftpb.ts'
import type { PendingRead, ReadOnly } from './pending-reads.ts'
import { OlderReadOnly } from './read-only-3-6.ts'
import type { RaftRelease } from './release.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

export function newReadOnly(release: RaftRelease): ReadOnly {
  return release === '3.7' ? new NumberedReads() : new OlderReadOnly()
}

/**
 * Of the library since 3.7.0. Reads are numbered in the order in which they came, and a heartbeat asks for all up to a number: an answer
 * to an older one confirms none that came later, whatever context its client gave it.
 */
class NumberedReads implements ReadOnly {
  private waiting: readonly PendingRead[] = []
  private confirmed = 0
  /** The highest number that each member has answered. */
  private readonly acks = new Map<Id64, number>()

  clone(): ReadOnly {
    const copy = new NumberedReads()
    copy.waiting = this.waiting
    copy.confirmed = this.confirmed
    for (const [id, number] of this.acks) copy.acks.set(id, number)
    return copy
  }

  ask(index: number, req: Message, self: Id64): Uint8Array {
    this.waiting = [...this.waiting, { req, index }]
    this.acks.set(self, this.last)
    return numberBytes(this.last)
  }

  heartbeatContext(): Uint8Array | null {
    return this.waiting.length === 0 ? null : numberBytes(this.last)
  }

  answered(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[] {
    this.acks.set(from, Math.max(this.acks.get(from) ?? 0, numberOf(context)))
    const now = trk.reachedByQuorum((id) => this.acks.get(id)) - this.confirmed
    if (now <= 0) return []
    const reads = this.waiting.slice(0, now)
    this.waiting = this.waiting.slice(now)
    this.confirmed += now
    return reads
  }

  state(): unknown {
    return [this.waiting, this.confirmed, [...this.acks]]
  }

  private get last(): number {
    return this.confirmed + this.waiting.length
  }
}

/** Eight bytes, the lowest first. */
function numberBytes(number: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigUint64(0, BigInt(number), true)
  return new Uint8Array(view.buffer)
}

function numberOf(bytes: Uint8Array): number {
  return bytes.length < 8 ? 0 : Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0, true))
}
