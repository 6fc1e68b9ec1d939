import { comparePos, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { ShareLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { Recording, RecordedInput } from '../../model/recording/recording.ts'
import type { CaptionValues } from '../../story/caption-value.ts'
import type { StoryEvalContext } from '../../story/conditions/moment.ts'
import type { StoryOutline } from '../../story/page/outline.ts'
import { scheduledExerciseActions } from '../../story/page/exercise-outline.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import type { DueScriptLine, ExerciseGrade } from '../../story/exercise.ts'
import { WorkBudget, STORY_WORK_LIMITS, type WorkLimits } from './budget.ts'
import { StoryRunObserver } from './run-observer.ts'
import { computeSimFingerprint } from './sim-fingerprint.ts'
import { StoryCommandHistory } from './command-history.ts'
import { deepEqual } from '../../base/deep-equal.ts'
import { LabScriptRunner } from '../script/lab-runner.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Work limits for a user's run, which takes longer than a scripted story. */
export const USER_RUN_LIMITS: WorkLimits = { ...STORY_WORK_LIMITS, steps: 3 * STORY_WORK_LIMITS.steps }

/**
 * A goal that the user must reach. It is evaluated at every step from the start of the exercise, and may keep state.
 */
export interface GoalEvaluator {
  update(now: StoryEvalContext): void
  readonly areReached: boolean
  /** For each part of the goal, whether it has been reached. */
  readonly parts: readonly boolean[]
  /** The `parts` that the user has brought about, if some may be true from the start. */
  readonly earnedParts?: readonly boolean[]
}

const NO_PAGE = { scheduledActions: [], solvedPlaceholders: new Map() }

/**
 * Replays a user's run alongside the displayed one to find when the goal was reached. Moves only forward. Throws
 * `WorkBudgetExceededError`.
 */
export class ExerciseGoalReplayer {
  private readonly goal: GoalEvaluator
  private readonly page: Pick<StoryOutline, 'scheduledActions' | 'solvedPlaceholders'>
  private readonly budget
  /** Values of the page's placeholders at the moment the goal was reached. */
  facts: CaptionValues = {}
  /** The fingerprint of that moment. */
  solvedFingerprint: ShareLinkFingerprint | null = null
  /** The first moment at which the user had earned the most parts of the goal. */
  closest: ExerciseGrade['closest'] = null
  /** A scheduled action that the run should contain but does not. The run is not evaluated beyond it. */
  missing: DueScriptLine | null = null
  /** Whether an election timer has fired, up to the last position queried or the one that reached the goal. */
  hasTimerFired = false
  readonly scheduledActions: ScheduledActionVerifier
  /** Indexes of the inputs so far that came at a time when nothing else happened. */
  readonly inputsBetweenEvents = new Set<number>()
  private maxPartsMet = -1
  private readonly typed = new StoryCommandHistory()
  /** Number of the recording's typed lines processed so far. */
  private typedCount: number
  private readonly observer: StoryRunObserver
  private readonly since: number
  private player: RecordingPlayer
  private solved: Pos | null = null

  /** `goal` must be a fresh instance for this run. */
  constructor(
    recording: Recording,
    begins: Pos,
    goal: GoalEvaluator,
    page: Pick<StoryOutline, 'scheduledActions' | 'solvedPlaceholders'> = NO_PAGE,
    budget = new WorkBudget(USER_RUN_LIMITS),
  ) {
    this.goal = goal
    this.page = page
    this.budget = budget
    this.player = RecordingPlayer.start(recording)
    this.observer = new StoryRunObserver()
    this.player.runTo(begins, (sim) => {
      budget.spend(sim)
      this.observer.read(sim)
    })
    this.scheduledActions = new ScheduledActionVerifier(page, begins.at)
    this.typedCount = (recording.typed ?? []).filter(({ pos }) => pos.at < begins.at).length
    this.since = this.player.sim.trace.length - 1
    this.evaluate()
  }

  /** Returns the first position up to `until` at which the goal was reached, or null. */
  solvedAt(until: Pos): Pos | null {
    const { player } = this
    while (this.solved === null) {
      const next = player.nextPos()
      const line = player.recording.typed?.[this.typedCount]
      const isLine = line !== undefined && (next === null || comparePos(line.pos, next) < 0)
      const coming = isLine ? line.pos : next
      if (this.scheduledActions.dueAt <= Math.min(coming?.at ?? Infinity, until.at)) {
        this.budget.spendLine(player.sim)
        this.missing = this.scheduledActions.findMissing(player.recording, player.sim)
        if (this.missing === null) continue
        break
      }
      if (coming === null || comparePos(coming, until) > 0) break
      if (isLine) {
        this.typedCount++
        player.runTo(line.pos)
        this.budget.spendLine(player.sim)
        this.typed.recordUserLine(line.text, player.sim)
        this.evaluate()
        continue
      }
      const before = player.sim.pos.at
      const input = player.step()
      if (input !== null && coming.at > before) this.inputsBetweenEvents.add(player.inputsDone - 1)
      this.evaluate()
      if (input === null) this.budget.spend(player.sim)
      else this.budget.spendLine(player.sim)
    }
    return this.solved !== null && comparePos(this.solved, until) <= 0 ? this.solved : null
  }

  /** Number of inputs applied up to the last position queried, or up to the one that reached the goal. */
  get inputsDone(): number {
    return this.player.inputsDone
  }

  /** Which parts of the goal are true at the last position queried. All are once it is solved. */
  get parts(): readonly boolean[] {
    return this.goal.parts
  }

  /** Switches to a recording that shares the history played so far. Returns false if it does not. */
  switchRecording(recording: Recording): boolean {
    const { recording: mine, sim, inputsDone } = this.player
    if (recording === mine) return true
    const { typed = [] } = recording
    const isSame =
      recording.seed === mine.seed &&
      JSON.stringify(recording.config) === JSON.stringify(mine.config) &&
      JSON.stringify(recording.inputs.slice(0, inputsDone)) ===
        JSON.stringify(mine.inputs.slice(0, inputsDone)) &&
      JSON.stringify(typed.slice(0, this.typedCount)) ===
        JSON.stringify(mine.typed?.slice(0, this.typedCount) ?? []) &&
      [...recording.inputs.slice(inputsDone), ...typed.slice(this.typedCount)].every(
        ({ pos }) => comparePos(pos, sim.pos) >= 0,
      ) &&
      [...this.scheduledActions.inputIndexes].every((index) => index < inputsDone)
    if (isSame) this.player = this.player.fork(recording, sim.pos)
    return isSame
  }

  private evaluate(): void {
    const { sim } = this.player
    const moment = this.observer.read(sim)
    const now = {
      moment,
      since: this.since,
      leaderless: this.observer.leaderless,
      began: () => null,
      typed: (command: string) => this.typed.newest(command),
    }
    this.goal.update(now)
    this.hasTimerFired ||= moment.events('timer-fired').length > 0
    const parts = this.goal.earnedParts ?? this.goal.parts
    const met = parts.filter(Boolean).length
    if (met > this.maxPartsMet) [this.maxPartsMet, this.closest] = [met, { pos: sim.pos, parts }]
    if (!this.goal.areReached) return
    this.solved = sim.pos
    this.solvedFingerprint = computeSimFingerprint(sim)
    this.facts = Object.fromEntries(
      [...this.page.solvedPlaceholders].map(([text, read]) => [text, read(now)]),
    )
  }
}

/** Verifies that a user's run contains an exercise's `after` lines, each at the end of its exact microsecond. */
class ScheduledActionVerifier {
  private readonly begins: SimMicros
  /** Indexes of the run's inputs that came from these lines rather than from the user. */
  readonly inputIndexes = new Set<number>()
  private open: ReturnType<typeof scheduledExerciseActions>

  constructor(outline: Pick<StoryOutline, 'scheduledActions'>, begins: SimMicros) {
    this.begins = begins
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
