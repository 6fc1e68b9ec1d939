import type { AutoCompactionMode } from './auto-compaction.ts'
import { BACKGROUND_CLIENT } from '../input/client-name.ts'
import type { Name } from '../name.ts'
import { minorFactsOf, NEWEST, releaseNamed, type Release, type ReleaseName } from '../releases/releases.ts'

/** What a run's cluster is made of. Every field is recorded; times carry their unit in the name. */
export interface ClusterConfig {
  /** Of every member that is not started with another. */
  readonly release: Release
  /** Members at the start, in order. Names are unique; ids follow from `peerURLs` and `token`. */
  readonly initialCluster: readonly ConfiguredMember[]
  readonly token: string
  /** The members start with the run; otherwise each waits until somebody starts it. */
  readonly autoStart: boolean
  readonly heartbeatMs: number
  readonly electionMs: number
  readonly latencyMs: number
  readonly jitterMs: number
  readonly lossPermille: number
  readonly fsyncMs: number
  readonly snapshotCount: number
  readonly snapshotCatchUpEntries: number
  readonly walSegmentBytes: number
  readonly maxWals: number
  readonly maxSnapshots: number
  readonly maxSizePerMsg: number
  readonly maxInflightMsgs: number
  /** Puts a virtual second that `workloadClient` sends by itself once a first leader stood; 0 for none. */
  readonly workload: number
  /** Its values are filled up to so many bytes. */
  readonly workloadBytes: number
  /** The client that sends the workload. */
  readonly workloadClient: Name
  /** Whom an etcdctl line without `--endpoints` asks: the members that run, or all addresses that the cluster began with. */
  readonly endpoints: (typeof ENDPOINTS)[number]
  readonly epochMs: number
  readonly preVote: boolean
  readonly checkQuorum: boolean
  readonly strictReconfigCheck: boolean
  readonly quotaBytes: number
  readonly autoCompactionMode: AutoCompactionMode
  /** As on etcd's command line: `1h`, `90s`, `1000`; `0` for none. */
  readonly autoCompactionRetention: string
  /** Names of rules that are switched off, sorted. */
  readonly rulesOff: readonly RuleName[]
  /** What the members' disks hold at the start, as `data-dirs.ts` packs it; absent: nothing, and everybody boots. */
  readonly dataDirs?: string
}

export interface ConfiguredMember {
  readonly name: string
  readonly peerURLs: readonly string[]
  readonly clientURLs: readonly string[]
}

export const USUAL_QUOTA_BYTES = 2 * 1024 * 1024 * 1024

export const ENDPOINTS = ['running', 'all'] as const

/** Rules that can be switched off; each names one check that a run can do without. */
export const RULE_NAMES = [
  'stale-log-vote-check',
  'persist-vote',
  'fsync-before-answer',
  'commit-own-term',
  'log-matching-check',
  'majority-quorum',
  'read-index-confirmation',
  'no-op',
  'pre-vote',
  'check-quorum',
  'strict-reconfig-check',
] as const

export type RuleName = (typeof RULE_NAMES)[number]

/** A cluster with the defaults of etcd release `name` and of the simulated network and disks. */
export function defaultConfig(members: number, name: ReleaseName = NEWEST): ClusterConfig {
  const [release, { defaults }] = [releaseNamed(name), minorFactsOf(name)]
  return {
    release,
    initialCluster: Array.from({ length: members }, (_, i) => defaultMember(i)),
    token: 'etcd-cluster',
    autoStart: true,
    heartbeatMs: 100,
    electionMs: 1000,
    latencyMs: 15,
    jitterMs: 5,
    lossPermille: 0,
    fsyncMs: 4,
    snapshotCount: defaults.snapshotCount,
    snapshotCatchUpEntries: 5000,
    walSegmentBytes: 64_000_000,
    maxWals: 5,
    maxSnapshots: 5,
    maxSizePerMsg: 1024 * 1024,
    maxInflightMsgs: 512,
    workload: 0,
    workloadBytes: 0,
    workloadClient: BACKGROUND_CLIENT,
    endpoints: 'running',
    epochMs: 1_767_225_600_000,
    preVote: defaults.preVote,
    checkQuorum: true,
    strictReconfigCheck: true,
    quotaBytes: USUAL_QUOTA_BYTES,
    autoCompactionMode: 'periodic',
    autoCompactionRetention: '0',
    rulesOff: [],
  }
}

/** The same cluster on another release: what is as it was by default, is as it is by default there. */
export function withRelease(config: ClusterConfig, name: ReleaseName): ClusterConfig {
  const [release, { defaults: after }] = [releaseNamed(name), minorFactsOf(name)]
  const { defaults: before } = minorFactsOf(config.release)
  const { preVote, snapshotCount } = config
  return {
    ...config,
    release,
    preVote: preVote === before.preVote ? after.preVote : preVote,
    snapshotCount: snapshotCount === before.snapshotCount ? after.snapshotCount : snapshotCount,
  }
}

/**
 * What a page plays when its address says nothing else: a put a virtual second, and a WAL and snapshots small enough that a reader
 * sees a segment full, cut, released and purged. etcd's own are 64,000,000 bytes and 10,000 entries (100,000 before 3.6).
 */
export function pageConfig(members: number, release: ReleaseName = NEWEST): ClusterConfig {
  return { ...defaultConfig(members, release), workload: 1, walSegmentBytes: 4096, snapshotCount: 50 }
}

/** `n1` at 2379/2380, `n2` at 22379/22380, `n3` at 32379/32380 and so on. */
function defaultMember(i: number): ConfiguredMember {
  const client = i === 0 ? 2379 : (i + 1) * 10_000 + 2379
  return {
    name: `n${i + 1}`,
    peerURLs: [`http://127.0.0.1:${client + 1}`],
    clientURLs: [`http://127.0.0.1:${client}`],
  }
}
