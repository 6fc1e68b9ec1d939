import { assert } from '../../base/assert.ts'
import { idToHex, ID_NONE, type Id64 } from '../../base/id64.ts'
import type { MessageType } from '../../model/raft-state.ts'
import {
  type ConfChange,
  type ConfChangeV2,
  type ConfState,
  type Entry,
  type HardState,
  type Message,
  createRaftMessage,
} from '../pb/raftpb.ts'
import type { RaftConfig } from './config.ts'
import { asV2, confChangeToEntry } from './confchange/conf-change-v2.ts'
import { applyConfChange, restoreConfState } from './configuration.ts'
import {
  hasReady,
  isEmptyHardState,
  LOCAL_APPEND_THREAD,
  LOCAL_APPLY_THREAD,
  makeReady,
  type MakeReadyOptions,
  stepsOnAdvance,
} from './make-ready.ts'
import { jointVoters } from './quorum/joint.ts'
import { Raft } from './raft.ts'
import type { RaftEvent } from './raft-event.ts'
import type { Ready, SoftState } from './ready.ts'
import { emitRaftStateChanges, reportIgnored } from './report.ts'
import { becomeFollower } from './roles.ts'
import { type RaftStatus, getRaftStatus } from './status.ts'
import { step, tick } from './step.ts'
import type { MemoryStorage } from './storage.ts'

export type { RaftConfig } from './config.ts'
export type { Ready } from './ready.ts'
export type { RaftStatus } from './status.ts'

/**
 * Null if raft accepted the proposal. `ErrProposalDropped` means no known leader, a transfer in progress or too much
 * uncommitted data; retry later.
 */
export type ProposeResult = null | 'ErrProposalDropped'
export type StepResult = ProposeResult | 'ErrStepLocalMsg' | 'ErrStepPeerNotFound'

/** Message types that never cross the network. */
const LOCAL_MESSAGE_TYPES: ReadonlySet<MessageType> = new Set([
  'MsgHup',
  'MsgBeat',
  'MsgUnreachable',
  'MsgSnapStatus',
  'MsgCheckQuorum',
  'MsgStorageAppend',
  'MsgStorageAppendResp',
  'MsgStorageApply',
  'MsgStorageApplyResp',
])
/** Response message types, which are ignored if they come from a non-member. */
const RESPONSE_MESSAGE_TYPES: ReadonlySet<MessageType> = new Set([
  'MsgAppResp',
  'MsgVoteResp',
  'MsgHeartbeatResp',
  'MsgUnreachable',
  'MsgReadIndexResp',
  'MsgPreVoteResp',
  'MsgStorageAppendResp',
  'MsgStorageApplyResp',
])

/**
 * A Raft node without threads, clock or network (etcd's `RawNode`). The driver ticks it, steps messages into it and
 * handles each Ready: persist its state, send its messages, apply its committed entries, then advance.
 * Invariant: no other Ready is taken between `ready` and its `advance`, unless storage writes are asynchronous.
 */
export class RawNode {
  private readonly raft: Raft
  private readonly asyncStorageWrites: boolean
  private prevSoftState: SoftState
  private prevHardState: HardState
  /** The Ready being handled in synchronous mode. `steps` holds the self-addressed messages to step when it is done. */
  private accepted: Ready | null = null
  private steps: readonly Message[] = []

  /** Starts or restarts a node from the config's storage. Given a node, clones it. */
  constructor(from: RaftConfig | RawNode) {
    if (from instanceof RawNode) {
      this.raft = from.raft.clone()
      this.asyncStorageWrites = from.asyncStorageWrites
      this.prevSoftState = from.prevSoftState
      this.prevHardState = from.prevHardState
      this.accepted = from.accepted
      this.steps = from.steps
    } else {
      this.raft = startRaft(from)
      this.asyncStorageWrites = from.asyncStorageWrites
      this.prevSoftState = this.raft.softState()
      this.prevHardState = this.raft.hardState()
    }
  }

  /** Returns an independent copy, including its storage. The immutable entries are shared. */
  clone(): RawNode {
    return new RawNode(this)
  }

  get id(): Id64 {
    return this.raft.id
  }

  get storage(): MemoryStorage {
    return this.raft.log.storage
  }

  tick(): void {
    tick(this.raft)
    emitRaftStateChanges(this.raft)
  }

  campaign(): void {
    this.stepLocal(createRaftMessage('MsgHup'))
  }

  propose(data: Uint8Array): ProposeResult {
    const entries = [{ type: 'EntryNormal', term: 0, index: 0, data } as const]
    return this.stepLocal(createRaftMessage('MsgProp', { from: this.raft.id, entries }))
  }

  proposeConfChange(change: ConfChange | ConfChangeV2): ProposeResult {
    return this.stepLocal(createRaftMessage('MsgProp', { entries: [confChangeToEntry(change)] }))
  }

  /**
   * Applies a committed conf change that the application accepts. A node ID of None makes it a no-op. Returns null if
   * the change is invalid.
   */
  applyConfChange(change: ConfChange | ConfChangeV2): ConfState | null {
    const confState = applyConfChange(this.raft, asV2(change))
    emitRaftStateChanges(this.raft)
    return confState
  }

  /** Processes a message from another member. */
  step(m: Message): StepResult {
    const fromThread = m.from === LOCAL_APPEND_THREAD || m.from === LOCAL_APPLY_THREAD
    if (LOCAL_MESSAGE_TYPES.has(m.type) && !fromThread) return 'ErrStepLocalMsg'
    if (RESPONSE_MESSAGE_TYPES.has(m.type) && !fromThread && !this.raft.trk.progress.has(m.from)) {
      reportIgnored(this.raft, m, { why: 'unknown-sender' })
      return 'ErrStepPeerNotFound'
    }
    return this.stepLocal(m)
  }

  /**
   * Requests a read index for a linearizable read. The result arrives in a later Ready's `readStates`, unless the
   * request is lost.
   */
  readIndex(requestCtx: Uint8Array): void {
    const entries = [{ type: 'EntryNormal', term: 0, index: 0, data: requestCtx } as const]
    this.stepLocal(createRaftMessage('MsgReadIndex', { entries }))
  }

  transferLeader(transferee: Id64): void {
    this.stepLocal(createRaftMessage('MsgTransferLeader', { from: transferee }))
  }

  /** Makes a follower forget its leader, so that it can vote without waiting for the leader lease to expire. */
  forgetLeader(): void {
    this.stepLocal(createRaftMessage('MsgForgetLeader'))
  }

  reportUnreachable(id: Id64): void {
    this.stepLocal(createRaftMessage('MsgUnreachable', { from: id }))
  }

  reportSnapshot(id: Id64, ok: boolean): void {
    this.stepLocal(createRaftMessage('MsgSnapStatus', { from: id, reject: !ok }))
  }

  hasReady(): boolean {
    return hasReady(this.raft, this.context())
  }

  ready(): Ready {
    const r = this.raft
    const rd = makeReady(r, this.context())
    if (rd.softState !== null) this.prevSoftState = rd.softState
    if (rd.hardState !== null && !isEmptyHardState(rd.hardState)) this.prevHardState = rd.hardState
    if (rd.readStates.length > 0) r.readStates = []
    if (!this.asyncStorageWrites) {
      assert(this.accepted === null, 'two accepted Ready structs without call to Advance')
      this.accepted = rd
      this.steps = stepsOnAdvance(r, rd)
    }
    if (r.msgs.length > 0) r.msgs = []
    if (r.msgsAfterAppend.length > 0) r.msgsAfterAppend = []
    r.log.unstable.acceptInProgress()
    const lastCommitted = rd.committedEntries[rd.committedEntries.length - 1]
    if (lastCommitted !== undefined) {
      r.log.acceptApplying(lastCommitted.index, r.log.size(rd.committedEntries), !this.asyncStorageWrites)
    }
    return rd
  }

  /** Notifies the node that the last Ready has been persisted and applied. Only for synchronous storage writes. */
  advance(ready: Ready): void {
    assert(!this.asyncStorageWrites, 'Advance must not be called when using AsyncStorageWrites')
    assert(this.accepted === ready, 'advance is called with the last Ready')
    this.accepted = null
    const steps = this.steps
    this.steps = []
    for (const m of steps) step(this.raft, m)
    emitRaftStateChanges(this.raft)
  }

  status(): RaftStatus {
    return getRaftStatus(this.raft)
  }

  /** Cheap accessors for a few fields, since `status` copies everything. */
  get isLeader(): boolean {
    return this.raft.role === 'leader'
  }

  get currentTerm(): number {
    return this.raft.term
  }

  get committed(): number {
    return this.raft.log.committed
  }

  /** The first index in the log, including unstable entries and any snapshot that is not yet persisted. */
  get firstIndex(): number {
    return this.raft.log.firstIndex()
  }

  /** Returns the term of the entry at `index`, or 0 if it is compacted or does not exist yet. */
  term(index: number): number {
    const term = this.raft.log.term(index)
    return typeof term === 'number' ? term : 0
  }

  /** Returns the stable or unstable entry at `index`, or undefined if it is compacted or does not exist yet. */
  entry(index: number): Entry | undefined {
    const { log } = this.raft
    const found = index > log.lastIndex() ? [] : log.slice(index, index + 1, Infinity)
    return typeof found === 'string' ? undefined : found[0]
  }

  /** Overrides the randomized election timeout, for transcripts and stories that must be deterministic. */
  setRandomizedElectionTimeout(ticks: number): void {
    this.raft.randomizedElectionTimeout = ticks
  }

  /** Changes the election timeout of a running node, and whether its timer fires. The timer keeps the same share of its time. */
  setElectionTimeout(ticks: number, manualElections: boolean): void {
    const { raft } = this
    const scale = (count: number): number => Math.floor((count * ticks) / raft.settings.electionTimeout)
    raft.electionElapsed = scale(raft.electionElapsed)
    raft.randomizedElectionTimeout = scale(raft.randomizedElectionTimeout)
    raft.settings = { ...raft.settings, electionTimeout: ticks, manualElections }
  }

  /** Returns and clears the events since the last drain, oldest first. */
  drainEvents(): readonly RaftEvent[] {
    return this.raft.journal.drain()
  }

  /** Whether this leader holds back reads until it has committed an entry of its own term. */
  get hasDeferredReads(): boolean {
    return this.raft.role === 'leader' && this.raft.pendingReadIndexMessages.length > 0
  }

  private stepLocal(m: Message): ProposeResult {
    const result = step(this.raft, m)
    emitRaftStateChanges(this.raft)
    return result
  }

  private context(): MakeReadyOptions {
    const { asyncStorageWrites, prevSoftState, prevHardState } = this
    return { asyncStorageWrites, prevSoftState, prevHardState }
  }
}

function startRaft(config: RaftConfig): Raft {
  const r = Raft.fromConfig(config)
  restoreConfState(r, config.storage.confState)
  loadState(r, config.storage.hardState)
  if (config.applied > 0) r.log.appliedTo(config.applied, 0)
  r.reportedCommit = r.log.committed
  becomeFollower(r, r.term, ID_NONE, null)
  const last = r.log.last()
  const peers = jointVoters(r.trk.config.voters).map(idToHex).join(',')
  r.journal.info(
    `newRaft ${r.name} [peers: [${peers}], term: ${r.term}, commit: ${r.log.committed}, ` +
      `applied: ${r.log.applied}, lastindex: ${last.index}, lastterm: ${last.term}]`,
  )
  return r
}

function loadState(r: Raft, state: HardState): void {
  if (isEmptyHardState(state)) return
  const last = r.log.lastIndex()
  r.journal.checkInvariant(
    state.commit >= r.log.committed && state.commit <= last,
    () => `${r.name} state.commit ${state.commit} is out of range [${r.log.committed}, ${last}]`,
  )
  r.log.committed = Math.max(r.log.committed, Math.min(state.commit, last))
  r.term = state.term
  r.vote = state.vote
}
