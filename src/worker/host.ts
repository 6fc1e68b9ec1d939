import { assertNever, defined } from '../base/assert.ts'
import { ok, err, type Result } from '../base/result.ts'
import {
  WORKER_PROTOCOL_VERSION,
  type WorkerResponse,
  type MessageFromWorker,
  type SeekTarget,
  type WorkerRequest,
  type RunResetMessage,
} from '../model/protocol/messages.ts'
import type { InvariantDefinition } from '../sim/cluster/checkers/checker.ts'
import type { Input, Name } from '../model/input/input.ts'
import { comparePos, posAtEndOfInstant, MAX_RUN_MICROS, type Pos, type SimMicros } from '../model/position.ts'
import type { validateDataDirs } from '../model/data-dirs/parse-data-dirs.ts'
import { findRecordingDivergence } from '../model/recording/recording-divergence.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { UserError } from '../model/recording/user-error.ts'
import { appendInputs, findFollowUps, truncateRunAt } from './branching.ts'
import type * as planner from './plan/planner.ts'
import { UndoHistory } from './undo-history.ts'
import { SeekableRun, type RunLimits } from './seekable-run.ts'
import { SimFrameBuilder } from './frame-writer.ts'
import type { handleGuideRequest } from './guide/handle-guide-request.ts'
import type { handleInspectRequest } from './inspect/inspect-chunk.ts'
import { advanceWithinBudget } from './load-budget.ts'
import type * as lines from './run-line.ts'
import type { handlePanelQuery } from './panels/handle-panel-query.ts'
import { resolveSeekTarget } from './find-position.ts'
import { buildRunResetMessage } from './window.ts'
import type { StorageRecorder } from './views/storage-steps.ts'

/** Simulation steps to run before yielding to the message queue. Bounds the latency of a user input. */
const STEPS_PER_SLICE = 400
/** How much longer a slice is during fast playback, where the cost of each batch would otherwise dominate. */
const COARSE_SLICE_FACTOR = 3
/** Size of the first slice, kept small so that playback starts quickly. */
const FIRST_SLICE_STEPS = 40
/** The number of frame batches that the page may have left unacknowledged before the worker waits for it. */
const MAX_UNACKNOWLEDGED_BATCHES = 4
/** How far the run must be simulated beyond a time for the pacing at that time to be final. */
const PACING_HORIZON: SimMicros = 1_000_000

export interface WorkerHostOptions {
  readonly post: (report: MessageFromWorker) => void
  /** Schedules a callback to run after pending messages have been handled. */
  readonly defer: (callback: () => void) => void
  readonly chunks: { readonly [Kind in keyof LazyWorkerChunks]: () => Promise<LazyWorkerChunks[Kind]> }
  /** Chunks that are already loaded. */
  readonly preloaded?: Partial<LazyWorkerChunks>
  readonly limits?: RunLimits
}

/** The worker's lazily loaded chunks. Each loads with the first message that needs it. */
export interface LazyWorkerChunks {
  /** Runs lab script and etcdctl. */
  readonly line: typeof lines
  /** Plans the actions that take several inputs. */
  readonly plan: typeof planner
  /** Handles panel queries. */
  readonly panel: typeof handlePanelQuery
  /** Follows the member that the inside view shows. */
  readonly storage: typeof StorageRecorder
  /** The invariant checkers for Raft and etcd. */
  readonly checkers: readonly InvariantDefinition[]
  /** Inspects files that the user opened. */
  readonly inspect: typeof handleInspectRequest
  /** Plays stories. */
  readonly guide: typeof handleGuideRequest
  /** Validates the data dirs that a run starts from. */
  readonly dirs: typeof validateDataDirs
}

type RequestMessage = Extract<WorkerRequest, { readonly request: number }>
type ReturnMessage = Extract<WorkerRequest, { readonly kind: 'return' }>
type PlanMessage = Extract<WorkerRequest, { readonly kind: 'plan' }>
type LineMessage = Extract<WorkerRequest, { readonly kind: 'line' }>

interface ReadAhead {
  readonly until: SimMicros
  readonly grain: SimMicros
}

/**
 * The worker's main loop: handles the page's messages, plays the run and posts reports. Any exception produces one
 * `crashed` report, after which the worker stops responding.
 */
export class WorkerHost {
  private readonly options: WorkerHostOptions
  private run: SeekableRun | null = null
  private undoHistory: UndoHistory | null = null
  private frames: SimFrameBuilder | null = null
  private readAhead: ReadAhead | null = null
  /** The member that the inside view shows, or null. */
  private inside: Name | null = null
  private epoch = 0
  private windowPos: Pos = { at: 0, seq: 0 }
  private running = false
  private unacknowledged = 0
  private sliceSteps = FIRST_SLICE_STEPS
  private dead = false
  private chunks: Partial<LazyWorkerChunks>
  /** Messages queued while a chunk is loading, or null if none is loading. */
  private queued: WorkerRequest[] | null = null

  constructor(options: WorkerHostOptions) {
    this.options = options
    this.chunks = { ...options.preloaded }
  }

  start(): void {
    this.options.post({ kind: 'ready', version: WORKER_PROTOCOL_VERSION })
  }

  handleMessage(message: WorkerRequest): void {
    if (this.queued !== null) this.queued.push(message)
    else if ('request' in message && this.needsChunk(message)) void this.loadChunkThenHandle(message)
    else this.guarded(() => this.dispatch(message))
  }

  /**
   * Returns the chunk that a message needs, or null. Changing a run with typed lines needs `line`, because running
   * commands create inputs. The checkers are needed up front if a rule is off or the run opens at a given position;
   * otherwise they load after the first frame.
   */
  private requiredChunk(message: WorkerRequest): keyof LazyWorkerChunks | null {
    const { kind } = message
    if (kind === 'panel' || kind === 'inspect' || kind === 'guide') return kind
    const opens = kind === 'open' ? message.member : kind === 'load' ? message.inside : null
    if (opens != null && this.chunks.storage === undefined) return 'storage'
    if (kind === 'load') {
      const { at, recording } = message
      // Invariants are not checked on imported data dirs, whose history is unknown.
      if (recording.config.dataDirs !== undefined) return 'dirs'
      return at !== null || recording.config.rulesOff.length > 0 ? 'checkers' : null
    }
    if (kind === 'plan' && this.chunks.plan === undefined) return 'plan'
    const acts = kind === 'act' || kind === 'plan' || kind === 'undo'
    return kind === 'line' || (acts && this.run?.recording.typed !== undefined) ? 'line' : null
  }

  private needsChunk(message: WorkerRequest): boolean {
    const chunk = this.requiredChunk(message)
    return chunk !== null && this.chunks[chunk] === undefined
  }

  /** Loads the chunk that `message` needs, then handles it and the messages queued in the meantime. */
  private async loadChunkThenHandle(message: RequestMessage): Promise<void> {
    const queued: WorkerRequest[] = []
    this.queued = queued
    const kind = this.requiredChunk(message) ?? 'line'
    const chunk = await this.options.chunks[kind]().catch(() => null)
    this.queued = null
    if (chunk !== null) {
      this.chunks = { ...this.chunks, [kind]: chunk }
      this.handleMessage(message)
    } else {
      this.options.post({ kind: 'refused', request: message.request, error: { why: 'not-loaded' } })
    }
    for (const each of queued) this.handleMessage(each)
  }

  private dispatch(message: WorkerRequest): void {
    if (!('request' in message)) {
      if (message.kind === 'ack') this.unacknowledged--
      else this.readAhead = { until: Math.min(message.until, MAX_RUN_MICROS), grain: message.grain }
      this.keepRunning()
      return
    }
    const result = this.handleRequest(message)
    const { request } = message
    this.options.post(
      result.ok
        ? { kind: 'done', request, response: result.value }
        : { kind: 'refused', request, error: result.error },
    )
  }

  private handleRequest(message: RequestMessage): Result<WorkerResponse, UserError> {
    if (message.kind === 'load') return this.load(message)
    if (message.kind === 'inspect') {
      const view = defined(this.chunks.inspect, 'inspect is loaded')(message.query)
      return view.ok ? ok({ kind: 'inspect', view: view.value }) : err({ why: 'words', text: view.error })
    }
    if (message.kind === 'guide') {
      const view = defined(this.chunks.guide, 'the guide is loaded')(message.query)
      return view.ok ? ok({ kind: 'guide', view: view.value }) : err({ why: 'words', text: view.error })
    }
    const { run, undoHistory } = this
    if (run === null || undoHistory === null) return err({ why: 'no-run' })
    const isAction = message.kind === 'act' || message.kind === 'plan' || message.kind === 'line'
    if (isAction && message.at.at >= (run.memoryFullAt ?? Infinity)) return err({ why: 'memory-full' })
    switch (message.kind) {
      case 'seek':
        return this.seek(run, message.to)
      case 'open':
        this.inside = message.member
        return this.seek(run, {
          kind: 'pos',
          pos: message.epoch === this.epoch ? message.at : this.windowPos,
        })
      case 'act':
        return this.act(run, undoHistory, message.at, message.input)
      case 'plan':
        return this.plan(run, undoHistory, message)
      case 'line':
        return this.line(run, undoHistory, message)
      case 'undo':
        return this.undo(run, undoHistory, message.at, message.input)
      case 'redo':
        return this.redo(run, undoHistory)
      case 'return':
        return this.return(run, undoHistory, message)
      case 'panel': {
        if (message.at.at > MAX_RUN_MICROS) return err({ why: 'too-late' })
        const lookUp = defined(this.chunks.panel, 'the panel chunk is loaded')
        const view = lookUp(run.simAt(message.at), message.query, run.history.revisions, {
          run,
          at: message.at,
        })
        return view.ok ? ok({ kind: 'panel', view: view.value }) : view
      }
      default:
        return assertNever(message)
    }
  }

  /**
   * Loads a recording at position `at`, or if that is null at the end of time 0, once the members have started. On
   * error the current run is kept.
   */
  private load({
    recording,
    at,
    undo,
    inside = null,
  }: Extract<WorkerRequest, { kind: 'load' }>): Result<WorkerResponse, UserError> {
    if (at !== null && at.at > MAX_RUN_MICROS) return err({ why: 'too-late' })
    const text = this.chunks.dirs?.(recording.config) ?? null
    if (text !== null) return err({ why: 'words', text })
    const run = new SeekableRun(recording, this.chunks.checkers ?? [], true, this.options.limits)
    if (!advanceWithinBudget(run, at ?? posAtEndOfInstant(0))) return err({ why: 'too-costly' })
    // Runs that start from data dirs are not checked.
    if (this.chunks.checkers === undefined && recording.config.dataDirs === undefined)
      void this.loadCheckersLazily()
    const again = this.run !== null && sameInputs(this.run.recording, recording)
    this.run = run
    this.inside = inside
    this.undoHistory = new UndoHistory(again ? this.undoHistory : null)
    if (undo !== undefined) this.undoHistory.restoreActions(undo)
    return this.postWindow('load')
  }

  /** Loads the checkers in the background. If that fails, nothing is checked and the page shows zero invariants. */
  private async loadCheckersLazily(): Promise<void> {
    const checkers = await this.options.chunks.checkers().catch(() => null)
    if (checkers === null || this.chunks.checkers !== undefined) return
    this.chunks = { ...this.chunks, checkers }
    this.guarded(() => this.run?.installCheckers(checkers))
  }

  private seek(run: SeekableRun, target: SeekTarget): Result<WorkerResponse, UserError> {
    const here = run.sim.pos
    const resolved = resolveSeekTarget(run, target, this.inside)
    if (!resolved.ok) {
      // The search moved the run, so restore the page's position.
      run.moveTo(target.kind === 'pos' ? here : target.from)
      return resolved
    }
    run.moveWithinMemory(resolved.value)
    return this.postWindow('seek')
  }

  private act(
    run: SeekableRun,
    undoHistory: UndoHistory,
    at: Pos,
    input: Input,
  ): Result<WorkerResponse, UserError> {
    if (at.at > MAX_RUN_MICROS) return err({ why: 'too-late' })
    const error = run.peek(at).validate(input)
    if (error !== null) return err(error)
    const { prefix, pos } = truncateRunAt(run, at)
    const followUps = findFollowUps(run.recording, undoHistory.acts, pos)
    undoHistory.recordAction(prefix, pos)
    appendInputs(run, [{ pos, input }], this.chunks.line)
    this.resumePlan(run, followUps)
    return this.postWindow('act')
  }

  /** Plans a goal and records its inputs as one action. The playhead stays, and playback shows them. */
  private plan(
    run: SeekableRun,
    undoHistory: UndoHistory,
    { at, goal }: PlanMessage,
  ): Result<WorkerResponse, UserError> {
    const sim = run.peek(at)
    if (goal.kind === 'remove-member' && !sim.members.some(({ name }) => name === goal.member))
      return err({ why: 'no-member', member: goal.member })
    const followUps = findFollowUps(run.recording, undoHistory.acts, sim.pos)
    const plan = defined(this.chunks.plan, 'the planner is loaded').planGoal(sim, goal, followUps)
    if (!plan.ok) return ok({ kind: 'plan', outcome: { kind: 'impossible', obstacle: plan.error } })
    const { inputs, ...outcome } = plan.value
    const end = Math.max(outcome.target.at, outcome.phases.at(-1)?.until ?? 0)
    if (end > MAX_RUN_MICROS) return err({ why: 'too-late' })
    const { prefix, pos } = truncateRunAt(run, at)
    const changesRun = inputs.length > 0 || prefix.inputs.length < run.recording.inputs.length
    if (changesRun) {
      undoHistory.recordAction(prefix, pos)
      run.fork(
        pos,
        prefix.typed === undefined ? prefix : this.lines.continueRunningCommands(run, prefix, pos, null),
      )
      appendInputs(run, inputs, this.chunks.line)
    }
    // The page needs the pacing of the whole plan to decide how fast to play it.
    run.moveTo(posAtEndOfInstant(end + PACING_HORIZON))
    run.moveTo({ at: pos.at, seq: pos.seq + inputs.filter((one) => one.pos.at === pos.at).length })
    this.postWindow(changesRun ? 'act' : 'seek')
    return ok({ kind: 'plan', outcome: { kind: 'planned', ...outcome } })
  }

  /** Records a plan's follow-ups again after they were discarded. Does not move the run. */
  private resumePlan(run: SeekableRun, followUps: readonly Input[]): void {
    if (followUps.length === 0 || this.chunks.plan === undefined) return
    const { pos } = run.sim
    appendInputs(run, this.chunks.plan.planFollowUps(run.sim.clone(), followUps), this.chunks.line)
    run.moveTo(pos)
  }

  private get lines(): LazyWorkerChunks['line'] {
    return defined(this.chunks.line, 'lines are loaded')
  }

  private line(
    run: SeekableRun,
    undoHistory: UndoHistory,
    message: LineMessage,
  ): Result<WorkerResponse, UserError> {
    const { prefix, pos } = truncateRunAt(run, message.at)
    const outcome = this.lines.runConsoleLine(run, prefix, pos, message.line, message)
    if (!outcome.ok) return err({ why: 'words', text: outcome.error })
    const { recording, endedAt, ...output } = outcome.value
    const followUps = recording === null ? [] : findFollowUps(run.recording, undoHistory.acts, pos)
    if (recording !== null) {
      undoHistory.recordAction(prefix, pos)
      run.fork(pos, recording)
    }
    run.moveWithinMemory(endedAt)
    this.resumePlan(run, followUps)
    this.postWindow(recording === null ? 'seek' : 'act')
    return ok({ kind: 'line', ...output, endedAt })
  }

  private undo(
    run: SeekableRun,
    undoHistory: UndoHistory,
    at: Pos,
    input: number | null,
  ): Result<WorkerResponse, UserError> {
    const [before, acts] = [run.recording, undoHistory.acts]
    const undone = undoHistory.undo(run.recording, input, run.reach.at)
    if (undone === null) return err({ why: 'nothing-to-undo' })
    const { recording, pos } = undone
    run.fork(pos, recording)
    if (recording.typed !== undefined)
      run.fork(pos, this.lines.continueRunningCommands(run, recording, pos, null))
    if (input === null) this.resumePlan(run, findFollowUps(before, acts, pos))
    if (comparePos(at, pos) < 0) run.moveTo(at)
    return this.postWindow('undo')
  }

  private redo(run: SeekableRun, undoHistory: UndoHistory): Result<WorkerResponse, UserError> {
    const again = undoHistory.redo()
    if (again === null) return err({ why: 'nothing-undone' })
    run.fork(again.pos, again.recording)
    const pos = { at: again.pos.at, seq: run.sim.pos.seq + 1 }
    this.restoreReach(run, again.reach, pos)
    return this.postWindow('redo')
  }

  private return(
    run: SeekableRun,
    undoHistory: UndoHistory,
    { recording, acts, at, seenTo }: ReturnMessage,
  ): Result<WorkerResponse, UserError> {
    const fork = findRecordingDivergence(run.recording, recording)
    if (fork !== null) run.fork(fork, recording)
    undoHistory.restoreActions(acts)
    this.restoreReach(run, seenTo, at)
    return this.postWindow('redo')
  }

  /**
   * Re-simulates up to `reach` and then moves to `pos`, so that a run the user returns to has its known timeline again.
   */
  private restoreReach(run: SeekableRun, reach: SimMicros, pos: Pos): void {
    run.moveWithinMemory(posAtEndOfInstant(Math.min(reach, MAX_RUN_MICROS)))
    run.moveTo(pos)
  }

  /** Posts a window for the new position and cancels the outdated read-ahead. */
  private postWindow(reason: RunResetMessage['reason']): Result<WorkerResponse, UserError> {
    const { run, undoHistory } = this
    if (run === null || undoHistory === null) return err({ why: 'no-run' })
    this.epoch++
    this.readAhead = null
    const Recorder = this.chunks.storage
    const storage = this.inside === null || Recorder === undefined ? null : new Recorder(run, this.inside)
    const window = buildRunResetMessage(this.epoch, reason, run, undoHistory, storage)
    this.frames = new SimFrameBuilder(this.epoch, run, window.world, storage)
    this.windowPos = window.pos
    this.options.post(window)
    return ok({ kind: 'moved', to: window.pos })
  }

  private keepRunning(): void {
    if (this.running || this.readAhead === null || this.unacknowledged >= MAX_UNACKNOWLEDGED_BATCHES) return
    this.running = true
    this.options.defer(() => this.guarded(() => this.slice()))
  }

  /** Simulates one slice of the requested read-ahead, and schedules the rest for after the message queue. */
  private slice(): void {
    this.running = false
    const { run, frames, readAhead } = this
    if (run === null || frames === null || readAhead === null) return
    const limit = this.sliceSteps * (readAhead.grain > 0 ? COARSE_SLICE_FACTOR : 1)
    this.sliceSteps = STEPS_PER_SLICE
    // After a failed search, the run may be behind the frames already sent.
    let steps = 0
    const end = (): SimMicros => Math.min(readAhead.until, run.memoryFullAt ?? Infinity)
    while (steps < limit) {
      const next = run.sim.nextAt()
      const input = run.recording.inputs[run.player.inputsDone]
      const due = Math.min(next ?? Infinity, input?.pos.at ?? Infinity)
      if (due > end()) break
      run.advance(posAtEndOfInstant(due), (sim) => {
        steps++
        frames.writeChanges(sim, readAhead.grain)
      })
    }
    const done = steps < limit
    if (done) run.advance(posAtEndOfInstant(end()))
    this.unacknowledged++
    this.options.post(frames.flush(done ? end() : run.sim.pos.at))
    if (done) this.readAhead = null
    else this.keepRunning()
  }

  /** Top-level error handler: reports the crash and stops the worker. */
  private guarded(callback: () => void): void {
    if (this.dead) return
    try {
      callback()
    } catch (error) {
      this.dead = true
      const claim = error instanceof Error ? error.message : 'unknown error'
      const { run } = this
      const recording: Recording | null = run?.recording ?? null
      this.options.post({ kind: 'crashed', claim, at: run?.sim.pos.at ?? 0, recording })
    }
  }
}

/**
 * Returns true if two recordings have the same seed and inputs, so the undo history still applies under a different
 * config.
 */
function sameInputs(one: Recording, other: Recording): boolean {
  return one.seed === other.seed && JSON.stringify(one.inputs) === JSON.stringify(other.inputs)
}
