import { assert, defined } from '../../base/assert.ts'
import {
  type ClientRequest,
  isMemberChange,
  type MembershipRequest,
} from '../../model/input/client-request.ts'
import type { Input } from '../../model/input/input.ts'
import { MAX_RUN_MICROS, type Pos, posAtEndOfInstant, type SimMicros } from '../../model/position.ts'
import type { ActionTask, InputTask, LineTask } from '../../model/protocol/messages.ts'
import { MAX_PLAYGROUND_MEMBERS } from '../../model/recording/default-members.ts'
import type { RecordedInput } from '../../model/recording/recording.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { contactFor } from '../plan/contact.ts'

/** The longest time between two checks of the waiting tasks. A cluster that is down has no steps to prompt one. */
const POLL_MICROS: SimMicros = 1_000_000
/** After this many tasks, requests that only wait for their time are not simulated, which keeps quick presses quick. */
const MAX_SIMULATED_TASKS = 20

/** A private copy of the run, on which a backlog runs its tasks. */
export interface TaskRunner {
  readonly sim: Simulation
  /** Applies and records a valid input. */
  act(input: Input): void
  /** Plays to the end of an instant, stopping early if `keepGoing` returns false. */
  runTo(to: Pos, keepGoing: () => boolean): void
  /** Required if a task is a line. */
  readonly terminal?: {
    type(task: LineTask): void
    isIdle(): boolean
    /** Returns whether the console, or else a script, has a command in the foreground. */
    hasForeground(isConsole: boolean): boolean
  }
}

/** Returns the time at which a membership request has its best chance, which may be after an election. */
export type ChooseSendTime = (sim: Simulation, request: MembershipRequest) => SimMicros

/**
 * Runs the unfinished tasks of the user's actions, each at its time and in its turn (docs/decisions/runs.md). An instance
 * simulates one future, and is then only read.
 */
export class Backlog {
  private readonly chooseSendTime: ChooseSendTime
  /** The position at which each task ran or was given up. */
  readonly positions = new Map<ActionTask, Pos>()
  /** The inputs of the last tasks, which the runner has not seen. They follow all of its own. */
  readonly unsimulated: RecordedInput[] = []
  /** The position after the last task, or null if none has run. */
  end: Pos | null = null
  /** A copy of the simulation at the first position at which no membership change is unfinished. Set by `run`. */
  afterMemberChanges: Simulation | null = null
  /** The tasks that have not run, in the order given, with their earliest times. */
  private readonly queue = new Map<ActionTask, SimMicros>()
  private readonly postponed = new Set<ActionTask>()

  /** `earlier` are the tasks of earlier actions. They leave the instant `now` to the new action and its caption. */
  constructor(earlier: readonly ActionTask[], now: SimMicros, chooseSendTime: ChooseSendTime) {
    this.chooseSendTime = chooseSendTime
    for (const task of earlier) this.queue.set(task, Math.max(task.notBefore, now + 1))
  }

  get hasLines(): boolean {
    return [...this.queue.keys()].some((task) => 'line' in task)
  }

  add(tasks: readonly ActionTask[]): void {
    for (const task of tasks) this.queue.set(task, task.notBefore)
  }

  /** Runs the tasks that need not wait. */
  runReady(runner: TaskRunner): void {
    for (let task; (task = findReady(this.queue, runner)) !== undefined;) {
      const { sim } = runner
      const isWanted = 'line' in task || isApplicable(task, sim)
      if (isWanted && this.postpone(task, sim)) continue
      this.queue.delete(task)
      this.positions.set(task, sim.pos)
      if ('line' in task) defined(runner.terminal, 'lines have a terminal').type(task)
      else if (isWanted) runner.act(withContact(task.input, sim))
      this.end = sim.pos
    }
  }

  /** Plays until all tasks have run and the last membership change has its reply, or until `keepGoing` returns false. */
  run(runner: TaskRunner, keepGoing: () => boolean = () => true, until: SimMicros = MAX_RUN_MICROS): void {
    const { sim } = runner
    while (keepGoing() && sim.pos.at < until) {
      this.runReady(runner)
      const dependent = [...this.queue].filter(([task]) => isDependent(task))
      const hasChanges = dependent.some(([task]) => isMembershipTask(task))
      const haveChangesEnded = (): boolean =>
        this.afterMemberChanges === null && !hasChanges && !isChangingMembers(sim)
      if (haveChangesEnded()) this.afterMemberChanges = sim.clone()
      if (this.afterMemberChanges !== null && dependent.length === 0) {
        if (this.queue.size === 0) return
        if (this.positions.size >= MAX_SIMULATED_TASKS && runner.terminal?.isIdle() !== false)
          return this.scheduleRest(sim)
      }
      let next = Math.min(until, sim.pos.at + POLL_MICROS)
      for (const at of this.queue.values()) if (at > sim.pos.at) next = Math.min(next, at)
      runner.runTo(
        posAtEndOfInstant(next),
        () => keepGoing() && !haveChangesEnded() && findReady(dependent, runner) === undefined,
      )
    }
  }

  /** Puts each remaining request at the start of its instant, with the contact that it would choose in `sim`. */
  private scheduleRest(sim: Simulation): void {
    for (const [task, at] of [...this.queue].toSorted(([, a], [, b]) => a - b)) {
      assert('input' in task, 'lines are always simulated')
      const pos = this.end?.at === at ? this.end : { at, seq: 0 }
      this.positions.set(task, pos)
      this.unsimulated.push({ pos, input: withContact(task.input, sim) })
      this.end = { at, seq: pos.seq + 1 }
    }
    this.queue.clear()
  }

  /** Moves a membership request to a better time, at most once. Returns whether it did. */
  private postpone(task: ActionTask, sim: Simulation): boolean {
    const request = requestOf(task)
    if (request === null || !isMemberChange(request) || this.postponed.has(task)) return false
    this.postponed.add(task)
    const at = this.chooseSendTime(sim, request)
    this.queue.set(task, at)
    return at > sim.pos.at
  }
}

/** Runs a backlog without lines on `sim`, which it consumes. `pos` is the position after the tasks that did not wait. */
export function runWithoutTerminal(
  backlog: Backlog,
  sim: Simulation,
): { readonly inputs: readonly RecordedInput[]; readonly pos: Pos } {
  const inputs: RecordedInput[] = []
  const runner: TaskRunner = {
    sim,
    act: (input) => {
      inputs.push({ pos: sim.pos, input })
      sim.apply(input)
    },
    runTo: ({ at }, keepGoing) => {
      while (keepGoing()) {
        if ((sim.nextAt() ?? Infinity) > at) return sim.advanceTo(at)
        sim.step()
      }
    },
  }
  backlog.runReady(runner)
  const { pos } = sim
  backlog.run(runner)
  return { inputs: [...inputs, ...backlog.unsimulated], pos }
}

/** Converts the inputs of one action to tasks. Only client requests, and a crash that is to follow them, keep their time. */
export function toTasks(inputs: readonly RecordedInput[]): readonly InputTask[] {
  let replaces: InputTask['replaces']
  return inputs.map(({ pos, input }) => {
    if (input.kind !== 'client') return { input, pos, notBefore: input.kind === 'crash' ? pos.at : 0 }
    if (input.request.verb === 'member-remove') replaces = input.request.id
    const task = { input, pos, notBefore: pos.at }
    return input.request.verb === 'member-add' && replaces !== undefined ? { ...task, replaces } : task
  })
}

export function requestOf(task: ActionTask): ClientRequest | null {
  return 'input' in task && task.input.kind === 'client' ? task.input.request : null
}

/** Returns the requests that await a reply. That of a stalled client counts only until its deadline. */
export function listOpenRequests({ clients, pos }: Simulation): readonly ClientRequest[] {
  const open: ClientRequest[] = []
  for (const { requests } of clients)
    for (const { state, deadline, what } of requests)
      if (state === 'waiting' && pos.at <= deadline) open.push(what)
  return open
}

export function isChangingMembers(sim: Simulation): boolean {
  return listOpenRequests(sim).some(changesMembership)
}

/** Returns whether an input waits for the membership change before it. Raft accepts only one at a time. */
export function isMembershipInput(input: Input): boolean {
  return input.kind === 'start' || (input.kind === 'client' && changesMembership(input.request))
}

export function isMembershipTask(task: ActionTask): boolean {
  return 'line' in task ? task.isMembership : isMembershipInput(task.input)
}

function changesMembership({ verb }: ClientRequest): boolean {
  return verb.startsWith('member-') && verb !== 'member-list'
}

function leaseOf(task: ActionTask): string | undefined {
  const request = requestOf(task)
  return request?.verb === 'put' ? request.lease : undefined
}

/** Returns whether a task may have to wait for more than its time. */
function isDependent(task: ActionTask): boolean {
  return 'line' in task || isMembershipTask(task) || leaseOf(task) !== undefined
}

/** Returns the first task whose time and turn have come. */
function findReady(
  queue: Iterable<readonly [ActionTask, SimMicros]>,
  { sim, terminal }: TaskRunner,
): ActionTask | undefined {
  const ahead = new Set<LineTask['queue'] | 'membership'>()
  const mustWait = (task: ActionTask): boolean => {
    if ('line' in task && task.queue !== null) {
      if (ahead.has(task.queue)) return true
      // A busy console queues its lines itself, or reads them as stdin.
      if (terminal?.hasForeground(task.queue === 'console') === true) return task.queue === 'script'
    }
    if (isMembershipTask(task)) return ahead.has('membership') || isChangingMembers(sim)
    const lease = leaseOf(task)
    return (
      lease !== undefined &&
      listOpenRequests(sim).some((open) => open.verb === 'lease-grant' && open.id === lease)
    )
  }
  for (const [task, at] of queue) {
    if (at <= sim.pos.at && !mustWait(task)) return task
    if ('line' in task) ahead.add(task.queue)
    if (isMembershipTask(task)) ahead.add('membership')
  }
  return undefined
}

/** Returns false if the membership change that a task depends on has failed, which its client has reported. */
function isApplicable(task: InputTask, sim: Simulation): boolean {
  if (sim.validate(withContact(task.input, sim)) !== null) return false
  if (requestOf(task)?.verb !== 'member-add') return true
  const members = sim.members.filter(({ membershipStatus }) => membershipStatus !== 'removed')
  return members.length < MAX_PLAYGROUND_MEMBERS && members.every(({ id }) => id !== task.replaces)
}

/** Chooses a request's contact again. If no member runs, it keeps the old one and fails there. */
function withContact(input: Input, sim: Simulation): Input {
  if (input.kind !== 'client') return input
  const contact = contactFor({ sim }, changesMembership(input.request) ? null : (input.to[0] ?? null))
  return contact === undefined ? input : { ...input, to: [contact] }
}
