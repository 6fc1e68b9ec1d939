import { describe, expect, it } from 'vitest'
import type { Entry } from '../../pb/raftpb.ts'
import {
  createRaftTestNetwork,
  raftIdToNodeNumber,
  type RaftTestNetwork,
} from '../../../../tests/support/raft-network.ts'

/** Replication tests that follow the Raft paper, with one test per statement, grouped by section. */

const three = () => createRaftTestNetwork({ voters: 3 })
const entry = (index: number, term: number): Entry => ({ type: 'EntryNormal', term, index, data: null })

/** Maps each (index, term) pair to the distinct log prefixes that precede it on any node. */
function prefixesByEntry(net: RaftTestNetwork): Map<string, Set<string>> {
  const before = new Map<string, Set<string>>()
  for (const n of net.numbers) {
    const terms = net.terms(n)
    terms.forEach((term, i) => {
      const key = `${i}/${term}`
      const prefix = terms.slice(0, i).join(',')
      before.set(key, (before.get(key) ?? new Set<string>()).add(prefix))
    })
  }
  return before
}

describe('§5.3 log replication', () => {
  it('the leader appends a command to its log and sends it to all followers in parallel', () => {
    const net = three()
    net.elect(1)
    net.propose(1, 'a')
    const sent = net.handleReady(1)
    expect(net.terms(1)).toEqual([2, 2])
    expect(sent.map(({ type, to, entries }) => [type, raftIdToNodeNumber(to), entries.length])).toEqual([
      ['MsgApp', 2, 1],
      ['MsgApp', 3, 1],
    ])
  })

  it('the leader applies a command only after it is replicated to a majority', () => {
    const net = three()
    net.elect(1)
    net.propose(1, 'a')
    net.handleReady(1)
    expect(net.applied(1)).toEqual([])
    net.settle()
    expect(net.applied(1)).toEqual(['a'])
  })

  it('the leader keeps resending an entry to a follower that lacks it, even after it is committed', () => {
    const net = three()
    net.elect(1)
    net.isolate(3)
    net.propose(1, 'a')
    net.settle()
    expect(net.applied(1)).toEqual(['a'])
    net.runTicks(8)
    net.heal()
    net.runTicks(2)
    expect(net.applied(3)).toEqual(['a'])
  })

  it('an entry is committed once its leader has replicated it to a majority', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.elect(1)
    const before = net.status(1).committed
    net.dropWhere(({ to }) => [3, 4, 5].includes(raftIdToNodeNumber(to)))
    net.propose(1, 'a')
    net.settle()
    expect(net.status(1).committed).toBe(before)
    net.dropWhere(({ to }) => [4, 5].includes(raftIdToNodeNumber(to)))
    net.runTicks(2)
    expect(net.status(1).committed).toBe(before + 1)
  })

  it('committing an entry commits all preceding entries, including those of earlier leaders', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 1: { log: [1, 2, 3] } } })
    net.elect(1)
    expect(net.terms(1)).toEqual([2, 3, 4])
    expect(net.status(1).committed).toBe(4)
    expect(net.applied(1)).toEqual(['2.2', '3.3'])
  })

  it("followers learn the commit index from the leader's later messages", () => {
    const net = three()
    net.elect(1)
    net.propose(1, 'a')
    net.round()
    net.round()
    expect([net.status(1).committed, net.status(2).committed]).toEqual([3, 2])
    const sent = net.handleReady(1)
    expect(sent.map(({ to, commit }) => [raftIdToNodeNumber(to), commit])).toEqual([
      [2, 3],
      [3, 3],
    ])
    net.settle()
    expect(net.status(2).committed).toBe(3)
  })

  it('followers apply committed entries in log order', () => {
    const net = three()
    net.elect(1)
    for (const text of ['a', 'b', 'c']) net.propose(1, text)
    net.settle()
    expect(net.numbers.map((n) => net.applied(n))).toEqual([
      ['a', 'b', 'c'],
      ['a', 'b', 'c'],
      ['a', 'b', 'c'],
    ])
  })

  it('a follower rejects a MsgApp if it lacks the preceding entry', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 2: { log: [1, 2, 2], term: 4 } } })
    const ask = (index: number, logTerm: number): boolean[] =>
      net
        .deliver(2, 'MsgApp', { by: 1, term: 4, index, logTerm, entries: [entry(index + 1, 4)] })
        .map(({ reject }) => reject)
    expect(ask(4, 4)).toEqual([true])
    expect(ask(3, 3)).toEqual([true])
    expect(net.terms(2)).toEqual([2, 2])
    expect(ask(3, 2)).toEqual([false])
    expect(net.terms(2)).toEqual([2, 2, 4])
  })

  it('log matching: entries with the same index and term have identical preceding entries', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    for (const [n, group] of [
      [1, [1, 2]],
      [3, [3, 4, 5]],
      [4, [2, 3, 4]],
      [1, [1, 2, 5]],
    ] as const) {
      net.partition(group)
      net.elect(n)
      net.propose(n, `by ${n}`)
      net.propose(n, `again by ${n}`)
      net.settle()
    }
    for (const prefixes of prefixesByEntry(net).values()) expect(prefixes.size).toBe(1)
  })

  it.each([
    ['lacks entries', [1, 1, 1, 4, 4, 5, 5, 6, 6]],
    ['lacks many entries', [1, 1, 1, 4]],
    ['has more entries', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]],
    ['has more entries of a later term', [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]],
    ['lacks some and has others', [1, 1, 1, 4, 4, 4, 4]],
    ['lacks some and has others of earlier terms', [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]],
  ])("figure 7: a follower that %s converges to the leader's log", (_, log) => {
    const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
    const net = createRaftTestNetwork({
      voters: 3,
      start: { 1: { log: leader, term: 7 }, 2: { log }, 3: { log: leader } },
    })
    net.elect(1)
    net.runTicks(2)
    expect(net.terms(2)).toEqual([...leader.slice(1), 8])
    expect(net.terms(1)).toEqual(net.terms(2))
  })

  it("conflicting entries in a follower's log are overwritten", () => {
    const net = three()
    net.elect(1)
    net.isolate(1)
    net.propose(1, 'lost')
    net.settle()
    net.elect(2)
    net.propose(2, 'kept')
    net.settle()
    net.heal()
    net.runTicks(2)
    expect(net.terms(1)).toEqual([2, 3, 3])
    expect(net.applied(1)).toEqual(['kept'])
  })

  it("a new leader initializes each follower's next index to just after its own last entry", () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 1: { log: [1, 2, 2, 2] } } })
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgVoteResp', { by: 2, term: 3 })
    const appends = net.sent.filter(({ type }) => type === 'MsgApp')
    expect(appends.map(({ index }) => index)).toEqual([4, 4])
  })

  it('after a rejection the leader backs up and retries until the logs match', () => {
    const net = createRaftTestNetwork({
      voters: 3,
      start: { 1: { log: [1, 2, 3, 4, 5] }, 2: { log: [1, 2, 2, 2, 2] } },
    })
    net.elect(1)
    const tried = net.sent.filter(({ type, to }) => type === 'MsgApp' && raftIdToNodeNumber(to) === 2)
    expect(tried[0]?.index).toBe(5)
    expect(tried.at(-1)?.index).toBeGreaterThanOrEqual(5)
    expect(Math.min(...tried.map(({ index }) => index))).toBe(2)
    expect(net.terms(2)).toEqual([2, 3, 4, 5, 6])
  })

  it('a rejection hint skips a whole term, so one probe per term is enough', () => {
    const own = [1, ...Array.from({ length: 30 }, () => 2), ...Array.from({ length: 30 }, () => 3)]
    const net = createRaftTestNetwork({ voters: 2, start: { 1: { log: [1, 5] }, 2: { log: own } } })
    net.elect(1)
    const rejections = net.sent.filter(({ type, reject }) => type === 'MsgAppResp' && reject)
    expect(rejections.length).toBeLessThanOrEqual(2)
    expect(net.terms(2)).toEqual([5, 6])
  })

  it('a rejection hint never points past the rejected index', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 2: { log: [1, 2, 2, 2, 2, 2] } } })
    const [rejection] = net.deliver(2, 'MsgApp', {
      by: 1,
      term: 9,
      index: 3,
      logTerm: 5,
      entries: [entry(4, 9)],
    })
    expect([rejection?.index, rejection?.rejectHint, rejection?.logTerm]).toEqual([3, 3, 2])
  })

  it('a leader never overwrites or deletes entries in its own log', () => {
    const net = createRaftTestNetwork({ voters: 3, start: { 2: { log: [1, 2, 2, 2, 2], term: 3 } } })
    net.dropWhere(({ to, type }) => raftIdToNodeNumber(to) === 2 || type === 'MsgVote')
    net.node(1).campaign()
    net.handleReady(1)
    net.deliver(1, 'MsgVoteResp', { by: 3, term: 2 })
    net.propose(1, 'mine')
    net.settle()
    const before = net.terms(1)
    const appends = [entry(2, 9)]
    net.deliver(1, 'MsgApp', { by: 3, term: 1, index: 1, logTerm: 1, entries: appends })
    expect(net.terms(1)).toEqual(before)
    expect(net.role(1)).toBe('leader')
  })

  it('one round trip to a majority commits an entry, however slow the other followers are', () => {
    const net = createRaftTestNetwork({ voters: 5 })
    net.elect(1)
    net.isolate(4, 5)
    net.propose(1, 'a')
    net.round()
    net.round()
    expect(net.status(1).committed).toBe(3)
    expect(net.leaders()).toEqual([1])
  })
})
