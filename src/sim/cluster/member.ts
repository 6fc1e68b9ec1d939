import type { Id64 } from '../../base/id64.ts'
import type { ClusterFlags } from '../../model/recording/initial-cluster.ts'
import type { Name } from '../../model/input/input.ts'
import type { ServerFlags } from '../../model/recording/server-settings.ts'
import type { Release } from '../../model/releases/releases.ts'
import type { SimMicros } from '../../model/position.ts'
import { Disk } from '../../etcd/disk/disk.ts'
import type { KeptState } from '../../etcd/server/start/recover.ts'
import type { KvStore } from '../../etcd/mvcc/kv-store.ts'
import type { ServerState } from '../../etcd/server/server-state.ts'
import { MachineClock } from './machine-clock.ts'
import type { Task } from './task.ts'

export type { KeptState } from '../../etcd/server/start/recover.ts'

export type MemberStatus = 'running' | 'paused' | 'down'

/** As the last change that took effect anywhere left a member. */
export type MemberStanding = 'voter' | 'learner' | 'removed'

/** What a member is. */
export interface MemberIdentity {
  /** Of its machine: no other has it. */
  readonly name: Name
  /** Its `--name`, as `member list` shows it. Two members may have the same. */
  readonly etcdName: string
  readonly id: Id64
  /** Which cluster it belongs to: a process goes by the log on its disk. */
  readonly clusterId: Id64
  readonly clientURLs: readonly string[]
  /** Added at run time: its first process joins with an empty log. */
  readonly joins: boolean
  /** What it was told by hand when it was started last; null: the configuration tells. */
  readonly flags: ClusterFlags | null
}

/** One machine: a name, a disk, and a process on it while it runs. */
export class SimMember {
  status: MemberStatus = 'down'
  disk = new Disk()
  server: ServerState | null = null
  kept: KeptState | null = null
  /** What its last process had applied at its end; null where none ran on these files. Nobody writes to it. */
  had: KvStore | null = null
  /** Number of the process, from 1; rises at each start. */
  incarnation = 0
  startedAt: SimMicros = 0
  /** When the process last stood still; `until` null: it still does. null: it never has. */
  stood: { readonly from: SimMicros; readonly until: SimMicros | null } | null = null
  /** Of the running process; the grid is `tickPhase` and multiples of the tick after it. */
  nextTickAt: SimMicros = 0
  sync: { readonly startedAt: SimMicros; readonly doneAt: SimMicros } | null = null
  clock = MachineClock.TRUE
  /** Its newest process was started with `--unsafe-no-fsync`. */
  skipsFsync = false
  /** What fell due while the process was paused, in order. */
  parked: readonly Task[] = []
  standing: MemberStanding = 'voter'
  /** Where its process takes its peers' connections: the addresses that it was started with. */
  listens: readonly string[] = []
  /** The power goes in the middle of the next fsync. */
  tearsNext = false
  /** Its own --quota-backend-bytes; null: the cluster's. */
  quotaBytes: number | null = null
  /** Flags that only its own server was given. */
  flags: ServerFlags = {}
  /** What its next process is; null: what the cluster's members are. */
  release: Release | null = null
  /** Its process ends so that another takes its place. */
  isReplaced = false
  /** Its process was told to end, and takes no new clients any more; it waits for those that still listen. */
  closes = false

  /** Where its process keeps its files: etcd's --data-dir. */
  dataDir: string
  /** Its disk no longer has, or may lose, what its process was trusted with. It does no harm before another one starts there. */
  untrue = false

  /** Data dirs that it was started with before, and that nobody uses now. */
  otherDirs: ReadonlyMap<string, Disk> = new Map()

  /** Processes that ran on this machine before the member that it is now was added. */
  ranBefore = 0

  constructor(
    public identity: MemberIdentity,
    readonly index: number,
    readonly tickPhase: SimMicros,
    /** Between two ticks of its process. */
    public tickMicros: SimMicros,
    public fsyncMicros: SimMicros,
  ) {
    this.dataDir = `${identity.name}.etcd`
  }

  get name(): Name {
    return this.identity.name
  }

  get id(): Id64 {
    return this.identity.id
  }

  /** A member of the cluster that no process ever ran for. */
  get unstarted(): boolean {
    return this.incarnation === this.ranBefore && this.identity.joins
  }

  /** How long its process waits for its disk: not at all with `--unsafe-no-fsync`. */
  get syncTakes(): SimMicros {
    return this.skipsFsync ? 0 : this.fsyncMicros
  }

  clone(): SimMember {
    const { identity, index, tickPhase, tickMicros, fsyncMicros } = this
    const copy = Object.assign(new SimMember(identity, index, tickPhase, tickMicros, fsyncMicros), this)
    copy.disk = this.disk.clone()
    copy.server = this.server === null ? null : this.server.clone(copy.disk)
    return copy
  }

  /** The first place of the tick grid after `now`. */
  tickAfter(now: SimMicros): SimMicros {
    if (now < this.tickPhase) return this.tickPhase
    return this.tickPhase + (Math.floor((now - this.tickPhase) / this.tickMicros) + 1) * this.tickMicros
  }
}
