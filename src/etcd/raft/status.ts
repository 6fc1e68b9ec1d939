import type { RaftRole } from '../../model/raft-state.ts'
import type { Id64 } from '../../base/id64.ts'
import type { Raft } from './raft.ts'
import type { RaftProgressInfo } from './tracker/progress.ts'

interface PeerProgressStatus extends RaftProgressInfo {
  readonly id: Id64
}

/** A point-in-time copy of a Raft node's state. */
export interface RaftStatus {
  readonly id: Id64
  readonly role: RaftRole
  readonly term: number
  readonly vote: Id64
  readonly lead: Id64
  readonly leadTransferee: Id64
  readonly committed: number
  readonly applied: number
  readonly lastIndex: number
  readonly lastTerm: number
  readonly electionElapsed: number
  readonly randomizedElectionTimeout: number
  readonly electionTimeout: number
  readonly heartbeatElapsed: number
  /** Votes in the current campaign, in order of arrival. */
  readonly votes: readonly (readonly [Id64, boolean])[]
  /** Progress of every member, sorted by ID. It is meaningful only on the leader. */
  readonly progress: readonly PeerProgressStatus[]
  readonly voters: readonly Id64[]
  readonly votersOutgoing: readonly Id64[]
  readonly learners: readonly Id64[]
  readonly learnersNext: readonly Id64[]
  /** True if raft will leave the joint configuration automatically. */
  readonly autoLeave: boolean
  /** Number of votes that make a majority of `voters`. */
  readonly quorum: number
}

export function getRaftStatus(r: Raft): RaftStatus {
  const { config } = r.trk
  const last = r.log.last()
  return {
    id: r.id,
    role: r.role,
    term: r.term,
    vote: r.vote,
    lead: r.lead,
    leadTransferee: r.leadTransferee,
    committed: r.log.committed,
    applied: r.log.applied,
    lastIndex: last.index,
    lastTerm: last.term,
    electionElapsed: r.electionElapsed,
    randomizedElectionTimeout: r.randomizedElectionTimeout,
    electionTimeout: r.settings.electionTimeout,
    heartbeatElapsed: r.heartbeatElapsed,
    votes: [...r.trk.votes],
    // Every frame takes several statuses, and a spread after a property is slow.
    progress: [...r.trk.progress].map(([id, pr]) => Object.assign(pr.toInfo(), { id })),
    voters: config.voters[0],
    votersOutgoing: config.voters[1],
    learners: config.learners,
    learnersNext: config.learnersNext,
    autoLeave: config.autoLeave,
    quorum: r.trk.quorum(),
  }
}
