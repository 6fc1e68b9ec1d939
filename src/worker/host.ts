import { INVARIANT_CHECKERS } from '../sim/cluster/checkers/index.ts'
import { assertNever, defined } from '../base/assert.ts'
import type { OpenedMember } from '../model/frames/storage.ts'
import { ok, err, type Result } from '../base/result.ts'
import {
  NO_BRANCHES,
  WORKER_PROTOCOL_VERSION,
  type MessageToWorker,
  type RunCommands,
  type WorkerResult,
  type MessageFromWorker,
  type SeekTarget,
  type WorkerRequest,
  type RunResetMessage,
} from '../model/protocol/messages.ts'
import { MAX_RUN_MICROS, comparePos, posAtEndOfInstant, type Pos, type SimMicros } from '../model/position.ts'
import { findTakeOver, type Recording } from '../model/recording/recording.ts'
import type { UserError } from '../model/errors/user-error.ts'
import { UserAction, type ActionKind } from './actions/user-action.ts'
import { catchLongLines, createBacklog, simulateBacklog, takeOverStory } from './actions/branching.ts'
import { listUnfinishedTasks, UndoHistory } from './actions/undo-history.ts'
import type { RunLimits } from './run/run-limits.ts'
import { SeekableRun } from './run/seekable-run.ts'
import { SimFrameBuilder } from './frames/frame-builder.ts'
import { LiveFeed } from './run/live-feed.ts'
import { resolveSeekTarget } from './run/find-position.ts'
import { buildRunResetMessage } from './frames/reset-message.ts'
import {
  isRunCommand,
  requiredChunks,
  type ChunkLoaders,
  type ChunkName,
  type WorkerChunks,
} from './chunks.ts'
import type { QueryHandlers } from './query-handler.ts'
import type { WorkerQueries, WorkerQuery } from '../model/protocol/queries.ts'
import type { RequestMessage } from '../base/request-client.ts'
import { ParkedRuns } from './run/parked-runs.ts'
import { ReadAhead } from './run/read-ahead.ts'
import { createLoadGuard, withinBudget } from './run/load-budget.ts'
import { advanceInSlices, extendReachInSlices, finishWork, type SlicedWork } from './run/sliced-work.ts'
import type { TakeWarmRun } from './warm-up.ts'

/** Simulation steps per `catch-up` request. */
const CATCH_UP_STEPS = 10_000
/** Simulated time between two checks of that limit. */
const CATCH_UP_STRIDE: SimMicros = 100_000

/** The commands that do not change a run's inputs. */
const LIVE_COMMANDS: ReadonlySet<keyof RunCommands> = new Set([
  'seek',
  'pick-request',
  'open-member',
  'catch-up',
] as const)

/** The result of any request. An error may be an English message. */
type Outcome = Result<unknown, UserError | string>

const CANCELED: Outcome = err({ why: 'canceled' })

export interface WorkerHostOptions {
  readonly post: (report: MessageFromWorker) => void
  /** Schedules a callback to run after pending messages have been handled. */
  readonly defer: (callback: () => void, purpose: 'read-ahead' | 'request') => void
  readonly chunks: ChunkLoaders
  /** Chunks that are already loaded. */
  readonly preloaded?: Partial<WorkerChunks>
  readonly limits?: RunLimits
  readonly takeWarmRun?: TakeWarmRun
}

/**
 * The worker's main loop: handles the page's messages, plays the run and posts reports. Any exception produces one
 * `crashed` report, after which the worker stops responding.
 */
export class WorkerHost {
  private readonly options: WorkerHostOptions
  private run: SeekableRun | null = null
  private undoHistory: UndoHistory | null = null
  private readonly parked = new ParkedRuns()
  private readonly readAhead: ReadAhead
  /** The member that the inside view shows, or null. */
  private opened: OpenedMember | null = null
  private epoch = 0
  private dead = false
  private chunks: Partial<WorkerChunks>
  /** The messages that wait while a chunk is loading or a request is between two slices. Otherwise null. */
  private queued: MessageToWorker[] | null = null
  /** The ID of the request that the page has canceled last. */
  private canceled: number | null = null

  constructor(options: WorkerHostOptions) {
    this.options = options
    this.chunks = { ...options.preloaded }
    this.readAhead = new ReadAhead(
      (batch) => options.post(batch),
      (callback) => options.defer(() => this.guarded(callback), 'read-ahead'),
    )
  }

  start(): void {
    this.options.post({ kind: 'ready', version: WORKER_PROTOCOL_VERSION })
  }

  handleMessage(message: MessageToWorker): void {
    if (this.queued !== null && message.kind !== 'cancel') this.queued.push(message)
    else this.guarded(() => this.dispatch(message))
  }

  private dispatch(message: MessageToWorker): void {
    switch (message.kind) {
      case 'request':
        return this.handleRequest(message)
      case 'simulate-ahead':
        return this.readAhead.setGoal(message)
      case 'extend':
        this.run?.live?.extend(message)
        return this.readAhead.resume()
      case 'cancel':
        this.canceled = message.id
        return
      case 'ack':
        return this.readAhead.acknowledge()
      default:
        return assertNever(message)
    }
  }

  private handleRequest(message: RequestMessage<WorkerRequest>): void {
    const { request } = message
    const current = this.run && {
      recording: this.run.recording,
      undoPoints: this.undoHistory?.undoPoints ?? [],
    }
    const missing = requiredChunks(request, current).find((name) => this.chunks[name] === undefined)
    if (missing !== undefined) {
      void this.loadChunkThenHandle(missing, message)
      return
    }
    const result = isRunCommand(request) ? this.handleCommand(request) : this.handleQuery(request)
    if ('ok' in result) this.respond(message.id, result)
    else this.runSlice(message, result)
  }

  private respond(id: number, result: Outcome): void {
    if (result.ok) return this.options.post({ kind: 'done', id, response: result.value })
    const { error } = result
    this.options.post({
      kind: 'failed',
      id,
      error: typeof error === 'string' ? { why: 'message', text: error } : error,
    })
  }

  /** Runs the next slice of a request. Later messages wait until it has ended, so that all are handled in order. */
  private runSlice(message: RequestMessage<WorkerRequest>, work: SlicedWork<Outcome>): void {
    const { id, request } = message
    const slice = this.canceled === id ? work.return(CANCELED) : work.next()
    if (slice.done === true) {
      this.respond(id, slice.value)
      return this.handleQueued()
    }
    this.queued ??= []
    const isCancelable = request.kind !== 'load' || request.progress === 'cancelable'
    this.options.post({ kind: 'progress', id, request: request.kind, done: slice.value, isCancelable })
    this.options.defer(() => this.guarded(() => this.runSlice(message, work)), 'request')
  }

  private handleQueued(): void {
    const queued = this.queued ?? []
    this.queued = null
    for (const each of queued) this.handleMessage(each)
  }

  /** Loads a chunk that `message` needs, then handles it and the messages queued in the meantime. */
  private async loadChunkThenHandle(name: ChunkName, message: RequestMessage<WorkerRequest>): Promise<void> {
    const queued: MessageToWorker[] = [message]
    this.queued = queued
    const chunk = await this.loadChunk(name)
    if (chunk !== undefined) this.chunks = { ...this.chunks, [name]: chunk }
    else {
      queued.shift()
      this.respond(message.id, err({ why: 'not-loaded' }))
    }
    this.handleQueued()
  }

  /** Resolves to undefined if the chunk has no loader or fails to load. The page is notified of a failure. */
  private async loadChunk<Name extends ChunkName>(name: Name): Promise<WorkerChunks[Name] | undefined> {
    try {
      return await this.options.chunks[name]?.()
    } catch {
      this.options.post({ kind: 'chunk-failed' })
      return undefined
    }
  }

  private handleQuery<K extends keyof WorkerQueries>(query: WorkerQuery<K>): Outcome | SlicedWork<Outcome> {
    const handlers: Partial<QueryHandlers> = this.chunks
    const kind: K = query.kind
    return defined<QueryHandlers[K]>(handlers[kind], 'the handler is loaded')(query, this.run, this.parked)
  }

  private handleCommand(message: WorkerRequest<keyof RunCommands>): Outcome | SlicedWork<Outcome> {
    if (message.kind === 'load') {
      const loading = withinBudget(this.load(message))
      return message.progress === undefined ? finishWork(loading) : loading
    }
    const { run, undoHistory } = this
    if (run === null || undoHistory === null) return err({ why: 'no-run' })
    if (run.live !== null && !LIVE_COMMANDS.has(message.kind)) return err({ why: 'live-run' })
    switch (message.kind) {
      case 'park':
        this.parked.add(message.id, run)
        return ok(null)
      case 'catch-up':
        return this.catchUp(run, message.to)
      case 'seek': {
        const { to, cancelsTo } = message
        const isFar =
          to.kind === 'pos' && to.pos.at > run.reach.at && run.live === null && !run.isTooLate(to.pos)
        return isFar && cancelsTo !== undefined ? this.seekFar(run, to.pos, cancelsTo) : this.seek(run, to)
      }
      case 'pick-request':
        run.pick(message.span)
        return this.postReset('seek')
      case 'open-member':
        this.opened = message.opened
        return this.seek(run, { kind: 'pos', pos: message.at })
      case 'act':
      case 'plan':
      case 'run-line':
        return this.perform(run, undoHistory, message)
      case 'undo':
        return this.undo(run, undoHistory, message.at, message.input)
      case 'redo':
        return this.redo(run, undoHistory)
      default:
        return assertNever(message)
    }
  }

  /**
   * Loads a recording at position `at`, or if that is null at the end of time 0, once the members have started. On
   * error the current run is kept.
   */
  private *load(request: WorkerRequest<'load'>): SlicedWork<WorkerResult<'load'>> {
    const { recording, undo, branches = NO_BRANCHES, opened = null, playedTo = 0, parkedAs } = request
    const start = request.at ?? posAtEndOfInstant(0)
    const parked = parkedAs === undefined ? null : this.parked.take(parkedAs)
    const replayed = parked === null ? yield* this.replay(request, start) : ok(parked)
    if (!replayed.ok) return replayed
    const run = replayed.value
    if (run === parked || playedTo > start.at) run.moveTo(start)
    if (request.story === 'taken-over') takeOverStory(run, start, this.chunks.line)
    const again = this.run !== null && sameInputs(this.run.recording, recording)
    this.run = run
    this.opened = opened
    this.undoHistory = new UndoHistory(again ? this.undoHistory : null)
    if (undo !== undefined) this.undoHistory.restore(run.recording, undo, branches)
    return this.postReset('load', { playedTo: Math.min(playedTo, run.endsAt) })
  }

  /** Simulates a recording up to `start`, or as far as it had been played if that is later. Throws `WorkBudgetExceededError`. */
  private *replay(
    { recording, isLive = false, stopsAtEnd = false, story, branches, playedTo = 0 }: WorkerRequest<'load'>,
    start: Pos,
  ): SlicedWork<Result<SeekableRun, UserError>> {
    const end = playedTo > start.at ? posAtEndOfInstant(playedTo) : start
    if (!isLive && end.at > MAX_RUN_MICROS) return err({ why: 'too-late' })
    const text = this.chunks.dirs?.(recording.config) ?? null
    if (text !== null) return err({ why: 'message', text })
    const live = isLive ? new LiveFeed(recording) : null
    const warmRun = this.options.takeWarmRun?.(recording, start)
    const run =
      (isLive ? null : warmRun) ??
      new SeekableRun(live?.recording ?? recording, INVARIANT_CHECKERS, { limits: this.options.limits, live })
    if (stopsAtEnd) run.stopsAt = recording.end?.at ?? null
    const to = run.clamp(end)
    const guard = createLoadGuard(run.player, { end: to.at, inputs: run.recording.inputs })
    yield* advanceInSlices(run, to, to.at, branches === undefined ? guard : undefined)
    run.isStory = story !== undefined || findTakeOver(recording) !== null
    return ok(run)
  }

  /** Seeks beyond the run's reach. Canceling forgets what has been simulated, so that no undo repeats it, and resets to `from`. */
  private *seekFar(run: SeekableRun, to: Pos, from: Pos): SlicedWork<WorkerResult<'seek'>> {
    const { reach } = run
    let isCanceled = true
    this.readAhead.suspend()
    try {
      yield* extendReachInSlices(run, run.clamp(to).at)
      isCanceled = false
    } finally {
      if (isCanceled) {
        run.fork(reach, run.recording)
        this.seek(run, { kind: 'pos', pos: from })
      }
    }
    return this.seek(run, { kind: 'pos', pos: to })
  }

  private seek(run: SeekableRun, target: SeekTarget): WorkerResult<'seek'> {
    const here = run.sim.pos
    const resolved = resolveSeekTarget(run, target, this.opened)
    if (!resolved.ok) {
      // The search moved the run. Without a reset, the frames continue from where they were.
      run.moveTo(here)
      return resolved
    }
    run.moveWithinMemory(resolved.value)
    return this.postReset('seek')
  }

  private catchUp(run: SeekableRun, to: SimMicros): WorkerResult<'catch-up'> {
    this.readAhead.suspend()
    const end = Math.min(to, run.endsAt)
    if (run.reach.at >= end) return ok(run.reach.at)
    run.moveTo(run.reach)
    const lastStep = run.sim.steps + CATCH_UP_STEPS
    while (run.sim.pos.at < end && run.sim.steps < lastStep && run.memoryFullAt === null)
      run.advance(posAtEndOfInstant(Math.min(end, run.sim.pos.at + CATCH_UP_STRIDE)))
    return run.memoryFullAt === null ? ok(run.sim.pos.at) : err({ why: 'memory-full' })
  }

  private perform(
    run: SeekableRun,
    undoHistory: UndoHistory,
    request: WorkerRequest<ActionKind>,
  ): WorkerResult<ActionKind> {
    const { result, reason } = new UserAction(run, undoHistory, this.chunks).perform(request)
    if (reason !== null) this.postReset(reason)
    return result
  }

  private undo(
    run: SeekableRun,
    undoHistory: UndoHistory,
    at: Pos,
    input: number | null,
  ): WorkerResult<'undo'> {
    const undone = undoHistory.undo(run.recording, input, run.reach.at)
    if (undone === null) return err({ why: 'nothing-to-undo' })
    const { recording, pos, reach } = undone
    const unfinished = listUnfinishedTasks(run.recording, undoHistory.undoPoints, pos)
    run.fork(pos, recording)
    if (reach !== undefined) this.restoreReach(run, reach, pos)
    else if (recording.typed !== undefined || unfinished.length > 0) {
      const backlog = createBacklog(unfinished, pos, this.chunks)
      const future = catchLongLines(() => ok(simulateBacklog(run, pos, backlog, this.chunks.line)))
      if (!future.ok) {
        this.redo(run, undoHistory)
        return future
      }
      run.fork(pos, future.value.recording)
      undoHistory.moveTasks(backlog.positions)
    }
    if (comparePos(at, pos) < 0) run.moveTo(at)
    return this.postReset('undo')
  }

  private redo(run: SeekableRun, undoHistory: UndoHistory): WorkerResult<'redo'> {
    const again = undoHistory.redo()
    if (again === null) return err({ why: 'nothing-undone' })
    run.fork(again.fork, again.recording)
    run.moveTo(again.pos)
    const pos = { at: again.pos.at, seq: run.sim.pos.seq + 1 }
    this.restoreReach(run, again.reach, pos)
    return this.postReset('redo')
  }

  /**
   * Re-simulates up to `reach` and then moves to `pos`, so that a run the user returns to has its known timeline again.
   */
  private restoreReach(run: SeekableRun, reach: SimMicros, pos: Pos): void {
    run.moveWithinMemory(posAtEndOfInstant(Math.min(reach, run.endsAt)))
    run.moveTo(pos)
  }

  /** Posts a reset for the new position and cancels the outdated read-ahead. */
  private postReset(
    reason: RunResetMessage['reason'],
    more?: Pick<RunResetMessage, 'playedTo'>,
  ): Result<Pos, UserError> {
    const { run, undoHistory } = this
    if (run === null || undoHistory === null) return err({ why: 'no-run' })
    this.epoch++
    const Recorder = this.chunks.storage
    const storage = this.opened === null || Recorder === undefined ? null : new Recorder(run, this.opened)
    const reset = buildRunResetMessage(this.epoch, reason, run, undoHistory, storage)
    this.readAhead.reset(run, new SimFrameBuilder(this.epoch, run, reset.world, storage))
    this.options.post({ ...reset, ...more })
    return ok(reset.pos)
  }

  /** Top-level error handler: reports the crash and stops the worker. */
  private guarded(callback: () => void): void {
    if (this.dead) return
    try {
      callback()
    } catch (error) {
      this.dead = true
      const message = error instanceof Error ? error.message : 'unknown error'
      const { run } = this
      const recording: Recording | null =
        run?.live?.outlineAt(run.sim.pos).recording ?? run?.recording ?? null
      this.options.post({ kind: 'crashed', message, at: run?.sim.pos.at ?? 0, recording })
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
