import type { TraceEvent } from '../../model/events/trace.ts'
import type { Name } from '../../model/name.ts'
import type { StorageStep } from '../../model/protocol/view/storage.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { SeekableRun } from '../seekable-run.ts'

/** Follows one member's storage through a run, and yields a `StorageStep` for each change. */
export class StorageRecorder {
  /**
   * The steps of the last simulated second up to the run's position at construction, oldest first, so that transitions
   * under way can be drawn after a seek. The first is the state at the start of that second. Empty if there is no such member.
   */
  readonly recent: readonly StorageStep[] = []

  constructor(
    readonly run: SeekableRun,
    readonly member: Name,
  ) {}

  /** Returns the step after the events `happened`, or null if the storage has not changed. */
  observe(_sim: Simulation, _happened: readonly TraceEvent[]): StorageStep | null {
    return null
  }
}
