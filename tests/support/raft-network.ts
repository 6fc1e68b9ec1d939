import { assert, defined } from '../../src/base/assert.ts'
import { decodeUtf8, encodeUtf8 } from '../../src/base/bytes.ts'
import { idToBigint, id64 } from '../../src/base/id64.ts'
import { Rng } from '../../src/base/rng.ts'
import type { MessageType } from '../../src/model/raft-state.ts'
import {
  type ConfChangeType,
  type ConfChangeV2,
  type ConfState,
  type Entry,
  type Message,
  createRaftMessage,
} from '../../src/etcd/pb/raftpb.ts'
import { confChangeFromEntry } from '../../src/etcd/raft/confchange/conf-change-v2.ts'
import { BASE_RAFT_OPTIONS } from './plain-options.ts'
import {
  type ProposeResult,
  type RaftConfig,
  type RaftStatus,
  RawNode,
} from '../../src/etcd/raft/raw-node.ts'
import { EMPTY_CONF_STATE, MemoryStorage } from '../../src/etcd/raft/storage.ts'

/** Test harness with Raft nodes 1, 2, 3, … connected by a scriptable network. */

/** A node's initial state: the terms of its log from index 1 (the first is a snapshot), and its hard state. */
export interface RaftNodeInitialState {
  readonly log?: readonly number[]
  readonly term?: number
  readonly vote?: number
  readonly commit?: number
}

export interface RaftTestNetworkOptions {
  readonly voters: number
  /** Initial states by node number. Other nodes start with an empty log in term 1. */
  readonly start?: Readonly<Record<number, RaftNodeInitialState>>
  readonly options?: Partial<RaftConfig>
}

export function createRaftTestNetwork(plan: RaftTestNetworkOptions): RaftTestNetwork {
  const net = new RaftTestNetwork(plan.options ?? {})
  const voters = Array.from({ length: plan.voters }, (_, i) => id64(i + 1))
  for (let n = 1; n <= plan.voters; n++) net.add(n, { ...EMPTY_CONF_STATE, voters }, plan.start?.[n] ?? {})
  return net
}

/**
 * Builds a conf change from words such as `['v4', 'l2', 'r1']` (add voter, add learner, remove), applied directly or
 * through a joint configuration.
 */
export function confChangeFromWords(
  words: readonly string[],
  transition: ConfChangeV2['transition'] = 'ConfChangeTransitionAuto',
): ConfChangeV2 {
  const types: Readonly<Record<string, ConfChangeType>> = {
    v: 'ConfChangeAddNode',
    l: 'ConfChangeAddLearnerNode',
    r: 'ConfChangeRemoveNode',
  }
  const changes = words.map((word) => ({
    type: defined(types[word.slice(0, 1)], 'the word names a change'),
    nodeId: id64(Number(word.slice(1))),
  }))
  return { transition, changes, context: null }
}

export const JOINT_EXPLICIT_TRANSITION: ConfChangeV2['transition'] = 'ConfChangeTransitionJointExplicit'

/**
 * An in-memory network of Raft nodes. Messages are queued in order until delivered, and each node's Ready is handled
 * synchronously.
 */
export class RaftTestNetwork {
  private readonly options: Partial<RaftConfig>
  private readonly nodes = new Map<number, RawNode>()
  private readonly appliedBy = new Map<number, Entry[]>()
  /** Messages in flight. */
  queue: Message[] = []
  /** Every message sent so far. */
  readonly sent: Message[] = []
  /** The read states that the nodes have emitted. */
  readonly reads: { node: number; index: number; context: string }[] = []
  private shouldDrop: (m: Message) => boolean = () => false

  constructor(options: Partial<RaftConfig>) {
    this.options = options
  }

  get numbers(): readonly number[] {
    return [...this.nodes.keys()]
  }

  node(n: number): RawNode {
    return defined(this.nodes.get(n), `there is a node ${n}`)
  }

  status(n: number): RaftStatus {
    return this.node(n).status()
  }

  role(n: number): RaftStatus['role'] {
    return this.status(n).role
  }

  leaders(): readonly number[] {
    return this.numbers.filter((n) => this.role(n) === 'leader')
  }

  /** Returns the payloads that a node has applied, as text. */
  applied(n: number): readonly string[] {
    return (this.appliedBy.get(n) ?? [])
      .filter(({ type, data }) => type === 'EntryNormal' && data !== null)
      .map(({ data }) => decodeUtf8(data ?? new Uint8Array(0)))
  }

  /** Returns the terms of a node's stored entries, from its first index on. */
  terms(n: number): readonly number[] {
    const { storage } = this.node(n)
    const entries = storage.entries(storage.firstIndex(), storage.lastIndex() + 1, Infinity)
    assert(typeof entries !== 'string', 'what is stored can be read')
    return entries.map(({ term }) => term)
  }

  add(n: number, confState: ConfState, start: RaftNodeInitialState = {}): void {
    const storage = new MemoryStorage()
    const empty = confState.voters.length === 0
    if (!empty) storage.applySnapshot({ data: null, metadata: { confState, index: 1, term: 1 } })
    const terms = start.log ?? [1]
    const entries = terms.map((term, i): Entry => {
      return {
        type: 'EntryNormal',
        term,
        index: i + 1,
        data: i === 0 ? null : encodeUtf8(`${term}.${i + 1}`),
      }
    })
    if (!empty) storage.append(entries.slice(1))
    const term = start.term ?? (empty ? 0 : (terms.at(-1) ?? 0))
    storage.setHardState({ term, vote: id64(start.vote ?? 0), commit: start.commit ?? (empty ? 0 : 1) })
    this.start(n, storage)
  }

  /** Adds a node with an empty configuration. */
  join(n: number): void {
    this.add(n, EMPTY_CONF_STATE)
  }

  /** Restarts a node from its storage, so that it applies its entries again. */
  restart(n: number): void {
    this.start(n, this.node(n).storage.clone())
  }

  private start(n: number, storage: MemoryStorage): void {
    const id = id64(n)
    const rng = Rng.fromSeed(1).fork(id)
    const applied = storage.firstIndex() - 1
    this.nodes.set(n, new RawNode({ ...BASE_RAFT_OPTIONS, ...this.options, id, storage, rng, applied }))
    this.appliedBy.set(n, [])
  }

  propose(n: number, text: string): ProposeResult {
    return this.node(n).propose(encodeUtf8(text))
  }

  /** Drops all messages that match the predicate from now on. */
  dropWhere(shouldDrop: (m: Message) => boolean): void {
    this.shouldDrop = shouldDrop
  }

  /** Drops all messages to and from these nodes. */
  isolate(...alone: readonly number[]): void {
    const ids = alone.map((n) => id64(n))
    this.dropWhere(
      ({ from, to }) => ids.includes(from) !== ids.includes(to) || (ids.includes(from) && from !== to),
    )
  }

  /** Partitions `group` from the other nodes. */
  partition(group: readonly number[]): void {
    const ids = group.map((n) => id64(n))
    this.dropWhere(({ from, to }) => ids.includes(from) !== ids.includes(to))
  }

  heal(): void {
    this.dropWhere(() => false)
  }

  tick(n: number, times = 1): void {
    for (let i = 0; i < times; i++) this.node(n).tick()
  }

  /** Handles a node's Readys: persists, applies and queues its messages. Returns the messages that it sent. */
  handleReady(n: number): readonly Message[] {
    const node = this.node(n)
    const sent: Message[] = []
    while (node.hasReady()) {
      const rd = node.ready()
      if (rd.hardState !== null) node.storage.setHardState(rd.hardState)
      if (rd.snapshot !== null) node.storage.applySnapshot(rd.snapshot)
      node.storage.append(rd.entries)
      for (const entry of rd.committedEntries) this.apply(n, entry)
      for (const { index, requestCtx } of rd.readStates)
        this.reads.push({ node: n, index, context: decodeUtf8(requestCtx) })
      sent.push(...rd.messages)
      node.advance(rd)
    }
    node.drainEvents()
    this.queue.push(...sent.filter((m) => !this.shouldDrop(m)))
    this.sent.push(...sent)
    return sent
  }

  /** Runs one round: every node handles its Readys, then all queued messages are delivered. */
  round(): void {
    for (const n of this.numbers) this.handleReady(n)
    const arriving = this.queue.filter((m) => !this.shouldDrop(m))
    this.queue = []
    for (const m of arriving) this.nodes.get(raftIdToNodeNumber(m.to))?.step(m)
  }

  /** Runs rounds until no node has a Ready and no message is in flight. */
  settle(): void {
    do this.round()
    while (this.queue.length > 0 || [...this.nodes.values()].some((node) => node.hasReady()))
  }

  /** Makes a node campaign, and runs until the network is idle. */
  elect(n: number): void {
    this.node(n).campaign()
    this.settle()
  }

  /** Ticks every node and runs until the network is idle, `ticks` times. */
  runTicks(ticks: number): void {
    for (let i = 0; i < ticks; i++) {
      for (const n of this.numbers) this.tick(n)
      this.settle()
    }
  }

  /** Delivers a message to a node, and returns the messages that it sends in response. */
  deliver(
    to: number,
    type: MessageType,
    fields: Partial<Message> & { readonly by: number },
  ): readonly Message[] {
    const { by, ...rest } = fields
    this.handleReady(to)
    this.node(to).step(createRaftMessage(type, { to: id64(to), from: id64(by), ...rest }))
    return this.handleReady(to)
  }

  private apply(n: number, entry: Entry): void {
    const node = this.node(n)
    this.appliedBy.get(n)?.push(entry)
    const conf = confChangeFromEntry(entry)
    const confState = conf === null ? null : node.applyConfChange(conf)
    // Keep the snapshot that a leader would send up to date with what it has applied.
    const former = node.storage.snapshot().metadata.confState
    node.storage.setSnapshotToSend({
      data: null,
      metadata: { confState: confState ?? former, index: entry.index, term: entry.term },
    })
  }
}

export function raftIdToNodeNumber(id: Message['to']): number {
  return Number(idToBigint(id))
}
