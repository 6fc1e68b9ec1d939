import { describe, expect, it } from 'vitest'
import { encodeUtf8 } from '../../base/bytes.ts'
import { id64, type Id64 } from '../../base/id64.ts'
import { Rng } from '../../base/rng.ts'
import { type Entry, type Message, createRaftMessage } from '../pb/raftpb.ts'
import type { RaftConfig } from './config.ts'
import { deepSnapshotObject } from '../../../tests/support/state-snapshot.ts'
import type { RaftEvent } from './raft-event.ts'
import { RawNode } from './raw-node.ts'
import { EMPTY_CONF_STATE, MemoryStorage } from './storage.ts'
import { BASE_RAFT_OPTIONS } from '../../../tests/support/plain-options.ts'

const IDS = [1, 2, 3].map(id64)

function config(id: Id64, fields: Partial<RaftConfig> = {}): RaftConfig {
  const storage = new MemoryStorage()
  storage.applySnapshot({
    data: null,
    metadata: { index: 1, term: 1, confState: { ...EMPTY_CONF_STATE, voters: IDS } },
  })
  return {
    ...BASE_RAFT_OPTIONS,
    id,
    storage,
    applied: 1,
    rng: Rng.fromSeed(1).fork(id),
    ...fields,
  }
}

/** Three Raft nodes connected by a network with instant delivery. */
class Cluster {
  readonly nodes: readonly RawNode[]
  readonly applied: Entry[][] = [[], [], []]
  readonly events: RaftEvent[][] = [[], [], []]
  private queue: Message[] = []

  constructor(nodes: readonly RawNode[]) {
    this.nodes = nodes
  }

  settle(reaches: (m: Message) => boolean = () => true): void {
    for (let busy = true; busy;) {
      busy = false
      this.nodes.forEach((node, i) => {
        if (!node.hasReady()) return
        busy = true
        this.handleReady(node, i)
      })
      const arriving = this.queue.filter(reaches)
      this.queue = []
      for (const m of arriving) this.nodes[IDS.indexOf(m.to)]!.step(m)
      this.nodes.forEach((node, i) => this.events[i]!.push(...node.drainEvents()))
    }
  }

  private handleReady(node: RawNode, i: number): void {
    const rd = node.ready()
    if (rd.hardState !== null) node.storage.setHardState(rd.hardState)
    node.storage.append(rd.entries)
    this.applied[i]!.push(...rd.committedEntries)
    this.queue.push(...rd.messages)
    node.advance(rd)
  }
}

function cluster(fields: Partial<RaftConfig> = {}): Cluster {
  return new Cluster(IDS.map((id) => new RawNode(config(id, fields))))
}

const data = (entries: readonly Entry[]): string[] =>
  entries.filter((e) => e.data !== null).map((e) => String.fromCharCode(...e.data!))

/** Creates a cluster with node 1 as leader. */
function clusterWithLeader(fields: Partial<RaftConfig> = {}): Cluster {
  const c = cluster(fields)
  c.nodes[0]!.campaign()
  c.settle()
  return c
}

const kinds = (events: readonly RaftEvent[]): string[] => events.map((event) => event.kind)
const only = <K extends RaftEvent['kind']>(events: readonly RaftEvent[], kind: K) =>
  events.filter((event): event is Extract<RaftEvent, { readonly kind: K }> => event.kind === kind)

describe('three Raft nodes', () => {
  it('apply proposals from any node in the same order everywhere', () => {
    const c = clusterWithLeader()
    expect(c.nodes.map((node) => node.status().lead)).toEqual([IDS[0], IDS[0], IDS[0]])
    expect(c.nodes[0]!.propose(encodeUtf8('a'))).toBeNull()
    expect(c.nodes[1]!.propose(encodeUtf8('b'))).toBeNull()
    c.settle()
    expect(c.applied.map(data)).toEqual([
      ['a', 'b'],
      ['a', 'b'],
      ['a', 'b'],
    ])
  })

  it('elect a leader by ticks alone, within one to two election timeouts', () => {
    const c = cluster()
    let ticks = 0
    while (c.nodes.every((node) => node.status().role !== 'leader')) {
      for (const node of c.nodes) node.tick()
      c.settle()
      ticks++
    }
    expect(ticks).toBeGreaterThanOrEqual(10)
    expect(ticks).toBeLessThan(20)
  })

  it('run independently of their clones', () => {
    const c = clusterWithLeader()
    const copies = c.nodes.map((node) => node.clone())
    c.nodes[0]!.propose(encodeUtf8('here'))
    c.settle()
    const other = new Cluster(copies)
    copies[0]!.propose(encodeUtf8('there'))
    other.settle()
    expect([data(c.applied[2]!), data(other.applied[2]!)]).toEqual([['here'], ['there']])
    const last = (node: RawNode): unknown => node.storage.entries(3, 4, Infinity)
    expect(last(c.nodes[1]!)).not.toEqual(last(copies[1]!))
  })

  it('have the same state as their clones until one of them changes', () => {
    const node = clusterWithLeader().nodes[0]!
    const copy = node.clone()
    expect(deepSnapshotObject(copy)).toEqual(deepSnapshotObject(node))
    copy.tick()
    expect(deepSnapshotObject(copy)).not.toEqual(deepSnapshotObject(node))
  })

  it('drop proposals while there is no leader', () => {
    expect(cluster().nodes[0]!.propose(encodeUtf8('a'))).toBe('ErrProposalDropped')
  })

  it('drop proposals over the uncommitted size limit, but always accept the first', () => {
    const c = clusterWithLeader({ maxUncommittedEntriesSize: 3 })
    expect(c.nodes[0]!.propose(encodeUtf8('longer than three'))).toBeNull()
    expect(c.nodes[0]!.propose(encodeUtf8('b'))).toBe('ErrProposalDropped')
    c.settle()
    expect(c.nodes[0]!.propose(encodeUtf8('b'))).toBeNull()
  })

  it('drop a proposal at a follower when forwarding is disabled', () => {
    const c = clusterWithLeader({ disableProposalForwarding: true })
    c.events[1]!.length = 0
    expect(c.nodes[1]!.propose(encodeUtf8('b'))).toBe('ErrProposalDropped')
    expect(c.nodes[0]!.propose(encodeUtf8('a'))).toBeNull()
    c.settle()
    expect(c.applied.map(data)).toEqual([['a'], ['a'], ['a']])
    expect(only(c.events[1]!, 'log-line').map(({ text }) => text)).toContain(
      `2 not forwarding to leader 1 at term ${c.nodes[1]!.status().term}; dropping proposal`,
    )
  })

  it('stop sending to a follower at the inflight byte limit, regardless of the message count', () => {
    const c = clusterWithLeader({ maxInflightBytes: 20, maxSizePerMsg: 1 })
    for (const text of ['0123456789', 'abcdefghij', 'too much', 'more']) c.nodes[0]!.propose(encodeUtf8(text))
    const sentTo = (id: Id64): number =>
      c.nodes[0]!.ready().messages.filter((m) => m.to === id && m.type === 'MsgApp').length
    const toSecond = sentTo(IDS[1]!)
    const [, second] = c.nodes[0]!.status().progress
    expect(second).toMatchObject({ paused: true, inflight: toSecond })
    // Each entry is 10 bytes, so the second one fills the 20-byte window.
    expect(toSecond).toBe(2)
  })

  it('transfer leadership without waiting for a timeout', () => {
    const c = clusterWithLeader({ checkQuorum: true })
    c.nodes[0]!.transferLeader(IDS[2]!)
    c.settle()
    expect(c.nodes.map((node) => node.status().role)).toEqual(['follower', 'follower', 'leader'])
    expect(only(c.events[2]!, 'campaign')).toMatchObject([
      { type: 'transfer', term: 2, quorum: 2, voters: 3 },
    ])
  })

  it('serve a read only after a quorum has confirmed the leader', () => {
    const c = clusterWithLeader()
    const leader = c.nodes[0]!
    leader.readIndex(encodeUtf8('r1'))
    c.settle((m) => m.type !== 'MsgHeartbeatResp')
    expect(leader.status().role).toBe('leader')
    leader.tick()
    const states: number[] = []
    for (let i = 0; i < 4; i++) {
      for (const node of c.nodes) {
        if (!node.hasReady()) continue
        const rd = node.ready()
        states.push(...rd.readStates.map((state) => state.index))
        for (const m of rd.messages) c.nodes[IDS.indexOf(m.to)]!.step(m)
        node.advance(rd)
      }
    }
    expect(states).toEqual([2])
  })

  it('make the leader step down after an election timeout without a quorum', () => {
    const c = clusterWithLeader({ checkQuorum: true })
    for (let i = 0; i < 20; i++) {
      c.nodes[0]!.tick()
      c.settle(() => false)
    }
    expect(c.nodes[0]!.status().role).toBe('follower')
    expect(only(c.events[0]!, 'quorum-lost')).toMatchObject([{ term: 1, active: 1, quorum: 2 }])
  })
})

describe('election events', () => {
  it('report the campaign, each vote and the running tally', () => {
    const c = clusterWithLeader()
    expect(kinds(c.events[0]!).filter((kind) => kind !== 'log-line' && kind !== 'progress')).toEqual([
      'term',
      'role',
      'campaign',
      'tally',
      'tally',
      'election',
      'role',
      'appended',
      'lead',
      // The third vote comes too late, and the last acknowledgments say nothing new.
      'message-ignored',
      'committed',
      'message-ignored',
      'message-ignored',
    ])
    expect(only(c.events[1]!, 'vote')).toEqual([
      {
        kind: 'vote',
        candidate: IDS[0],
        term: 1,
        pre: false,
        granted: true,
        reason: null,
        own: { term: 1, index: 1 },
        theirs: { term: 1, index: 1 },
        votedFor: null,
        ownTerm: 1,
        leads: false,
        leaseTicksLeft: 0,
        hasRestartedTimer: true,
      },
    ])
    expect(
      only(c.events[0]!, 'tally').map(({ grants, rejections, quorum }) => [grants, rejections, quorum]),
    ).toEqual([
      [1, 0, 2],
      [2, 0, 2],
    ])
  })

  /** Sends a vote request to node 2 and returns the vote event it emits. */
  function voteEventFor(c: Cluster, fields: Partial<Message>): unknown {
    const voter = c.nodes[1]!
    voter.drainEvents()
    voter.step(createRaftMessage('MsgVote', { from: IDS[2]!, to: IDS[1]!, ...fields }))
    return only(voter.drainEvents(), 'vote')[0]
  }

  it('include the reason for every rejected vote', () => {
    const last = { logTerm: 1, index: 2 }
    expect(voteEventFor(clusterWithLeader(), { term: 2, logTerm: 1, index: 1 })).toMatchObject({
      reason: 'stale-log',
      own: { term: 1, index: 2 },
      theirs: { term: 1, index: 1 },
    })
    expect(voteEventFor(clusterWithLeader(), { term: 1, ...last })).toMatchObject({
      reason: 'already-voted',
      votedFor: IDS[0],
    })
    expect(voteEventFor(clusterWithLeader({ checkQuorum: true }), { term: 2, ...last })).toMatchObject({
      reason: 'in-lease',
      ownTerm: 1,
      leads: false,
      leaseTicksLeft: 10,
    })
    expect(
      voteEventFor(clusterWithLeader({ preVote: true }), { type: 'MsgPreVote', term: 1, ...last }),
    ).toMatchObject({
      reason: 'already-voted',
    })
    const withLeader = cluster()
    withLeader.nodes[1]!.step(createRaftMessage('MsgHeartbeat', { from: IDS[0]!, to: IDS[1]!, term: 5 }))
    expect(voteEventFor(withLeader, { term: 5, ...last })).toMatchObject({
      reason: 'has-leader',
      votedFor: null,
    })
    expect(voteEventFor(withLeader, { term: 4, ...last })).toMatchObject({ reason: 'lower-term' })
  })

  it('report truncated entries and rejected appends', () => {
    const c = clusterWithLeader()
    c.nodes[0]!.propose(encodeUtf8('lost'))
    c.settle((m) => m.to === IDS[0])
    c.nodes[1]!.campaign()
    c.settle((m) => m.to !== IDS[0] && m.from !== IDS[0])
    c.nodes[1]!.tick()
    c.settle()
    expect(only(c.events[0]!, 'truncated')).toEqual([
      {
        kind: 'truncated',
        from: 3,
        last: 3,
        oldTerm: 1,
        newTerm: 2,
        entries: [expect.objectContaining({ index: 3, term: 1 })],
      },
    ])
    c.nodes[2]!.drainEvents()
    c.nodes[2]!.step(
      createRaftMessage('MsgApp', { from: IDS[1]!, to: IDS[2]!, term: 2, logTerm: 2, index: 9, entries: [] }),
    )
    expect(only(c.nodes[2]!.drainEvents(), 'append-rejected')).toEqual([
      {
        kind: 'append-rejected',
        leader: IDS[1],
        prev: { term: 2, index: 9 },
        ownTerm: 0,
        hint: { term: 2, index: 3 },
      },
    ])
  })
})

describe('a disabled safety rule', () => {
  it('stale-log-vote-check: a candidate that lacks committed entries gets a vote', () => {
    const c = clusterWithLeader({ rulesOff: ['stale-log-vote-check'] })
    c.nodes[1]!.step(
      createRaftMessage('MsgVote', { from: IDS[2]!, to: IDS[1]!, term: 9, logTerm: 0, index: 0 }),
    )
    expect(c.nodes[1]!.status().vote).toBe(IDS[2])
  })

  it('majority-quorum: one node out of three becomes leader alone', () => {
    const c = cluster({ rulesOff: ['majority-quorum'] })
    c.nodes[0]!.campaign()
    c.settle(() => false)
    expect(c.nodes[0]!.status()).toMatchObject({ role: 'leader', quorum: 1 })
  })

  it('no-op: a new leader appends no entry in its own term', () => {
    const c = clusterWithLeader({ rulesOff: ['no-op'] })
    expect(c.nodes[0]!.status()).toMatchObject({ role: 'leader', lastIndex: 1 })
  })

  it('read-index-confirmation: a leader serves a read without confirming its leadership', () => {
    const c = clusterWithLeader({ rulesOff: ['read-index-confirmation'] })
    c.nodes[0]!.readIndex(encodeUtf8('r'))
    expect(c.nodes[0]!.ready().readStates).toMatchObject([{ index: 2 }])
  })

  it('log-matching-check: a follower appends after an entry with a mismatched term', () => {
    const c = clusterWithLeader({ rulesOff: ['log-matching-check'] })
    const entries = [{ type: 'EntryNormal', term: 9, index: 3, data: null } as const]
    c.nodes[1]!.step(
      createRaftMessage('MsgApp', { from: IDS[2]!, to: IDS[1]!, term: 9, logTerm: 8, index: 2, entries }),
    )
    expect(c.nodes[1]!.status()).toMatchObject({ lastIndex: 3, lastTerm: 9 })
  })

  it('commit-own-term: an entry from an earlier term is committed by counting replicas', () => {
    for (const rulesOff of [[], ['commit-own-term']]) {
      const c = clusterWithLeader({ rulesOff: ['no-op', ...rulesOff] })
      c.nodes[0]!.propose(encodeUtf8('old'))
      c.settle((m) => m.to !== IDS[0])
      c.nodes[1]!.campaign()
      c.settle()
      c.nodes[1]!.tick()
      c.settle()
      expect(c.nodes[1]!.status()).toMatchObject({ role: 'leader', committed: rulesOff.length === 0 ? 1 : 2 })
    }
  })
})
