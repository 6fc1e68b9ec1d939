/** What a member is in Raft. */
export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

/** How a leader sends to one member, in the words of etcd's raft library. */
export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot'

/** Term and index of one entry. */
export interface LogPoint {
  readonly term: number
  readonly index: number
}

/** Why a vote is refused. */
export type VoteRefusal = 'stale-log' | 'already-voted' | 'has-leader' | 'lower-term' | 'in-lease'

/** Why raft lets a proposal fall: it hands over · it knows no leader to pass it on to · it leads on after it was removed. */
export type DropsProposal = 'handover' | 'no-leader' | 'removed'
