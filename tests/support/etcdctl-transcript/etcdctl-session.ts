import { withEtcdctlEnvFlags } from './environment.ts'
import { normalizeHostPort } from '../../../src/etcd/etcdctl/peer-urls.ts'
import { EtcdctlJobRunner } from '../../../src/sim/script/etcdctl-jobs.ts'
import { hasStableLeader } from '../../../src/sim/script/lab-inputs.ts'
import { inputErrorMessage } from '../../../src/sim/script/lab-runner.ts'
import { Simulation } from '../../../src/sim/cluster/simulation.ts'
import { ok, type Result } from '../../../src/base/result.ts'
import { tokenizeLabLine, labWordToLiteral } from '../../../src/story/script/lab-words.ts'
import type { Input } from '../../../src/model/input/input.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import { clusterConfigForEtcdctlCase } from './case-cluster.ts'
import type { EtcdctlTestCase } from './etcdctl-case.ts'

export interface EtcdctlCaseOutput {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number | 'interrupted'
}

const SECOND: SimMicros = 1_000_000
/** Time to start a process on the machine that recorded the sessions. */
const BETWEEN_COMMANDS: SimMicros = 20_000
/**
 * On that machine, putting a large value took longer than the backend's batch interval, so each had its own commit.
 * That determines how many fit in a quota.
 */
const BETWEEN_LARGE: SimMicros = 120_000
const LARGE_BYTES = 1 << 20
const DURING_STARTS: SimMicros = SECOND / 2
const DURING_PAUSE: SimMicros = 150_000
/** How long a streaming command was observed before it was interrupted. */
const STREAM_MICROS: SimMicros = 10 * SECOND
/** Upper bound on the duration of any command in a session. */
const MAX_COMMAND_MICROS: SimMicros = 60 * SECOND
const LEADER_WITHIN: SimMicros = 10 * SECOND
const STOPS_WITHIN: SimMicros = 10 * SECOND
const ETCDCTL_DEFAULT = ['127.0.0.1:2379']
const ENDPOINTS_FLAG = '--endpoints='
const SEED = 1

/** A simulated cluster that runs the cases of a captured session in order. */
export class EtcdctlTranscriptRunner {
  private readonly sim: Simulation
  private readonly jobs: EtcdctlJobRunner
  private jobId = 0

  private constructor(sim: Simulation) {
    this.sim = sim
    this.jobs = new EtcdctlJobRunner(sim, (input) => {
      const error = inputErrorMessage(sim, input)
      if (error === null) sim.apply(input)
      return error
    })
  }

  /** Starts the cluster that a case describes, with its members, ports and token. */
  static start(first: EtcdctlTestCase): Result<EtcdctlTranscriptRunner> {
    const config = clusterConfigForEtcdctlCase(first)
    if (!config.ok) return config
    const session = new EtcdctlTranscriptRunner(Simulation.create(SEED, config.value))
    session.advanceTo(0)
    return ok(session)
  }

  /**
   * Applies what happened to the cluster since the previous case. Returns an error message if a step is not understood,
   * or else null.
   */
  before(one: EtcdctlTestCase): string | null {
    for (const step of one.before) {
      const error = this.applyStep(step)
      if (error !== null) return error
    }
    return one.leader === null ? null : this.makeLeader(one.leader)
  }

  run(one: EtcdctlTestCase, argv: readonly string[]): EtcdctlCaseOutput {
    this.advance(BETWEEN_COMMANDS)
    const jobId = ++this.jobId
    const startedAt = this.sim.pos.at
    const interrupted = one.exit === 'interrupted'
    const interactive = argv.includes('watch') && (argv.includes('-i') || argv.includes('--interactive'))
    this.jobs.start(jobId, argv, {
      client: 'c1',
      stdin: one.stdin,
      stdinStaysOpen: interactive,
      endpoints: ETCDCTL_DEFAULT,
      program: withEtcdctlEnvFlags(
        new Map(Object.entries(one.env)),
        () => this.sim.config.epochMs * 1000 + this.sim.pos.at,
      ),
    })
    const endpointsFlag = argv.find((word) => word.startsWith(ENDPOINTS_FLAG))
    this.during(
      one.during,
      startedAt,
      endpointsFlag?.slice(ENDPOINTS_FLAG.length).split(',') ?? ETCDCTL_DEFAULT,
    )
    const hasEnded = (): boolean => this.jobs.job(jobId)?.exit !== null
    if (interrupted || interactive) this.runWhile(() => !hasEnded(), startedAt + STREAM_MICROS)
    if (interactive && !interrupted) this.jobs.endInput(jobId)
    if (!interrupted) this.runWhile(() => !hasEnded(), startedAt + MAX_COMMAND_MICROS)
    if (!hasEnded()) this.jobs.interrupt(jobId)
    const job = this.jobs.take(jobId)
    const exit = interrupted ? 'interrupted' : (job?.exit ?? 0)
    return { stdout: job?.stdout ?? '', stderr: job?.stderr ?? '', exit }
  }

  /** Runs another client's commands against the same endpoints while the case's command is running. */
  private during(commands: readonly string[], startedAt: SimMicros, endpoints: readonly string[]): void {
    for (const [i, command] of commands.entries()) {
      this.advanceTo(startedAt + DURING_STARTS + i * DURING_PAUSE)
      this.command(command, endpoints)
    }
  }

  private command(text: string, endpoints: readonly string[]): void {
    const tokens = tokenizeLabLine(text)
    const argv = tokens.ok
      ? tokens.value.map((token) => (token.kind === 'word' ? labWordToLiteral(token.word) : null))
      : []
    const jobId = ++this.jobId
    const words = argv.filter((word) => word !== null)
    this.jobs.start(jobId, ['etcdctl', ...words], {
      client: 'c2',
      stdin: null,
      stdinStaysOpen: false,
      endpoints,
    })
    this.runWhile(() => this.jobs.job(jobId)?.exit === null, this.sim.pos.at + MAX_COMMAND_MICROS)
    this.jobs.take(jobId)
  }

  private applyStep(step: string): string | null {
    const [verb = '', name = ''] = step.split(/\s+/)
    const seconds = /^sleep ([\d.]+)$/.exec(step)?.[1]
    if (seconds !== undefined) {
      this.advance(Number(seconds) * SECOND)
      return null
    }
    if (verb === 'restart')
      return (
        this.applyStep(step.replace('restart', 'stop')) ?? this.applyStep(step.replace('restart', 'start'))
      )
    if (verb === 'start' || verb === 'stop' || verb === 'kill') return this.startOrStop(verb, name, step)
    const puts = /^(\d+) puts of (\w*?)N \(N=\d+\.\.\d+\) with (\d+) bytes of (.) each/.exec(step)
    if (puts !== null) {
      const [, count = '0', key = '', bytes = '0', letter = 'x'] = puts
      for (let i = 0; i < Number(count); i++) {
        // etcdctl's client library uses the endpoints round-robin.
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
    // A description of the cluster itself, which `start` has already handled.
    return /^a separate/.test(step) ? null : `"${step}" is not understood`
  }

  /** Returns the client endpoints of all running members. */
  private endpoints(): string[] {
    const running = this.sim.members.filter(({ status }) => status === 'running')
    return running.flatMap(({ identity }) => identity.clientURLs.map(normalizeHostPort))
  }

  private startOrStop(verb: 'start' | 'stop' | 'kill', name: string, step: string): string | null {
    const member = this.sim.members.find((one) => one.name === name)
    if (member === undefined) return `there is no member ${name}`
    if (verb !== 'start') {
      if (member.status === 'down') return null
      const error = this.applyInput({ kind: verb === 'stop' ? 'stop' : 'crash', member: name })
      this.runWhile(() => member.status !== 'down', this.sim.pos.at + STOPS_WITHIN)
      return error
    }
    if (member.unstarted) this.sim.apply({ kind: 'start', member: name })
    else if (member.status === 'down') {
      const quota = /--quota-backend-bytes=(\d+)/.exec(step)?.[1]
      const quotaBytes = quota === undefined ? {} : { quotaBytes: Number(quota) }
      this.sim.apply({ kind: 'restart', member: name, ...quotaBytes })
    }
    return null
  }

  private applyInput(input: Input): string | null {
    const error = inputErrorMessage(this.sim, input)
    if (error === null) this.sim.apply(input)
    return error
  }

  private makeLeader(name: string): string | null {
    const isLeader = (): boolean => this.sim.leader()?.name === name && hasStableLeader(this.sim)
    if (!isLeader()) {
      this.runWhile(() => this.sim.leader() === null, this.sim.pos.at + LEADER_WITHIN)
      if (this.sim.leader()?.name !== name) {
        const error = inputErrorMessage(this.sim, { kind: 'transfer', member: name })
        if (error !== null) return error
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

  private runWhile(shouldContinue: () => boolean, until: SimMicros): void {
    while (shouldContinue()) {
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
