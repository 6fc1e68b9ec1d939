import { thinOut } from '../../base/thin-out.ts'
import type { InvariantViolationView } from '../../model/frames/world.ts'
import { comparePos, START_POS, type Pos, type SimMicros } from '../../model/position.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { ActivityLog } from '../../model/activities/activity.ts'
import { ActivityRecognizer } from '../../model/activities/recognizer.ts'
import { InvariantCheckerSet, type ExplainedViolation } from '../../sim/cluster/checkers/checker-set.ts'
import type { InvariantDefinition } from '../../sim/cluster/checkers/checker.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** Simulated time between checkpoints, from which a fork resumes. */
const CHECKPOINT_EVERY: SimMicros = 5_000_000
/** Free play rarely outlasts this time. Every click forks the run, so until then they are closer. */
const EARLY_MICROS: SimMicros = 60_000_000
const EARLY_CHECKPOINT_EVERY: SimMicros = 1_000_000
/** The number of checkpoints: the latest ones, and older ones that are spread over the run. */
const RECENT_CHECKPOINTS = 4
const MAX_CHECKPOINTS = 12

export interface FoundViolation {
  readonly pos: Pos
  /** Trace length after the step that violated the invariant. */
  readonly traced: number
  readonly violation: ExplainedViolation
  readonly view: InvariantViolationView
}

/** The activity recognizer and the checkers, after they have seen every step up to `pos`. A checkpoint is a clone of this. */
export class RunObservers {
  readonly recognizer: ActivityRecognizer
  readonly checkers: InvariantCheckerSet
  pos: Pos = START_POS
  /** Number of trace events processed. */
  traced = 0

  private constructor(recognizer: ActivityRecognizer, checkers: InvariantCheckerSet) {
    this.recognizer = recognizer
    this.checkers = checkers
  }

  static start(recording: Recording, invariants: readonly InvariantDefinition[]): RunObservers {
    return new RunObservers(ActivityRecognizer.start(recording.config), InvariantCheckerSet.of(invariants))
  }

  clone(): RunObservers {
    const copy = new RunObservers(this.recognizer.clone(), this.checkers.clone())
    copy.pos = this.pos
    copy.traced = this.traced
    return copy
  }

  /** Processes the step that `sim` just executed, and returns what it has found. */
  observe(sim: Simulation): ActivityLog & { readonly violations: readonly ExplainedViolation[] } {
    const events = sim.trace.since(this.traced)
    const found = {
      ...this.recognizer.observeStep(events, sim.pos),
      violations: this.checkers.observe(events, sim),
    }
    this.pos = sim.pos
    this.traced = sim.trace.length
    return found
  }
}

/**
 * Feeds every step of a run exactly once, in order, to the invariant checkers and the activity recognizer, and collects the
 * violations. Neither can run backward, so it keeps checkpoints to rewind to.
 */
export class RunAnalyzer {
  private observers: RunObservers
  /** In position order. The first is the start of the run. */
  private checkpoints: RunObservers[]
  private found: FoundViolation[] = []
  /** The last result of `violationsAt`, so that consecutive worlds with the same violations share one array. */
  private shown: readonly InvariantViolationView[] = []

  constructor(recording: Recording, invariants: readonly InvariantDefinition[]) {
    this.observers = RunObservers.start(recording, invariants)
    this.checkpoints = [this.observers.clone()]
  }

  /** The position of the last step observed. */
  get pos(): Pos {
    return this.observers.pos
  }

  /** Number of trace events observed. */
  get traced(): number {
    return this.observers.traced
  }

  get checkerCount(): number {
    return this.observers.checkers.size
  }

  /** All violations found so far, in position order. */
  get violations(): readonly FoundViolation[] {
    return this.found
  }

  /** Returns the violations up to and including `pos`. */
  violationsAt(pos: Pos): readonly InvariantViolationView[] {
    const count = this.found.findLastIndex((found) => comparePos(found.pos, pos) <= 0) + 1
    if (count !== this.shown.length || this.shown.at(-1) !== this.found[count - 1]?.view)
      this.shown = this.found.slice(0, count).map(({ view }) => view)
    return this.shown
  }

  /** Processes the step that `sim` just executed, and returns its milestones, pulses and tallies. */
  observe(sim: Simulation): ActivityLog {
    const { violations, ...log } = this.observers.observe(sim)
    for (const violation of violations) {
      const { invariant, members, damage } = violation
      const view: InvariantViolationView = { invariant, at: sim.pos.at, members, damage }
      this.found.push({ pos: sim.pos, traced: sim.trace.length, violation, view })
    }
    const interval = sim.pos.at < EARLY_MICROS ? EARLY_CHECKPOINT_EVERY : CHECKPOINT_EVERY
    if (sim.pos.at - this.lastCheckpoint.pos.at >= interval) this.saveCheckpoint()
    if (violations.length === 0) return log
    const violated = violationsToTraceEvents(this.found.slice(-violations.length)).map(
      (event) => ({ name: 'violation', event, activity: event.id, cause: null }) as const,
    )
    return { ...log, milestones: [...log.milestones, ...violated] }
  }

  /** Returns to the last checkpoint at or before `pos`. The steps after that must be observed again. */
  rewind(pos: Pos): void {
    while (this.checkpoints.length > 1 && comparePos(this.lastCheckpoint.pos, pos) > 0) this.checkpoints.pop()
    this.observers = this.lastCheckpoint.clone()
    this.found = this.found.filter((found) => comparePos(found.pos, this.pos) <= 0)
  }

  /** Saves a checkpoint after the last step observed, unless there is one. */
  saveCheckpoint(): void {
    if (comparePos(this.pos, this.lastCheckpoint.pos) <= 0) return
    const count = this.checkpoints.push(this.observers.clone())
    const isOld = (_: RunObservers, i: number): boolean => i < count - RECENT_CHECKPOINTS
    this.checkpoints = thinOut(this.checkpoints, count - MAX_CHECKPOINTS, ({ traced }) => traced, isOld)
  }

  private get lastCheckpoint(): RunObservers {
    return this.checkpoints.at(-1) as RunObservers
  }
}

/**
 * Converts invariant violations to events for the feed and captions. The trace has none, because checking must not
 * affect a run. Their IDs are fractions between those of the trace.
 */
export function violationsToTraceEvents(found: readonly FoundViolation[]): readonly TraceEvent[] {
  return found.map(({ pos, violation }, i) => {
    const { event, invariant, members, index, term, damage, allowedBy } = violation
    const facts = { kind: 'violation', invariant, members, index, term, damage, allowedBy } as const
    return { id: event + (i + 1) / 1024, at: pos.at, seq: pos.seq, cause: event, ...facts }
  })
}
