import { inEnvironment } from '../../../src/etcd/etcdctl/environment.ts'
import { hostPort } from '../../../src/etcd/etcdctl/host-port.ts'
import { EtcdctlJobs } from '../../../src/sim/script/etcdctl-jobs.ts'
import { leaderIsFollowed } from '../../../src/sim/script/wait-goals.ts'
import { refusesInWords } from '../../../src/sim/script/refuses-in-words.ts'
import { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { ok, type Result } from '../../../src/base/result.ts'
import { splitWords, plainText } from '../../../src/model/script/lab-words.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import { clusterOf } from './case-cluster.ts'
import type { EtcdctlCase } from './etcdctl-case.ts'

export interface SessionOutput {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number | 'interrupted'
}

const SECOND: SimMicros = 1_000_000
/** What starting a process takes on the machine that recorded the sessions. */
const BETWEEN_COMMANDS: SimMicros = 20_000
/** A large value took longer there than the backend's beat, so each had a commit of its own. That decides how many a quota holds. */
const BETWEEN_LARGE: SimMicros = 120_000
const LARGE_BYTES = 1 << 20
const DURING_STARTS: SimMicros = SECOND / 2
const DURING_PAUSE: SimMicros = 150_000
/** How long a command that does not end by itself was watched. */
const WATCHED: SimMicros = 10 * SECOND
/** No command of a session takes longer. */
const LONGEST: SimMicros = 60 * SECOND
const LEADER_WITHIN: SimMicros = 10 * SECOND
const STOPS_WITHIN: SimMicros = 10 * SECOND
const ETCDCTL_DEFAULT = ['127.0.0.1:2379']
const ENDPOINTS_FLAG = '--endpoints='
const SEED = 1

/** A simulated cluster on which the cases of a captured session are run in order. */
export class EtcdctlSession {
  private readonly jobs: EtcdctlJobs
  private place = 0

  private constructor(private readonly sim: Simulation) {
    this.jobs = new EtcdctlJobs(sim, (input) => {
      const refusal = refusesInWords(sim, input)
      if (refusal === null) sim.apply(input)
      return refusal
    })
  }

  /** The cluster that a case names: its members, their ports and the token. */
  static start(first: EtcdctlCase): Result<EtcdctlSession> {
    const config = clusterOf(first)
    if (!config.ok) return config
    const session = new EtcdctlSession(Simulation.create(SEED, config.value))
    session.advanceTo(0)
    return ok(session)
  }

  /** What happened to the cluster since the case before; refuses what it does not understand. */
  before(one: EtcdctlCase): string | null {
    for (const step of one.before) {
      const refusal = this.happen(step)
      if (refusal !== null) return refusal
    }
    return one.leader === null ? null : this.makeLeader(one.leader)
  }

  run(one: EtcdctlCase, argv: readonly string[]): SessionOutput {
    this.advance(BETWEEN_COMMANDS)
    const place = ++this.place
    const startedAt = this.sim.pos.at
    const interrupted = one.exit === 'interrupted'
    const interactive = argv.includes('watch') && (argv.includes('-i') || argv.includes('--interactive'))
    this.jobs.start(place, argv, {
      client: 'c1',
      stdin: one.stdin,
      stdinStaysOpen: interactive,
      endpoints: ETCDCTL_DEFAULT,
      program: inEnvironment(
        new Map(Object.entries(one.env)),
        () => this.sim.config.epochMs * 1000 + this.sim.pos.at,
      ),
    })
    const asked = argv.find((word) => word.startsWith(ENDPOINTS_FLAG))
    this.during(one.during, startedAt, asked?.slice(ENDPOINTS_FLAG.length).split(',') ?? ETCDCTL_DEFAULT)
    const hasEnded = (): boolean => this.jobs.job(place)?.exit !== null
    if (interrupted || interactive) this.runWhile(() => !hasEnded(), startedAt + WATCHED)
    if (interactive && !interrupted) this.jobs.endInput(place)
    if (!interrupted) this.runWhile(() => !hasEnded(), startedAt + LONGEST)
    if (!hasEnded()) this.jobs.interrupt(place)
    const job = this.jobs.take(place)
    const exit = interrupted ? 'interrupted' : (job?.exit ?? 0)
    return { stdout: job?.stdout ?? '', stderr: job?.stderr ?? '', exit }
  }

  /** Another client's commands meanwhile, to the same endpoints. */
  private during(commands: readonly string[], startedAt: SimMicros, endpoints: readonly string[]): void {
    for (const [i, command] of commands.entries()) {
      this.advanceTo(startedAt + DURING_STARTS + i * DURING_PAUSE)
      this.command(command, endpoints)
    }
  }

  private command(text: string, endpoints: readonly string[]): void {
    const tokens = splitWords(text)
    const argv = tokens.ok
      ? tokens.value.map((token) => (token.kind === 'word' ? plainText(token.word) : null))
      : []
    const place = ++this.place
    const words = argv.filter((word) => word !== null)
    this.jobs.start(place, ['etcdctl', ...words], {
      client: 'c2',
      stdin: null,
      stdinStaysOpen: false,
      endpoints,
    })
    this.runWhile(() => this.jobs.job(place)?.exit === null, this.sim.pos.at + LONGEST)
    this.jobs.take(place)
  }

  private happen(step: string): string | null {
    const [verb = '', name = ''] = step.split(/\s+/)
    const seconds = /^sleep ([\d.]+)$/.exec(step)?.[1]
    if (seconds !== undefined) {
      this.advance(Number(seconds) * SECOND)
      return null
    }
    if (verb === 'restart')
      return this.happen(step.replace('restart', 'stop')) ?? this.happen(step.replace('restart', 'start'))
    if (verb === 'start' || verb === 'stop' || verb === 'kill') return this.startOrStop(verb, name, step)
    const puts = /^(\d+) puts of (\w*?)N \(N=\d+\.\.\d+\) with (\d+) bytes of (.) each/.exec(step)
    if (puts !== null) {
      const [, count = '0', key = '', bytes = '0', letter = 'x'] = puts
      for (let i = 0; i < Number(count); i++) {
        // etcdctl's library asks one member after the other.
        const endpoints = this.endpoints()
        const [turn] = endpoints.splice(i % endpoints.length, 1)
        this.command(`put ${key}${i} ${letter.repeat(Number(bytes))}`, [
          ...(turn === undefined ? [] : [turn]),
          ...endpoints,
        ])
        this.advance(Number(bytes) < LARGE_BYTES ? BETWEEN_COMMANDS : BETWEEN_LARGE)
      }
      return null
    }
    if (/^(?:etcdctl|put|del) /.test(step)) {
      for (const line of step.split('; ')) {
        this.advance(BETWEEN_COMMANDS)
        this.command(line.replace(/^etcdctl /, ''), this.endpoints())
      }
      return null
    }
    // A sentence about the cluster itself, which `start` has read.
    return /^a separate/.test(step) ? null : `"${step}" is not understood`
  }

  /** Of all that run. */
  private endpoints(): string[] {
    const running = this.sim.members.filter(({ status }) => status === 'running')
    return running.flatMap(({ identity }) => identity.clientURLs.map(hostPort))
  }

  private startOrStop(verb: 'start' | 'stop' | 'kill', name: string, step: string): string | null {
    const member = this.sim.members.find((one) => one.name === name)
    if (member === undefined) return `there is no member ${name}`
    if (verb !== 'start') {
      if (member.status === 'down') return null
      const refusal = this.make({ kind: verb === 'stop' ? 'stop' : 'crash', member: name })
      this.runWhile(() => member.status !== 'down', this.sim.pos.at + STOPS_WITHIN)
      return refusal
    }
    if (member.unstarted) this.sim.apply({ kind: 'start', member: name })
    else if (member.status === 'down') {
      const quota = /--quota-backend-bytes=(\d+)/.exec(step)?.[1]
      const quotaBytes = quota === undefined ? {} : { quotaBytes: Number(quota) }
      this.sim.apply({ kind: 'restart', member: name, ...quotaBytes })
    }
    return null
  }

  private make(input: Input): string | null {
    const refusal = refusesInWords(this.sim, input)
    if (refusal === null) this.sim.apply(input)
    return refusal
  }

  private makeLeader(name: string): string | null {
    const isLeader = (): boolean => this.sim.leader()?.name === name && leaderIsFollowed(this.sim)
    if (!isLeader()) {
      this.runWhile(() => this.sim.leader() === null, this.sim.pos.at + LEADER_WITHIN)
      if (this.sim.leader()?.name !== name) {
        const refusal = refusesInWords(this.sim, { kind: 'transfer', member: name })
        if (refusal !== null) return refusal
        this.sim.apply({ kind: 'transfer', member: name })
      }
      this.runWhile(() => !isLeader(), this.sim.pos.at + LEADER_WITHIN)
    }
    return isLeader() ? null : `${name} does not become leader`
  }

  private advance(micros: SimMicros): void {
    this.advanceTo(this.sim.pos.at + micros)
  }

  private advanceTo(at: SimMicros): void {
    this.runWhile(() => true, Math.round(at))
  }

  private runWhile(goesOn: () => boolean, until: SimMicros): void {
    while (goesOn()) {
      const next = this.sim.nextAt()
      if (next === null || next > until) {
        this.sim.advanceTo(until)
        this.jobs.settle()
        return
      }
      this.sim.step()
      this.jobs.settle()
    }
  }
}
