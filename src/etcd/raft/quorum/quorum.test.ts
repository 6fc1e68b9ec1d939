import { quorumSize } from '../../../base/quorum.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { id64, type Id64 } from '../../../base/id64.ts'
import { jointCommittedIndex, type JointConfig, jointVoteResult } from './joint.ts'
import { majorityCommittedIndex, majorityVoteResult } from './majority.ts'

const ids = fc
  .uniqueArray(fc.integer({ min: 1, max: 7 }).map(id64), { maxLength: 5 })
  .map((list) => list.sort())
const acks = fc.dictionary(fc.integer({ min: 1, max: 7 }).map(id64), fc.nat(9))
const ballots = fc.dictionary(fc.integer({ min: 1, max: 7 }).map(id64), fc.boolean())

/** Returns true if the predicate holds for more than half of `group`, or if `group` is empty. */
const hasMajority = (group: readonly Id64[], predicate: (id: Id64) => boolean): boolean =>
  group.length === 0 || group.filter(predicate).length * 2 > group.length

describe('a joint quorum', () => {
  it('commits the highest index that a majority of each voter set has', async () => {
    await fc.assert(
      fc.property(ids, ids, acks, (incoming, outgoing, acked) => {
        const has = (index: number) => (id: Id64) => (acked[id] ?? 0) >= index
        const bruteForce = [9, 8, 7, 6, 5, 4, 3, 2, 1, 0].find(
          (index) => hasMajority(incoming, has(index)) && hasMajority(outgoing, has(index)),
        )
        const expected = incoming.length + outgoing.length === 0 ? Infinity : bruteForce
        expect(jointCommittedIndex([incoming, outgoing], (id) => acked[id], true)).toBe(expected)
        expect(jointCommittedIndex([outgoing, incoming], (id) => acked[id], true)).toBe(expected)
      }),
    )
  })

  it('wins with a majority of both sets, and loses once either can no longer reach one', async () => {
    await fc.assert(
      fc.property(ids, ids, ballots, (incoming, outgoing, votes) => {
        const wins = (group: readonly Id64[]): boolean => hasMajority(group, (id) => votes[id] === true)
        const mayWin = (group: readonly Id64[]): boolean => hasMajority(group, (id) => votes[id] !== false)
        const expected =
          wins(incoming) && wins(outgoing)
            ? 'VoteWon'
            : mayWin(incoming) && mayWin(outgoing)
              ? 'VotePending'
              : 'VoteLost'
        const given = new Map(Object.entries(votes) as [Id64, boolean][])
        expect(jointVoteResult([incoming, outgoing], given, true)).toBe(expected)
      }),
    )
  })

  it('keeps its result once decided, regardless of later votes', async () => {
    await fc.assert(
      fc.property(ids, ids, ballots, ballots, (incoming, outgoing, first, later) => {
        const early = new Map(Object.entries(first) as [Id64, boolean][])
        const all = new Map([...(Object.entries(later) as [Id64, boolean][]), ...early])
        const before = jointVoteResult([incoming, outgoing], early, true)
        const after = jointVoteResult([incoming, outgoing], all, true)
        if (before !== 'VotePending') expect(after).toBe(before)
      }),
    )
  })

  it('equals a simple majority if both sets are the same or one is empty', async () => {
    await fc.assert(
      fc.property(ids, acks, ballots, (half, acked, votes) => {
        const of = (id: Id64): number | undefined => acked[id]
        const given = new Map(Object.entries(votes) as [Id64, boolean][])
        const alone = [
          majorityCommittedIndex(half, of, quorumSize(half.length, true)),
          majorityVoteResult(half, given, quorumSize(half.length, true)),
        ]
        for (const other of [half, []]) {
          const joint: JointConfig = [half, other]
          expect([jointCommittedIndex(joint, of, true), jointVoteResult(joint, given, true)]).toEqual(alone)
        }
      }),
    )
  })

  it('never lowers the commit index when more acknowledgments arrive', async () => {
    await fc.assert(
      fc.property(ids, ids, acks, acks, (incoming, outgoing, acked, more) => {
        const joint: JointConfig = [incoming, outgoing]
        const later = (id: Id64): number => Math.max(acked[id] ?? 0, more[id] ?? 0)
        const before = jointCommittedIndex(joint, (id) => acked[id], true)
        expect(jointCommittedIndex(joint, later, true)).toBeGreaterThanOrEqual(before)
      }),
    )
  })

  it('is half of the voters, but at least one, when the majority rule is disabled', () => {
    expect([1, 2, 3, 4, 5].map((voters) => quorumSize(voters, true))).toEqual([1, 2, 2, 3, 3])
    expect([1, 2, 3, 4, 5].map((voters) => quorumSize(voters, false))).toEqual([1, 1, 1, 2, 2])
  })
})
