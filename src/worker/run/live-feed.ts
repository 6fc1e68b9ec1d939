import { assert } from '../../base/assert.ts'
import type { Input } from '../../model/input/input.ts'
import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import { comparePos, START_POS, type Pos, type SimMicros } from '../../model/position.ts'
import type { LiveRunExtension } from '../../model/protocol/messages.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** Approximate heap bytes of an input besides its JSON text. */
const INPUT_BYTES = 200

/** The part of a live run that has arrived: its inputs, and the trace hashes that its replay has yet to match. */
export class LiveFeed {
  /** The run is known up to the end of this instant. */
  until: SimMicros = 0
  /** Unlike other recordings, this one changes in place, so that players see new inputs without a fork. */
  readonly recording: Recording
  /** The estimated size of the inputs that have been replayed and not yet forgotten. */
  replayedBytes = 0
  private readonly inputs: RecordedInput[] = []
  private readonly actions: RecordedInput[] = []
  private hashes: { readonly at: SimMicros; readonly hash: string }[] = []
  private verified = 0

  constructor(start: Recording) {
    this.recording = { ...start, inputs: this.inputs }
    this.append(start.inputs)
  }

  extend({ inputs, until, hash }: LiveRunExtension): void {
    this.append(inputs)
    // The next batch may continue the instant of the last input.
    const known = hash === null ? Math.min(until, (this.inputs.at(-1)?.pos.at ?? 0) - 1) : until
    if (known < this.until) return
    this.until = known
    if (hash !== null) this.hashes.push({ at: until, hash })
  }

  /** Returns the recording without the traffic of remote clients, and the number of its inputs that have run at `pos`. */
  outlineAt(pos: Pos): { readonly recording: Recording; readonly done: number } {
    const done = this.actions.findLastIndex((action) => comparePos(action.pos, pos) < 0) + 1
    return { recording: { ...this.recording, inputs: [...this.actions] }, done }
  }

  /** Throws unless `sim`, whose next step is at `nextAt`, has the hashes of the instants that it has just completed. */
  verify(sim: Simulation, nextAt: SimMicros): void {
    for (let due = this.hashes[this.verified]; due && due.at < nextAt; due = this.hashes[++this.verified])
      if (due.hash !== sim.hash()) throw new Error(`the replay differs from the live cluster at ${due.at} µs`)
    if (2 * this.verified <= this.hashes.length) return
    this.hashes = this.hashes.slice(this.verified)
    this.verified = 0
  }

  countReplayed(input: Input): void {
    this.replayedBytes += estimateBytes(input)
  }

  /** Drops the first `count` inputs, which must have been replayed. */
  forget(count: number): void {
    for (const { input } of this.inputs.splice(0, count)) this.replayedBytes -= estimateBytes(input)
  }

  private append(inputs: readonly RecordedInput[]): void {
    for (const recorded of inputs) {
      const isInOrder = comparePos(recorded.pos, this.inputs.at(-1)?.pos ?? START_POS) >= 0
      assert(isInOrder && recorded.pos.at > this.until, 'a live run grows only at its end')
      this.inputs.push(recorded)
      if (!isRemoteTraffic(recorded.input)) this.actions.push(recorded)
    }
  }
}

function estimateBytes(input: Input): number {
  return INPUT_BYTES + JSON.stringify(input).length
}
