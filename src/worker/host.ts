import { assertNever, defined } from '../base/assert.ts'
import { ok, refuse, type Result } from '../base/result.ts'
import {
  PROTOCOL_VERSION,
  type WorkerAnswer,
  type WorkerReport,
  type SeekTarget,
  type ToWorker,
  type Window,
} from '../model/protocol/messages.ts'
import type { CheckerKind } from '../sim/cluster/checkers/checker.ts'
import type { Input } from '../model/input/input.ts'
import { comparePos, endOf, LONGEST_RUN, START, type Pos, type SimMicros } from '../model/position.ts'
import type { refusesDataDirs } from '../model/data-dirs/parse-data-dirs.ts'
import { partsAt } from '../model/recording/recording-parts.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { Refusal } from '../model/recording/refusal.ts'
import { Branches, upTo } from './branches.ts'
import { SeekableRun } from './seekable-run.ts'
import { FrameWriter } from './frame-writer.ts'
import type { answerGuide } from './guide/answer-guide.ts'
import type { inspectFiles } from './inspect/inspect-part.ts'
import { reachesWithinBudget } from './load-budget.ts'
import type * as lines from './line.ts'
import type { answerLens } from './panels/answer-lens.ts'
import { ENDS_STEP } from '../model/events/telling.ts'
import { findPlace, findViolation, isLandmark } from './places.ts'
import { windowOf } from './window.ts'

/** Steps between two looks at the mail: an Input waits no longer than these take. */
const STEPS_A_SLICE = 400
/** The first picture moves as soon as a few steps are known. */
const STEPS_AT_FIRST = 40

export interface HostOptions {
  readonly post: (report: WorkerReport) => void
  /** Calls back after the messages that wait have been taken. */
  readonly later: (go: () => void) => void
  readonly parts: { readonly [Kind in keyof LazyParts]: () => Promise<LazyParts[Kind]> }
  /** Those that need no loading. */
  readonly atHand?: Partial<LazyParts>
}

/** What is loaded with the first message of its kind. */
export interface LazyParts {
  /** Lab script and etcdctl. */
  readonly line: typeof lines
  /** What lenses ask. */
  readonly lens: typeof answerLens
  /** What watches the promises of raft and etcd. */
  readonly promises: readonly CheckerKind[]
  /** Files that the reader opened. */
  readonly inspect: typeof inspectFiles
  /** What plays stories. */
  readonly guide: typeof answerGuide
  /** What a run may begin with. */
  readonly dirs: typeof refusesDataDirs
}

type Late = Exclude<ToWorker, { readonly kind: 'watch' }>
type Return = Extract<ToWorker, { readonly kind: 'return' }>
type Line = Extract<ToWorker, { readonly kind: 'line' }>

interface ReadAhead {
  readonly until: SimMicros
  readonly grain: SimMicros
}

/**
 * The worker's loop: takes the page's messages, plays the run, reports. Whatever throws here ends the show with one
 * `crashed` report; after it nothing is answered any more.
 */
export class Host {
  private readonly options: HostOptions
  private run: SeekableRun | null = null
  private branches: Branches | null = null
  private frames: FrameWriter | null = null
  private readAhead: ReadAhead | null = null
  private epoch = 0
  private running = false
  private stepsASlice = STEPS_AT_FIRST
  private dead = false
  private parts: Partial<LazyParts>
  /** What came while a part is being loaded; it is taken in order. */
  private held: ToWorker[] | null = null

  constructor(options: HostOptions) {
    this.options = options
    this.parts = { ...options.atHand }
  }

  start(): void {
    this.options.post({ kind: 'ready', version: PROTOCOL_VERSION })
  }

  take(message: ToWorker): void {
    if (this.held !== null) this.held.push(message)
    else if (message.kind !== 'watch' && this.isMissing(message)) void this.hold(message)
    else this.guarded(() => this.dispatch(message))
  }

  /**
   * Lines that are open act for themselves: whoever changes the run needs them. Where a promise can be broken, or the run has
   * gone on by the moment that is shown, it is watched from the start; else what watches may come after the first picture.
   */
  private partOf(message: ToWorker): keyof LazyParts | null {
    const { kind } = message
    if (kind === 'lens' || kind === 'inspect' || kind === 'guide') return kind
    if (kind === 'load') {
      const { at, recording } = message
      // Nothing is judged where nobody knows what was promised before.
      if (recording.config.dataDirs !== undefined) return 'dirs'
      return at !== null || recording.config.rulesOff.length > 0 ? 'promises' : null
    }
    const acts = kind === 'act' || kind === 'undo'
    return kind === 'line' || (acts && this.run?.recording.typed !== undefined) ? 'line' : null
  }

  private isMissing(message: ToWorker): boolean {
    const part = this.partOf(message)
    return part !== null && this.parts[part] === undefined
  }

  /** Brings the part that `message` needs, then takes it and what came after it. */
  private async hold(message: Late): Promise<void> {
    const held: ToWorker[] = []
    this.held = held
    const kind = this.partOf(message) ?? 'line'
    const part = await this.options.parts[kind]().catch(() => null)
    this.held = null
    if (part !== null) {
      this.parts = { ...this.parts, [kind]: part }
      this.take(message)
    } else {
      this.options.post({ kind: 'refused', request: message.request, refusal: { why: 'not-loaded' } })
    }
    for (const each of held) this.take(each)
  }

  private dispatch(message: ToWorker): void {
    if (message.kind === 'watch') {
      this.readAhead = { until: Math.min(message.until, LONGEST_RUN), grain: message.grain }
      this.keepRunning()
      return
    }
    const answer = this.answer(message)
    const { request } = message
    this.options.post(
      answer.ok
        ? { kind: 'done', request, answer: answer.value }
        : { kind: 'refused', request, refusal: answer.error },
    )
  }

  private answer(message: Exclude<ToWorker, { readonly kind: 'watch' }>): Result<WorkerAnswer, Refusal> {
    if (message.kind === 'load') return this.load(message)
    if (message.kind === 'inspect') {
      const view = defined(this.parts.inspect, 'inspect is loaded')(message.question)
      return view.ok ? ok({ kind: 'inspect', view: view.value }) : refuse({ why: 'words', text: view.error })
    }
    if (message.kind === 'guide') {
      const view = defined(this.parts.guide, 'the guide is loaded')(message.question)
      return view.ok ? ok({ kind: 'guide', view: view.value }) : refuse({ why: 'words', text: view.error })
    }
    const { run, branches } = this
    if (run === null || branches === null) return refuse({ why: 'no-run' })
    switch (message.kind) {
      case 'seek':
        return this.seek(run, message.to)
      case 'act':
        return this.act(run, branches, message.at, message.input)
      case 'line':
        return this.line(run, branches, message)
      case 'undo':
        return this.undo(run, branches, message.at, message.input)
      case 'redo':
        return this.redo(run, branches)
      case 'return':
        return this.return(run, branches, message)
      case 'entries': {
        const { from, to } = message
        const entries = run.history.entries.all.filter(({ index }) => index >= from && index < to)
        return ok({ kind: 'entries', entries })
      }
      case 'lens': {
        if (message.at.at > LONGEST_RUN) return refuse({ why: 'too-late' })
        const lookUp = defined(this.parts.lens, 'looks are loaded')
        const view = lookUp(
          run.simAt(message.at),
          message.question,
          (pos) => run.peek(pos),
          run.history.revisions,
          { run, at: message.at },
        )
        return view.ok ? ok({ kind: 'lens', view: view.value }) : view
      }
      case 'events':
        return ok({ kind: 'events', events: run.sim.trace.range(message.from, message.to) })
      default:
        return assertNever(message)
    }
  }

  /**
   * A moment that is refused leaves the run that was shown as it is. Without a moment the run is shown when its
   * members have started, at the end of the first instant.
   */
  private load({ recording, at, undo }: Extract<ToWorker, { kind: 'load' }>): Result<WorkerAnswer, Refusal> {
    if (at !== null && at.at > LONGEST_RUN) return refuse({ why: 'too-late' })
    const text = this.parts.dirs?.(recording.config) ?? null
    if (text !== null) return refuse({ why: 'words', text })
    const run = new SeekableRun(recording, this.parts.promises ?? [])
    if (!reachesWithinBudget(run, at ?? endOf(0))) return refuse({ why: 'too-costly' })
    // Of a run that begins with data dirs nothing is judged.
    if (this.parts.promises === undefined && recording.config.dataDirs === undefined) void this.watchLate()
    const again = this.run !== null && sameInputs(this.run.recording, recording)
    this.run = run
    this.branches = new Branches(again ? this.branches : null)
    if (undo !== undefined) this.branches.returned(undo)
    return this.moved('load')
  }

  /** Where it cannot be loaded nothing is watched, and the page says so: it counts no promises. */
  private async watchLate(): Promise<void> {
    const promises = await this.options.parts.promises().catch(() => null)
    if (promises === null || this.parts.promises !== undefined) return
    this.parts = { ...this.parts, promises }
    this.guarded(() => this.run?.watchFor(promises))
  }

  private seek(run: SeekableRun, target: SeekTarget): Result<WorkerAnswer, Refusal> {
    const here = run.sim.pos
    const place = placeOf(run, target)
    if (!place.ok) {
      // Looking for it ran on; the page stays where it was.
      run.moveTo(target.kind === 'pos' ? here : target.from)
      return place
    }
    run.moveTo(place.value)
    return this.moved('seek')
  }

  private act(run: SeekableRun, branches: Branches, at: Pos, input: Input): Result<WorkerAnswer, Refusal> {
    if (at.at > LONGEST_RUN) return refuse({ why: 'too-late' })
    const refusal = run.peek(at).refuses(input)
    if (refusal !== null) return refuse(refusal)
    this.branch(run, branches, at, input)
    return this.moved('act')
  }

  /** From `at` on the run is another: with this Input, and without those that followed. */
  private branch(run: SeekableRun, branches: Branches, at: Pos, input: Input): void {
    const { prefix, pos } = this.cut(run, at)
    const plain = { ...prefix, inputs: [...prefix.inputs, { pos, input }] }
    branches.acted(prefix, pos)
    run.fork(pos, prefix.typed === undefined ? plain : this.lines.goOn(run, prefix, pos, input))
    run.advance({ at: pos.at, seq: pos.seq + 1 })
  }

  /** Goes to `at`, and tells what the recording holds up to there. */
  private cut(run: SeekableRun, at: Pos): { readonly prefix: Recording; readonly pos: Pos } {
    run.moveTo(at)
    run.sim.advanceTo(at.at)
    const { pos } = run.sim
    return { prefix: upTo(run.recording, run.player.inputsDone, pos), pos }
  }

  private get lines(): LazyParts['line'] {
    return defined(this.parts.line, 'lines are loaded')
  }

  private line(run: SeekableRun, branches: Branches, asked: Line): Result<WorkerAnswer, Refusal> {
    const { prefix, pos } = this.cut(run, asked.at)
    const outcome = this.lines.runLine(run, prefix, pos, asked.line, asked)
    if (!outcome.ok) return refuse({ why: 'words', text: outcome.error })
    const { recording, endedAt, ...said } = outcome.value
    if (recording !== null) {
      branches.acted(prefix, pos)
      run.fork(pos, recording)
    }
    run.moveTo(endedAt)
    this.moved(recording === null ? 'seek' : 'act')
    return ok({ kind: 'line', ...said, endedAt })
  }

  private undo(
    run: SeekableRun,
    branches: Branches,
    at: Pos,
    input: number | null,
  ): Result<WorkerAnswer, Refusal> {
    const undone = branches.undo(run.recording, input, run.reach.at)
    if (undone === null) return refuse({ why: 'nothing-to-undo' })
    const { recording, pos } = undone
    run.fork(pos, recording)
    if (recording.typed !== undefined) run.fork(pos, this.lines.goOn(run, recording, pos, null))
    if (comparePos(at, pos) < 0) run.moveTo(at)
    return this.moved('undo')
  }

  private redo(run: SeekableRun, branches: Branches): Result<WorkerAnswer, Refusal> {
    const again = branches.redo()
    if (again === null) return refuse({ why: 'nothing-undone' })
    run.fork(again.pos, again.recording)
    const pos = { at: again.pos.at, seq: run.sim.pos.seq + 1 }
    this.learn(run, again.reach, pos)
    return this.moved('redo')
  }

  private return(
    run: SeekableRun,
    branches: Branches,
    { recording, acts, at, seenTo }: Return,
  ): Result<WorkerAnswer, Refusal> {
    const fork = partsAt(run.recording, recording)
    if (fork !== null) run.fork(fork, recording)
    branches.returned(acts)
    this.learn(run, seenTo, at)
    return this.moved('redo')
  }

  /** What was seen of a run once is known again when the reader comes back to it. */
  private learn(run: SeekableRun, reach: SimMicros, pos: Pos): void {
    run.moveTo(endOf(Math.min(reach, LONGEST_RUN)))
    run.moveTo(pos)
  }

  /** Tells the page the new place; what the playhead had asked for is stale. */
  private moved(reason: Window['reason']): Result<WorkerAnswer, Refusal> {
    const { run, branches } = this
    if (run === null || branches === null) return refuse({ why: 'no-run' })
    this.epoch++
    this.readAhead = null
    const window = windowOf(this.epoch, reason, run, branches)
    this.frames = new FrameWriter(this.epoch, run, window.world)
    this.options.post(window)
    return ok({ kind: 'moved', to: window.pos })
  }

  private keepRunning(): void {
    if (this.running) return
    this.running = true
    this.options.later(() => this.guarded(() => this.slice()))
  }

  /** A part of what the playhead wants; the rest follows when the mail was looked at. */
  private slice(): void {
    this.running = false
    const { run, frames, readAhead } = this
    if (run === null || frames === null || readAhead === null) return
    const most = this.stepsASlice
    this.stepsASlice = STEPS_A_SLICE
    // After a refused search the run may stand behind what was told.
    let steps = 0
    while (steps < most) {
      const next = run.sim.nextAt()
      const input = run.recording.inputs[run.player.inputsDone]
      const due = Math.min(next ?? Infinity, input?.pos.at ?? Infinity)
      if (due > readAhead.until) break
      run.advance(endOf(due), (sim) => {
        steps++
        frames.writeChanges(sim, readAhead.grain)
      })
    }
    const done = steps < most
    if (done) run.advance(endOf(readAhead.until))
    this.options.post(frames.take(done ? readAhead.until : run.sim.pos.at))
    if (done) this.readAhead = null
    else this.keepRunning()
  }

  /** The one door at which a broken program is caught. */
  private guarded(go: () => void): void {
    if (this.dead) return
    try {
      go()
    } catch (error) {
      this.dead = true
      const claim = error instanceof Error ? error.message : 'the worker keeps its word'
      const { run } = this
      const recording: Recording | null = run?.recording ?? null
      this.options.post({ kind: 'crashed', claim, at: run?.sim.pos.at ?? 0, recording })
    }
  }
}

/** The same actions under another configuration: they are still the reader's. */
function sameInputs(one: Recording, other: Recording): boolean {
  return one.seed === other.seed && JSON.stringify(one.inputs) === JSON.stringify(other.inputs)
}

function placeOf(run: SeekableRun, target: SeekTarget): Result<Pos, Refusal> {
  switch (target.kind) {
    case 'pos':
      return target.pos.at > LONGEST_RUN ? refuse({ why: 'too-late' }) : ok(target.pos)
    case 'step': {
      const place = findPlace(run, target.from, target.n, ENDS_STEP[target.unit])
      if (place !== null) return ok(place)
      if (target.n < 0 && comparePos(target.from, START) > 0) return ok(START)
      return refuse({ why: target.n < 0 ? 'at-start' : 'nothing-more' })
    }
    case 'landmark': {
      const { from, direction, what } = target
      const found =
        what === 'violation'
          ? findViolation(run, from, direction)
          : findPlace(run, from, direction === 'next' ? 1 : -1, isLandmark(what))
      if (found !== null) return ok(found)
      return refuse({ why: direction === 'next' ? 'none-ahead' : 'none-behind', what })
    }
    default:
      return assertNever(target)
  }
}
