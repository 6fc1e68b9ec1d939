import type { Id64 } from '../../../base/id64.ts'
import type { ConfState } from '../../pb/raftpb.ts'
import { type JointConfig, formatJointConfig } from '../quorum/joint.ts'
import { formatMajorityConfig } from '../quorum/majority.ts'

/** A Raft configuration: the voters and learners, as immutable lists sorted by ID. */
export interface TrackerConfig {
  readonly voters: JointConfig
  /** True if the joint configuration is left automatically once it is applied. */
  readonly autoLeave: boolean
  readonly learners: readonly Id64[]
  /** Outgoing voters that become learners when the joint configuration ends. */
  readonly learnersNext: readonly Id64[]
}

export const EMPTY_TRACKER_CONFIG: TrackerConfig = {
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
