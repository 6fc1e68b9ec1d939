import type { InvariantDefinition, InvariantViolation } from '../../sim/cluster/checkers/checker.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { RecordingPlayer } from '../../sim/cluster/player.ts'
import type { InvariantViolationView } from '../../model/frames/world.ts'
import { type PacingSegment, PACING_HORIZON_MICROS } from '../../model/frames/episode.ts'
import type { WriteOutcome } from '../../model/claims/claim.ts'
import {
  MAX_RUN_MICROS,
  comparePos,
  posAtEndOfInstant,
  START_POS,
  type Pos,
  type SimMicros,
} from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { thinOut } from '../../base/thin-out.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import { estimateMemoryBytes } from '../../sim/cluster/keyframes.ts'
import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import type { LiveFeed } from './live-feed.ts'
import { RunHistory } from '../frames/history.ts'
import { adaptSegmentToView, buildPacingSegment } from './pacing-segments.ts'
import type { RunAnalysis } from '../frames/world.ts'
import type { WriteOutcomeIndex } from '../explain/write-outcomes.ts'
import type { RequestSpan } from '../../model/protocol/messages.ts'
import { PickedRequest } from './picked-request.ts'
import { RunAnalyzer } from './run-analyzer.ts'
import type { OpenedMember } from '../../model/frames/storage.ts'
import { type RunLimits, RUN_LIMITS } from './run-limits.ts'

const SECOND = 1_000_000
/** Simulated time between checkpoints of the run analyzer, from which a fork resumes. */
const CHECKPOINT_EVERY: SimMicros = 5 * SECOND
/** If a panel query jumps further ahead than this, its player is recreated. */
const MAX_QUERY_JUMP: SimMicros = 2 * SECOND
/** Time without an action after which a cluster that can settle is assumed to have settled. */
export const CLUSTER_SETTLE_MICROS: SimMicros = 10 * SECOND
/** The number of analyzer checkpoints: the latest ones, and older ones that are spread over the run. */
const RECENT_CHECKPOINTS = 4
const MAX_CHECKPOINTS = 12
/** Trace events between two updates of the memory estimate. */
const MEMORY_CHECK_EVENTS = 4096
/** The bytes that the whole-run indexes of `RunHistory` hold per revision. */
const HISTORY_BYTES_PER_REVISION = 150
/** The part of its length that a live run forgets at once. */
const FORGOTTEN_FRACTION = 1 / 4

export interface FoundViolation {
  readonly pos: Pos
  /** Trace length after the step that violated the invariant. */
  readonly traced: number
  readonly violation: InvariantViolation
  readonly view: InvariantViolationView
}

interface SeekableRunOptions {
  /** False for a run that is only queried and never played, to skip the pacing look-ahead at every action. */
  readonly isPaced?: boolean
  readonly limits?: RunLimits | undefined
  /** The feed of a live run. The run must be created with the feed's `recording`. */
  readonly live?: LiveFeed | null
}

/**
 * A run that can seek back and forth, plus everything derived from it up to the furthest point simulated. The derived
 * data depends only on the recording, so seeking back keeps it; only a fork discards it.
 */
export class SeekableRun {
  player: RecordingPlayer
  readonly history = new RunHistory()
  /** The time at which the cluster's data reached `RunLimits.clusterBytes`, or null. The run must not go on from there. */
  memoryFullAt: SimMicros | null = null
  /** The earliest time that a seek can reach. */
  earliestAt: SimMicros = 0
  /** The end of a replayed session, beyond which the run does not play, or null. */
  stopsAt: SimMicros | null = null
  readonly live: LiveFeed | null
  private readonly isPaced: boolean
  private readonly limits: RunLimits
  private analyzer: RunAnalyzer
  private closed: PacingSegment[] = []
  private picked: PickedRequest | null = null
  private found: FoundViolation[] = []
  /** The last result of `violationsAt`, so that consecutive worlds with the same violations share one array. */
  private shown: readonly InvariantViolationView[] = []
  private checkpoints: RunAnalyzer[]
  /** Write outcomes simulated beyond `reach`, to find out how pending writes end. */
  private ahead: { readonly until: SimMicros; readonly outcomes: WriteOutcomeIndex } | null = null
  /** Separate player for panel queries. It trails the playhead, so the next query is usually close by. */
  private queryPlayer: RecordingPlayer | null = null

  constructor(
    recording: Recording,
    invariants: readonly InvariantDefinition[],
    { isPaced = true, limits = RUN_LIMITS, live = null }: SeekableRunOptions = {},
  ) {
    this.isPaced = isPaced
    this.limits = limits
    this.live = live
    this.player = RecordingPlayer.start(recording, limits)
    this.analyzer = RunAnalyzer.start(recording, invariants)
    this.checkpoints = [this.analyzer.clone()]
  }

  /** Installs lazily loaded checkers and rechecks everything simulated so far. */
  installCheckers(invariants: readonly InvariantDefinition[]): void {
    const { pos } = this.analyzer
    this.analyzer = RunAnalyzer.start(this.recording, invariants)
    this.checkpoints = [this.analyzer.clone()]
    this.found = []
    RecordingPlayer.start(this.recording, this.limits).runTo(pos, (sim) => this.checkInvariants(sim))
  }

  get sim(): Simulation {
    return this.player.sim
  }

  get recording(): Recording {
    return this.player.recording
  }

  /** The furthest position ever simulated. */
  get reach(): Pos {
    return this.analyzer.pos
  }

  /** The last instant that may be simulated, even on a clone. Only a live run has one. */
  get knownUntil(): SimMicros {
    return this.live?.until ?? Infinity
  }

  /** The time at which playback stops. */
  get endsAt(): SimMicros {
    return this.live?.until ?? this.stopsAt ?? MAX_RUN_MICROS
  }

  /** Returns whether a request for `pos` must fail. A live run or a replayed session clamps it instead. */
  isTooLate(pos: Pos): boolean {
    return this.live === null && this.stopsAt === null && pos.at > this.endsAt
  }

  /** Returns the reachable position that is nearest to `pos`. */
  clamp(pos: Pos): Pos {
    if (pos.at < this.earliestAt) return { at: this.earliestAt, seq: 0 }
    const last = this.stopsAt ?? this.knownUntil
    return pos.at > last ? posAtEndOfInstant(last) : pos
  }

  /** Number of active invariant checkers, or null once a disk was tampered with or imported. */
  get checkers(): number | null {
    return this.sim.tampered ? null : this.analyzer.checkerCount
  }

  /** The run's pacing segments for the cluster view. */
  get segments(): readonly PacingSegment[] {
    return this.segmentsFor(null)
  }

  /**
   * Returns the pacing segments after the first `skip`, for the inside of a member or with null for the cluster. The
   * last is open-ended.
   */
  segmentsFor(opened: OpenedMember | null, skip = 0): readonly PacingSegment[] {
    const open = buildPacingSegment(this.analyzer.episodes, this.closed.at(-1)?.to ?? START_POS, null)
    return [...this.closed.slice(skip), open].map((segment) =>
      adaptSegmentToView(this.picked?.applyTo(segment) ?? segment, opened),
    )
  }

  /** Moves to just before a remote client's request, and follows that one until the next pick or fork. */
  pick(span: RequestSpan): void {
    this.moveWithinMemory(posAtEndOfInstant(span.sentAt - 1))
    // A full memory stops the run short of the request.
    if (this.sim.pos.at < span.sentAt - 1 && this.memoryFullAt !== null) return
    this.picked = new PickedRequest(span, this)
  }

  pickedAt({ at }: Pos): PickedRequest | undefined {
    return this.picked?.covers(at) === true ? this.picked : undefined
  }

  get closedSegments(): number {
    return this.closed.length
  }

  get violations(): readonly FoundViolation[] {
    return this.found
  }

  /** Returns the data besides the simulation that is needed to project the world at `pos`. */
  analysisAt(pos: Pos): RunAnalysis {
    return {
      violations: this.violationsAt(pos),
      checkers: this.checkers,
      outcomes: this.history.outcomes,
      picked: this.pickedAt(pos),
    }
  }

  /**
   * Returns the eventual outcome of a client's write. Looks well past `at` and the last action, simulating ahead on a
   * clone if needed, so the result does not depend on how much has been played.
   */
  writeOutcome(at: SimMicros, request: number): WriteOutcome | null {
    const lastAction = this.recording.inputs.findLast(({ input }) => !isRemoteTraffic(input))
    const settledAt = Math.max(at, lastAction?.pos.at ?? 0) + CLUSTER_SETTLE_MICROS
    const until = Math.min(settledAt, this.knownUntil)
    const outcomes = this.outcomesTo(until)
    return outcomes.outcomeOf(request, outcomes.settledBy(until))
  }

  private outcomesTo(until: SimMicros): WriteOutcomeIndex {
    if (this.reach.at >= until) return this.history.outcomes
    if (this.ahead !== null && this.ahead.until >= until) return this.ahead.outcomes
    const outcomes = this.history.outcomes.clone()
    let { traced } = this.analyzer
    const player = this.player.clone()
    player.seek(this.reach)
    player.runTo(posAtEndOfInstant(until), ({ trace }) => {
      for (const event of trace.since(traced)) outcomes.observe(event)
      traced = Math.max(traced, trace.length)
    })
    this.ahead = { until, outcomes }
    return outcomes
  }

  private violationsAt(pos: Pos): readonly InvariantViolationView[] {
    let count = this.found.length
    while (count > 0 && comparePos((this.found[count - 1] as FoundViolation).pos, pos) > 0) count--
    if (count !== this.shown.length || this.shown.at(-1) !== this.found[count - 1]?.view)
      this.shown = this.found.slice(0, count).map(({ view }) => view)
    return this.shown
  }

  /** Plays forward to `pos`, calling `each` after every step. */
  advance(pos: Pos, each?: (sim: Simulation) => void): void {
    const target = this.clamp(pos)
    const step = (sim: Simulation): void => {
      this.observeStep(sim)
      each?.(sim)
    }
    const { player } = this
    for (
      let next = player.nextPos();
      next !== null && comparePos(next, target) <= 0;
      next = player.nextPos()
    ) {
      this.live?.verify(this.sim, next.at)
      const input = this.recording.inputs[player.inputsDone]
      if (
        this.isPaced &&
        input !== undefined &&
        comparePos(this.analyzer.pos, next) < 0 &&
        this.comesNext(input.pos) &&
        !isRemoteTraffic(input.input)
      ) {
        this.closeSegment(this.sim.pos.at < input.pos.at ? { at: input.pos.at, seq: 0 } : this.sim.pos)
      }
      player.runTo(next, step)
    }
    player.runTo(target)
    this.live?.verify(this.sim, Math.min(player.nextPos()?.at ?? Infinity, target.at + 1))
    if (this.live !== null) this.forgetDistantPast(this.live)
  }

  /**
   * Moves to `pos`, backward or forward. Within the simulated range, replays only the steps after the nearest keyframe.
   */
  moveTo(pos: Pos): void {
    this.player.seek(comparePos(pos, this.reach) < 0 ? this.clamp(pos) : this.reach)
    this.advance(pos)
  }

  /** Like `moveTo`, but stops where the run's memory is full if that comes first. */
  moveWithinMemory(pos: Pos): void {
    for (let at = this.reach.at + SECOND; at < this.clamp(pos).at && this.memoryFullAt === null; at += SECOND)
      this.moveTo(posAtEndOfInstant(at))
    this.moveTo(pos.at > (this.memoryFullAt ?? Infinity) ? posAtEndOfInstant(this.memoryFullAt ?? 0) : pos)
  }

  /**
   * Switches to `recording`, which must match the current one up to `pos`. Leaves the simulation at `pos`, before any
   * input that `recording` has there.
   */
  fork(pos: Pos, recording: Recording): void {
    if (comparePos(pos, this.analyzer.pos) < 0) this.forgetAfter(pos)
    const start = comparePos(this.analyzer.pos, this.sim.pos) < 0 ? this.analyzer.pos : this.sim.pos
    this.player = this.player.fork(recording, start)
    this.queryPlayer = null
    this.ahead = null
    this.picked = null
    this.advance(pos)
  }

  /** Returns a copy of the simulation at `pos`, without moving the run. */
  peek(pos: Pos): Simulation {
    const player = this.player.clone()
    player.seek(this.clamp(pos))
    return player.sim
  }

  /** Like `peek`, for repeated queries. The result is read-only and valid until the next call. */
  simAt(pos: Pos): Simulation {
    // After a jump, the main player's keyframes are closer.
    if (this.queryPlayer !== null && pos.at - this.queryPlayer.sim.pos.at > MAX_QUERY_JUMP)
      this.queryPlayer = null
    this.queryPlayer ??= this.player.clone()
    this.queryPlayer.seek(this.clamp(pos))
    return this.queryPlayer.sim
  }

  /** Calls `each` with the events after `from`, up to and including `to`. Replays the run if they were evicted. */
  forEachEvent(from: Pos, to: Pos, each: (event: TraceEvent) => void): void {
    const { trace, pos } = this.sim
    const oldest = trace.firstRetainedId === 0 ? START_POS : trace.get(trace.firstRetainedId)
    if (comparePos(pos, to) >= 0 && oldest !== undefined && comparePos(oldest, from) <= 0) {
      const before = trace.findLast((event) => comparePos(event, from) <= 0, trace.firstRetainedId)
      for (let id = (before?.id ?? -1) + 1; id < trace.length && comparePos(trace.at(id), to) <= 0; id++)
        each(trace.at(id))
      return
    }
    const player = this.player.clone()
    player.seek(from)
    let traced = player.sim.trace.length
    player.runTo(this.clamp(to), (sim) => {
      for (; traced < sim.trace.length; traced++) each(sim.trace.at(traced))
    })
  }

  /** Returns true if the input at `pos` comes before the next scheduled step. */
  private comesNext(pos: Pos): boolean {
    const due = this.sim.nextAt()
    if (due === null) return true
    const here = this.sim.pos
    return comparePos({ at: due, seq: due === here.at ? here.seq + 1 : 1 }, pos) > 0
  }

  private observeStep(sim: Simulation): void {
    if (comparePos(sim.pos, this.analyzer.pos) <= 0) return
    const { traced } = this.analyzer
    for (const event of sim.trace.since(traced)) {
      this.history.observe(event, sim)
      if (event.kind === 'input') this.live?.countReplayed(event.input)
    }
    this.checkInvariants(sim)
    const hasCrossed = (interval: number): boolean =>
      Math.floor(sim.trace.length / interval) > Math.floor(traced / interval)
    if (hasCrossed(this.limits.events / 2)) {
      // It would otherwise hold on to keyframes that were pruned.
      this.queryPlayer = null
    }
    if (hasCrossed(MEMORY_CHECK_EVENTS)) {
      const indexed = this.live === null ? this.history.revisions.length : 0
      const bytes = estimateMemoryBytes(sim) + indexed * HISTORY_BYTES_PER_REVISION
      if (bytes >= this.limits.clusterBytes) this.memoryFullAt ??= sim.pos.at
    }
  }

  private checkInvariants(sim: Simulation): void {
    for (const violation of this.analyzer.observe(sim)) {
      const { invariant, members, detail } = violation
      const view: InvariantViolationView = { invariant, at: sim.pos.at, members, detail }
      this.found.push({ pos: sim.pos, traced: sim.trace.length, violation, view })
    }
    if (sim.pos.at - (this.checkpoints.at(-1) as RunAnalyzer).pos.at >= CHECKPOINT_EVERY) this.checkpoint()
  }

  private checkpoint(): void {
    this.checkpoints.push(this.analyzer.clone())
    const { length } = this.checkpoints
    const isOld = (_: RunAnalyzer, i: number): boolean => i < length - RECENT_CHECKPOINTS
    this.checkpoints = thinOut(this.checkpoints, length - MAX_CHECKPOINTS, ({ traced }) => traced, isOld)
  }

  /**
   * Closes the pacing segment at an action. Pacing before an action may only use the run as it would continue without it.
   * A live run has already been shown up to there, so it keeps the pacing that it had.
   */
  private closeSegment(to: Pos): void {
    const from = this.closed.at(-1)?.to ?? START_POS
    const episodes = this.analyzer.episodes.clone()
    const ahead = this.sim.clone()
    let traced = ahead.trace.length
    const until = this.live === null ? to.at + PACING_HORIZON_MICROS : -Infinity
    for (let next = ahead.nextAt(); next !== null && next <= until; next = ahead.nextAt()) {
      ahead.step()
      for (const event of ahead.trace.since(traced)) episodes.observe(event)
      traced = ahead.trace.length
    }
    this.closed.push(buildPacingSegment(episodes, from, to))
  }

  /** Drops the oldest inputs, keyframes and history of a live run that is over its limits, but never the current position. */
  private forgetDistantPast(live: LiveFeed): void {
    const { liveMicros, liveInputBytes, history } = this.limits
    const length = this.reach.at - this.earliestAt
    if (length <= liveMicros && live.replayedBytes <= liveInputBytes) return
    const cut = Math.min(this.earliestAt + length * FORGOTTEN_FRACTION, this.sim.pos.at)
    // Whole seconds, so that a playhead near the start does not trigger this on every frame.
    const earliestAt = Math.floor(cut / SECOND) * SECOND
    if (earliestAt <= this.earliestAt) return
    const start = this.player.forgetBefore({ at: earliestAt - history, seq: 0 })
    live.forget(start.inputsDone)
    this.history.forgetBefore(start.sim)
    this.earliestAt = earliestAt
    this.queryPlayer = null
  }

  private forgetAfter(pos: Pos): void {
    while (
      (this.checkpoints.at(-1) as RunAnalyzer).pos.at > 0 &&
      comparePos((this.checkpoints.at(-1) as RunAnalyzer).pos, pos) > 0
    ) {
      this.checkpoints.pop()
    }
    const last = this.checkpoints.at(-1) as RunAnalyzer
    this.analyzer = last.clone()
    this.history.truncateFrom(last.traced)
    if (last.pos.at < (this.memoryFullAt ?? 0)) this.memoryFullAt = null
    this.closed = this.closed.filter(({ to }) => to !== null && comparePos(to, last.pos) < 0)
    this.found = this.found.filter((found) => comparePos(found.pos, last.pos) <= 0)
  }
}
