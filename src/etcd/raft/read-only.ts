import type { Id64 } from '../../base/id64.ts'
import type { Message } from '../pb/raftpb.ts'
import { type PendingRead, type ReadOnlyQueue, readRequestContext } from './pending-reads.ts'
import type { RaftRelease } from './release.ts'
import type { ProgressTracker } from './tracker/progress-tracker.ts'

export function createReadOnlyQueue(release: RaftRelease): ReadOnlyQueue {
  return release === '3.7' ? new NumberedReadOnly() : new ContextKeyedReadOnly()
}

/**
 * The ReadIndex queue of the raft library since 3.7.0. Reads are numbered in arrival order, and a heartbeat covers all
 * reads up to a number, so a response to an old heartbeat never confirms a later read.
 */
class NumberedReadOnly implements ReadOnlyQueue {
  private waiting: readonly PendingRead[] = []
  private confirmed = 0
  /** The highest read number that each member has acknowledged. */
  private readonly acks = new Map<Id64, number>()

  clone(): ReadOnlyQueue {
    const copy = new NumberedReadOnly()
    copy.waiting = this.waiting
    copy.confirmed = this.confirmed
    for (const [id, number] of this.acks) copy.acks.set(id, number)
    return copy
  }

  addRequest(index: number, req: Message, self: Id64): Uint8Array {
    this.waiting = [...this.waiting, { req, index }]
    this.acks.set(self, this.last)
    return encodeReadNumber(this.last)
  }

  heartbeatContext(): Uint8Array | null {
    return this.waiting.length === 0 ? null : encodeReadNumber(this.last)
  }

  recvAck(from: Id64, context: Uint8Array, trk: ProgressTracker): readonly PendingRead[] {
    this.acks.set(from, Math.max(this.acks.get(from) ?? 0, decodeReadNumber(context)))
    const newlyConfirmed = trk.reachedByQuorum((id) => this.acks.get(id)) - this.confirmed
    if (newlyConfirmed <= 0) return []
    const reads = this.waiting.slice(0, newlyConfirmed)
    this.waiting = this.waiting.slice(newlyConfirmed)
    this.confirmed += newlyConfirmed
    return reads
  }

  state(): unknown {
    return [this.waiting, this.confirmed, [...this.acks]]
  }

  private get last(): number {
    return this.confirmed + this.waiting.length
  }
}

/** Encodes a read number as 8 little-endian bytes. */
function encodeReadNumber(number: number): Uint8Array {
  const view = new DataView(new ArrayBuffer(8))
  view.setBigUint64(0, BigInt(number), true)
  return new Uint8Array(view.buffer)
}

function decodeReadNumber(bytes: Uint8Array): number {
  return bytes.length < 8 ? 0 : Number(new DataView(bytes.buffer, bytes.byteOffset, 8).getBigUint64(0, true))
}

interface ReadIndexStatus extends PendingRead {
  readonly acks: Map<Id64, boolean>
}

/**
 * The ReadIndex queue of the raft library up to 3.6, which identifies a read by its request context and sends that in
 * heartbeats. If a context is reused, a late response to the first request confirms the retry and every read in between
 * (etcd issue 20418).
 */
class ContextKeyedReadOnly implements ReadOnlyQueue {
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
