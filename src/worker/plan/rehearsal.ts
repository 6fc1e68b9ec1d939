import type { TraceEvent, TraceEventKind, TraceEventOf } from '../../model/events/trace.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Input } from '../../model/input/input.ts'
import type { Name } from '../../model/name.ts'
import type { PlayheadTime } from '../../model/playhead-time.ts'
import { posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { PlanObstacle } from '../../model/steps/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { StepCaption } from '../../model/steps/captions.ts'
import type { Beat, PlannedStep } from '../../model/steps/step.ts'
import type { Result } from '../../base/result.ts'
import type { SimRequest } from '../../sim/cluster/clients/client-state.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** A rehearsal that has reached its goal, or the reason why it could not. */
export type PlanResult = Result<Rehearsal, PlanObstacle>

/** The most real time to spend on a wait in which nothing happens. */
export const IDLE_MS = 900
/** The real time in which the caption of a queued action can be read. */
const QUEUED_MS = 1500

/**
 * Tries inputs on a private copy of a simulation, and records them with the steps that show them. The simulation is
 * deterministic, so the same inputs have the same effects in the user's run. Durations are simulated microseconds, unless
 * their name says ms.
 */
export class Rehearsal {
  readonly sim: Simulation
  inputs: readonly RecordedInput[] = []
  /** Inputs that were left out because a request before them failed. A later action may still make it succeed. */
  unsent: readonly Input[] = []
  steps: readonly PlannedStep[] = []
  /** The view of the steps that end from now on. */
  view: PlannedStep['view'] = null
  /** The beats of the step that has not ended yet, and the time at which it began. */
  private beats: readonly Beat[] = []
  private stepStart: number

  /** Takes ownership of `sim`. The first step begins at `since`. */
  constructor(sim: Simulation, since: SimMicros = sim.pos.at) {
    this.sim = sim
    this.stepStart = since
  }

  clone(): Rehearsal {
    const { sim, inputs, unsent, steps, view, beats, stepStart } = this
    return Object.assign(new Rehearsal(sim.clone()), {
      inputs,
      unsent,
      steps,
      view,
      beats,
      stepStart,
    })
  }

  get now(): SimMicros {
    return this.sim.pos.at
  }

  /** The minimum election timeout. */
  get electionMicros(): SimMicros {
    return this.sim.config.electionMs * 1000
  }

  get heartbeatMicros(): SimMicros {
    return this.sim.config.heartbeatMs * 1000
  }

  /** The members that have not been removed. */
  get members(): readonly SimMember[] {
    return this.sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
  }

  get voters(): readonly SimMember[] {
    return this.sim.members.filter(({ membershipStatus }) => membershipStatus === 'voter')
  }

  /** The user's pending and most recent requests, oldest first. */
  get requests(): readonly SimRequest[] {
    return this.sim.clients.find(({ name }) => name === USER_CLIENT_NAME)?.requests ?? []
  }

  /** Applies an input now. Returns false and does nothing if it is invalid. */
  act(input: Input): boolean {
    if (this.sim.validate(input) !== null) return false
    this.inputs = [...this.inputs, { pos: this.sim.pos, input }]
    this.sim.apply(input)
    return true
  }

  /** Sends a request from the user's client, and returns a function that looks up its current state. */
  send(request: ClientRequest, to: Name): () => SimRequest | undefined {
    const isSent = this.act(userRequest(request, to))
    const number = isSent ? this.requests.at(-1)?.request : undefined
    return () => this.requests.find((one) => one.request === number)
  }

  /** Sends a request and waits up to `limit` for its result. Returns the request in its state by then. */
  call(request: ClientRequest, to: Name, limit: SimMicros): SimRequest | undefined {
    const current = this.send(request, to)
    this.waitUntil(() => current()?.state !== 'waiting', limit)
    return current()
  }

  /** Runs until `isDone` holds, or else for `limit`. Returns whether it holds. */
  waitUntil(isDone: () => boolean, limit: SimMicros): boolean {
    const end = this.now + Math.floor(limit)
    while (!isDone()) {
      if ((this.sim.nextAt() ?? Infinity) > end) {
        this.sim.advanceTo(end)
        return false
      }
      this.sim.step()
    }
    return true
  }

  wait(micros: SimMicros): void {
    this.waitUntil(() => false, micros)
  }

  /** Runs until a matching event occurs and returns it, or returns null after `limit`. */
  waitForEvent(matches: (event: TraceEvent) => boolean, limit: SimMicros): TraceEvent | null {
    const { trace } = this.sim
    let [next, found] = [trace.length, null as TraceEvent | null]
    this.waitUntil(() => {
      for (; found === null && next < trace.length; next++)
        if (matches(trace.at(next))) found = trace.at(next)
      return found !== null
    }, limit)
    return found
  }

  /**
   * Adds a beat to the current step. Does nothing unless `until` is later than the previous beat's end.
   * @param ms The real time that it takes, or a range of it. The default keeps the automatic speed.
   * @param until For an event at `t`: `t - 1` stops before it.
   */
  play(ms: number | readonly [number, number] = [0, Infinity], until: PlayheadTime = this.now): void {
    const [minMs, maxMs] = typeof ms === 'number' ? [ms, ms] : ms
    if (until > (this.beats.at(-1)?.until ?? this.stepStart))
      this.beats = [...this.beats, { until, minMs, maxMs }]
  }

  /** Ends a step in which the action waits for its turn. Only its first step has to last until the caption is read. */
  endQueuedStep(): void {
    this.play(this.steps.length === 0 ? QUEUED_MS : [0, IDLE_MS])
    this.endStep(null)
  }

  /** Ends a step with the beats since the previous one. */
  endStep(caption: StepCaption | null): void {
    const { beats, view, stepStart } = this
    this.stepStart = beats.at(-1)?.until ?? stepStart
    this.beats = []
    const [from, to] = [posAtEndOfInstant(stepStart), posAtEndOfInstant(this.stepStart)]
    this.steps = [...this.steps, { from, to, beats, caption, view }]
  }
}

export function userRequest(request: ClientRequest, to: Name): Input {
  return { kind: 'client', client: USER_CLIENT_NAME, request, to: [to] }
}

/** Returns the events of one kind so far, starting at the event with the ID `since`. */
export function listEvents<K extends TraceEventKind>(
  { sim }: Rehearsal,
  kind: K,
  since: number,
): readonly TraceEventOf<K>[] {
  return sim.trace.since(since).filter((event) => isOfKind(event, kind))
}

/** Finds the first event of a kind. */
type EventFinder = <K extends TraceEventKind>(
  kind: K,
  matches?: (event: TraceEventOf<K>) => boolean,
) => TraceEventOf<K> | undefined

/** Returns a function that searches the events of `member` that happen after this call. */
export function recordEvents(rehearsal: Rehearsal, member: Name): EventFinder {
  const since = rehearsal.sim.trace.length
  const isOwn = (event: TraceEvent): boolean => 'member' in event && event.member === member
  return (kind, matches) =>
    listEvents(rehearsal, kind, since).find((event) => isOwn(event) && (matches?.(event) ?? true))
}

function isOfKind<K extends TraceEventKind>(event: TraceEvent, kind: K): event is TraceEventOf<K> {
  return event.kind === kind
}
