import type { Id64 } from '../../../base/id64.ts'

/** An immutable set of voters, sorted by ID, that decides by majority. */
export type MajorityConfig = readonly Id64[]

export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon'

/** Returns the highest index that a voter has acknowledged, or undefined if it has not responded. */
export type AckedIndexer = (id: Id64) => number | undefined

/**
 * Returns the highest index acknowledged by a quorum. An empty config returns Infinity, so it never limits a joint
 * config.
 */
export function majorityCommittedIndex(config: MajorityConfig, acked: AckedIndexer, quorum: number): number {
  if (config.length === 0) return Infinity
  // Insertion sort, descending: this runs on every acknowledgment, and there are only a few voters.
  const indexes: number[] = []
  for (const id of config) {
    const index = acked(id) ?? 0
    let at = indexes.length
    for (; at > 0 && (indexes[at - 1] as number) < index; at--) indexes[at] = indexes[at - 1] as number
    indexes[at] = index
  }
  return indexes[quorum - 1] as number
}

/**
 * Returns whether a vote is won, lost or pending. An empty config wins, so the other half of a joint config decides
 * alone.
 */
export function majorityVoteResult(
  config: MajorityConfig,
  votes: ReadonlyMap<Id64, boolean>,
  quorum: number,
): VoteResult {
  if (config.length === 0) return 'VoteWon'
  let granted = 0
  let missing = 0
  for (const id of config) {
    const vote = votes.get(id)
    if (vote === undefined) missing++
    else if (vote) granted++
  }
  if (granted >= quorum) return 'VoteWon'
  return granted + missing >= quorum ? 'VotePending' : 'VoteLost'
}

/** Formats a voter set as `(1 2 3)`. */
export function formatMajorityConfig(config: MajorityConfig, formatId: (id: Id64) => string): string {
  return `(${config.map(formatId).join(' ')})`
}
