import { assert } from '../../../base/assert.ts'

interface Inflight {
  /** Index of the last entry in the message. */
  readonly index: number
  readonly bytes: number
}

/** A sliding window of the unacknowledged MsgApp messages to one follower, limited by count and bytes. */
export class Inflights {
  readonly size: number
  /** Limit on the total bytes in flight. 0 means no limit. */
  readonly maxBytes: number
  private buffer: Inflight[] = []
  /** Position of the oldest message in `buffer`. Earlier slots are already freed. */
  private start = 0
  private bytes = 0

  constructor(size: number, maxBytes: number) {
    this.size = size
    this.maxBytes = maxBytes
  }

  clone(): Inflights {
    const copy = new Inflights(this.size, this.maxBytes)
    copy.buffer = this.buffer.slice()
    copy.start = this.start
    copy.bytes = this.bytes
    return copy
  }

  get count(): number {
    return this.buffer.length - this.start
  }

  full(): boolean {
    return this.count >= this.size || (this.maxBytes !== 0 && this.bytes >= this.maxBytes)
  }

  add(index: number, bytes: number): void {
    assert(!this.full(), 'cannot add into a full inflights')
    this.buffer.push({ index, bytes })
    this.bytes += bytes
  }

  /** Frees the messages whose last index is at most `to`. */
  freeLE(to: number): void {
    while (this.start < this.buffer.length) {
      const oldest = this.buffer[this.start] as Inflight
      if (oldest.index > to) break
      this.bytes -= oldest.bytes
      this.start++
    }
    if (this.start > 32 && this.start * 2 >= this.buffer.length) {
      this.buffer = this.buffer.slice(this.start)
      this.start = 0
    }
  }

  /** Returns the inflight messages, oldest first. */
  list(): readonly { readonly index: number; readonly bytes: number }[] {
    return this.buffer.slice(this.start)
  }

  reset(): void {
    this.buffer = []
    this.start = 0
    this.bytes = 0
  }
}
