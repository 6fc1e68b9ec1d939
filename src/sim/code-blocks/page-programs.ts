import { hexOf } from '../../base/id64.ts'
import { inEnvironment } from '../../etcd/etcdctl/environment.ts'
import type { BlockNote } from '../../model/blocks.ts'
import { READER } from '../../model/input/client-name.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import { Endless, type Running, type Streams } from '../shell/shell.ts'
import { NotHere } from '../shell/syntax.ts'
import { curl } from '../gateway/curl.ts'
import type { SimMember } from '../cluster/member.ts'
import { CLIENT_PORTS, type PageCluster } from './page-cluster.ts'
import type { StandIns } from './stand-ins.ts'

/** The line of a block that a program runs for. */
export interface Caller {
  /** Its jobs that have not ended. */
  readonly places: Set<number>
  /** The reader has stopped its block. */
  readonly isStopped: () => boolean
  readonly note: (note: BlockNote) => void
  readonly typed: (text: string) => void
  /** A member was asked something. */
  readonly asked: () => void
}

/** Thrown through the shell: nothing more of the line is run. */
export class Stopped extends Error {}

const SECOND: SimMicros = 1_000_000
/** What starting a process takes: longer than the backend's beat, as on the machines that pages are written on. */
const STARTS_IN: SimMicros = 120_000
/** After so long a command that still waits for an answer counts as open. */
const PATIENCE: SimMicros = 30 * SECOND
const LONGEST_SLEEP = 600
/** A reader takes this long between two changes of members at least; etcd refuses one that comes sooner. */
const SETTLES_IN: SimMicros = 6 * SECOND
const MOST_MADE_BYTES = 48 << 20
const OTHER_CLIENTS = ['c2', 'c3', 'c4', 'c5', 'c6', 'c7', 'c8', 'c9']

/** The programs of a page's shell that have to do with the cluster, or with its time. */
export class PagePrograms {
  private places = 0
  /** By `dd`, so far. */
  madeBytes = 0

  constructor(
    private readonly cluster: PageCluster,
    private readonly standIns: StandIns,
  ) {}

  /** null: it is none of them. */
  start(
    argv: readonly string[],
    variables: ReadonlyMap<string, string>,
    streams: Streams,
    caller: Caller,
  ): Running | null {
    const [name, ...args] = argv
    if (name === 'etcdctl' || name === 'etcdutl' || name === 'curl')
      return this.job(argv, variables, streams, caller)
    if (name === 'etcd') {
      if (/^(grpc-proxy|gateway)$/.test(args[0] ?? '')) throw new NotHere(`etcd ${args[0]}`)
      const state = /--initial-cluster-state[= ](\w+)/.exec(args.join(' '))?.[1]
      const joins = (state ?? variables.get('ETCD_INITIAL_CLUSTER_STATE')) === 'existing'
      const added = this.cluster.sim.members.findLast((one) => one.unstarted && one.standing !== 'removed')
      return joins && added !== undefined ? this.join(added, caller) : this.etcd(args, caller)
    }
    if (name === 'goreman') return this.goreman(args, caller)
    if (name === 'sleep') return this.sleep(args)
    return name === 'dd' ? this.dd(args, streams) : null
  }

  private *job(
    written: readonly string[],
    variables: ReadonlyMap<string, string>,
    streams: Streams,
    caller: Caller,
  ): Running {
    const { cluster, standIns } = this
    const { jobs, sim } = cluster
    if (variables.get('ETCDCTL_API') === '2') throw new NotHere('ETCDCTL_API=2')
    const tell = (one: string, own: string): void => caller.note({ kind: 'stands-for', written: one, own })
    const argv = standIns.inLine(written, tell)
    const environment = new Map(variables)
    environment.set('ETCDCTL_ENDPOINTS', standIns.inEndpoints(variables.get('ETCDCTL_ENDPOINTS') ?? '', tell))
    const program =
      argv[0] === 'curl'
        ? curl(sim, (what) => caller.note({ kind: 'lacks', what, passed: false }))
        : inEnvironment(environment, () => sim.config.epochMs * 1000 + cluster.now)
    const line = argv.join(' ')
    if (/member[ /](add|remove|promote)/.test(line)) yield* this.wait(SETTLES_IN, () => cluster.isSettled)
    yield* this.wait(STARTS_IN)
    if (caller.isStopped()) throw new Stopped()
    const place = ++this.places
    const since = cluster.now
    const { stdin } = streams
    const usual = `127.0.0.1:${CLIENT_PORTS[0]}`
    const namesNone =
      argv[0] === 'etcdctl' && !line.includes('--endpoints') && !variables.get('ETCDCTL_ENDPOINTS')
    const endpoints = [namesNone ? standIns.inEndpoints(usual, tell) : usual]
    caller.places.add(place)
    jobs.start(place, argv, {
      client: this.clientOf(line),
      stdin,
      stdinStaysOpen: stdin === null,
      endpoints,
      program,
    })
    // The calm after it counts from now.
    yield 'busy'
    let shown = 0
    for (let job = jobs.take(place); job !== undefined; job = jobs.take(place)) {
      for (const { to, text } of job.pieces.slice(shown)) (to === 'in' ? caller.typed : streams[to])(text)
      shown = job.pieces.length
      if (job.requests.length > 0) caller.asked()
      if (job.exit !== null) {
        caller.places.delete(place)
        if (caller.isStopped()) throw new Stopped()
        return job.exit
      }
      if (job.reads) yield job.streaming ? 'listens' : job.unseen ? 'secret' : 'reads'
      else
        yield job.streaming || (job.pieces.at(-1)?.pos.at ?? since) + PATIENCE < cluster.now ? 'open' : 'busy'
    }
    return 0
  }

  /** What stays open is a client of its own; all else is the reader, whose files are his. */
  private clientOf(line: string): Name {
    if (!/[ /](watch|lock|elect|keep-alive)\b/.test(line)) return READER
    return OTHER_CLIENTS.find((name) => this.cluster.jobs.placesOf(name).length === 0) ?? READER
  }

  /** The members run already. Only a quota is taken from the line, for all of them. */
  private *etcd(args: readonly string[], caller: Caller): Running {
    const bytes = Number(/--quota-backend-bytes[= ](\d{1,12})\b/.exec(args.join(' '))?.[1] ?? 0)
    caller.note(bytes === 0 ? { kind: 'running' } : { kind: 'quota', bytes })
    for (const member of bytes === 0
      ? []
      : this.cluster.sim.members.filter(({ status }) => status === 'running')) {
      yield* this.stop(member)
      this.cluster.attempt({ kind: 'restart', member: member.name, quotaBytes: bytes })
      yield* this.wait(SETTLES_IN, () => this.cluster.isSettled)
    }
    return 0
  }

  /** `goreman run stop etcd2`: the Procfile's `etcd2` is infra2. A member's name or id will do, too. */
  private *goreman(args: readonly string[], caller: Caller): Running {
    const [run, verb = '', process = ''] = this.standIns.inLine(args, () => undefined)
    if (run !== 'run') return yield* this.etcd([], caller)
    const name = process.replace(/^etcd(?=\d$)/, 'infra')
    const member = this.cluster.sim.members.findLast((one) => one.name === name || hexOf(one.id) === name)
    if (member === undefined || !/^(stop|start|restart)$/.test(verb))
      throw new NotHere(`goreman ${args.join(' ')}`)
    if (verb !== 'start') yield* this.stop(member)
    caller.asked()
    return yield* verb === 'stop' ? this.wait(SETTLES_IN / 2) : this.begin(member)
  }

  /** DIFF(etcd): its flags are not looked at: they name the addresses of the author's cluster. */
  private *join(member: SimMember, caller: Caller): Running {
    caller.asked()
    yield* this.begin(member)
    const isUp = member.status === 'running'
    caller.note(isUp ? { kind: 'joined', member: member.identity.etcdName } : { kind: 'running' })
    return 0
  }

  private *begin(member: SimMember): Running {
    // A new member may have the machine of one that was removed.
    if (member.unstarted && member.incarnation > 0)
      this.cluster.attempt({ kind: 'wipe', member: member.name })
    this.cluster.attempt({ kind: 'start', member: member.name })
    return yield* this.wait(SETTLES_IN / 2)
  }

  private *stop(member: SimMember): Running {
    this.cluster.attempt({ kind: 'stop', member: member.name })
    return yield* this.wait(PATIENCE, () => member.status === 'down')
  }

  private *sleep(args: readonly string[]): Running {
    const seconds = Number(args.join().replace(/s$/, ''))
    if (!(seconds <= LONGEST_SLEEP)) throw new NotHere(`sleep ${args.join(' ')}`)
    return yield* this.wait(Math.round(seconds * SECOND))
  }

  /** Pages fill a cluster with it. DIFF(etcd): its bytes are not random, and it does not tell how fast it was. */
  private *dd(args: readonly string[], streams: Streams): Running {
    const said = new Map(args.map((word) => word.split('=') as [string, string]))
    const [, size = '', unit = ''] = /^(\d+)([kKM]?)$/.exec(said.get('bs') ?? '512') ?? []
    const bytes =
      Number(size) * (unit === '' ? 1 : unit === 'M' ? 1 << 20 : 1 << 10) * Number(said.get('count'))
    if (!(bytes > 0) || said.has('of') || said.get('if')?.startsWith('/dev/') !== true)
      throw new NotHere('dd')
    this.madeBytes += bytes
    if (this.madeBytes > MOST_MADE_BYTES) throw new Endless()
    streams.out('x'.repeat(bytes))
    return yield* this.wait(0)
  }

  private *wait(micros: SimMicros, isOver = (): boolean => false): Running {
    const until = this.cluster.now + micros
    while (this.cluster.now < until && !isOver()) yield 'busy'
    return 0
  }
}
