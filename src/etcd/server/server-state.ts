import { ID_NONE, type Id64, idToBigint, id64 } from '../../base/id64.ts'
import type { Rng } from '../../base/rng.ts'
import type { Member } from '../pb/membership.ts'
import type { ConfState, Entry } from '../pb/raftpb.ts'
import { type ClusterTimeouts, getElectionTicks } from '../../model/recording/config.ts'
import type { ServerConfig } from '../../model/recording/server-settings.ts'
import type { SimMicros } from '../../model/position.ts'
import type { ReleaseBehavior } from '../../model/releases/releases.ts'
import type { Disk } from '../disk/disk.ts'
import type { KvHash } from '../mvcc/kv-hash.ts'
import type { KvStore } from '../mvcc/kv-store.ts'
import type { RawNode, Ready } from '../raft/raw-node.ts'
import { EMPTY_CONF_STATE } from '../raft/storage.ts'
import type { Wal } from '../wal/wal.ts'
import { ClientApiState } from './rpc/api-state.ts'
import type { Backend } from './storage/backend.ts'
import type { BackendStateToCommit } from './storage/backend-changes.ts'
import type { BackendClusterMetadata } from './storage/cluster-rows.ts'
import { INITIAL_COMPACTOR_STATE, initialSnapshotBookkeeping } from './storage/snapshot-state.ts'
import { Membership } from './membership/membership.ts'
import type { PendingProposal, Proposal } from './proposals.ts'
import { LinearizableReadQueue } from './rpc/read-queue.ts'
import type { PeerKvHash, ServerHost } from './server-host.ts'

/** The identity and configuration with which an etcd server process starts. */
export interface ServerOptions {
  readonly id: Id64
  readonly name: string
  readonly clientURLs: readonly string[]
  /** True for a member that was added at runtime, whose first process starts with an empty log. */
  readonly joinsExisting: boolean
  readonly clusterId: Id64
  /** The cluster's initial members, sorted by ID, which the first process writes to an empty disk. */
  readonly initialMembers: readonly Member[]
  /** True if the other members know that a member with this ID has run before. */
  readonly bootstrapped: boolean
  /** The `--force-new-cluster` flag: a member with an existing WAL becomes the only member. */
  readonly forceNewCluster: boolean
  /** The etcd release that this process runs, with its behaviors and bugs. */
  readonly etcd: ReleaseBehavior
  readonly config: ServerConfig
  /** The `--quota-backend-bytes` flag, or 0 for no quota. */
  readonly quotaBytes: number
  /** The random number generator. Raft uses a clone of it. */
  readonly rng: Rng
}

/**
 * All in-memory state of one etcd process. Anyone may read it, but it is modified only through the entry points in
 * `server.ts`. Durable state lives on `disk`, so discarding this object simulates a crash.
 */
export class ServerState {
  options: ServerOptions
  readonly disk: Disk
  readonly node: RawNode
  readonly wal: Wal
  readonly backend: Backend
  kv: KvStore
  readonly ids: RequestIdGenerator
  snapshots
  /**
   * The server's view of the leader (ID_NONE if there is none), term and commit index. Only the Ready loop updates
   * them: `lead` and `committed` on taking a Ready, `term` on applying an entry. A stalled member therefore keeps stale
   * values.
   */
  lead: Id64 = ID_NONE
  term = 0
  committed = 0
  /** When this member last became leader, on its own clock (etcd's `leadElectedTime`). */
  leaderElectedAt: SimMicros = 0
  /**
   * The leader according to the raft node layer, which is updated immediately. Proposals are queued while it is
   * ID_NONE.
   */
  nodeLead: Id64 = ID_NONE
  /** The Ready whose WAL fsync is in progress, or null. No other Ready is taken meanwhile. */
  syncingReady: Ready | null = null
  /** True if a tick is waiting for the fsync in progress to finish. */
  tickPending = false
  /** When the Ready loop last processed a tick. */
  lastTickAt: SimMicros = 0
  /** True once the process has exited with a fatal error or panic. It sends nothing after that. */
  exited = false

  applied = 0
  appliedTerm = 0
  /** Committed entries that are waiting to be applied because a defragmentation is in progress. */
  unappliedEntries: readonly Entry[] = []
  /** Index of the last entry applied to the key space. Entries up to it are not applied again after a restart. */
  consistentIndex = 0
  confState: ConfState = EMPTY_CONF_STATE
  membership = Membership.EMPTY
  clusterVersion: string | null = null
  /** The storage version recorded in the backend, such as `3.6.0`, or null if there is none. */
  storageVersion: string | null = null
  /** The state of the most recent downgrade, or null if there has never been one. */
  downgrade: BackendClusterMetadata['downgrade'] = null
  api: ClientApiState

  pending = new Map<Id64, PendingProposal>()
  queuedProposals: readonly Proposal[] = []
  reads = new LinearizableReadQueue()
  peers = new PeerStatus()
  /** The time of the last heartbeat to each peer since this member became leader. */
  readonly heartbeats = new Map<Id64, SimMicros>()
  compactor = INITIAL_COMPACTOR_STATE
  /** The hashes collected by a corruption check that is waiting for its linearizable read, or null. */
  corruptionCheck: { readonly own: KvHash; readonly peers: readonly PeerKvHash[] } | null = null

  constructor(
    options: ServerOptions,
    disk: Disk,
    node: RawNode,
    wal: Wal,
    backend: Backend,
    kv: KvStore,
    ids: RequestIdGenerator,
    snapshots = initialSnapshotBookkeeping(0),
  ) {
    this.options = options
    this.disk = disk
    this.node = node
    this.wal = wal
    this.backend = backend
    this.kv = kv
    this.ids = ids
    this.snapshots = snapshots
    this.api = new ClientApiState(options.config.electionMs)
  }

  /** Returns a copy of this process that uses `disk`, which must be a clone of its current disk. */
  clone(disk: Disk): ServerState {
    const { options, node, wal, backend, kv, ids, snapshots } = this
    const files = [wal.clone(disk), backend.clone(disk)] as const
    const copy = new ServerState(options, disk, node.clone(), ...files, kv.clone(), ids.clone(), snapshots)
    copy.lead = this.lead
    copy.leaderElectedAt = this.leaderElectedAt
    copy.term = this.term
    copy.committed = this.committed
    copy.nodeLead = this.nodeLead
    copy.syncingReady = this.syncingReady
    copy.tickPending = this.tickPending
    copy.lastTickAt = this.lastTickAt
    copy.exited = this.exited
    copy.applied = this.applied
    copy.appliedTerm = this.appliedTerm
    copy.unappliedEntries = this.unappliedEntries
    copy.consistentIndex = this.consistentIndex
    copy.confState = this.confState
    copy.membership = this.membership
    copy.clusterVersion = this.clusterVersion
    copy.storageVersion = this.storageVersion
    copy.downgrade = this.downgrade
    copy.api = this.api.clone()
    copy.pending = new Map(this.pending)
    copy.queuedProposals = this.queuedProposals
    copy.reads = this.reads.clone()
    copy.peers = this.peers.clone()
    for (const [peer, at] of this.heartbeats) copy.heartbeats.set(peer, at)
    copy.compactor = this.compactor
    copy.corruptionCheck = this.corruptionCheck
    return copy
  }

  /** True if the server considers itself the leader. This can be stale. */
  get isLeader(): boolean {
    return this.lead === this.options.id
  }

  /** The highest log index that would survive a crash now. */
  get durableIndex(): number {
    return this.node.storage.lastIndex()
  }

  /** The state that the backend persists. */
  get backendState(): BackendStateToCommit {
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

  /** Adopts the storage limits of `config`. They take effect at the next save, apply and purge. */
  setLimits({ walSegmentBytes, snapshotCount, maxWals }: ServerConfig): void {
    const config = { ...this.options.config, walSegmentBytes, snapshotCount, maxWals }
    this.options = { ...this.options, config }
    this.wal.resize(walSegmentBytes)
  }

  setTimeouts({ electionMs, heartbeatMs, manualElections = false }: ClusterTimeouts): void {
    const config = { ...this.options.config, electionMs, heartbeatMs, manualElections }
    this.options = { ...this.options, config }
    this.node.setElectionTimeout(getElectionTicks(config), manualElections)
    this.api.setElectionTimeout(electionMs)
  }

  nextId(): Id64 {
    return this.ids.next()
  }

  /** Exits the process with a fatal error message, abandoning all work in progress. */
  exitFatally(text: string, host: ServerHost): void {
    if (this.exited) return
    this.exited = true
    host.exitFatally(text)
  }
}

/**
 * Tracks which peers are active, like rafthttp's `peerStatus`. It is used only for logging.
 * DIFF(etcd): there are no streams here, so a connection counts as established when the first message arrives.
 */
class PeerStatus {
  private active: ReadonlySet<Id64> = new Set()

  /** Records a message from a peer. Returns true if the peer was inactive before. */
  activate(peer: Id64): boolean {
    if (this.active.has(peer)) return false
    this.active = new Set(this.active).add(peer)
    return true
  }

  /** Records a failed send to a peer. Returns true if the peer was active before. */
  deactivate(peer: Id64): boolean {
    if (!this.active.has(peer)) return false
    this.active = new Set([...this.active].filter((other) => other !== peer))
    return true
  }

  clone(): PeerStatus {
    const copy = new PeerStatus()
    copy.active = this.active
    return copy
  }
}

/**
 * Generates request IDs like etcd's `pkg/idutil`: the low 16 bits of the member ID, 40 bits of the start time in Unix
 * milliseconds, and an 8-bit counter that overflows into the timestamp.
 */
export class RequestIdGenerator {
  private readonly prefix: bigint
  private suffix: bigint

  private constructor(prefix: bigint, suffix: bigint) {
    this.prefix = prefix
    this.suffix = suffix
  }

  static startingAt(member: Id64, wallMillis: number): RequestIdGenerator {
    return new RequestIdGenerator(
      (idToBigint(member) & 0xffffn) << 48n,
      (BigInt(wallMillis) & 0xff_ffff_ffffn) << 8n,
    )
  }

  next(): Id64 {
    this.suffix += 1n
    return id64(this.prefix | (this.suffix & 0xffff_ffff_ffffn))
  }

  clone(): RequestIdGenerator {
    return new RequestIdGenerator(this.prefix, this.suffix)
  }

  /** The most recently generated ID. */
  get state(): Id64 {
    return id64(this.prefix | this.suffix)
  }
}
