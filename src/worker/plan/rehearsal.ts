import type { TraceEvent } from '../../model/events/trace.ts'
import { USER_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { Input, Name } from '../../model/input/input.ts'
import type { Pos, SimMicros } from '../../model/position.ts'
import type { PlanObstacle, PlanPhase } from '../../model/protocol/view/plan.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Result } from '../../base/result.ts'
import type { SimRequest } from '../../sim/cluster/client.ts'
import type { SimMember } from '../../sim/cluster/member.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'

/** Timed inputs that were verified to reach a goal at `target`. */
export interface Plan {
  readonly inputs: readonly RecordedInput[]
  readonly phases: readonly PlanPhase[]
  readonly target: Pos
  readonly inside?: Name
}

export type PlanResult = Result<Plan, PlanObstacle>

type PhaseWithoutEnd<P = PlanPhase> = P extends unknown ? Omit<P, 'until'> : never

/**
 * Tries inputs on a private copy of a simulation and records them. The simulation is deterministic, so the same inputs
 * have the same effects in the user's run. All durations are simulated microseconds.
 */
export class Rehearsal {
  /** Takes ownership of `sim`. */
  constructor(
    readonly sim: Simulation,
    readonly inputs: RecordedInput[] = [],
    private readonly phases: PlanPhase[] = [],
  ) {}

  clone(): Rehearsal {
    return new Rehearsal(this.sim.clone(), [...this.inputs], [...this.phases])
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
    this.inputs.push({ pos: this.sim.pos, input })
    this.sim.apply(input)
    return true
  }

  /** Sends a request from the user's client, and returns a function that looks up its current state. */
  send(request: ClientRequest, to: Name): () => SimRequest | undefined {
    const isSent = this.act({ kind: 'client', client: USER_CLIENT_NAME, request, to: [to] })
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

  /** Ends a phase of the playback, by default now. */
  endPhase(phase: PhaseWithoutEnd, until: SimMicros = this.now): void {
    this.phases.push({ ...phase, until })
  }

  toPlan({ at, seq }: Pos = this.sim.pos): Plan {
    return { inputs: this.inputs, phases: this.phases, target: { at, seq } }
  }
}
