import { checkRpcAdmission, type RpcCallProperties } from '../../../etcd/server/rpc/serve.ts'
import { RPC_ERRORS } from '../../../etcd/server/rpc/errors.ts'
import { errorResponse, type ServerResponse } from '../../../etcd/server/server-host.ts'
import type { ClientRequest } from '../../../model/input/client-request.ts'
import type { Name } from '../../../model/name.ts'
import type { Input } from '../../../model/input/input.ts'
import type { SimMicros } from '../../../model/position.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import type { RecordedInput } from '../../../model/recording/recording.ts'
import type { LabScriptLine } from '../../../story/script/lab-script.ts'
import { estimateMemoryBytes } from '../../../sim/cluster/keyframes.ts'
import { Simulation } from '../../../sim/cluster/simulation.ts'
import { inputErrorMessage } from '../../../sim/script/lab-runner.ts'
import { LabLineExecutor, type StartedLabLine } from '../../../sim/script/lab-line-executor.ts'
import { approximateBytes, checkCallLimits, LIVE_LIMITS } from './call-limits.ts'

/**
 * The trace events that are kept, for lookups such as the cause of an event. The trace hash does not depend on them.
 * With so few, most are collected before V8 promotes them, which saves a fifth of the CPU time of a put.
 */
const RETAINED_EVENTS = 512
/** The request bytes after which the trace is evicted early, because its events hold the requests. */
const RETAINED_REQUEST_BYTES = 16_000_000
const MEMORY_CHECK_MICROS = 100_000
/** The longest gap that the simulation catches up with. After a longer one, as when a laptop sleeps, its clock slips. */
const MAX_CATCH_UP_MICROS = 1_000_000
/** The output at which a running lab-script line, such as a watch, is interrupted. */
const MAX_LINE_OUTPUT_LENGTH = 4_000_000
const MAX_TIMER_MILLIS = 100

/** One request of a remote client. */
export interface RemoteCall {
  /** A name for which `isRemoteClientName` is true. */
  readonly client: Name
  readonly member: Name
  readonly request: ClientRequest
  /** The auth token, or null. */
  readonly token: string | null
}

/**
 * The state of a member's client port. `frozen`: the kernel accepts connections, but the process reads nothing. It
 * still sends the responses that were on their way. `draining`: the process is shutting down, and serves only the
 * streams that are open. Between two processes, a port is always `closed`.
 */
export type PortState = 'open' | 'frozen' | 'draining' | 'closed'

/** The run up to the end of instant `at`. Every later input has a later time. */
export interface LiveCheckpoint {
  readonly at: SimMicros
  /** The trace hash. */
  readonly hash: string
}

export interface LiveClusterListener {
  readonly onInput?: (input: RecordedInput) => void
  readonly onPortState?: (member: Name, state: PortState) => void
  /** Reports a bug in the simulation. All ports close, and the inputs so far reproduce it. */
  readonly onFailure?: (error: unknown) => void
}

export interface RunningLine {
  readonly ended: Promise<StartedLabLine>
  /** Returns the line's present state. */
  read(): StartedLabLine
  /** Interrupts the line, like Ctrl-C. */
  interrupt(): void
}

interface OpenCall {
  readonly member: Name
  readonly bytes: number
  readonly respond: (response: ServerResponse) => void
}

/**
 * A simulation that follows a clock. Its inputs, which it reports to listeners, replay to the same trace. Callbacks
 * run in a microtask, never within a simulation step, so they may call any method.
 */
export class LiveCluster {
  private readonly now: () => number
  private readonly limits
  /** Read-only: change it only through this class. */
  readonly sim: Simulation
  /** The number of calls that were refused on admission or by a limit. They are not inputs, because a client may retry thousands of times. */
  refusedCalls = 0
  private readonly lines: LabLineExecutor
  private readonly runningLines = new Map<number, (line: StartedLabLine) => void>()
  private readonly calls = new Map<number, OpenCall>()
  private readonly ports = new Map<Name, { readonly state: PortState; readonly incarnation: number }>()
  private readonly listeners = new Set<LiveClusterListener>()
  private origin: number
  private openBytes = 0
  private tracedBytes = 0
  private memory = { at: 0, bytes: 0 }
  private sealedAt: SimMicros = 0
  private timer: NodeJS.Timeout | undefined
  private isStopped = false
  private hasFailed = false

  /** @param now A monotonic clock in milliseconds. */
  constructor(
    seed: number,
    config: ClusterConfig,
    now: () => number = () => performance.now(),
    limits = LIVE_LIMITS,
  ) {
    this.now = now
    this.limits = limits
    this.sim = Simulation.create(seed, config)
    this.lines = new LabLineExecutor(this.sim, (input) => this.attempt(input))
    this.origin = now()
    this.catchUp()
    this.armTimer()
  }

  stop(): void {
    this.isStopped = true
    clearTimeout(this.timer)
  }

  /** Returns a function that removes the listener. */
  subscribe(listener: LiveClusterListener): () => void {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  portState(member: Name): PortState {
    return this.ports.get(member)?.state ?? 'closed'
  }

  /** Returns etcd's error if the member refuses a new gRPC call, or null if it admits it. */
  admit(member: Name, properties: RpcCallProperties): string | null {
    const { server } = this.sim.member(member)
    const error = server === null ? null : checkRpcAdmission(server, properties)
    if (error !== null) this.refusedCalls++
    return error
  }

  /**
   * Sends a request, and calls `respond` with each response until one is `last`. If the member's process exits first,
   * no more come, and its port closes. Returns a function that cancels the request, and does nothing once it has ended.
   */
  call(call: RemoteCall, respond: (response: ServerResponse) => void): () => void {
    const { client, member, request, token } = call
    this.catchUp()
    const input: Input = { kind: 'client', client, request, to: [member], ...(token !== null && { token }) }
    const bytes = approximateBytes(request)
    const problem = this.checkLimits(request, bytes) ?? this.attempt(input)
    if (problem !== null) {
      this.refusedCalls++
      const isEtcdError = /^(etcdserver|rpc error): /.test(problem)
      const error = isEtcdError ? problem : `rpc error: code = InvalidArgument desc = ${problem}`
      queueMicrotask(() => respond(errorResponse(error)))
      return () => undefined
    }
    const number = this.sim.requestCount
    this.calls.set(number, { member, bytes, respond })
    this.openBytes += bytes
    this.tracedBytes += bytes
    this.armTimer()
    return () => {
      if (this.calls.has(number)) this.apply({ kind: 'interrupt', client, request: number })
    }
  }

  /** Applies an input now. Returns a sentence if it is invalid, or null. */
  apply(input: Input): string | null {
    this.catchUp()
    const problem = this.attempt(input)
    this.settle()
    this.armTimer()
    return problem
  }

  /** Starts a lab-script line, which runs in real time. Lines may overlap. */
  startLine(line: LabScriptLine): RunningLine {
    this.catchUp()
    const id = this.lines.start(line)
    let last: StartedLabLine | undefined
    const ended = new Promise<StartedLabLine>((resolve) =>
      this.runningLines.set(id, (line) => resolve((last = line))),
    )
    this.settle()
    this.armTimer()
    const interrupt = (): void => {
      this.catchUp()
      if (this.runningLines.has(id)) this.lines.interrupt(id)
      this.settle()
    }
    return { ended, read: () => last ?? this.lines.line(id), interrupt }
  }

  /** Simulates up to the present, and ends the current instant. */
  checkpoint(): LiveCheckpoint {
    this.catchUp()
    this.sealedAt = this.sim.pos.at
    return { at: this.sealedAt, hash: this.sim.hash() }
  }

  private checkLimits(request: ClientRequest, bytes: number): string | null {
    const { sim, calls, openBytes } = this
    if (sim.pos.at >= this.memory.at + MEMORY_CHECK_MICROS)
      this.memory = { at: sim.pos.at, bytes: estimateMemoryBytes(sim) }
    const used = { openCalls: calls.size, openBytes, clusterBytes: this.memory.bytes }
    return checkCallLimits(request, bytes, used, this.limits)
  }

  /** Runs a change to the simulation. If it throws, or an earlier one did, the cluster is stopped for good. */
  private guarded<T>(change: () => T): T | undefined {
    if (this.hasFailed) return undefined
    try {
      return change()
    } catch (error) {
      this.hasFailed = true
      this.stop()
      for (const { name, incarnation } of this.sim.members) this.setPort(name, 'closed', incarnation)
      for (const { onFailure } of this.listeners) queueMicrotask(() => onFailure?.(error))
      return undefined
    }
  }

  private attempt(input: Input): string | null {
    const problem = this.hasFailed ? RPC_ERRORS.stopped : inputErrorMessage(this.sim, input)
    if (problem !== null) return problem
    const recorded = { pos: this.sim.pos, input }
    const traced = this.sim.trace.length
    for (const { onInput } of this.listeners) onInput?.(recorded)
    this.guarded(() => this.sim.apply(input))
    this.forgetEndedCalls(traced)
    return null
  }

  /** Runs every step that is due by the clock. */
  private catchUp(): void {
    this.guarded(() => this.runDueSteps())
  }

  private runDueSteps(): void {
    const { sim } = this
    const elapsed = Math.floor((this.now() - this.origin) * 1000)
    const until = Math.max(Math.min(elapsed, sim.pos.at + MAX_CATCH_UP_MICROS), sim.pos.at, this.sealedAt + 1)
    if (elapsed > until) this.origin += (elapsed - until) / 1000
    while (!this.hasFailed) {
      const [stepAt, lineAt] = [sim.nextAt() ?? Infinity, this.lines.nextDue() ?? Infinity]
      if (Math.min(stepAt, lineAt) > until) break
      if (stepAt <= lineAt) this.step()
      else sim.advanceTo(lineAt)
      this.settle()
    }
    if (this.hasFailed) return
    sim.advanceTo(until)
    this.evictTrace()
  }

  private evictTrace(): void {
    const { trace } = this.sim
    const isHeavy = this.tracedBytes > RETAINED_REQUEST_BYTES
    if (!isHeavy && trace.length - trace.firstRetainedId < 2 * RETAINED_EVENTS) return
    trace.dropBefore(trace.length - (isHeavy ? 0 : RETAINED_EVENTS))
    this.tracedBytes = 0
  }

  private step(): void {
    const { sim } = this
    const arriving = sim.nextArrival()
    const open = arriving?.reply ? this.calls.get(arriving.request) : undefined
    const traced = sim.trace.length
    sim.step()
    const reply = arriving?.reply
    if (open !== undefined && reply && !sim.flights.has(arriving.id))
      queueMicrotask(() => open.respond(reply))
    this.forgetEndedCalls(traced)
  }

  private forgetEndedCalls(firstEvent: number): void {
    const { trace } = this.sim
    for (let id = firstEvent; id < trace.length; id++) {
      const event = trace.at(id)
      if (event.kind !== 'client-done') continue
      this.openBytes -= this.calls.get(event.request)?.bytes ?? 0
      this.calls.delete(event.request)
    }
  }

  /** Resumes lab-script lines and updates the ports after a change. */
  private settle(): void {
    if (this.hasFailed) return
    this.lines.settle()
    for (const [id, resolve] of this.runningLines) {
      if (this.lines.line(id).stdout.length > MAX_LINE_OUTPUT_LENGTH) this.lines.interrupt(id)
      if (this.lines.isOpen(id)) continue
      this.runningLines.delete(id)
      resolve(this.lines.takeOutput(id))
    }
    this.updatePorts()
  }

  private updatePorts(): void {
    if (this.hasFailed) return
    for (const { name, status, incarnation, isDraining, server } of this.sim.members) {
      const port = this.ports.get(name) ?? { state: 'closed', incarnation }
      if (port.state !== 'closed' && (status === 'down' || incarnation !== port.incarnation)) {
        // Its clients first get the responses that the process had already sent.
        const hasCalls = [...this.calls.values()].some(({ member }) => member === name)
        this.setPort(name, hasCalls ? 'frozen' : 'closed', port.incarnation)
      } else if (status !== 'down') {
        const isServing = status === 'running' && server?.api.earlyRequests === null
        this.setPort(name, isServing ? (isDraining ? 'draining' : 'open') : 'frozen', incarnation)
      }
    }
  }

  private setPort(member: Name, state: PortState, incarnation: number): void {
    if (this.portState(member) === state) return
    this.ports.set(member, { state, incarnation })
    for (const { onPortState } of this.listeners) queueMicrotask(() => onPortState?.(member, state))
  }

  private armTimer(): void {
    clearTimeout(this.timer)
    if (this.isStopped) return
    const due = Math.min(this.sim.nextAt() ?? Infinity, this.lines.nextDue() ?? Infinity)
    const delay = Math.min(MAX_TIMER_MILLIS, Math.ceil(this.origin + due / 1000 - this.now()))
    this.timer = setTimeout(
      () => {
        this.catchUp()
        this.armTimer()
      },
      Math.max(1, delay),
    )
  }
}
