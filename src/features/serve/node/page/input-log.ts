import { isRemoteTraffic } from '../../../../model/input/remote-traffic.ts'
import type { SimMicros } from '../../../../model/position.ts'
import { RECORDING_LIMITS, type RecordedInput } from '../../../../model/recording/recording.ts'
import type { LiveCheckpoint } from '../live-cluster.ts'

/** The size from which a batch takes no further chunk. */
const BATCH_BYTES = 256 * 1024
/** The part of a recording file that is left for its configuration. */
const HEADER_BYTES = 64 * 1024

export interface InputLogLimits {
  readonly inputs: number
  readonly actions: number
  readonly bytes: number
  readonly micros: SimMicros
  /** The size of the latest inputs that a log over its limits keeps, for the pages that are still reading them. */
  readonly tailBytes: number
}

export const INPUT_LOG_LIMITS: InputLogLimits = {
  ...RECORDING_LIMITS,
  bytes: RECORDING_LIMITS.bytes - HEADER_BYTES,
  tailBytes: 16 * 1024 * 1024,
}

/** The inputs between two checkpoints, as comma-separated JSON. */
interface Chunk {
  /** The number of inputs before it. */
  readonly first: number
  readonly json: string
  readonly bytes: number
  readonly until: SimMicros
}

/** Consecutive inputs, as a JSON array. `next` is the number of the input after them. */
export interface InputBatch {
  readonly json: string
  readonly next: number
  readonly until: SimMicros
  /** Null unless the batch reaches the latest checkpoint. */
  readonly hash: string | null
}

/** The serialized inputs of a live cluster. Once they no longer fit in a recording, only the latest are kept. */
export class InputLog {
  private readonly limits: InputLogLimits
  isTooLong = false
  latest: LiveCheckpoint = { at: 0, hash: '' }
  private chunks: Chunk[] = []
  private pending: string[] = []
  private count = 0
  private actions = 0
  private bytes = 0

  constructor(limits: InputLogLimits) {
    this.limits = limits
  }

  append(recorded: RecordedInput): void {
    this.pending.push(JSON.stringify(recorded))
    if (!isRemoteTraffic(recorded.input)) this.actions++
  }

  /** Makes the inputs up to a checkpoint readable. */
  seal(checkpoint: LiveCheckpoint): void {
    const { limits, pending } = this
    this.latest = checkpoint
    if (pending.length > 0) {
      const json = pending.join(',')
      const bytes = Buffer.byteLength(json) + 1
      this.chunks.push({ first: this.count, json, bytes, until: checkpoint.at })
      this.count += pending.length
      this.bytes += bytes
      this.pending = []
    }
    this.isTooLong ||=
      this.count > limits.inputs ||
      this.actions > limits.actions ||
      this.bytes > limits.bytes ||
      checkpoint.at > limits.micros
    if (!this.isTooLong) return
    let dropped = 0
    while (this.bytes > limits.tailBytes && dropped < this.chunks.length - 1)
      this.bytes -= this.chunks[dropped++]?.bytes ?? 0
    if (dropped > 0) this.chunks = this.chunks.slice(dropped)
  }

  /** Returns the next batch for a reader that has `from` inputs, or null if the log cannot continue from there. */
  read(from: number): InputBatch | null {
    const { chunks, count, latest } = this
    let index = from === count ? chunks.length : chunks.findLastIndex(({ first }) => first === from)
    if (index < 0) return null
    const parts: string[] = []
    let [bytes, until] = [0, 0]
    for (let chunk = chunks[index]; chunk !== undefined; chunk = chunks[++index]) {
      if (bytes >= BATCH_BYTES) return { json: `[${parts.join(',')}]`, next: chunk.first, until, hash: null }
      parts.push(chunk.json)
      bytes += chunk.bytes
      until = chunk.until
    }
    return { json: `[${parts.join(',')}]`, next: count, until: latest.at, hash: latest.hash }
  }
}
