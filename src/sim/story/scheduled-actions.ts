import { deepEqual } from '../../base/deep-equal.ts'
import { posAtEndOfInstant, type Pos, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { scheduledExerciseActions, type StoryOutline } from './outline.ts'
import type { DueScriptLine } from '../../story/story.ts'
import { LabScriptRunner } from '../script/lab-runner.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Verifies that a user's run contains an exercise's `after` lines, each at the end of its exact microsecond. */
export class ScheduledActionVerifier {
  /** Indexes of the run's inputs that came from these lines rather than from the user. */
  readonly inputIndexes = new Set<number>()
  private open: ReturnType<typeof scheduledExerciseActions>

  constructor(
    outline: Pick<StoryOutline, 'later'>,
    private readonly begins: SimMicros,
  ) {
    this.open = scheduledExerciseActions(outline)
  }

  /** Time at which the next line is due, or Infinity if there is none. */
  get dueAt(): SimMicros {
    return this.begins + (this.open[0]?.after ?? Infinity)
  }

  /**
   * Returns the first line due now that would have an effect but is missing from the run, or else advances to the next
   * due time and returns null. `sim` must have run up to `dueAt`.
   */
  findMissing({ inputs }: Recording, sim: Simulation): DueScriptLine | null {
    const pos: Pos = posAtEndOfInstant(this.dueAt)
    const due = this.open.filter(({ after }) => this.begins + after === pos.at)
    const runner = new LabScriptRunner(sim.clone(), () => undefined, posAtEndOfInstant(pos.at + 1))
    runner.runTo(pos)
    for (const { line } of due) {
      const made = runner.inputs.length
      const { action } = line
      runner.runLine(action.kind === 'etcdctl' ? { ...line, action: { ...action, background: true } } : line)
      for (const { input } of runner.inputs.slice(made).filter((one) => one.pos.at === pos.at)) {
        const matches = (one: RecordedInput): boolean => one.pos.at === pos.at && deepEqual(one.input, input)
        const index = inputs.findIndex(matches)
        if (index < 0) return { pos, text: line.text }
        this.inputIndexes.add(index)
      }
    }
    this.open = this.open.slice(due.length)
    return null
  }
}
