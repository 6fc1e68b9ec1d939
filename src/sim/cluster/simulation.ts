import { assert, defined } from '../../base/assert.ts'
import { hexOf, type Id64 } from '../../base/id64.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import type { Input, Name } from '../../model/input/input.ts'
import { START, type Pos, type SimMicros } from '../../model/position.ts'
import type { ActionRefusal } from '../../model/recording/refusal.ts'
import type { ServerTimer } from '../../etcd/server/server-host.ts'
import type { SimClient } from './client.ts'
import { Cluster } from './cluster.ts'
import { filesBelow, madeDirs, readFile } from './data-files.ts'
import { applyInput, refusesInput } from './faults/index.ts'
import type { SimFlight } from './flight.ts'
import { leaderAmong } from './leader.ts'
import type { SimLinks } from './links.ts'
import type { SimMember } from './member.ts'
import { HEALTH_MICROS } from '../../etcd/server/membership/reconfig-check.ts'
import { connectedSince } from './members.ts'
import { runTask } from './run-task.ts'
import type { TraceLog } from './trace-log.ts'

/**
 * A cluster on a virtual clock. Moves only by `step`, `apply` and `advanceTo`; the same seed, configuration and Inputs at the
 * same positions give the same run, bit for bit. What it hands out is to be read, never changed.
 */
export class Simulation {
  /** `cluster`: of this folder only; the outside reads the members below. */
  private constructor(readonly cluster: Cluster) {}

  static create(seed: number, config: ClusterConfig): Simulation {
    return new Simulation(Cluster.create(seed, config))
  }

  /** Shares all that never changes; both go on independently. */
  clone(): Simulation {
    return new Simulation(this.cluster.clone())
  }

  get seed(): number {
    return this.cluster.seed
  }

  get config(): ClusterConfig {
    return this.cluster.config
  }

  /** The last step done. */
  get pos(): Pos {
    const { at, seq } = this.cluster
    return at === 0 && seq === 0 ? START : { at, seq }
  }

  /** When the next scheduled step is due; null when nothing is scheduled. */
  nextAt(): SimMicros | null {
    return this.cluster.queue.peek()?.at ?? null
  }

  /** Exactly one scheduled step. */
  step(): void {
    const task = defined(this.cluster.queue.pop(), 'a step is scheduled')
    this.cluster.beginStep(task.at, task.cause)
    runTask(this.cluster, task)
  }

  /** An Input is a step of the current instant. It must not be refused. */
  apply(input: Input): void {
    const refusal = this.refuses(input)
    assert(refusal === null, `an applied Input makes sense: ${refusal?.why ?? ''}`)
    this.cluster.beginStep(this.cluster.at, -1)
    applyInput(this.cluster, input)
  }

  /** A step of the current instant in which nothing happens: a recorded Input that makes no sense here. */
  skip(): void {
    this.cluster.beginStep(this.cluster.at, -1)
  }

  /** Steps done since the start. */
  get steps(): number {
    return this.cluster.steps
  }

  /** Moves the clock to the start of `at`, when nothing is scheduled before. Never back. */
  advanceTo(at: SimMicros): void {
    if (at <= this.cluster.at) return
    assert((this.nextAt() ?? at) >= at, 'the clock does not jump over a step')
    this.cluster.at = at
    this.cluster.seq = 0
  }

  /** Why an Input makes no sense now; null when it does. `run/recording/refusal-text.ts` has the sentence. */
  refuses(input: Input): ActionRefusal | null {
    return refusesInput(this.cluster, input)
  }

  /** 16 hex digits, over every trace event so far. */
  hash(): string {
    return this.cluster.hash.digest()
  }

  get trace(): TraceLog {
    return this.cluster.trace
  }

  /** Fewest voters that the cluster ever had. */
  get leastVoters(): number {
    return this.cluster.leastVoters
  }

  /** A process ran on a disk from which a fault had taken what was entrusted to it: nothing is promised any more. */
  get tampered(): boolean {
    return this.cluster.tampered
  }

  /** In the order of the configuration; members that were added later follow, removed ones stay. */
  get members(): readonly SimMember[] {
    return this.cluster.members
  }

  member(name: Name): SimMember {
    return this.cluster.member(name)
  }

  memberById(id: Id64): SimMember | undefined {
    return this.cluster.memberOf(id)
  }

  /** Who bears an id, or may bear it once it is added; the id itself for a stranger. */
  nameOf(id: Id64): Name {
    return this.cluster.named(id)?.name ?? hexOf(id)
  }

  get clients(): readonly SimClient[] {
    return [...this.cluster.clients.values()]
  }

  /** A file as a client's tools see it; null when there is none. */
  fileOf(client: Name, path: string): Uint8Array | null {
    return readFile(this.cluster, client, path)
  }

  /** Whether a file or a directory of that path is there. */
  hasPath(client: Name, path: string): boolean {
    return this.fileOf(client, path) !== null || filesBelow(this.cluster, client, path).size > 0
  }

  /** The lease that a client was granted last; null before the first. */
  get lastLease(): Id64 | null {
    return this.cluster.lastLease
  }

  get links(): SimLinks {
    return this.cluster.links
  }

  /** Messages under way, by the id of their `sent` event. */
  get flights(): ReadonlyMap<number, SimFlight> {
    return this.cluster.flights
  }

  /** When a timer of a member's server is due; null when it is not set. */
  timerOf(member: Name, timer: ServerTimer): SimMicros | null {
    const tasks = this.cluster.queue.sorted()
    const due = tasks.find(
      (task) => task.kind === 'server-timer' && task.member === member && task.timer === timer,
    )
    return due?.at ?? null
  }

  /** What a member's data dir can be replaced by: the copies of it that were kept, in order, and the dirs that clients' tools made. */
  copiesOf(member: Name): readonly string[] {
    const { copies } = this.cluster
    const own = [...copies].filter(([, copy]) => copy.member === member).map(([name]) => name)
    return [...own, ...[...madeDirs(this.cluster).keys()].filter((dir) => !copies.has(dir))]
  }

  /** The running member that leads in the highest term. */
  leader(): SimMember | null {
    return leaderAmong(this.members)
  }

  /** Since when two members reach each other both ways; null when they do not. */
  connectedSince(a: Name, b: Name): SimMicros | null {
    return connectedSince(this.cluster, this.member(a), this.member(b))
  }

  /** The moment after which that connection is old enough for a change of the members, by the clock of `a`; null when there is none. */
  countsAfter(a: Name, b: Name): SimMicros | null {
    const [since, { clock }] = [this.connectedSince(a, b), this.member(a)]
    return since === null ? null : clock.whenShows(clock.shows(since) + HEALTH_MICROS)
  }
}
