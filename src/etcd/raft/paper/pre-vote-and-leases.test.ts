import { describe, expect, it } from 'vitest'
import { id64 } from '../../../base/id64.ts'
import { createRaftTestNetwork, raftIdToNodeNumber } from '../../../../tests/support/raft-network.ts'

/** Tests that follow §3.10, §6.2, §6.4 and §9.6 of the Raft dissertation, with one test per statement. */

describe('§9.6 pre-vote', () => {
  const options = { preVote: true }

  it('a pre-candidate increments its term only after a majority grants its pre-vote', () => {
    const net = createRaftTestNetwork({ voters: 3, options })
    net.node(1).campaign()
    net.handleReady(1)
    expect([net.role(1), net.status(1).term]).toEqual(['pre-candidate', 1])
    net.deliver(1, 'MsgPreVoteResp', { by: 2, term: 2 })
    expect([net.role(1), net.status(1).term]).toEqual(['candidate', 2])
  })

  it('pre-vote requests and responses change neither term nor vote', () => {
    const net = createRaftTestNetwork({ voters: 3, options })
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(2, 'MsgPreVote', { by: 1, term: 2, logTerm: 1, index: 1 })
    expect([1, 2].map((n) => [net.status(n).term, net.status(n).vote])).toEqual([
      [1, id64(0)],
      [1, id64(0)],
    ])
  })

  it('a node may grant pre-votes to several candidates', () => {
    const net = createRaftTestNetwork({ voters: 3, options })
    const yes = [1, 3].map((by) => net.deliver(2, 'MsgPreVote', { by, term: 2, logTerm: 1, index: 1 }))
    expect(yes.flat().map(({ reject, term }) => [reject, term])).toEqual([
      [false, 2],
      [false, 2],
    ])
  })

  it('a node rejects a pre-vote from a candidate with a stale log', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 2: { log: [1, 2] } }, options })
    const [no] = net.deliver(2, 'MsgPreVote', { by: 1, term: 3, logTerm: 1, index: 1 })
    expect([no?.reject, no?.term]).toEqual([true, 2])
  })

  it('a node ignores pre-votes within an election timeout of hearing from a leader', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { preVote: true, checkQuorum: true } })
    net.elect(1)
    const ask = () => net.deliver(2, 'MsgPreVote', { by: 3, term: 3, logTerm: 2, index: 2 })
    expect(ask()).toEqual([])
    net.tick(2, 10)
    expect(ask().map(({ reject }) => reject)).toEqual([false])
  })

  it('a partitioned node keeps its term and does not disrupt the cluster when it rejoins', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { preVote: true, checkQuorum: true } })
    net.elect(1)
    net.isolate(3)
    net.runTicks(100)
    expect([net.status(3).term, net.role(3)]).toEqual([2, 'pre-candidate'])
    net.heal()
    net.runTicks(20)
    expect([net.leaders(), net.status(1).term, net.role(3)]).toEqual([[1], 2, 'follower'])
  })

  it('without pre-vote, a rejoining node deposes the leader', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.isolate(3)
    net.runTicks(100)
    net.heal()
    net.runTicks(20)
    expect(net.status(1).term).toBeGreaterThan(3)
  })

  it('the remaining nodes still elect a leader when the old one is down', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { preVote: true, checkQuorum: true } })
    net.elect(1)
    net.isolate(1)
    net.runTicks(40)
    expect(net.leaders().filter((n) => n !== 1)).toHaveLength(1)
  })
})

describe('§6.2 a leader without a quorum', () => {
  it('steps down after an election timeout without responses from a majority', () => {
    const net = createRaftTestNetwork({ voters: 5, options: { checkQuorum: true } })
    net.elect(1)
    net.isolate(1)
    net.runTicks(20)
    expect([net.role(1), net.status(1).lead]).toEqual(['follower', id64(0)])
  })

  it('stays leader as long as any majority responds', () => {
    const net = createRaftTestNetwork({ voters: 5, options: { checkQuorum: true } })
    net.elect(1)
    for (const silent of [[2, 3], [4, 5], [3, 4], []]) {
      net.isolate(...silent)
      net.runTicks(15)
      expect(net.role(1)).toBe('leader')
    }
  })
})

describe('§3.10 leadership transfer', () => {
  it('the leader drops proposals during a transfer', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.isolate(3)
    net.node(1).transferLeader(id64(3))
    expect(net.propose(1, 'a')).toBe('ErrProposalDropped')
  })

  it("the leader catches up the transferee's log before it sends MsgTimeoutNow", () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.isolate(3)
    net.propose(1, 'a')
    net.settle()
    net.heal()
    const before = net.sent.length
    net.node(1).transferLeader(id64(3))
    net.runTicks(2)
    const types = net.sent.slice(before).filter(({ to }) => raftIdToNodeNumber(to) === 3)
    const order = types.map(({ type }) => type)
    expect(order.indexOf('MsgApp')).toBeLessThan(order.indexOf('MsgTimeoutNow'))
    expect([net.leaders(), net.applied(3)]).toEqual([[3], ['a']])
  })

  it('the transferee campaigns immediately and skips pre-vote', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { preVote: true, checkQuorum: true } })
    net.elect(1)
    net.node(1).transferLeader(id64(2))
    net.settle()
    expect([
      net.leaders(),
      net.sent.some(({ type, from }) => type === 'MsgPreVote' && raftIdToNodeNumber(from) === 2),
    ]).toEqual([[2], false])
  })

  it('the leader aborts a transfer that does not finish within an election timeout', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.isolate(3)
    net.node(1).transferLeader(id64(3))
    net.runTicks(9)
    expect(net.status(1).leadTransferee).toBe(id64(3))
    net.runTicks(1)
    expect([net.status(1).leadTransferee, net.propose(1, 'a')]).toEqual([id64(0), null])
  })
})

describe('§6.4 ReadIndex', () => {
  const read = (n: number, net: ReturnType<typeof createRaftTestNetwork>, text: string): void => {
    net.node(n).readIndex(new TextEncoder().encode(text))
  }

  it('a leader postpones reads until it has committed an entry in its term', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 2 })
    read(1, net, 'early')
    net.handleReady(1)
    expect(net.reads).toEqual([])
    net.runTicks(2)
    expect(net.reads).toEqual([{ node: 1, index: 2, context: 'early' }])
  })

  it('a read returns the commit index at the time of the request, after a round of heartbeats', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    read(1, net, 'r')
    net.propose(1, 'later')
    const beats = net.handleReady(1).filter(({ type }) => type === 'MsgHeartbeat')
    expect(beats).toHaveLength(2)
    net.settle()
    expect(net.reads).toEqual([{ node: 1, index: 2, context: 'r' }])
  })

  it('one round of heartbeats confirms all earlier reads', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    net.dropWhere(({ type, context }) => type === 'MsgHeartbeat' && context?.[0] !== 3)
    for (const text of ['x', 'y', 'z']) read(1, net, text)
    net.settle()
    expect(net.reads.map(({ context }) => context)).toEqual(['x', 'y', 'z'])
  })

  it('a follower gets the read index from the leader and serves the read itself', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    net.elect(1)
    read(2, net, 'f')
    net.settle()
    expect(net.reads).toEqual([{ node: 2, index: 2, context: 'f' }])
  })

  it('a lease-based read is served immediately, without any messages', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { readOnlyLeaseBased: true, checkQuorum: true } })
    net.elect(1)
    const before = net.sent.length
    read(1, net, 'lease')
    net.handleReady(1)
    expect([net.reads.length, net.sent.length]).toEqual([1, before])
  })
})
