import {
  defaultClusterConfig,
  SAFETY_RULES,
  type ClusterConfig,
  type SafetyRule,
} from '../../../src/model/recording/config.ts'
import type { SimMicros } from '../../../src/model/position.ts'
import {
  figureEightAttack,
  crashBeforeCommitAttack,
  staleReadAttack,
  voteTwiceAttack,
  type FuzzAttack,
} from './attacks.ts'
import { CHAOS_WEIGHTS, MEMBERSHIP_CHAOS_WEIGHTS, type ChaosWeights } from './chaos.ts'

/** Fuzzer settings that steer it toward the violation expected when a Raft rule is off. */
export interface FuzzBias {
  readonly config: Partial<ClusterConfig>
  readonly weights: ChaosWeights
  readonly maxGap: SimMicros
  /** A scripted attack to mix in with the random inputs, or null. */
  readonly attack: FuzzAttack | null
}

const NO_BIAS: FuzzBias = {
  config: {},
  weights: CHAOS_WEIGHTS,
  maxGap: 250_000,
  attack: null,
}

/** Three members without CheckQuorum or PreVote, so a member can grant a vote right after hearing from a leader. */
const THREE_MEMBERS: Partial<ClusterConfig> = {
  initialCluster: defaultClusterConfig(3).initialCluster,
  checkQuorum: false,
  preVote: false,
  lossPermille: 0,
  snapshotCount: defaultClusterConfig(3).snapshotCount,
}

/** Weights that add and remove members while some are down. */
const MEMBERS_CHANGE: ChaosWeights = {
  ...CHAOS_WEIGHTS,
  ...MEMBERSHIP_CHAOS_WEIGHTS,
  'member-add': 12,
  'member-remove': 12,
}

/** Weights with little besides writes and crashes, so that a scripted attack is rarely disturbed. */
const QUIET: ChaosWeights = {
  ...CHAOS_WEIGHTS,
  stall: 0,
  clock: 0,
  latency: 0,
  'slow-disk': 0,
  'disk-full': 0,
  cut: 0,
  'drop-next': 0,
  'duplicate-next': 0,
  pause: 0,
  loss: 0,
}

const BIASES: Readonly<Record<SafetyRule, Partial<FuzzBias>>> = {
  'stale-log-vote-check': {
    // More partitions and campaigns.
    weights: { ...CHAOS_WEIGHTS, partition: 8, heal: 8, campaign: 6 },
  },
  'persist-vote': {
    // Three members without check-quorum; a voter that crashes after its vote and is asked again.
    config: THREE_MEMBERS,
    attack: voteTwiceAttack,
  },
  'fsync-before-answer': {
    // More crashes and slow disks.
    weights: { ...CHAOS_WEIGHTS, crash: 12, restart: 18, 'slow-disk': 12 },
  },
  'commit-own-term': {
    // Three members without check-quorum, one entry per message, no pure delays; the scenario of Figure 8.
    config: { ...THREE_MEMBERS, maxSizePerMsg: 1 },
    weights: QUIET,
    attack: figureEightAttack,
  },
  'log-matching-check': {
    // More partitions.
    weights: { ...CHAOS_WEIGHTS, partition: 8, heal: 8 },
  },
  'majority-quorum': {
    // More partitions and campaigns.
    weights: { ...CHAOS_WEIGHTS, partition: 10, heal: 8, campaign: 6 },
  },
  'read-index-confirmation': {
    // Three members without check-quorum; reads from a leader that was cut off.
    config: THREE_MEMBERS,
    attack: staleReadAttack,
  },
  'no-op': {
    // Few writes; a leader that crashes just after a majority has stored its entry, then no traffic.
    config: { workload: 0 },
    weights: { ...CHAOS_WEIGHTS, put: 6 },
    attack: crashBeforeCommitAttack,
  },
  'pre-vote': {
    // Pre-vote and check-quorum expected; more cuts and partitions.
    config: { preVote: true, checkQuorum: true, lossPermille: 0 },
    weights: { ...CHAOS_WEIGHTS, partition: 8, cut: 8 },
  },
  'check-quorum': {
    // Check-quorum expected, fast disks; more partitions.
    config: { checkQuorum: true, fsyncMs: 4 },
    weights: { ...CHAOS_WEIGHTS, partition: 8, 'slow-disk': 0 },
  },
  'strict-reconfig-check': {
    // The strict check expected; members are added and removed while some are down.
    config: { strictReconfigCheck: true },
    weights: MEMBERS_CHANGE,
  },
}

export function fuzzBiasForDisabledRules(rulesOff: readonly SafetyRule[]): FuzzBias {
  const known = SAFETY_RULES.filter((rule) => rulesOff.includes(rule)).map((rule) => BIASES[rule])
  return known.reduce<FuzzBias>(
    (bias, part) => ({ ...bias, ...part, config: { ...bias.config, ...part.config } }),
    NO_BIAS,
  )
}
