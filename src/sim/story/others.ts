import { sameValue } from '../../base/same-value.ts'
import { endOf, type Pos, type SimMicros } from '../../model/position.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import { laterOf, type Outline } from '../../model/story/outline.ts'
import type { DueLine } from '../../model/story/story.ts'
import { LabRunner } from '../script/lab-runner.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** The `after` lines of an exercise, held against a reader's run: each has to be done at the end of its very microsecond. */
export class Others {
  /** Their Inputs in the run, by their places: these are not the reader's. */
  readonly done = new Set<number>()
  private open: ReturnType<typeof laterOf>

  constructor(
    outline: Pick<Outline, 'later'>,
    private readonly begins: SimMicros,
  ) {
    this.open = laterOf(outline)
  }

  /** When the next line is due; Infinity when none is. */
  get dueAt(): SimMicros {
    return this.begins + (this.open[0]?.after ?? Infinity)
  }

  /** `sim` has done all before `dueAt`. The first line of that moment that would do something and is not in the run; with none, on to the next. */
  missingIn({ inputs }: Recording, sim: Simulation): DueLine | null {
    const pos: Pos = endOf(this.dueAt)
    const due = this.open.filter(({ after }) => this.begins + after === pos.at)
    const runner = new LabRunner(sim.clone(), () => undefined, endOf(pos.at + 1))
    runner.runTo(pos)
    for (const { line } of due) {
      const made = runner.inputs.length
      const { action } = line
      runner.runLine(action.kind === 'etcdctl' ? { ...line, action: { ...action, background: true } } : line)
      for (const { input } of runner.inputs.slice(made).filter((one) => one.pos.at === pos.at)) {
        const isIt = (one: RecordedInput): boolean => one.pos.at === pos.at && sameValue(one.input, input)
        const place = inputs.findIndex(isIt)
        if (place < 0) return { pos, text: line.text }
        this.done.add(place)
      }
    }
    this.open = this.open.slice(due.length)
    return null
  }
}
