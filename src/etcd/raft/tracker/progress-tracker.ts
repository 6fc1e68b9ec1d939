import { quorumSize } from '../../../base/quorum.ts'
import type { Id64 } from '../../../base/id64.ts'
import { jointCommittedIndex, jointVoteResult, type JointConfig, formatJointConfig } from '../quorum/joint.ts'
import { type VoteResult, formatMajorityConfig } from '../quorum/majority.ts'
import { Inflights } from './inflights.ts'
import { Progress } from './progress.ts'
import type { ConfState } from '../../pb/raftpb.ts'

/**
 * Replication progress by member ID. Invariant: keys are inserted in ascending order, so iteration is deterministic.
 */
export type ProgressMap = ReadonlyMap<Id64, Progress>

export interface VoteTally {
  readonly granted: number
  readonly rejected: number
  readonly result: VoteResult
}

/** Tracks the active configuration, each member's replication progress and the votes in the current campaign. */
export class ProgressTracker {
  readonly maxInflight: number
  readonly maxInflightBytes: number
  /** False if the 'majority-quorum' safety rule is disabled. */
  readonly majorityRule: boolean
  config: TrackerConfig = EMPTY_TRACKER_CONFIG
  progress: ProgressMap = new Map()
  /** Votes in the current campaign, in order of arrival. */
  votes = new Map<Id64, boolean>()

  constructor(maxInflight: number, maxInflightBytes: number, majorityRule: boolean) {
    this.maxInflight = maxInflight
    this.maxInflightBytes = maxInflightBytes
    this.majorityRule = majorityRule
  }

  clone(): ProgressTracker {
    const copy = new ProgressTracker(this.maxInflight, this.maxInflightBytes, this.majorityRule)
    copy.config = this.config
    copy.progress = new Map([...this.progress].map(([id, pr]) => [id, pr.clone()]))
    copy.votes = new Map(this.votes)
    return copy
  }

  newInflights(): Inflights {
    return new Inflights(this.maxInflight, this.maxInflightBytes)
  }

  /** Resets every member's progress, forgetting all that was known about the other logs. */
  resetProgress(self: Id64, lastIndex: number): void {
    const fresh = new Map<Id64, Progress>()
    for (const [id, former] of this.progress) {
      const pr = new Progress(lastIndex + 1, this.newInflights(), former.isLearner)
      if (id === self) pr.match = lastIndex
      fresh.set(id, pr)
    }
    this.progress = fresh
  }

  isSingleton(): boolean {
    const [incoming, outgoing] = this.config.voters
    return incoming.length === 1 && outgoing.length === 0
  }

  /** Returns the number of votes that make a majority of the incoming voters. */
  quorum(): number {
    return quorumSize(this.config.voters[0].length, this.majorityRule)
  }

  /** Returns the highest index acknowledged by a quorum, regardless of its term. */
  committed(): number {
    return this.reachedByQuorum((id) => this.progress.get(id)?.match)
  }

  /** Returns the highest value that a quorum of voters has reached, given each voter's value. */
  reachedByQuorum(reached: (id: Id64) => number | undefined): number {
    return jointCommittedIndex(this.config.voters, reached, this.majorityRule)
  }

  voteResult(votes: ReadonlyMap<Id64, boolean>): VoteResult {
    return jointVoteResult(this.config.voters, votes, this.majorityRule)
  }

  quorumActive(): boolean {
    return this.voteResult(this.active()) === 'VoteWon'
  }

  /** Counts the voters that were active since the last quorum check, including this node. */
  activeVoters(): number {
    let active = 0
    for (const isActive of this.active().values()) if (isActive) active++
    return active
  }

  resetVotes(): void {
    this.votes = new Map()
  }

  /** Records a vote, and returns whether it counts: only a voter's first response does. */
  recordVote(id: Id64, granted: boolean): boolean {
    const isNew = !this.votes.has(id)
    if (isNew) this.votes.set(id, granted)
    return isNew
  }

  tallyVotes(): VoteTally {
    let granted = 0
    let rejected = 0
    for (const [id, pr] of this.progress) {
      const vote = this.votes.get(id)
      if (pr.isLearner || vote === undefined) continue
      if (vote) granted++
      else rejected++
    }
    return { granted, rejected, result: this.voteResult(this.votes) }
  }

  private active(): Map<Id64, boolean> {
    const active = new Map<Id64, boolean>()
    for (const [id, pr] of this.progress) if (!pr.isLearner) active.set(id, pr.recentActive)
    return active
  }
}

/** A Raft configuration: the voters and learners, as immutable lists sorted by ID. */
export interface TrackerConfig {
  readonly voters: JointConfig
  /** True if the joint configuration is left automatically once it is applied. */
  readonly autoLeave: boolean
  readonly learners: readonly Id64[]
  /** Outgoing voters that become learners when the joint configuration ends. */
  readonly learnersNext: readonly Id64[]
}

const EMPTY_TRACKER_CONFIG: TrackerConfig = {
  voters: [[], []],
  autoLeave: false,
  learners: [],
  learnersNext: [],
}

/** Formats a configuration as `voters=(2)&&(1) learners=(3) learners_next=(1) autoleave`. */
export function formatTrackerConfig(config: TrackerConfig, formatId: (id: Id64) => string): string {
  let text = `voters=${formatJointConfig(config.voters, formatId)}`
  if (config.learners.length > 0) text += ` learners=${formatMajorityConfig(config.learners, formatId)}`
  if (config.learnersNext.length > 0) {
    text += ` learners_next=${formatMajorityConfig(config.learnersNext, formatId)}`
  }
  return config.autoLeave ? `${text} autoleave` : text
}

export function toConfState(config: TrackerConfig): ConfState {
  return {
    voters: config.voters[0],
    votersOutgoing: config.voters[1],
    learners: config.learners,
    learnersNext: config.learnersNext,
    autoLeave: config.autoLeave,
  }
}
