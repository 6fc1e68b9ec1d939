import type { Id64 } from '../../../base/id64.ts'
import type { Message, Snapshot } from '../../../model/pb/raftpb.ts'
import type { SimMicros } from '../../../model/position.ts'

/** A snapshot on its way to a member; `until`: when it no longer holds the log, null while its end is not known. */
export interface Sending {
  readonly to: Id64
  readonly index: number
  readonly until: SimMicros | null
}

/** Where a process stands with its snapshots. */
export interface SnapshotsUnderWay {
  /** Index of the last one that was taken or restored. */
  readonly last: number
  /** What was applied when the log in memory was cut last. */
  readonly cutAt: number
  /** The next one is taken at once. */
  readonly forced: boolean
  /** Those whose files are being written, oldest first: durable when the timer `snapshot-written` comes. */
  readonly writing: readonly Snapshot[]
  readonly sending: readonly Sending[]
  /** Messages that wait for what is applied to be merged into them. */
  readonly toMerge: readonly Message[]
}

export function snapshotsSince(last: number): SnapshotsUnderWay {
  return { last, cutAt: last, forced: false, writing: [], sending: [], toMerge: [] }
}
