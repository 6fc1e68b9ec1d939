import { quorumSize } from '../../../base/quorum.ts'
import type { Id64 } from '../../../base/id64.ts'
import {
  type AckedIndexer,
  type MajorityConfig,
  majorityCommittedIndex,
  formatMajorityConfig,
  majorityVoteResult,
  type VoteResult,
} from './majority.ts'

/**
 * The incoming and outgoing voter sets. A decision needs a majority of each. The outgoing set is empty outside joint
 * consensus.
 */
export type JointConfig = readonly [incoming: MajorityConfig, outgoing: MajorityConfig]

/** Returns the union of both voter sets, sorted by ID. */
export function jointVoters([incoming, outgoing]: JointConfig): readonly Id64[] {
  return outgoing.length === 0 ? incoming : [...new Set([...incoming, ...outgoing])].sort()
}

export function jointCommittedIndex(config: JointConfig, acked: AckedIndexer, majorityRule: boolean): number {
  const committedIndexOf = (half: MajorityConfig): number =>
    majorityCommittedIndex(half, acked, quorumSize(half.length, majorityRule))
  return Math.min(committedIndexOf(config[0]), committedIndexOf(config[1]))
}

export function jointVoteResult(
  config: JointConfig,
  votes: ReadonlyMap<Id64, boolean>,
  majorityRule: boolean,
): VoteResult {
  const resultOf = (half: MajorityConfig): VoteResult =>
    majorityVoteResult(half, votes, quorumSize(half.length, majorityRule))
  const incoming = resultOf(config[0])
  const outgoing = resultOf(config[1])
  // An empty voter set counts as won, so the other set decides.
  if (incoming === outgoing) return incoming
  return incoming === 'VoteLost' || outgoing === 'VoteLost' ? 'VoteLost' : 'VotePending'
}

/** Formats a voter configuration as `(1 2)`, or as `(1 2)&&(1)` if it is joint. */
export function formatJointConfig([incoming, outgoing]: JointConfig, formatId: (id: Id64) => string): string {
  const text = formatMajorityConfig(incoming, formatId)
  return outgoing.length === 0 ? text : `${text}&&${formatMajorityConfig(outgoing, formatId)}`
}
