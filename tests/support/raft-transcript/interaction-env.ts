import { assert } from '../../../src/base/assert.ts'
import { concatBytes } from '../../../src/base/bytes.ts'
import { idToBigint, id64, type Id64 } from '../../../src/base/id64.ts'
import { Rng } from '../../../src/base/rng.ts'
import type { MessageType } from '../../../src/model/raft-state.ts'
import type { ConfState, Entry, HardState, Message, Snapshot } from '../../../src/etcd/pb/raftpb.ts'
import type { RaftConfig } from '../../../src/etcd/raft/config.ts'
import { confChangeFromEntry } from '../../../src/etcd/raft/confchange/conf-change-v2.ts'
import { LOCAL_APPEND_THREAD, LOCAL_APPLY_THREAD } from '../../../src/etcd/raft/make-ready.ts'
import { RawNode, type StepResult } from '../../../src/etcd/raft/raw-node.ts'
import { EMPTY_SNAPSHOT, MemoryStorage } from '../../../src/etcd/raft/storage.ts'
import { describeMessage, describeReady } from './describe.ts'
import { DirectiveOutputBuffer } from './transcript-output.ts'

/** Step limit per directive. It is far above normal use, so exceeding it means an infinite loop. */
const MAX_STEPS = 100_000

/** Thrown when a directive exceeds the step limit. */
export class StepLimitError extends Error {}

/** The parts of a node's config that a script can set. */
export type RaftTestNodeOptions = Omit<
  RaftConfig,
  'id' | 'storage' | 'rng' | 'release' | 'debugLines' | 'reportsPanics' | 'rulesOff'
>

export const DEFAULT_RAFT_TEST_NODE_OPTIONS: RaftTestNodeOptions = {
  electionTick: 3,
  heartbeatTick: 1,
  applied: 0,
  asyncStorageWrites: false,
  maxSizePerMsg: Infinity,
  maxCommittedSizePerReady: 0,
  maxUncommittedEntriesSize: 0,
  maxInflightMsgs: 0x7fff_ffff,
  maxInflightBytes: 0,
  checkQuorum: false,
  preVote: false,
  readOnlyLeaseBased: false,
  disableProposalForwarding: false,
  disableConfChangeValidation: false,
  stepDownOnRemoval: false,
  keepTimerOnHigherTerm: false,
  stayCandidateOnRejection: false,
  removedLeaderSkipsReadQuorum: true,
  manualElections: false,
}

interface TranscriptNode {
  readonly raw: RawNode
  readonly options: RaftTestNodeOptions
  /** The state machine's snapshot after each applied entry. The state is the concatenation of all applied data. */
  readonly history: Snapshot[]
  readonly appendWork: Message[]
  readonly applyWork: Message[]
}

export interface RaftMessageRecipient {
  readonly id: Id64
  readonly drop: boolean
}

const ERROR_TEXTS: Readonly<Record<Exclude<StepResult, null>, string>> = {
  ErrProposalDropped: 'raft proposal dropped',
  ErrStepLocalMsg: 'raft: cannot step raft local message',
  ErrStepPeerNotFound: 'raft: cannot step as peer not found',
}

/** An error message from the raft library, or null on success. */
export type RaftErrorText = string | null

export function raftStepErrorText(result: StepResult): RaftErrorText {
  return result === null ? null : ERROR_TEXTS[result]
}

/**
 * A port of etcd's rafttest.InteractionEnv: nodes 1, 2, 3, … with their storage, state machines and threads, and one
 * message queue that only directives drain.
 */
export class InteractionEnv {
  private readonly maxSteps
  readonly output = new DirectiveOutputBuffer()
  readonly nodes: TranscriptNode[] = []
  private messages: Message[] = []
  /**
   * Remaining steps of the current directive. Adding a node, a Ready, a delivery and a thread's work item each count as
   * one.
   */
  private steps = 0

  constructor(maxSteps = MAX_STEPS) {
    this.maxSteps = maxSteps
  }

  /** Resets the step limit. Call it before each directive. */
  begin(): void {
    this.steps = this.maxSteps
  }

  addNodes(count: number, options: RaftTestNodeOptions, bootstrap: Snapshot | null): RaftErrorText {
    for (let i = 0; i < count; i++) {
      this.countStep()
      const storage = new MemoryStorage()
      if (bootstrap !== null) {
        if (bootstrap.metadata.index <= 1) return 'index must be specified as > 1 due to bootstrap'
        storage.applySnapshot(bootstrap)
      }
      const snapshot = bootstrap ?? EMPTY_SNAPSHOT
      storage.setSnapshotToSend(snapshot)
      const id = id64(this.nodes.length + 1)
      const rng = Rng.fromSeed(1).fork(id)
      const raw = new RawNode({
        ...options,
        id,
        storage,
        rng,
        release: '3.7',
        debugLines: true,
        reportsPanics: false,
        rulesOff: [],
      })
      this.nodes.push({ raw, options, history: [snapshot], appendWork: [], applyWork: [] })
      this.flush(raw)
    }
    return null
  }

  /** Runs an action on a node, and prints the log lines that it produced. */
  on<T>(node: TranscriptNode, act: (raw: RawNode) => T): T {
    const result = act(node.raw)
    this.flush(node.raw)
    return result
  }

  processReady(node: TranscriptNode): RaftErrorText {
    this.countStep()
    const rd = node.raw.ready()
    this.output.write(describeReady(rd))
    if (!node.options.asyncStorageWrites) {
      const error = this.append(node, rd.hardState, rd.entries, rd.snapshot)
      if (error !== null) return error
      this.apply(node, rd.committedEntries)
    }
    for (const m of rd.messages) {
      if (m.to === LOCAL_APPEND_THREAD) node.appendWork.push(m)
      else if (m.to === LOCAL_APPLY_THREAD) node.applyWork.push(m)
      else this.messages.push(m)
    }
    if (!node.options.asyncStorageWrites) this.on(node, (raw) => raw.advance(rd))
    return null
  }

  processAppendThread(node: TranscriptNode): RaftErrorText {
    this.countStep()
    const m = node.appendWork.shift()
    if (m === undefined) {
      this.output.write('no append work to perform')
      return null
    }
    this.output.write(`Processing:\n${describeMessage({ ...m, responses: [] })}\n`)
    const { term, vote, commit } = m
    const hardState = term === 0 && commit === 0 ? null : { term, vote, commit }
    const error = this.append(node, hardState, m.entries, m.snapshot)
    if (error === null) this.respond(m.responses)
    return error
  }

  processApplyThread(node: TranscriptNode): RaftErrorText {
    this.countStep()
    const m = node.applyWork.shift()
    if (m === undefined) {
      this.output.write('no apply work to perform')
      return null
    }
    this.output.write(`Processing:\n${describeMessage({ ...m, responses: [] })}\n`)
    this.apply(node, m.entries)
    this.respond(m.responses)
    return null
  }

  /** Delivers or drops the matching messages in order, and returns how many there were. */
  deliver(type: MessageType | null, recipients: readonly RaftMessageRecipient[]): number {
    let delivered = 0
    for (const recipient of recipients) {
      const wanted = (m: Message): boolean => isFor(m, recipient) && (type === null || m.type === type)
      const taken = this.messages.filter(wanted)
      this.messages = this.messages.filter((m) => !wanted(m))
      delivered += taken.length
      for (const m of taken) this.deliverOne(m, recipient.drop)
    }
    return delivered
  }

  /** Processes Readys, messages and thread work until the given nodes are idle. */
  stabilize(nodes: readonly TranscriptNode[]): RaftErrorText {
    const rounds: readonly ((node: TranscriptNode) => boolean | string)[] = [
      (node) => this.readyRound(node),
      (node) => this.messageRound(node),
      (node) => this.threadRound(node, node.appendWork, 'append', () => this.processAppendThread(node)),
      (node) => this.threadRound(node, node.applyWork, 'apply', () => this.processApplyThread(node)),
    ]
    let busy = true
    while (busy) {
      busy = false
      for (const round of rounds) {
        for (const node of nodes) {
          const did = round(node)
          if (typeof did === 'string') return did
          busy ||= did
        }
      }
    }
    return null
  }

  /** Queues a manually constructed message, and prints it. */
  inject(m: Message): void {
    this.messages.push(m)
    this.output.write(describeMessage(m))
  }

  /** Returns a snapshot of the node's state machine as currently applied. */
  latestSnapshot(node: TranscriptNode): Snapshot {
    return node.history[node.history.length - 1] as Snapshot
  }

  private readyRound(node: TranscriptNode): boolean | string {
    if (!node.raw.hasReady()) return false
    this.output.write(`> ${idToBigint(node.raw.id)} handling Ready\n`)
    return this.output.indented(() => this.processReady(node)) ?? true
  }

  private messageRound(node: TranscriptNode): boolean {
    const recipient = { id: node.raw.id, drop: false }
    if (!this.messages.some((m) => isFor(m, recipient))) return false
    this.output.write(`> ${idToBigint(node.raw.id)} receiving messages\n`)
    this.output.indented(() => this.deliver(null, [recipient]))
    return true
  }

  private threadRound(
    node: TranscriptNode,
    work: readonly Message[],
    name: string,
    processOne: () => RaftErrorText,
  ): boolean | string {
    if (work.length === 0) return false
    this.output.write(`> ${idToBigint(node.raw.id)} processing ${name} thread\n`)
    while (work.length > 0) {
      const error = this.output.indented(processOne)
      if (error !== null) return error
    }
    return true
  }

  private countStep(): void {
    if (this.steps-- === 0) throw new StepLimitError(`it has not ended after ${this.maxSteps} steps`)
  }

  private deliverOne(m: Message, drop: boolean): void {
    this.countStep()
    this.output.write(`${drop ? 'dropped: ' : ''}${describeMessage(m)}\n`)
    if (drop) return
    const node = this.nodes[Number(idToBigint(m.to)) - 1]
    assert(node !== undefined, `there is no node ${idToBigint(m.to)} to deliver to`)
    const error = raftStepErrorText(this.on(node, (raw) => raw.step(m)))
    if (error !== null) this.output.write(`${error}\n`)
  }

  private append(
    node: TranscriptNode,
    hardState: HardState | null,
    entries: readonly Entry[],
    snapshot: Snapshot | null,
  ): RaftErrorText {
    const { storage } = node.raw
    if (hardState !== null) storage.setHardState(hardState)
    if (snapshot !== null && snapshot.metadata.index > 0) {
      if (entries.length > 0) return "can't apply snapshot and entries at the same time"
      const outcome = storage.applySnapshot(snapshot)
      return outcome === null ? null : 'requested index is older than the existing snapshot'
    }
    storage.append(entries)
    return null
  }

  private apply(node: TranscriptNode, entries: readonly Entry[]): void {
    for (const entry of entries) {
      const former = this.latestSnapshot(node)
      const change = confChangeFromEntry(entry)
      let confState: ConfState = former.metadata.confState
      if (change !== null) confState = this.on(node, (raw) => raw.applyConfChange(change)) ?? confState
      const update = change === null ? entry.data : change.context
      const snapshot: Snapshot = {
        data: concatBytes([former.data, update].filter((part) => part !== null)),
        metadata: { index: entry.index, term: entry.term, confState },
      }
      node.history.push(snapshot)
      node.raw.storage.setSnapshotToSend(snapshot)
    }
  }

  private respond(responses: readonly Message[]): void {
    this.output.write('Responses:\n')
    for (const m of responses) this.output.write(`${describeMessage(m)}\n`)
    this.messages.push(...responses)
  }

  private flush(raw: RawNode): void {
    this.output.writeLogLines(raw.drainEvents())
  }
}

/**
 * Returns whether a message matches a recipient. Messages from a node to itself or from its own threads cannot be
 * dropped.
 */
function isFor(m: Message, { id, drop }: RaftMessageRecipient): boolean {
  const local = m.from === m.to || m.from === LOCAL_APPEND_THREAD || m.from === LOCAL_APPLY_THREAD
  return m.to === id && !(drop && local)
}
