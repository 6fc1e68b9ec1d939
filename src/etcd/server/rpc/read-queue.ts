import type { Id64 } from '../../../base/id64.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ServerRequest } from '../server-host.ts'

/** The internal linearizable read of the corruption check. No client request has its number, 0. */
export const CORRUPTION_CHECK_READ: ServerRequest = {
  request: 0,
  what: { verb: 'get', key: '', serializable: false },
  via: null,
  token: null,
}

export interface ReadIndexBatch {
  /**
   * The contexts of all ReadIndex attempts for this batch, newest last. Raft returns one of them with the confirmed
   * index.
   */
  readonly contexts: readonly Id64[]
  /** Empty if all were canceled. */
  readonly reads: readonly ServerRequest[]
  /** The time at which etcd's read loop gives up on this batch. */
  readonly deadline: SimMicros
}

/** A linearizable read that may be served once `index` is applied. */
export interface ConfirmedRead {
  readonly index: number
  readonly read: ServerRequest
}

/**
 * The queue of linearizable reads, as in etcd's `linearizableReadLoop`: one ReadIndex is in flight at a time, and reads
 * that arrive meanwhile share the next one.
 */
export class LinearizableReadQueue {
  current: ReadIndexBatch | null = null
  next: readonly ServerRequest[] = []
  confirmed: readonly ConfirmedRead[] = []

  add(read: ServerRequest): void {
    this.next = [...this.next, read]
  }

  /** Confirms the current batch at `index` and returns its reads, or returns none if `ctx` does not belong to it. */
  confirm(ctx: Id64, index: number): readonly ServerRequest[] {
    if (this.current?.contexts.includes(ctx) !== true) return []
    const { reads } = this.current
    this.confirmed = [...this.confirmed, ...reads.map((read) => ({ index, read }))]
    this.current = null
    return reads
  }

  /** Removes and returns the confirmed reads whose index is at most `applied`. */
  takeReady(applied: number): readonly ServerRequest[] {
    if (this.confirmed.length === 0) return []
    const ready = this.confirmed.filter(({ index }) => index <= applied).map(({ read }) => read)
    if (ready.length > 0) this.confirmed = this.confirmed.filter(({ index }) => index > applied)
    return ready
  }

  has(request: number): boolean {
    const reads = [...(this.current?.reads ?? []), ...this.next, ...this.confirmed.map(({ read }) => read)]
    return reads.some((read) => read.request === request)
  }

  isConfirmed(request: number): boolean {
    return this.confirmed.some(({ read }) => read.request === request)
  }

  cancel(request: number): void {
    const others = (read: ServerRequest): boolean => read.request !== request
    this.next = this.next.filter(others)
    this.confirmed = this.confirmed.filter(({ read }) => others(read))
    if (this.current === null) return
    const reads = this.current.reads.filter(others)
    // DIFF(etcd): a batch without reads goes on only if others wait for it. In etcd it always does.
    this.current = reads.length + this.next.length === 0 ? null : { ...this.current, reads }
  }

  clone(): LinearizableReadQueue {
    const copy = new LinearizableReadQueue()
    copy.current = this.current
    copy.next = this.next
    copy.confirmed = this.confirmed
    return copy
  }
}
