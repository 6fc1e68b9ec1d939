import { quorumSize } from '../../../base/quorum.ts'
import { describe, expect, it } from 'vitest'
import { id64 } from '../../../base/id64.ts'
import {
  confChangeFromWords,
  JOINT_EXPLICIT_TRANSITION,
  createRaftTestNetwork,
  raftIdToNodeNumber,
  type RaftTestNetwork,
} from '../../../../tests/support/raft-network.ts'

/** Membership tests that follow §6 of the Raft paper and chapter 4 of the dissertation, with one test per statement. */

const numbers = (ids: readonly Parameters<typeof raftIdToNodeNumber>[0][]): number[] =>
  ids.map(raftIdToNodeNumber)
const voters = (net: RaftTestNetwork, n: number): number[] => numbers(net.status(n).voters)

/** Creates three voters with node 1 as leader, plus two nodes that are not yet members. */
function threeVotersTwoSpares(
  options: Parameters<typeof createRaftTestNetwork>[0]['options'] = {},
): RaftTestNetwork {
  const net = createRaftTestNetwork({ voters: 3, options })
  net.join(4)
  net.join(5)
  net.elect(1)
  return net
}

/** Creates a cluster in the joint configuration (1 4 5)&&(1 2 3). */
function joint(): RaftTestNetwork {
  const net = threeVotersTwoSpares()
  net.node(1).proposeConfChange(confChangeFromWords(['v4', 'v5', 'r2', 'r3'], JOINT_EXPLICIT_TRANSITION))
  net.runTicks(3)
  expect([voters(net, 1), numbers(net.status(1).votersOutgoing)]).toEqual([
    [1, 4, 5],
    [1, 2, 3],
  ])
  return net
}

describe('§6 joint consensus', () => {
  it('entries are replicated to the members of both configurations', () => {
    const net = joint()
    net.propose(1, 'a')
    net.runTicks(2)
    expect(net.numbers.map((n) => net.applied(n))).toEqual([['a'], ['a'], ['a'], ['a'], ['a']])
  })

  it.each([2, 4])('a member of either configuration can become leader (%i)', (n) => {
    const net = joint()
    net.elect(n)
    expect(net.leaders()).toEqual([n])
  })

  it.each([
    ['the old one', [4, 5]],
    ['the new one', [2, 3]],
  ])('committing needs a majority of both configurations: %s alone is not enough', (_, silent) => {
    const net = joint()
    net.isolate(...silent)
    net.propose(1, 'a')
    net.settle()
    expect(net.applied(1)).toEqual([])
    net.isolate(...silent.slice(1))
    net.runTicks(3)
    expect(net.applied(1)).toEqual(['a'])
  })

  it.each([
    ['the old one', 2, [4, 5]],
    ['the new one', 4, [2, 3]],
  ])(
    'an election needs a majority of both configurations: %s alone is not enough',
    (_, candidate, silent) => {
      const net = joint()
      net.isolate(...silent)
      net.elect(candidate)
      expect(net.role(candidate)).not.toBe('leader')
      net.isolate(...silent.slice(1))
      net.elect(candidate)
      expect(net.role(candidate)).toBe('leader')
    },
  )

  it('the leader can propose leaving the joint configuration only after it is committed', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4', 'v5', 'r2', 'r3'], JOINT_EXPLICIT_TRANSITION))
    net.node(1).proposeConfChange(confChangeFromWords([]))
    net.runTicks(3)
    expect(net.status(1).votersOutgoing).not.toEqual([])
    net.node(1).proposeConfChange(confChangeFromWords([]))
    net.runTicks(3)
    expect([voters(net, 1), net.status(1).votersOutgoing]).toEqual([[1, 4, 5], []])
  })

  it('a joint configuration with auto-leave ends automatically', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4', 'v5', 'r2', 'r3']))
    net.runTicks(4)
    expect([voters(net, 4), net.status(4).votersOutgoing]).toEqual([[1, 4, 5], []])
  })

  it('auto-leave is proposed only once, however many entries are applied before it', () => {
    const net = threeVotersTwoSpares({ maxCommittedSizePerReady: 1 })
    net.node(1).proposeConfChange(confChangeFromWords(['v4', 'r3']))
    for (const text of ['a', 'b', 'c', 'd']) net.propose(1, text)
    net.runTicks(6)
    expect([voters(net, 1), net.status(1).votersOutgoing]).toEqual([[1, 2, 4], []])
    expect([net.status(1).lastIndex, net.applied(1)]).toEqual([8, ['a', 'b', 'c', 'd']])
  })

  it('DIFF: a configuration takes effect when it is applied, not when it is appended as in the paper', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.handleReady(1)
    expect(net.status(1).lastIndex).toBe(3)
    expect(voters(net, 1)).toEqual([1, 2, 3])
    net.settle()
    expect(voters(net, 1)).toEqual([1, 2, 3, 4])
  })

  it('a learner receives the log but does not count toward the quorum', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['l4']))
    net.runTicks(2)
    net.isolate(2, 3)
    net.propose(1, 'a')
    net.runTicks(2)
    expect([net.status(4).lastIndex, net.applied(1)]).toEqual([net.status(1).lastIndex, []])
    net.heal()
    net.runTicks(2)
    expect([net.applied(4), net.status(4).quorum]).toEqual([['a'], 2])
  })

  it('a removed leader keeps leading without counting itself, unless stepDownOnRemoval is set', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['r1']))
    net.settle()
    expect([net.role(1), voters(net, 1)]).toEqual(['leader', [2, 3]])
    net.isolate(3)
    net.node(2).propose(new Uint8Array([65]))
    net.settle()
    expect(net.applied(1)).toEqual([])
    const strict = threeVotersTwoSpares({ stepDownOnRemoval: true })
    strict.node(1).proposeConfChange(confChangeFromWords(['r1']))
    strict.settle()
    expect(strict.role(1)).toBe('follower')
  })

  it('a node ignores vote requests within the minimum election timeout of hearing from a leader', () => {
    const net = createRaftTestNetwork({ voters: 3, options: { checkQuorum: true } })
    net.elect(1)
    const ask = () => net.deliver(2, 'MsgVote', { by: 3, term: 9, logTerm: 9, index: 9 })
    expect(ask()).toEqual([])
    expect(net.status(2).term).toBe(2)
    net.tick(2, 9)
    expect(ask()).toEqual([])
    net.tick(2)
    expect(ask().map(({ reject }) => reject)).toEqual([false])
  })

  it('the leader lease does not delay elections, since no node campaigns before that timeout', () => {
    const net = createRaftTestNetwork({ voters: 5, options: { checkQuorum: true } })
    net.elect(1)
    net.isolate(1)
    net.runTicks(40)
    expect(net.leaders().filter((n) => n !== 1)).toHaveLength(1)
  })
})

describe('dissertation §4.1 single-server changes', () => {
  it('every majority of the old configuration overlaps every majority of the new one', () => {
    for (let size = 1; size <= 9; size++) {
      const before = quorumSize(size)
      for (const next of [size + 1, size - 1].filter((n) => n > 0)) {
        expect(before + quorumSize(next)).toBeGreaterThan(Math.max(size, next))
      }
    }
  })

  it('changing two voters at once uses a joint configuration, but changing one does not', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.settle()
    expect(net.status(1).votersOutgoing).toEqual([])
    net.node(1).proposeConfChange(confChangeFromWords(['r4', 'v5'], JOINT_EXPLICIT_TRANSITION))
    net.settle()
    expect(net.status(1).votersOutgoing).toHaveLength(4)
  })

  it('a change proposed while another is pending is replaced by an empty entry', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.node(1).proposeConfChange(confChangeFromWords(['v5']))
    net.runTicks(3)
    expect([voters(net, 1), net.status(1).lastIndex]).toEqual([[1, 2, 3, 4], 4])
    net.node(1).proposeConfChange(confChangeFromWords(['v5']))
    net.runTicks(3)
    expect(voters(net, 1)).toEqual([1, 2, 3, 4, 5])
  })

  it('a new leader accepts no change until it has applied all entries from previous terms', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.dropWhere(({ type, to }) => type === 'MsgAppResp' && raftIdToNodeNumber(to) === 1)
    net.settle()
    net.heal()
    net.node(2).campaign()
    net.round()
    net.round()
    expect(net.role(2)).toBe('leader')
    net.node(2).proposeConfChange(confChangeFromWords(['v5']))
    net.runTicks(3)
    expect(voters(net, 2)).toEqual([1, 2, 3, 4])
  })
})

describe('dissertation §4.2 availability', () => {
  it('§4.2.1 a learner that has caught up counts toward the quorum as soon as it is promoted', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['l4']))
    net.runTicks(3)
    expect(net.status(1).progress.find(({ id }) => id === id64(4))?.match).toBe(net.status(1).lastIndex)
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.runTicks(2)
    net.isolate(2)
    net.propose(1, 'a')
    net.settle()
    expect(net.applied(1)).toEqual(['a'])
  })

  it('§4.2.1 adding a voter with an empty log raises the quorum before it can help to commit', () => {
    const net = threeVotersTwoSpares()
    net.isolate(3, 4)
    net.node(1).proposeConfChange(confChangeFromWords(['v4']))
    net.settle()
    expect(voters(net, 1)).toEqual([1, 2, 3, 4])
    net.propose(1, 'a')
    net.runTicks(3)
    expect(net.applied(1)).toEqual([])
  })

  it('§4.2.2 the cluster elects a new leader after its leader is removed', () => {
    const net = threeVotersTwoSpares()
    net.node(1).proposeConfChange(confChangeFromWords(['r1']))
    net.settle()
    net.isolate(1)
    net.runTicks(40)
    const [next = 0] = net.leaders().filter((n) => n !== 1)
    net.propose(next, 'a')
    net.settle()
    expect([net.applied(2), net.applied(3)]).toEqual([['a'], ['a']])
  })

  it('§4.2.3 a removed member that is unaware of its removal cannot depose an active leader', () => {
    const net = threeVotersTwoSpares({ checkQuorum: true })
    net.isolate(3)
    net.node(1).proposeConfChange(confChangeFromWords(['r3']))
    net.runTicks(3)
    net.tick(3, 40)
    net.heal()
    net.runTicks(15)
    expect([net.leaders(), net.status(1).term]).toEqual([[1], 2])
    expect(net.status(3).term).toBeGreaterThan(2)
  })

  it('§4.2.3 a leadership transfer bypasses the leader lease', () => {
    const net = threeVotersTwoSpares({ checkQuorum: true })
    net.node(1).transferLeader(id64(3))
    net.settle()
    expect(net.leaders()).toEqual([3])
  })

  it('§4.3 joint consensus allows arbitrary configuration changes', () => {
    const net = createRaftTestNetwork({ voters: 3 })
    for (const n of [4, 5, 6, 7]) net.join(n)
    net.elect(1)
    net.node(1).proposeConfChange(confChangeFromWords(['r1', 'r2', 'r3', 'v4', 'v5', 'v6', 'l7']))
    net.runTicks(5)
    net.isolate(1, 2, 3)
    net.runTicks(60)
    const [leader = 0] = net.leaders().filter((n) => n > 3)
    expect([voters(net, leader), numbers(net.status(leader).learners)]).toEqual([[4, 5, 6], [7]])
    net.propose(leader, 'a')
    net.settle()
    expect(net.applied(7)).toEqual(['a'])
  })
})
