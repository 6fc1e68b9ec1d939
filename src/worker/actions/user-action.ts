import { assertNever, defined } from '../../base/assert.ts'
import { err, ok } from '../../base/result.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { Input } from '../../model/input/input.ts'
import { posAtEndOfInstant, type Pos, START_POS } from '../../model/position.ts'
import type { ActionTask, UndoPoint, WorkerRequest, WorkerResult } from '../../model/protocol/messages.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { PlanGoal } from '../../model/steps/plan.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import type { PlanResult, Rehearsal } from '../plan/rehearsal.ts'
import {
  type Backlog,
  isChangingMembers,
  isMembershipInput,
  isMembershipTask,
  listOpenRequests,
  requestOf,
  toTasks,
} from './backlog.ts'
import {
  appendInputs,
  catchLongLines,
  createBacklog,
  simulateBacklog,
  takeOverStory,
  truncateRunAt,
} from './branching.ts'
import { isRedundantGoal, isRedundantInput } from './redundancy.ts'
import type { RunBeforeAction } from './undo-branches.ts'
import type { WorkerChunks } from '../chunks.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { type UndoHistory, listBegunActions, listUnfinishedTasks } from './undo-history.ts'
import { PACING_HORIZON_MICROS } from '../../model/activities/activity.ts'

/** The most inputs of a plan whose activities are recognized before the response, so that a long plan does not delay it. */
const MAX_PACED_INPUTS = 10

/** The requests that change the run as one undo step. */
export type ActionKind = 'act' | 'plan' | 'run-line'

interface ActionOutcome {
  readonly result: WorkerResult<ActionKind>
  /** The reason for the reset that the page needs, or null if it needs none. */
  readonly reason: 'act' | 'seek' | null
}

/**
 * Applies one user action to a run. The unfinished tasks of earlier actions are simulated again along with it.
 */
export class UserAction {
  private readonly run: SeekableRun
  private readonly history: UndoHistory
  private readonly chunks: Partial<WorkerChunks>
  private readonly before: RunBeforeAction
  private givenAt = START_POS
  /** The tasks that earlier actions have left. */
  private unfinished: readonly ActionTask[] = []
  /** The backlog that has made the run's new future, if any. */
  private backlog: Backlog | null = null
  /** Adds the action to the undo history once it has succeeded. Null if it has recorded nothing. */
  private commit: (() => void) | null = null

  constructor(run: SeekableRun, history: UndoHistory, chunks: Partial<WorkerChunks>) {
    this.run = run
    this.history = history
    this.chunks = chunks
    this.before = { recording: run.recording, undoPoints: history.undoPoints, reach: run.reach.at }
  }

  /** Validates the action and applies it. A failure leaves the run unchanged. */
  perform(request: WorkerRequest<ActionKind>): ActionOutcome {
    const { run, before } = this
    const error = this.validate(request)
    if (error !== null) return { result: err(error), reason: null }
    const sentTo = run.sim.pos
    const { pos } = truncateRunAt(run, request.at)
    this.givenAt = pos
    const begun = listBegunActions(before, pos)
    this.unfinished = listUnfinishedTasks(before.recording, begun, pos)
    const result = catchLongLines(() => {
      if (run.isStory && begun.length === 0) takeOverStory(run, pos, this.chunks.line)
      return this.apply(run.sim.pos, request)
    })
    if (result.ok && this.commit !== null) {
      this.commit()
      if (this.backlog !== null) this.history.moveTasks(this.backlog.positions)
      return { result, reason: 'act' }
    }
    if (!result.ok || 'obstacle' in result.value) {
      // Without a reset, the frames continue from where they were.
      this.rollBack(pos, sentTo)
      return { result, reason: null }
    }
    // The action recorded nothing, but may have let time pass, as a `wait` line does.
    this.rollBack(pos, run.sim.pos)
    return { result, reason: 'seek' }
  }

  /** Returns why the action cannot start, or null if it can. */
  private validate(request: WorkerRequest<ActionKind>): UserError | null {
    const { run } = this
    if (request.at.at >= (run.memoryFullAt ?? Infinity)) return { why: 'memory-full' }
    return run.isTooLate(request.at) ? { why: 'too-late' } : null
  }

  private apply(at: Pos, request: WorkerRequest<ActionKind>): WorkerResult<ActionKind> {
    switch (request.kind) {
      case 'act':
        return this.act(at, request.inputs)
      case 'plan':
        return this.plan(at, request)
      case 'run-line':
        return this.runLine(at, request)
      default:
        return assertNever(request)
    }
  }

  /** Takes back the inputs that prepared for the action at `from`, and moves the run to `to`. */
  private rollBack(from: Pos, to: Pos): void {
    const { run, before } = this
    if (run.recording !== before.recording) {
      run.fork(from, before.recording)
      run.moveTo(posAtEndOfInstant(before.reach))
    }
    run.moveTo(to)
  }

  private act(at: Pos, inputs: readonly Input[]): WorkerResult<'act'> {
    const { run } = this
    const turn = inputs.some(isMembershipInput) ? this.forecastMemberChanges(at) : null
    const mustWait = (input: Input): boolean => turn !== null && isMembershipInput(input)
    const stateFor = (input: Input): Simulation => (mustWait(input) ? turn : null) ?? run.sim
    const isNeeded = (input: Input): boolean =>
      !isRedundantInput(run.sim, input, this.unfinished) && !isRedundantInput(stateFor(input), input)
    const needed = inputs.filter(isNeeded)
    const error = needed.map((input) => stateFor(input).validate(input)).find((one) => one !== null)
    if (error !== undefined) return err(error)
    const { prefix, pos } = truncateRunAt(run, at)
    if (needed.length === 0) return ok(at)
    const tasks = toTasks(needed.filter(mustWait).map((input) => ({ pos, input })))
    this.record(prefix, pos, tasks.length > 0 ? { tasks } : {})
    for (const input of inputs)
      if (!mustWait(input) && isNeeded(input) && run.sim.validate(input) === null)
        appendInputs(run, [{ pos: run.sim.pos, input }], this.chunks.line)
    if (this.unfinished.length + tasks.length > 0) run.moveTo(this.runTasks(run.sim.pos, tasks))
    return ok(run.sim.pos)
  }

  /** Plans a goal and records its inputs. Playback then shows them. */
  private plan(at: Pos, { goal, skipsSteps = false }: WorkerRequest<'plan'>): WorkerResult<'plan'> {
    const { run } = this
    // It depends on exact timing, so it cannot share the cluster with other actions.
    const isExclusive = goal.kind === 'ask-for-votes'
    const { prefix, pos } = truncateRunAt(run, isExclusive ? this.finishEarlierActions(at) : at)
    const error = this.planner.validateGoal(run.sim, goal)
    if (error !== null) return err(error)
    const plan = this.rehearse(pos, goal)
    if (plan === null) return ok({ kind: 'planned', steps: [] })
    if (!plan.ok) return ok({ kind: 'impossible', obstacle: plan.error })
    const { inputs, steps, sim } = plan.value
    if (run.isTooLate(sim.pos)) return err({ why: 'too-late' })
    let start = pos
    if (inputs.length > 0 || this.hasChangedRecording(prefix))
      start = isExclusive
        ? this.recordExactly(prefix, pos, plan.value)
        : this.recordAsTasks(prefix, pos, plan.value)
    // The page needs the pacing of the whole plan to decide how fast to play it.
    const unpaced = isExclusive ? undefined : run.recording.inputs[prefix.inputs.length + MAX_PACED_INPUTS]
    const horizon = posAtEndOfInstant(sim.pos.at + PACING_HORIZON_MICROS)
    run.moveTo(unpaced !== undefined && unpaced.pos.at < horizon.at ? unpaced.pos : horizon)
    run.moveTo((skipsSteps ? steps.at(-1)?.to : undefined) ?? start)
    return ok({ kind: 'planned', steps })
  }

  /** Plans a goal on a copy of the run, which is at `at`. Returns null if there is nothing to do. */
  private rehearse(at: Pos, goal: PlanGoal): PlanResult | null {
    const { run, unfinished } = this
    if (goal.kind !== 'add-member' && goal.kind !== 'remove-member')
      return this.planner.planGoal(run.sim.clone(), goal)
    if (isRedundantGoal(run.sim, goal, unfinished)) return null
    const joining = [...listOpenRequests(run.sim), ...unfinished.map(requestOf)].flatMap((request) =>
      request?.verb === 'member-add' ? request.name : [],
    )
    const sim = this.forecastMemberChanges(at) ?? run.sim.clone()
    return isRedundantGoal(sim, goal) ? null : this.planner.planGoal(sim, goal, { since: at.at, joining })
  }

  /** Records a plan that a later action interrupts. Returns the position after the inputs of its first instant. */
  private recordExactly(prefix: Recording, pos: Pos, { inputs }: Rehearsal): Pos {
    const { run } = this
    this.record(prefix, pos, {})
    run.fork(
      pos,
      prefix.typed === undefined ? prefix : this.lines.continueRunningCommands(run, prefix, pos, null),
    )
    appendInputs(run, inputs, this.chunks.line)
    return { at: pos.at, seq: pos.seq + inputs.filter((one) => one.pos.at === pos.at).length }
  }

  /** Records a plan that finishes whatever follows. Returns the position after the inputs that did not wait. */
  private recordAsTasks(prefix: Recording, pos: Pos, { inputs, unsent }: Rehearsal): Pos {
    const tasks = toTasks([...inputs, ...unsent.map((input) => ({ pos, input }))])
    this.record(prefix, pos, { tasks })
    return this.runTasks(pos, tasks)
  }

  private runLine(at: Pos, request: WorkerRequest<'run-line'>): WorkerResult<'run-line'> {
    const { run } = this
    const { prefix, pos } = truncateRunAt(run, at)
    this.backlog = createBacklog(this.unfinished, pos, this.chunks)
    const outcome = this.lines.runConsoleLine(run, prefix, pos, this.backlog, request.line, request)
    if (!outcome.ok) return outcome
    const { recording, waiting, ...response } = outcome.value
    if (recording !== null) {
      this.record(prefix, pos, waiting.length > 0 ? { tasks: waiting } : {})
      run.fork(pos, recording)
    }
    run.moveWithinMemory(response.endedAt)
    return ok(response)
  }

  /** Returns true if the action has already added inputs, or if continuing from `prefix` discards some. */
  private hasChangedRecording(prefix: Recording): boolean {
    const { recording } = this.before
    return this.run.recording !== recording || prefix.inputs.length < recording.inputs.length
  }

  private record(prefix: Recording, pos: Pos, details: Pick<UndoPoint, 'tasks'>): void {
    this.commit = () => this.history.recordAction(prefix, pos, this.before, details, this.givenAt)
  }

  /** Replaces the run after `at` with the unfinished tasks and new ones. Returns the position after those that did not wait. */
  private runTasks(at: Pos, tasks: readonly ActionTask[]): Pos {
    this.backlog = createBacklog(this.unfinished, at, this.chunks)
    this.backlog.add(tasks)
    const { recording, pos } = simulateBacklog(this.run, at, this.backlog, this.chunks.line)
    this.run.fork(at, recording)
    return pos
  }

  /** Runs the unfinished tasks, and returns the position after them. */
  private finishEarlierActions(at: Pos): Pos {
    if (this.unfinished.length > 0) this.runTasks(at, [])
    return this.backlog?.end ?? at
  }

  /** Returns the simulation as it will be after the membership changes that are unfinished at `at`, or null if none is. */
  private forecastMemberChanges(at: Pos): Simulation | null {
    if (!this.unfinished.some(isMembershipTask) && !isChangingMembers(this.run.sim)) return null
    const backlog = createBacklog(this.unfinished, at, this.chunks)
    simulateBacklog(this.run, at, backlog, this.chunks.line)
    return backlog.afterMemberChanges
  }

  private get planner(): WorkerChunks['plan'] {
    return defined(this.chunks.plan, 'the planner is loaded')
  }

  private get lines(): WorkerChunks['line'] {
    return defined(this.chunks.line, 'lines are loaded')
  }
}
