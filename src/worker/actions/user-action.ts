import { assertNever, defined } from '../../base/assert.ts'
import { err, ok } from '../../base/result.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { Input } from '../../model/input/input.ts'
import { posAtEndOfInstant, type Pos } from '../../model/position.ts'
import type { WorkerRequest, WorkerResult } from '../../model/protocol/messages.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { appendInputs, truncateRunAt } from './branching.ts'
import type { WorkerChunks } from '../chunks.ts'
import type { SeekableRun } from '../run/seekable-run.ts'
import { type RunBeforeAction, type UndoHistory, findDemoAt, findFollowUps } from './undo-history.ts'
import { PACING_HORIZON_MICROS } from '../../model/frames/episode.ts'

/** The requests that change the run as one undo step. */
export type ActionKind = 'act' | 'plan' | 'run-line'

interface ActionOutcome {
  readonly result: WorkerResult<ActionKind>
  /** The reason for the reset that the page needs, or null if it needs none. */
  readonly reason: 'act' | 'seek' | null
}

/**
 * Applies one user action to a run. If it interrupts a demo, the demo's faults are removed first, so that they never
 * replace one of the user's. If it interrupts a membership change, the rest of that is planned again after it.
 */
export class UserAction {
  private readonly before: RunBeforeAction
  private followUps: readonly Input[] = []
  private isRecorded = false

  constructor(
    private readonly run: SeekableRun,
    private readonly history: UndoHistory,
    private readonly chunks: Partial<WorkerChunks>,
  ) {
    this.before = { recording: run.recording, undoPoints: history.undoPoints, reach: run.reach.at }
  }

  /** Validates the action and applies it. A failure leaves the run unchanged. */
  perform(request: WorkerRequest<ActionKind>): ActionOutcome {
    const { run, before } = this
    const error = this.validate(request)
    if (error !== null) return { result: err(error), reason: null }
    const sentTo = run.sim.pos
    const { pos } = truncateRunAt(run, request.at)
    this.followUps = findFollowUps(before.recording, before.undoPoints, pos)
    const result = this.apply(this.endDemo(pos), request)
    if (this.isRecorded) return { result, reason: 'act' }
    if (!result.ok || 'obstacle' in result.value) {
      // Without a reset, the frames continue from where they were.
      this.rollBack(pos, sentTo)
      return { result, reason: null }
    }
    // The action recorded nothing, but may have let time pass, as a `wait` line does.
    const isAtCleanup = run.sim.pos.at <= pos.at && run.recording !== before.recording
    this.rollBack(pos, isAtCleanup ? pos : run.sim.pos)
    return { result, reason: 'seek' }
  }

  /** Returns why the action cannot start, or null if it can. */
  private validate(request: WorkerRequest<ActionKind>): UserError | null {
    const { run } = this
    if (request.at.at >= (run.memoryFullAt ?? Infinity)) return { why: 'memory-full' }
    if (run.isTooLate(request.at)) return { why: 'too-late' }
    if (request.kind !== 'act') return null
    const sim = run.peek(request.at)
    return request.inputs.map((input) => sim.validate(input)).find((error) => error !== null) ?? null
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

  /** Takes back the inputs that prepared for the action at `from`, such as a demo's cleanup, and moves the run to `to`. */
  private rollBack(from: Pos, to: Pos): void {
    const { run, before } = this
    if (run.recording !== before.recording) {
      run.fork(from, before.recording)
      run.moveTo(posAtEndOfInstant(before.reach))
    }
    run.moveTo(to)
  }

  /** Removes the faults of the demo that is playing at `at`, if there is one. Returns the position after that. */
  private endDemo(at: Pos): Pos {
    const { run, before } = this
    const demo = findDemoAt(before.recording, before.undoPoints, at)
    if (demo === undefined) return at
    appendInputs(run, this.planner.planCleanup(run.sim.clone(), run.peek(demo.pos)), this.chunks.line)
    return run.sim.pos
  }

  private act(at: Pos, inputs: readonly Input[]): WorkerResult<'act'> {
    const { run } = this
    const { prefix, pos } = truncateRunAt(run, at)
    this.record(prefix, pos)
    // Ending a demo may have done the same already, such as restarting the member that it crashed.
    for (const input of inputs)
      if (run.sim.validate(input) === null) appendInputs(run, [{ pos: run.sim.pos, input }], this.chunks.line)
    this.resumeMemberChanges()
    return ok(run.sim.pos)
  }

  /** Plans a goal and records its inputs. Playback then shows them. */
  private plan(at: Pos, { goal, skipsSteps = false }: WorkerRequest<'plan'>): WorkerResult<'plan'> {
    const { run } = this
    const { prefix, pos } = truncateRunAt(run, goal.kind === 'demo' ? this.finishMemberChanges(at) : at)
    if ('member' in goal && run.sim.findMember(goal.member) === undefined)
      return err({ why: 'no-member', member: goal.member })
    const plan =
      goal.kind === 'demo'
        ? defined(this.chunks.demo, 'the demos are loaded')(run.sim.clone(), goal)
        : this.planner.planGoal(run.sim.clone(), goal, this.followUps)
    if (!plan.ok) return ok({ kind: 'impossible', obstacle: plan.error })
    const { inputs, steps, whatIf, sim } = plan.value
    if (run.isTooLate(sim.pos)) return err({ why: 'too-late' })
    if (inputs.length > 0 || this.hasChangedRecording(prefix)) {
      this.record(prefix, pos, goal.kind === 'demo' ? sim.pos : undefined)
      run.fork(
        pos,
        prefix.typed === undefined ? prefix : this.lines.continueRunningCommands(run, prefix, pos, null),
      )
      appendInputs(run, inputs, this.chunks.line)
    }
    // The page needs the pacing of the whole plan to decide how fast to play it.
    run.moveTo(posAtEndOfInstant(sim.pos.at + PACING_HORIZON_MICROS))
    const start = { at: pos.at, seq: pos.seq + inputs.filter((one) => one.pos.at === pos.at).length }
    run.moveTo((skipsSteps ? steps.at(-1)?.to : undefined) ?? start)
    return ok({ kind: 'planned', start: pos, steps, whatIf })
  }

  private runLine(at: Pos, request: WorkerRequest<'run-line'>): WorkerResult<'run-line'> {
    const { run } = this
    const { prefix, pos } = truncateRunAt(run, at)
    const outcome = this.lines.runConsoleLine(run, prefix, pos, request.line, request)
    if (!outcome.ok) return err({ why: 'message', text: outcome.error })
    const { recording, endedAt, ...output } = outcome.value
    if (recording !== null) {
      this.record(prefix, pos)
      run.fork(pos, recording)
    }
    run.moveWithinMemory(endedAt)
    if (recording !== null) this.resumeMemberChanges()
    return ok({ ...output, endedAt })
  }

  /** Returns true if the action has already added inputs, or if continuing from `prefix` discards some. */
  private hasChangedRecording(prefix: Recording): boolean {
    const { recording } = this.before
    return this.run.recording !== recording || prefix.inputs.length < recording.inputs.length
  }

  private record(prefix: Recording, pos: Pos, demoEnd?: Pos): void {
    this.history.recordAction(prefix, pos, this.before, demoEnd)
    this.isRecorded = true
  }

  /**
   * Records the follow-ups as part of the action that owes them, so that a demo's cleanup or what-if cannot drop them.
   * Returns the position after them.
   */
  private finishMemberChanges(at: Pos): Pos {
    const { run, followUps } = this
    if (followUps.length === 0) return at
    this.followUps = []
    run.fork(at, truncateRunAt(run, at).prefix)
    appendInputs(run, this.planner.planFollowUps(run.sim.clone(), followUps), this.chunks.line)
    return run.sim.pos
  }

  /** Records the follow-ups again after they were discarded. Does not move the run. */
  private resumeMemberChanges(): void {
    const { run, followUps } = this
    if (followUps.length === 0) return
    const { pos } = run.sim
    appendInputs(run, this.planner.planFollowUps(run.sim.clone(), followUps), this.chunks.line)
    run.moveTo(pos)
  }

  private get planner(): WorkerChunks['plan'] {
    return defined(this.chunks.plan, 'the planner is loaded')
  }

  private get lines(): WorkerChunks['line'] {
    return defined(this.chunks.line, 'lines are loaded')
  }
}
