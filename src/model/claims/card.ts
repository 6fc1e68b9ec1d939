import type { ClusterConfig, RuleName } from '../recording/config.ts'
import { BUGS, bugsOf, type Bug } from '../releases/bugs.ts'
import type { Claim, Count, Fact } from './claim.ts'

/** The answer to *why?*: nothing but claims. */
export interface Card {
  /** What is asked about: the question and the reason are its words. */
  readonly of: Claim
  /** What else is true of it, and what became of it later, said as such. */
  readonly more: readonly Fact[]
  /** Voters counted, when a count decided: of each half whose majority was needed. */
  readonly counts: readonly Count[]
  readonly rule: Rule
}

/** A sentence that is true of every run. `tests/support/claims/rules.ts` holds each against all of them. */
export type Rule = keyof typeof RULES

interface Sources {
  /** Section of the Raft paper, and of Ongaro's thesis. */
  readonly raft?: string
  readonly thesis?: string
  /** Page of etcd's documentation. */
  readonly docs?: string
  /** Where etcd has it. */
  readonly code: string
  /** In a run without one of these it may not hold. */
  readonly needs?: readonly RuleName[]
  /** Nor may it in a release with a bug that breaks one of these. */
  readonly promises?: readonly Bug['breaks'][]
}

/** Without these a term may have two leaders. */
const ONE_LEADER = ['fsync-before-answer', 'majority-quorum', 'persist-vote'] as const
/** Without these what is committed may be lost. */
const NOTHING_LOST = [...ONE_LEADER, 'commit-own-term', 'log-matching-check', 'stale-log-vote-check'] as const

/** Every rule, and where it is written. */
export const RULES = {
  'one-vote': {
    needs: ['fsync-before-answer', 'persist-vote', 'stale-log-vote-check'],
    raft: '§5.2, §5.4.1',
    code: 'raft/raft.go Step (canVote)',
  },
  'pre-vote': { needs: ['pre-vote'], thesis: '§9.6', code: 'raft/raft.go campaign (campaignPreElection)' },
  'up-to-date': { needs: NOTHING_LOST, raft: '§5.4.1', code: 'raft/log.go isUpToDate' },
  'known-leader': { raft: '§5.2', code: 'raft/raft.go Step (canVote)' },
  'old-term': { raft: '§5.1', code: 'raft/raft.go Step' },
  'leaders-lease': { raft: '§6', thesis: '§4.2.3', code: 'raft/raft.go Step (inLease)' },
  'majority-wins': { needs: ONE_LEADER, raft: '§5.2', code: 'raft/raft.go becomeLeader' },
  'cannot-win': { raft: '§5.2', code: 'raft/quorum/majority.go VoteResult' },
  'log-matching': {
    needs: [...ONE_LEADER, 'log-matching-check'],
    raft: '§5.3',
    code: 'raft/raft.go handleAppendEntries',
  },
  'leaders-log': { needs: NOTHING_LOST, raft: '§5.3, §5.4.3', code: 'raft/log.go maybeAppend, findConflict' },
  commit: { needs: NOTHING_LOST, raft: '§5.3, §5.4.2', code: 'raft/raft.go maybeCommit' },
  'own-term': { needs: ['commit-own-term'], raft: '§5.4.2, Figure 8', code: 'raft/raft.go maybeCommit' },
  'check-quorum': {
    needs: ['check-quorum', 'majority-quorum'],
    thesis: '§6.2',
    code: 'raft/raft.go stepLeader (MsgCheckQuorum)',
  },
  'later-term': { needs: ONE_LEADER, raft: '§5.1', code: 'raft/raft.go becomeFollower' },
  'fsync-first': {
    needs: ['fsync-before-answer'],
    raft: '§5, §8',
    code: 'etcdserver/raft.go, wal/wal.go Save',
  },
  'no-answer': {
    needs: NOTHING_LOST,
    raft: '§8',
    code: 'etcdserver/v3_server.go processInternalRaftRequestOnce',
  },
  'an-error': { needs: NOTHING_LOST, raft: '§8', code: 'etcdserver/apply.go quotaApplierV3' },
  'leader-appends': { raft: '§5.1, §8', code: 'raft/raft.go stepFollower (MsgProp)' },
  'read-index': {
    needs: [...NOTHING_LOST, 'read-index-confirmation'],
    promises: ['linearizability', 'durability-of-acknowledged-writes'],
    raft: '§8',
    thesis: '§6.4',
    code: 'raft/read_only.go; etcdserver/v3_server.go linearizableReadLoop',
  },
  lease: { docs: 'Lease API', code: 'lease/lessor.go revokeExpiredLeases' },
  'leases-anew': { docs: 'Lease API', code: 'lease/lessor.go Promote' },
  compaction: { docs: 'Maintenance', code: 'mvcc/kvstore_compaction.go, mvcc/key_index.go compact' },
  defragmentation: { docs: 'Maintenance', code: 'mvcc/backend/backend.go defrag' },
  quota: { docs: 'Maintenance', code: 'etcdserver/quota.go; etcdserver/apply.go applierV3Capped' },
  'through-the-log': { thesis: '§4.1', code: 'etcdserver/server.go applyConfChange' },
  learner: { thesis: '§4.2.1', code: 'raft/tracker; etcdserver/server.go AddMember' },
  removed: { thesis: '§4.2.2, §4.2.3', code: 'etcdserver/server.go applyConfChange, stopWithDelay' },
  'strict-check': {
    thesis: '§4.1, §4.2.1',
    code: 'etcdserver/server.go mayAddMember, mayRemoveMember; api/membership/cluster.go IsReadyTo…',
  },
  'ready-learner': { thesis: '§4.2.1', code: 'etcdserver/server.go isLearnerReady' },
  'valid-change': {
    thesis: '§4.1',
    code: 'etcdserver/api/membership/cluster.go ValidateConfigurationChange',
  },
  joint: { needs: NOTHING_LOST, raft: '§6', thesis: '§4.3', code: 'raft/quorum/joint.go; raft/confchange' },
  handover: { thesis: '§3.10', code: 'raft/raft.go stepLeader (MsgTransferLeader)' },
  'told-to-campaign': { thesis: '§3.10, §4.2.3', code: 'raft/raft.go campaign (campaignTransfer)' },
  probe: { raft: '§5.3', thesis: '§10.2.1', code: 'raft/tracker/progress.go' },
  replicate: { raft: '§5.3', thesis: '§10.2.1', code: 'raft/tracker/progress.go' },
  snapshot: { raft: '§7', code: 'raft/raft.go maybeSendAppend' },
  'snapshot-stands': { raft: '§7', code: 'etcdserver/server.go applySnapshot' },
  'kept-promise': { raft: '§5.1', code: 'raft/log.go commitTo' },
  'empty-dir': { raft: '§5.2', code: 'etcdserver/server.go NewServer, isMemberBootstrapped' },
  'no-room': { raft: '§5', code: 'etcdserver/raft.go, wal/wal.go Save' },
  'only-copy': { raft: '§7', code: 'etcdserver/backend.go recoverSnapshotBackend' },
  'hard-state': { raft: '§5.3', code: 'raft/raft.go loadState' },
  'torn-end': { raft: '§5', code: 'wal/decoder.go, wal/repair.go' },
} as const satisfies Readonly<Record<string, Sources>>

/** The bugs of a run's release with which this rule may not hold, by the numbers of etcd's issues. */
export function bugsAgainst(rule: Rule, { release }: ClusterConfig): readonly number[] {
  const { promises = [] }: Sources = RULES[rule]
  return [...bugsOf(release)]
    .map((name): Bug => BUGS[name])
    .flatMap(({ breaks, issue }) => (issue !== null && promises.includes(breaks) ? [issue] : []))
}

/** Which of the rules that a run goes without this one would need. */
export function missingFor(rule: Rule, config: ClusterConfig): readonly RuleName[] {
  const { needs = [] }: Sources = RULES[rule]
  return needs.filter((one) => config.rulesOff.includes(one))
}
