import { describe, expect, it } from 'vitest'
import { id64 } from '../../../base/id64.ts'
import { EMPTY_CONF_STATE } from '../storage.ts'
import {
  confChangeFromWords,
  createRaftTestNetwork,
  raftIdToNodeNumber,
  type RaftTestNetwork,
} from '../../../../tests/support/raft-network.ts'

/** Snapshot tests that follow §7 of the Raft paper, with one test per statement. */

const CONF = { ...EMPTY_CONF_STATE, voters: [1, 2, 3].map(id64) }

/** Creates a cluster in which node 3 has missed `texts`, and node 1 has compacted all but the last of them. */
function withLaggingFollower(texts: readonly string[] = ['a', 'b', 'c', 'd']): RaftTestNetwork {
  const net = createRaftTestNetwork({ voters: 3 })
  net.elect(1)
  net.isolate(3)
  for (const text of texts) {
    net.propose(1, text)
    net.settle()
  }
  net.node(1).storage.compact(net.status(1).applied - 1)
  return net
}

const snapshots = (net: RaftTestNetwork) => net.sent.filter(({ type }) => type === 'MsgSnap')

describe('§7 log compaction', () => {
  it('each node can compact its committed entries independently and keep working', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    for (const text of ['a', 'b']) net.propose(1, text)
    net.settle()
    net.node(2).storage.compact(3)
    net.propose(1, 'c')
    net.settle()
    expect([net.terms(2).length, net.applied(2)]).toEqual([2, ['a', 'b', 'c']])
    net.elect(2)
    expect(net.leaders()).toEqual([2])
  })

  it('the term of the last compacted entry is kept for the next consistency check', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.node(2).storage.compact(2)
    expect(net.node(2).term(2)).toBe(2)
    net.propose(1, 'a')
    net.settle()
    expect(net.applied(2)).toEqual(['a'])
  })

  it('a follower that needs compacted entries receives a snapshot with index, term and configuration', () => {
    const net = withLaggingFollower()
    net.node(1).proposeConfChange(confChangeFromWords(['l4']))
    net.settle()
    net.node(1).storage.compact(net.status(1).applied)
    net.heal()
    net.runTicks(2)
    const metadata = snapshots(net).map(({ to, snapshot }) => [raftIdToNodeNumber(to), snapshot?.metadata])[0]
    expect(metadata).toEqual([3, { confState: { ...CONF, learners: [id64(4)] }, index: 7, term: 2 }])
    expect(net.status(3).learners).toEqual([id64(4)])
  })

  it('an up-to-date follower receives no snapshot', () => {
    const net = withLaggingFollower()
    net.node(1).storage.compact(net.status(1).applied)
    net.runTicks(2)
    expect(snapshots(net)).toEqual([])
    net.propose(1, 'e')
    net.settle()
    expect(snapshots(net)).toEqual([])
  })

  it('replication continues with log entries after a snapshot', () => {
    const net = withLaggingFollower()
    net.heal()
    net.runTicks(3)
    expect(snapshots(net)).toHaveLength(1)
    net.propose(1, 'e')
    net.settle()
    expect(net.applied(3)).toEqual(['e'])
    expect(net.status(3).committed).toBe(net.status(1).committed)
  })

  it("a snapshot beyond the follower's log replaces the entire log", () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 3: { log: [1, 2, 2, 2], term: 2 } } })
    const snapshot = { data: null, metadata: { confState: CONF, index: 9, term: 4 } }
    const answer = net.deliver(3, 'MsgSnap', { by: 1, term: 4, snapshot })
    expect(answer.map(({ index }) => index)).toEqual([9])
    expect([net.terms(3), net.status(3).lastIndex, net.status(3).committed]).toEqual([[], 9, 9])
  })

  it('a follower keeps its later entries when a snapshot covers only a prefix of its log', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 3: { log: [1, 2, 2, 2], term: 2 } } })
    const snapshot = { data: null, metadata: { confState: CONF, index: 3, term: 2 } }
    net.deliver(3, 'MsgSnap', { by: 1, term: 4, snapshot })
    expect([net.terms(3), net.status(3).committed]).toEqual([[2, 2, 2], 3])
  })

  it('replication to a follower pauses while a snapshot is in flight', () => {
    const net = withLaggingFollower()
    net.heal()
    net.dropWhere(({ type }) => type === 'MsgSnap')
    net.runTicks(2)
    const before = net.sent.length
    net.propose(1, 'e')
    net.settle()
    const toThree = net.sent.slice(before).filter(({ to }) => raftIdToNodeNumber(to) === 3)
    expect([snapshots(net).length, toThree]).toEqual([1, []])
    net.node(1).reportSnapshot(id64(3), false)
    const [failed] = net.status(1).progress.filter(({ id }) => id === id64(3))
    expect([failed?.state, failed?.match, failed?.next]).toEqual(['StateProbe', 2, 3])
    net.heal()
    net.runTicks(3)
    expect([snapshots(net).length, net.status(3).committed]).toEqual([2, net.status(1).committed])
  })
})
