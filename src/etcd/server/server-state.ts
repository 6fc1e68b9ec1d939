import { ID_NONE, type Id64 } from '../../base/id64.ts'
import type { Rng } from '../../base/rng.ts'
import type { Member } from '../../model/pb/membership.ts'
import type { ConfState, Entry } from '../../model/pb/raftpb.ts'
import type { ServerConfig } from '../../model/recording/server-settings.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ReleaseFacts } from '../../model/releases/releases.ts'
import type { Disk } from '../disk/disk.ts'
import type { KvHash } from '../mvcc/kv-hash.ts'
import type { KvStore } from '../mvcc/kv-store.ts'
import type { RawNode, Ready } from '../raft/raw-node.ts'
import { EMPTY_CONF_STATE } from '../raft/storage.ts'
import type { Wal } from '../wal/wal.ts'
import { ApiState } from './rpc/api-state.ts'
import type { Backend } from './storage/backend.ts'
import type { Stored } from './storage/backend-changes.ts'
import type { ClusterRows } from './storage/cluster-rows.ts'
import { NO_COMPACTOR } from './storage/compactor-state.ts'
import { Membership } from './membership/membership.ts'
import { PeerStatus } from './peer-status.ts'
import type { PendingProposal, WaitingProposal } from './proposals.ts'
import { ReadQueue } from './rpc/read-queue.ts'
import type { RequestIds } from './request-ids.ts'
import type { PeerHash, ServerHost } from './server-host.ts'
import { snapshotsSince } from './storage/snapshots-under-way.ts'

/** Of the member that this process is. */
export interface ServerOptions {
  readonly id: Id64
  readonly name: string
  readonly clientURLs: readonly string[]
  /** Added at run time: its first process begins with an empty log. */
  readonly joins: boolean
  readonly clusterId: Id64
  /** Who begins its cluster, ascending by id: what a first process on an empty disk writes down. */
  readonly founders: readonly Member[]
  /** The others know a member of this id that has run before. */
  readonly bootstrapped: boolean
  /** --force-new-cluster: with a log it becomes the only member. */
  readonly forceNewCluster: boolean
  /** What this process is. */
  readonly etcd: ReleaseFacts
  readonly config: ServerConfig
  /** --quota-backend-bytes; 0 for none. */
  readonly quotaBytes: number
  /** Raft draws from a clone of it. */
  readonly rng: Rng
}

/**
 * All that one etcd process holds. Everybody may read it; it is changed by the functions that take it, which `server.ts` calls for
 * whatever comes from outside. Everything durable is on `disk`: losing this object is a crash.
 */
export class ServerState {
  /**
   * What the server believes: who leads (ID_NONE: nobody), the term, what is committed. Only its own loop moves them, `lead` and
   * `committed` when it takes a Ready, `term` when it applies an entry. So a member that is stuck goes on believing what was true.
   */
  lead: Id64 = ID_NONE
  term = 0
  committed = 0
  /** Who leads, as raft's node below it knows at once: it takes no proposal while that is ID_NONE. */
  nodeLead: Id64 = ID_NONE
  /** The Ready whose fsync is under way; no other is taken meanwhile. */
  saving: Ready | null = null
  /** The ticker's tick that waits for the end of that fsync. */
  tickWaits = false
  /** When its loop last took one. */
  tickedAt: SimMicros = 0
  /** The process has panicked: nothing leaves it any more. */
  dead = false

  applied = 0
  appliedTerm = 0
  /** Committed and not applied yet: a defragmentation is under way. */
  held: readonly Entry[] = []
  /** The last entry that the key space has seen; one that comes again after a restart does not change it again. */
  consistentIndex = 0
  confState: ConfState = EMPTY_CONF_STATE
  membership = Membership.EMPTY
  clusterVersion: string | null = null
  /** Which layout the backend says that it has: `3.6.0`; null for none. */
  storageVersion: string | null = null
  /** The last one that was begun or ended; null: there was none. */
  downgrade: ClusterRows['downgrade'] = null
  api: ApiState

  pending = new Map<Id64, PendingProposal>()
  waiting: readonly WaitingProposal[] = []
  reads = new ReadQueue()
  peers = new PeerStatus()
  /** When it last sent each peer a heartbeat, since it leads. */
  readonly heartbeats = new Map<Id64, SimMicros>()
  compactor = NO_COMPACTOR
  /** The hashes of a corruption check that waits for its linearizable read. */
  corruptionCheck: { readonly own: KvHash; readonly peers: readonly PeerHash[] } | null = null

  constructor(
    readonly options: ServerOptions,
    readonly disk: Disk,
    readonly node: RawNode,
    readonly wal: Wal,
    readonly backend: Backend,
    public kv: KvStore,
    readonly ids: RequestIds,
    public snapshots = snapshotsSince(0),
  ) {
    this.api = new ApiState(options.config.electionMs)
  }

  /** The same process on `disk`, which must be a clone of this one's. */
  clone(disk: Disk): ServerState {
    const { options, node, wal, backend, kv, ids, snapshots } = this
    const files = [wal.clone(disk), backend.clone(disk)] as const
    const copy = new ServerState(options, disk, node.clone(), ...files, kv.clone(), ids.clone(), snapshots)
    copy.lead = this.lead
    copy.term = this.term
    copy.committed = this.committed
    copy.nodeLead = this.nodeLead
    copy.saving = this.saving
    copy.tickWaits = this.tickWaits
    copy.tickedAt = this.tickedAt
    copy.dead = this.dead
    copy.applied = this.applied
    copy.appliedTerm = this.appliedTerm
    copy.held = this.held
    copy.consistentIndex = this.consistentIndex
    copy.confState = this.confState
    copy.membership = this.membership
    copy.clusterVersion = this.clusterVersion
    copy.storageVersion = this.storageVersion
    copy.downgrade = this.downgrade
    copy.api = this.api.clone()
    copy.pending = new Map(this.pending)
    copy.waiting = this.waiting
    copy.reads = this.reads.clone()
    copy.peers = this.peers.clone()
    for (const [peer, at] of this.heartbeats) copy.heartbeats.set(peer, at)
    copy.compactor = this.compactor
    copy.corruptionCheck = this.corruptionCheck
    return copy
  }

  /** It believes that it leads. */
  get isLeader(): boolean {
    return this.lead === this.options.id
  }

  /** Highest index that a crash now would keep. */
  get durable(): number {
    return this.node.storage.lastIndex()
  }

  /** What the backend keeps. */
  get stored(): Stored {
    const { kv, membership, clusterVersion, consistentIndex, appliedTerm, confState, storageVersion } = this
    const { etcd } = this.options
    const { alarms, lessor, auth } = this.api
    return {
      kv,
      membership,
      clusterVersion,
      alarms,
      auth,
      leases: lessor.leases,
      consistentIndex,
      raft: etcd.backendKeepsRaft ? { term: appliedTerm, confState } : null,
      storageVersion,
      downgrade: this.downgrade,
      keepsLearners: etcd.has('forgets-promotion'),
    }
  }

  nextId(): Id64 {
    return this.ids.next()
  }

  /** The process ends by itself, with that line; nothing it had under way is finished. */
  die(text: string, host: ServerHost): void {
    if (this.dead) return
    this.dead = true
    host.die(text)
  }
}
