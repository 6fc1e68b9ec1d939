/** Plays the actions of a recording on another cluster, each after what it followed in the original, and records them there. */
import { getOwnRules } from '../../model/rules/config.ts'
import { deepEqual } from '../../base/deep-equal.ts'
import { partitionPoint } from '../../base/partition-point.ts'
import type { Input } from '../../model/input/input.ts'
import {
  comparePos,
  MAX_RUN_MICROS,
  type Pos,
  posAtEndOfInstant,
  type SimMicros,
} from '../../model/position.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { createPlaygroundRecording } from '../../model/recording/default-recordings.ts'
import type { RecordedInput, Recording } from '../../model/recording/recording.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import { HEALTH_INTERVAL_MICROS } from '../../etcd/server/membership/reconfig-check.ts'
import { INVARIANT_CHECKERS } from '../../sim/cluster/checkers/index.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { identifyPast, type ObservedAction, readGrant } from '../run/action-log.ts'
import { createLoadBudget, createLoadGuard } from '../run/load-budget.ts'
import { SeekableRun } from '../run/seekable-run.ts'
import { KNOWLEDGE, readSituation, type Situation } from '../run/situation.ts'
import { advanceInSlices, type SlicedWork } from '../run/sliced-work.ts'
import { Cast, findRole } from './cast.ts'
import { type ObservedRun, observeRun } from './observed-run.ts'

/** The election timeouts that an action waits at most, beyond etcd's health interval, and by which it may come earlier. */
const [WAIT_TIMEOUTS, ADVANCE_TIMEOUTS] = [6, 4]

export interface ReplaySetup extends Pick<Recording, 'seed' | 'config'> {
  /** Further inputs for the new recording, which are taken as they are. */
  readonly added?: readonly RecordedInput[] | undefined
}

export interface Replay {
  readonly recording: Recording
  /** For each action that was repeated, its index among the new recording's inputs. */
  readonly pairs: ReadonlyMap<ObservedAction, number>
  /** The actions that were not, as in `SkippedInput`. */
  readonly skipped: ReadonlyMap<ObservedAction, UserError | null>
}

/** Returns the number of the playground's sample writes with which a recording begins. Its other inputs are the actions. */
export function countSamples({ seed, config, inputs }: Recording): number {
  const { inputs: samples } = createPlaygroundRecording(seed, config)
  return deepEqual(inputs.slice(0, samples.length), samples) ? samples.length : 0
}

/** Returns whether only chance can make an election or a request end sooner with `setup`, and not the change itself. */
export function hasSameTiming(config: ClusterConfig, setup: ReplaySetup): boolean {
  const keys = ['heartbeatMs', 'electionMs', 'latencyMs', 'fsyncMs', 'rulesOff'] as const
  const hasSameRules = deepEqual(getOwnRules(config), getOwnRules(setup.config))
  return (
    setup.added === undefined &&
    hasSameRules &&
    keys.every((key) => deepEqual(config[key], setup.config[key]))
  )
}

/** Returns a function from a time of the original to the replay's time at the same distance from the latest action. */
export function createTimeMap({ recording, pairs }: Omit<Replay, 'skipped'>): (at: SimMicros) => SimMicros {
  const anchors = [...pairs]
    .map(([{ pos }, index]) => ({ from: pos.at, to: recording.inputs[index]?.pos.at ?? pos.at }))
    .sort((a, b) => a.from - b.from)
  return (at) => {
    const next = partitionPoint(anchors, ({ from }) => from <= at)
    const { from = 0, to = 0 } = anchors[next - 1] ?? {}
    return Math.min(at - from + to, anchors[next]?.to ?? MAX_RUN_MICROS)
  }
}

/**
 * Plays the actions of `original` with the seed and configuration of `setup`, up to the time that corresponds to the original's
 * `until`. Throws `WorkBudgetExceededError`.
 */
export function* replayActions(
  { recording, actions }: ObservedRun,
  setup: ReplaySetup,
  until: SimMicros,
): SlicedWork<Replay & ObservedRun> {
  const { seed, config, added = [] } = setup
  const count = countSamples(recording)
  const samples = createPlaygroundRecording(seed, {
    ...recording.config,
    initialCluster: config.initialCluster,
  })
  const own = [...samples.inputs.slice(0, count), ...added].sort((a, b) => comparePos(a.pos, b.pos))
  const replayer = new Replayer(recording, setup, until)
  for (const action of actions.slice(count)) {
    const later = own.findIndex(({ pos }) => comparePos(pos, action.pos) > 0)
    for (const one of own.splice(0, later < 0 ? own.length : later)) yield* replayer.record(one)
    yield* replayer.replay(action)
  }
  for (const one of own) yield* replayer.record(one)
  const { run, pairs, skipped } = replayer
  const end = createTimeMap({ recording: run.recording, pairs })(until)
  yield* replayer.playTo(posAtEndOfInstant(end))
  return { ...observeRun(run, end), pairs, skipped }
}

/** Chooses the time and the members of each action. It appends them to the recording of a run that only moves forward, and looks ahead on copies. */
class Replayer {
  readonly pairs = new Map<ObservedAction, number>()
  readonly skipped = new Map<ObservedAction, UserError | null>()
  readonly run: SeekableRun
  private readonly inputs: RecordedInput[] = []
  private readonly until: SimMicros
  private readonly guard: (sim: Simulation) => void
  private readonly sim: Simulation
  private readonly hasSameTiming: boolean
  /** For the copies. */
  private readonly budget = createLoadBudget()
  private readonly cast = new Cast()
  /** From the original's request numbers to the changed run's. */
  private readonly requests = new Map<number, number>()
  /** The requests that succeed in the original, until they have ended here. */
  private open: readonly ObservedAction[] = []
  /** How much later than in the original the latest action came. The next one keeps its distance from it. */
  private delay = 0
  /** The latest action that was repeated. */
  private last: ObservedAction | undefined

  constructor(original: Recording, setup: ReplaySetup, until: SimMicros) {
    const { seed, config } = setup
    this.run = new SeekableRun(
      { version: original.version, seed, config, inputs: this.inputs },
      INVARIANT_CHECKERS,
    )
    this.sim = this.run.sim
    this.until = until
    // The inputs will come at about the same times as the original's.
    this.guard = createLoadGuard(this.run.player, { end: until, inputs: original.inputs })
    this.hasSameTiming = hasSameTiming(original.config, setup)
  }

  playTo(pos: Pos): SlicedWork<void> {
    return advanceInSlices(this.run, pos, this.until, this.guard)
  }

  *record({ pos, input }: RecordedInput): SlicedWork<void> {
    yield* this.playTo(pos)
    const { at, seq } = this.sim.pos
    this.inputs.push({ pos: pos.at === at && pos.seq >= seq && pos.seq < seq + 2 ? pos : { at, seq }, input })
    yield* this.playTo({ at, seq: seq + 1 })
  }

  *replay(action: ObservedAction): SlicedWork<void> {
    const due = { ...action.pos, at: Math.min(MAX_RUN_MICROS, action.pos.at + this.delay) }
    const isTranslatable = action.isValid && !('message' in action.input)
    const early =
      isTranslatable && this.hasSameTiming && this.interrupts(action) ? this.advance(action, due) : null
    if (early === null) {
      yield* this.playTo(due)
      // Until the runs diverge, even a single message is the same.
      if (action.past === identifyPast(this.sim)) {
        this.cast.keep(action.input)
        return yield* this.repeat(action, { pos: due, input: action.input })
      }
      if (!action.isValid) return
      if (!isTranslatable) return void this.skipped.set(action, null)
    }
    const pos = early ?? this.wait(action) ?? due
    yield* this.playTo(pos)
    this.delay = pos.at - action.pos.at
    this.noteReplies()
    const input = this.translate(action)
    const error = input && this.sim.validate(input)
    if (input !== null && error === null) yield* this.repeat(action, { pos, input })
    else this.skipped.set(action, error)
  }

  private *repeat(action: ObservedAction, input: RecordedInput): SlicedWork<void> {
    if (action.input.kind === 'client') this.requests.set(action.request, this.sim.requestCount + 1)
    if (action.success !== undefined) this.open = [...this.open, action]
    this.pairs.set(action, this.inputs.length)
    this.last = action
    yield* this.record(input)
  }

  private translate({ input, situation }: ObservedAction): Input | null {
    if (input.kind === 'interrupt') return { ...input, request: this.requests.get(input.request) ?? 0 }
    return this.cast.translate(input, { original: situation, changed: readSituation(this.sim) })
  }

  private noteReplies(): void {
    for (const { request, success } of this.open) {
      const grant = readGrant(this.sim, this.requests.get(request) ?? 0)
      if (grant !== undefined && success?.grant !== undefined) this.cast.grants.set(success.grant, grant)
    }
    this.open = this.open.filter((one) => this.isWaiting(one, this.sim))
  }

  /**
   * Returns the first position at which all has happened that the action followed: a leader's election, a member's catching up,
   * and the replies to earlier requests. Failing that, it is the first with a leader. Null if waiting is needless or in vain.
   */
  private wait(action: ObservedAction): Pos | null {
    const { situation: original, input } = action
    const answered = this.open.filter(({ success }) => success !== undefined && success.at <= action.pos.at)
    const needsHealth =
      original.isHealthy && input.kind === 'client' && input.request.verb.startsWith('member-')
    const isReady = (sim: Simulation, changed: Situation): boolean =>
      (original.hasQuorum && !changed.hasQuorum) ||
      (changed.stage >= original.stage &&
        this.compareKnowledge(action, changed) >= 0 &&
        (changed.isHealthy || !needsHealth) &&
        !answered.some((one) => this.isWaiting(one, sim)))
    const now = readSituation(this.sim)
    if (isReady(this.sim, now)) return null
    const probe = this.sim.clone()
    const needsLeader = original.leader !== null && now.leader === null
    const limit = probe.pos.at + HEALTH_INTERVAL_MICROS + WAIT_TIMEOUTS * 1000 * probe.config.electionMs
    let found: Pos | null = null
    this.stepTo(probe, { at: Math.min(MAX_RUN_MICROS, limit), seq: 0 }, () => {
      const changed = readSituation(probe)
      const isDone = isReady(probe, changed)
      if (isDone || (found === null && needsLeader && changed.leader !== null)) found = probe.pos
      return isDone
    })
    // Waiting for a request to time out would only prolong the faults.
    const failed = answered.filter(
      (one) => this.isWaiting(one, this.sim) && this.getState(one, probe) !== 'ok',
    )
    if (failed.length === 0) return found
    this.open = this.open.filter((one) => !failed.includes(one))
    return this.wait(action)
  }

  /**
   * If an election or a request that the action interrupted will be over when it is due, returns the last position at which it is
   * not. Otherwise returns null.
   */
  private advance(action: ObservedAction, due: Pos): Pos | null {
    const { situation: original } = action
    const raced = this.findRacedRequest(action)
    const isLate = (sim: Simulation): boolean => {
      const changed = readSituation(sim)
      return (
        changed.hasQuorum === original.hasQuorum &&
        ((original.leader === null && changed.leader !== null) ||
          this.compareKnowledge(action, changed) > 0 ||
          (raced !== undefined && !this.isWaiting(raced, sim)))
      )
    }
    const ahead = this.sim.clone()
    this.stepTo(ahead, due)
    if (action.past === identifyPast(ahead) || !isLate(ahead)) return null
    const probe = this.sim.clone()
    let found = isLate(probe) ? null : probe.pos
    this.stepTo(probe, due, () => {
      if (!isLate(probe)) found = probe.pos
      return false
    })
    if (found === null || due.at - found.at > ADVANCE_TIMEOUTS * 1000 * probe.config.electionMs) return null
    return found
  }

  /** Runs a copy's steps up to a position, or until `stopsAfter` returns true for one. */
  private stepTo(sim: Simulation, pos: Pos, stopsAfter?: () => boolean): void {
    for (let at = sim.nextAt(); at !== null; at = sim.nextAt()) {
      if (comparePos({ at, seq: at === sim.pos.at ? sim.pos.seq + 1 : 1 }, pos) > 0) break
      sim.step()
      this.budget.spend(sim)
      if (stopsAfter?.() === true) return
    }
    sim.advanceTo(pos.at)
  }

  /** Returns whether an action came in the middle of an election or a request. */
  private interrupts(action: ObservedAction): boolean {
    const { knowledge = KNOWLEDGE.informed } = findContact(action) ?? {}
    const isUnled = action.situation.leader === null || knowledge < KNOWLEDGE.informed
    return isUnled || this.findRacedRequest(action) !== undefined
  }

  /** Returns the request that was just being served when a fault or a repair came, if it was the previous action. */
  private findRacedRequest({ input, pos }: ObservedAction): ObservedAction | undefined {
    const { last } = this
    if (input.kind === 'client' || last?.input.kind !== 'client') return undefined
    const isRecent = pos.at - last.pos.at < 1000 * this.sim.config.heartbeatMs
    return isRecent && (last.success?.at ?? Infinity) > pos.at ? last : undefined
  }

  /** Returns how much more a request's member knows of the leader than it did in the original, or 0 for another action. */
  private compareKnowledge(action: ObservedAction, changed: Situation): number {
    const was = findContact(action)
    const now = was && this.cast.findContact(was.name, { original: action.situation, changed })
    return was === undefined || now?.isRunning !== true ? 0 : now.knowledge - was.knowledge
  }

  private isWaiting(action: ObservedAction, sim: Simulation): boolean {
    return this.getState(action, sim) === 'waiting'
  }

  /** A client forgets only requests that have ended, which are then taken to have succeeded. */
  private getState({ request }: ObservedAction, sim: Simulation) {
    return sim.findRequest(this.requests.get(request) ?? 0)?.opened.state ?? 'ok'
  }
}

/** Returns the first running member among a request's endpoints. */
function findContact({ input, situation }: ObservedAction) {
  if (input.kind !== 'client') return undefined
  return input.to.map((name) => findRole(situation, name)).find((one) => one?.isRunning)
}
