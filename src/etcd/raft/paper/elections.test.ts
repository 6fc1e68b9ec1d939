import { describe, expect, it } from 'vitest'
import { id64 } from '../../../base/id64.ts'
import type { MessageType } from '../../../model/raft-state.ts'
import { createRaftTestNetwork, raftIdToNodeNumber } from '../../../../tests/support/raft-network.ts'

/** Election tests that follow the Raft paper, with one test per statement, grouped by section. */

const three = () => createRaftTestNetwork({ voters: 3 })
const isType = (type: MessageType) => (m: { type: MessageType }) => m.type === type

describe('§5.1 terms', () => {
  it.each(['MsgApp', 'MsgHeartbeat', 'MsgSnap', 'MsgAppResp', 'MsgVote', 'MsgVoteResp'] as const)(
    'a node adopts the higher term of a %s',
    (type) => {
      const net = three()
      net.deliver(1, type, { by: 2, term: 7 })
      expect(net.status(1).term).toBe(7)
    },
  )

  it.each(['MsgApp', 'MsgHeartbeat', 'MsgSnap'] as const)(
    'the sender of a higher-term %s is recognized as leader',
    (type) => {
      const net = three()
      net.deliver(1, type, { by: 2, term: 7 })
      expect(net.status(1).lead).toBe(id64(2))
      net.deliver(1, 'MsgVote', { by: 3, term: 8 })
      expect(net.status(1).lead).toBe(id64(0))
    },
  )

  it('a candidate or leader that sees a higher term immediately becomes a follower', () => {
    const net = three()
    net.node(1).campaign()
    net.handleReady(1)
    expect(net.role(1)).toBe('candidate')
    net.deliver(1, 'MsgAppResp', { by: 2, term: 7 })
    expect(net.role(1)).toBe('follower')
    net.queue = []
    net.elect(2)
    net.elect(2)
    net.deliver(2, 'MsgAppResp', { by: 3, term: 20 })
    expect([net.role(2), net.status(2).term]).toEqual(['follower', 20])
  })

  it('a request with a stale term is ignored and changes no state', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 1: { log: [1, 2], term: 5 } } })
    const entries = [{ type: 'EntryNormal', term: 3, index: 3, data: null } as const]
    expect(net.deliver(1, 'MsgApp', { by: 2, term: 3, logTerm: 2, index: 2, entries, commit: 3 })).toEqual([])
    expect(net.deliver(1, 'MsgVote', { by: 2, term: 3, logTerm: 3, index: 9 })).toEqual([])
    expect([net.status(1).term, net.status(1).lastIndex, net.status(1).vote]).toEqual([5, 2, id64(0)])
  })
})

describe('§5.2 leader election', () => {
  it('nodes start as followers', () => {
    expect(three().numbers.map((n) => three().role(n))).toEqual(['follower', 'follower', 'follower'])
  })

  it('a follower remains a follower as long as it hears from a leader', () => {
    const net = three()
    net.elect(1)
    net.runTicks(100)
    expect([net.role(2), net.role(3), net.status(1).term]).toEqual(['follower', 'follower', 2])
  })

  it("granting a vote resets the follower's election timer", () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 2: { term: 2 } } })
    net.tick(2, 9)
    net.deliver(2, 'MsgVote', { by: 1, term: 2, logTerm: 1, index: 1 })
    expect(net.status(2).electionElapsed).toBe(0)
    net.tick(2, 9)
    net.deliver(2, 'MsgVote', { by: 3, term: 2, logTerm: 1, index: 1 })
    expect(net.status(2).electionElapsed).toBe(9)
  })

  it('a leader sends periodic heartbeats without entries to all followers', () => {
    const net = three()
    net.elect(1)
    const before = net.sent.length
    net.tick(1)
    net.handleReady(1)
    const beats = net.sent.slice(before)
    expect(beats.map(({ type, to, entries }) => [type, raftIdToNodeNumber(to), entries.length])).toEqual([
      ['MsgHeartbeat', 2, 0],
      ['MsgHeartbeat', 3, 0],
    ])
  })

  it('a follower that hears nothing for an election timeout starts an election', () => {
    const net = three()
    net.tick(1, net.status(1).randomizedElectionTimeout - 1)
    expect(net.role(1)).toBe('follower')
    net.tick(1)
    expect(net.role(1)).toBe('candidate')
  })

  it('a candidate increments its term, votes for itself and requests votes from all other voters', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.node(2).campaign()
    const sent = net.handleReady(2)
    expect([net.status(2).term, net.status(2).vote]).toEqual([2, id64(2)])
    expect(sent.filter(isType('MsgVote')).map(({ to, term }) => [raftIdToNodeNumber(to), term])).toEqual([
      [1, 2],
      [3, 2],
      [4, 2],
      [5, 2],
    ])
  })

  it('a candidate wins only with a majority of votes for the same term', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 2 })
    expect(net.role(1)).toBe('candidate')
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 2 })
    net.deliver(1, 'MsgVoteResp', { by: 3, term: 1 })
    expect(net.role(1)).toBe('candidate')
    net.deliver(1, 'MsgVoteResp', { by: 4, term: 2 })
    expect(net.role(1)).toBe('leader')
  })

  it('a candidate rejected by a majority reverts to follower in the same term', () => {
    const net = three()
    net.node(1).campaign()
    net.handleReady(1)
    for (const by of [2, 3]) net.deliver(1, 'MsgVoteResp', { by, term: 2, reject: true })
    expect([net.role(1), net.status(1).term]).toEqual(['follower', 2])
  })

  it('only the first response from each voter counts', () => {
    const net = three()
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 2, reject: true })
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 2 })
    expect(net.role(1)).toBe('candidate')
    net.deliver(1, 'MsgVoteResp', { by: 3, term: 2 })
    expect(net.role(1)).toBe('leader')
  })

  it('a node votes for only the first candidate in a term, even across a restart', () => {
    const net = three()
    const requestVote = (by: number): boolean[] =>
      net.deliver(3, 'MsgVote', { by, term: 2, logTerm: 1, index: 1 }).map(({ reject }) => reject)
    expect(requestVote(1)).toEqual([false])
    expect(requestVote(2)).toEqual([true])
    expect(requestVote(1)).toEqual([false])
    net.restart(3)
    expect(requestVote(2)).toEqual([true])
  })

  it('there is at most one leader per term', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    for (const n of [1, 2, 3]) net.node(n).campaign()
    net.settle()
    const terms = net.leaders().map((n) => net.status(n).term)
    expect(new Set(terms).size).toBe(terms.length)
  })

  it('a new leader contacts all followers immediately, which resets their election timers', () => {
    const net = three()
    net.elect(1)
    expect([net.status(2).lead, net.status(3).lead]).toEqual([id64(1), id64(1)])
    expect([net.status(2).electionElapsed, net.status(3).electionElapsed]).toEqual([0, 0])
  })

  it('a candidate that hears from a leader of the same term becomes its follower', () => {
    const net = three()
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgHeartbeat', { by: 2, term: 2 })
    expect([net.role(1), net.status(1).lead]).toEqual(['follower', id64(2)])
  })

  it('a candidate that hears from a leader of an earlier term remains a candidate', () => {
    const net = three()
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgHeartbeat', { by: 2, term: 1 })
    expect([net.role(1), net.status(1).lead]).toEqual(['candidate', id64(0)])
  })

  it('a split vote elects no leader, and a candidate that times out retries in the next term', () => {
    const net = createRaftTestNetwork({ voters: 4 })
    net.dropWhere(({ from, to }) => [id64(1), id64(3)].includes(from) !== [id64(1), id64(3)].includes(to))
    net.node(1).campaign()
    net.node(2).campaign()
    net.settle()
    net.heal()
    expect([net.role(1), net.role(2), net.leaders()]).toEqual(['candidate', 'candidate', []])
    net.tick(2, net.status(2).randomizedElectionTimeout)
    net.settle()
    expect([net.leaders(), net.status(2).term]).toEqual([[2], 3])
  })

  it('election timeouts are randomized between T and 2T and differ between nodes', () => {
    const net = createRaftTestNetwork({ voters: 9 })
    const timeouts = net.numbers.map((n) => net.status(n).randomizedElectionTimeout)
    for (const timeout of timeouts) expect(timeout >= 10 && timeout < 20).toBe(true)
    expect(new Set(timeouts).size).toBeGreaterThan(3)
  })

  it('each election picks a new random timeout', () => {
    const net = three()
    const timeouts = Array.from({ length: 40 }, () => {
      net.node(1).campaign()
      return net.status(1).randomizedElectionTimeout
    })
    expect(new Set(timeouts).size).toBe(10)
    expect([Math.min(...timeouts), Math.max(...timeouts)]).toEqual([10, 19])
  })
})

describe('§5.5 follower and candidate crashes', () => {
  it('the leader retries missed entries until a crashed follower responds', () => {
    const net = three()
    net.elect(1)
    net.isolate(3)
    for (const text of ['a', 'b']) {
      net.propose(1, text)
      net.settle()
    }
    net.runTicks(5)
    expect(net.applied(3)).toEqual([])
    net.restart(3)
    net.heal()
    net.runTicks(3)
    expect(net.applied(3)).toEqual(['a', 'b'])
  })

  it('a duplicate MsgApp has no effect', () => {
    const net = three()
    net.elect(1)
    net.propose(1, 'a')
    const appends = net.handleReady(1).filter(({ to }) => raftIdToNodeNumber(to) === 2)
    net.settle()
    const state = [net.terms(2), net.applied(2), net.status(2).committed]
    for (const m of [...appends, ...appends]) net.node(2).step(m)
    net.settle()
    expect([net.terms(2), net.applied(2), net.status(2).committed]).toEqual(state)
  })
})

describe('§5.6 timing', () => {
  it('leadership is stable while nothing fails and messages are much faster than timeouts', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.runTicks(25)
    expect(net.leaders()).toHaveLength(1)
    const { term } = net.status(net.leaders()[0] ?? 0)
    net.runTicks(500)
    expect(net.status(1).term).toBe(term)
  })

  it('a new leader is elected within two election timeouts after the leader fails', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.elect(1)
    net.isolate(1)
    net.runTicks(20)
    expect(net.leaders().filter((n) => n !== 1)).toHaveLength(1)
  })
})

describe.each([
  { name: 'as in Figure 2', isPaper: true },
  { name: 'as in etcd', isPaper: false },
])('timers and rejections $name', ({ isPaper }) => {
  const options = { keepTimerOnHigherTerm: isPaper, stayCandidateOnRejection: isPaper }
  const start = { 2: { log: [1, 1] }, 3: { log: [1, 1] } }
  const create = () => createRaftTestNetwork({ voters: 3, start, options })

  it.each([
    ['a rejected vote', 'MsgVote', 1, isPaper ? 9 : 0],
    ['a response', 'MsgAppResp', 1, isPaper ? 9 : 0],
    ['a granted vote', 'MsgVote', 2, 0],
    ['an AppendEntries', 'MsgApp', 2, 0],
  ] as const)('the election timer after %s in a higher term', (_, type, index, elapsed) => {
    const net = create()
    net.tick(2, 9)
    net.deliver(2, type, { by: 1, term: 5, logTerm: 1, index })
    expect(net.status(2)).toMatchObject({ term: 5, electionElapsed: elapsed })
  })

  it('a leader that steps down starts a new election timer', () => {
    const net = create()
    net.elect(2)
    net.tick(2, 9)
    net.deliver(2, 'MsgVote', { by: 1, term: 5, logTerm: 1, index: 1 })
    expect(net.status(2)).toMatchObject({ role: 'follower', electionElapsed: 0 })
  })

  it('the role of a candidate that a majority rejects', () => {
    const net = create()
    net.elect(1)
    expect(net.role(1)).toBe(isPaper ? 'candidate' : 'follower')
  })
})
