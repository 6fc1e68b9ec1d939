import type { Id64 } from '../../base/id64.ts'
import type { ClusterBootstrapFlags } from '../../model/recording/initial-cluster.ts'
import type { CampaignOrigin, MissedHeartbeatReason } from '../../model/events/elections.ts'
import type { Name } from '../../model/name.ts'
import type { ServerFlags } from '../../model/recording/server-settings.ts'
import type { SimMicros } from '../../model/position.ts'
import { Disk } from '../../etcd/disk/disk.ts'
import type { PersistedRaftState } from '../../etcd/server/start/recover.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import { MachineClock } from './machine-clock.ts'
import type { SimTask } from './task.ts'

export type MemberProcessStatus = 'running' | 'paused' | 'down'

/** A member's role after the latest membership change applied by any member. */
export type MembershipStatus = 'voter' | 'learner' | 'removed'

/** A member's names, IDs and URLs. */
export interface MemberIdentity {
  /** Unique name of the member's machine. */
  readonly name: Name
  /** The member's `--name`, as shown by `member list`. Not necessarily unique. */
  readonly etcdName: string
  readonly id: Id64
  /** ID of the cluster that the member belongs to. A process reads it from its WAL. */
  readonly clusterId: Id64
  readonly clientURLs: readonly string[]
  /** True if the member was added at runtime, so its first process joins with an empty log. */
  readonly joins: boolean
  /** The removed member whose place on the stage this one takes. Has no effect on the simulation. */
  readonly replaces?: Name
  /** Cluster flags that the user gave at the last start, or null to use the cluster config. */
  readonly flags: ClusterBootstrapFlags | null
}

/** A simulated machine: a name, a disk and, while it is up, an etcd process. */
export class SimMember {
  identity: MemberIdentity
  readonly index: number
  tickPhase: SimMicros
  /** Interval between two ticks, in simulated microseconds. */
  tickMicros: SimMicros
  fsyncMicros: SimMicros
  status: MemberProcessStatus = 'down'
  disk = new Disk()
  server: ServerState | null = null
  /** Raft state read from the disk while the member is down. */
  diskState: PersistedRaftState | null = null
  /** Read-only key-value store of the last process when it exited, or null if no process has run on these files. */
  lastKvStore: KvStore | null = null
  /** The last entry on disk that the last process knew to be committed, or 0 if no process has run on these files. */
  lastKnownCommit = 0
  /** Process number, from 1. Incremented on every start. */
  incarnation = 0
  startedAt: SimMicros = 0
  /** The process's most recent pause, or null if it was never paused. `until` is null while it is still paused. */
  lastPause: { readonly from: SimMicros; readonly until: SimMicros | null } | null = null
  /** Time of the process's next tick. Ticks fall on `tickPhase` plus multiples of the tick interval. */
  nextTickAt: SimMicros = 0
  /** When its latest campaign began, and whether its timer had run out before any other member campaigned. */
  campaignedAt: SimMicros = Number.MIN_SAFE_INTEGER
  timedOutFirst = false
  campaignOrigin: CampaignOrigin = { why: 'no-leader' }
  /** Its latest time as leader. `end` is set if it has stepped down. */
  tenure: { readonly since: SimMicros; readonly incarnation: number; readonly end?: CampaignOrigin } | null =
    null
  /** The latest heartbeat that was sent to it in vain. */
  missedHeartbeat: {
    readonly from: Name
    readonly at: SimMicros
    readonly why: MissedHeartbeatReason
  } | null = null
  sync: { readonly startedAt: SimMicros; readonly doneAt: SimMicros } | null = null
  clock = MachineClock.ACCURATE
  /** True if the latest process was started with `--unsafe-no-fsync`. */
  skipsFsync = false
  /** Tasks that came due while the process was paused, in order. */
  deferredTasks: readonly SimTask[] = []
  membershipStatus: MembershipStatus = 'voter'
  /** Peer URLs that the process listens on, as given at startup. */
  listenPeerUrls: readonly string[] = []
  /** Whether an `etcd` line set its peer URLs on existing data. Restarts then keep those, whatever the member list says. */
  hasOwnPeerUrls = false
  /** The peer URLs of a `member update` since its last start, or null. */
  updatedPeerUrls: readonly string[] | null = null
  /** When a `member update` last replaced a URL that it listened on, or -1. Streams opened earlier stay open. */
  peerUrlReplacedAt: SimMicros = -1
  /** True if the power will fail in the middle of the next fsync. */
  tearNextSync = false
  /** The fatal error that ended its last process, or null if it ended otherwise or still runs. */
  fatalError: string | null = null
  /** The member's own --quota-backend-bytes, or null to use the cluster's. */
  quotaBytes: number | null = null
  /** Server flags that apply to this member only. */
  flags: ServerFlags = {}
  /** True if the process is shutting down: it accepts no new clients and waits for open streams to end. */
  isDraining = false
  /** True from the start of a graceful shutdown until the process exits. */
  isStopping = false

  /** The member's --data-dir. */
  dataDir: string
  /** True if the disk has lost, or may lose, durable data. This has no effect until another process starts on it. */
  diskTampered = false

  /** Data dirs that the member used earlier, by path. */
  otherDirs: ReadonlyMap<string, Disk> = new Map()

  /** Number of processes that ran on this machine before its current member was added. */
  priorIncarnations = 0

  constructor(
    identity: MemberIdentity,
    index: number,
    tickPhase: SimMicros,
    tickMicros: SimMicros,
    fsyncMicros: SimMicros,
  ) {
    this.identity = identity
    this.index = index
    this.tickPhase = tickPhase
    this.tickMicros = tickMicros
    this.fsyncMicros = fsyncMicros
    this.dataDir = `${identity.name}.etcd`
  }

  get name(): Name {
    return this.identity.name
  }

  get id(): Id64 {
    return this.identity.id
  }

  /** True for an added member whose process has never been started. */
  get unstarted(): boolean {
    return this.incarnation === this.priorIncarnations && this.identity.joins
  }

  /** Time that the process waits for an fsync: 0 with `--unsafe-no-fsync`. */
  get effectiveFsyncMicros(): SimMicros {
    return this.skipsFsync ? 0 : this.fsyncMicros
  }

  clone(): SimMember {
    const { identity, index, tickPhase, tickMicros, fsyncMicros } = this
    const copy = Object.assign(new SimMember(identity, index, tickPhase, tickMicros, fsyncMicros), this)
    copy.disk = this.disk.clone()
    copy.server = this.server === null ? null : this.server.clone(copy.disk)
    return copy
  }

  /** Returns the time of the first tick after `now`. */
  tickAfter(now: SimMicros): SimMicros {
    if (now < this.tickPhase) return this.tickPhase
    return this.tickPhase + (Math.floor((now - this.tickPhase) / this.tickMicros) + 1) * this.tickMicros
  }
}
