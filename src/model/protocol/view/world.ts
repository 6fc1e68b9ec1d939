import type { LogPoint, ProgressState, Role } from '../../pb/raft-state.ts'
import type { WriteCame } from '../../claims/claim.ts'
import type { ClientRequest } from '../../input/client-request.ts'
import type { Name } from '../../input/input.ts'
import type { DropReason, FlightType } from '../../events/sent-facts.ts'
import type { Release, ReleaseName } from '../../releases/releases.ts'
import type { Pos, SimMicros } from '../../position.ts'
import type { EntryFacts, ReplyStatus } from '../../events/trace.ts'

/**
 * The cluster at one position, as pictures need it. Immutable; consecutive worlds share every part that did not
 * change, so `===` tells whether a member must be drawn again.
 */
export interface World {
  readonly members: readonly MemberView[]
  readonly links: LinksView
  readonly clients: readonly ClientView[]
  readonly cluster: ClusterView
  readonly violations: readonly ViolationView[]
}

export interface MemberView {
  readonly name: Name
  /** `%x` of the 64-bit member id. */
  readonly id: string
  /** `%x` of the cluster that it belongs to; members of two do not listen to each other. */
  readonly clusterId: string
  readonly status: 'running' | 'paused' | 'down'
  readonly isLearner: boolean
  /** It counts in quorums. Neither voter nor learner: it was removed. */
  readonly isVoter: boolean
  /** Added, and no process has run for it yet. */
  readonly unstarted: boolean
  readonly role: Role
  readonly term: number
  readonly vote: Name | null
  readonly lead: Name | null
  /** As its server says of itself: a stuck one still does when raft below it has long stepped down. */
  readonly believesItLeads: boolean
  /** Whose majorities decide, as it knows: others may have applied a later change already. Empty while it is down. */
  readonly halves: readonly {
    readonly names: readonly Name[]
    readonly quorum: number
    readonly isPart?: true
  }[]
  /** The log, complete, as runs of equal term: by log matching (index, term) names an entry. Ascending index. */
  readonly runs: readonly TermRun[]
  readonly firstIndex: number
  readonly last: LogPoint
  /** Highest index that a crash now would keep. */
  readonly durable: number
  readonly commit: number
  readonly applied: number
  readonly revision: number
  readonly list: ListView
  /** Followers and candidates: the election timer, in virtual time; null for a leader or a member that is down. */
  readonly timer: TimerView | null
  /** Leaders: the window after which check-quorum decides. */
  readonly quorumCheck: QuorumCheckView | null
  readonly ballots: BallotsView | null
  /** Leaders: whom it waits for to take over, taking no proposal meanwhile; null else. */
  readonly transferee: Name | null
  /** Leaders: what it believes of every other member, in member order. */
  readonly progress: readonly ProgressView[] | null
  readonly disk: DiskView
  /** Between two ticks of its clock: as a leader it sends a heartbeat with each. */
  readonly tickMicros: SimMicros
}

/** What a member's key space holds, for whoever sees it as a list; of one that is down, what it held at its end. */
export interface ListView {
  /** At most `LISTED` of them, the one written last at the end. */
  readonly words: readonly WordView[]
  /** Older ones that are not told. */
  readonly more: number
}

export const LISTED = 5

/** A key with its value, both cut to what a picture has room for. */
export interface WordView {
  readonly key: string
  readonly value: string
  /** Its last process had it; the one that runs now does not yet know that it stands. */
  readonly pale: boolean
}

/** Entries from `index` up to the next run (or the last index) have `term`. */
export interface TermRun {
  readonly index: number
  readonly term: number
}

export interface TimerView {
  /** When it last began to run. */
  readonly startedAt: SimMicros
  /** When it fires if nothing restarts it. */
  readonly firesAt: SimMicros
}

export interface QuorumCheckView {
  readonly startedAt: SimMicros
  readonly checksAt: SimMicros
  /** Members heard since `startedAt`, itself included. */
  readonly active: readonly Name[]
  readonly quorum: number
}

export interface BallotsView {
  readonly pre: boolean
  readonly term: number
  readonly quorum: number
  readonly voters: readonly Name[]
  /** In a joint configuration the voters of its outgoing half, whose majority it needs as well; empty else. */
  readonly outgoing: readonly Name[]
  /** In order of arrival. */
  readonly votes: readonly { readonly voter: Name; readonly granted: boolean }[]
}

export interface ProgressView {
  readonly peer: Name
  readonly state: ProgressState
  readonly match: number
  readonly next: number
  readonly paused: boolean
  readonly inflight: number
  readonly recentActive: boolean
}

export interface DiskView {
  readonly fsyncMicros: number
  /** An fsync under way. */
  readonly sync: { readonly startedAt: SimMicros; readonly doneAt: SimMicros } | null
  readonly walBytes: number
  readonly durableBytes: number
}

export interface LinksView {
  /** The partition's groups, in the order they were given; null while the network is whole. */
  readonly groups: readonly (readonly Name[])[] | null
  /** Single one-way cuts, apart from the partition. */
  readonly cuts: readonly { readonly from: Name; readonly to: Name }[]
  readonly lossPermille: number
}

export interface ClientView {
  readonly name: Name
  /** Open requests and those of the last moments, oldest first; at most 6 beside the reader's own. */
  readonly requests: readonly RequestView[]
  /** Its process stands still. */
  readonly stalled?: true
}

export interface RequestView {
  readonly request: number
  readonly what: ClientRequest
  readonly to: Name
  /** The member that it names by its id, while there is such a one. */
  readonly about?: Name
  readonly byReader: boolean
  readonly sentAt: SimMicros
  readonly deadline: SimMicros
  readonly state: 'waiting' | ReplyStatus
  readonly doneAt: SimMicros | null
  /** What etcdctl would have printed, stdout or stderr. */
  readonly text: string
  /** Of a read of one key: what it found; null for nothing. */
  readonly value: string | null
  readonly revision: number
  /** Answers of a stream (a watch, a kept lease) so far; one that has an answer and waits on listens. */
  readonly heard: number
  /** Of a write whose client stopped waiting: what became of it since. */
  readonly came: WriteCame | null
}

export interface ClusterView {
  /** The running member that leads in the highest term, by name. */
  readonly leader: Name | null
  /** True when a quorum of voters follows `leader`. */
  readonly leaderHasQuorum: boolean
  readonly term: number
  readonly revision: number
  readonly voters: number
  readonly quorum: number
  readonly running: number
  readonly checkers: number | null
  /** What was committed so far, by whichever leader: it stays so, whoever knows of it. */
  readonly committed: CommittedView
  /** While a joint configuration stands; `voters`, `quorum` and `running` are those of its incoming half then. */
  readonly joint: JointView | null
  /** Whom a change of the members is asked of: the leader, or who runs while nobody leads. null: nobody runs. */
  readonly asked: Name | null
  /** Who belongs to the cluster and who did, in member order. */
  readonly standings: readonly StandingView[]
  /** `3.6.0`: that of its oldest member, once a leader has said so; null before. */
  readonly version: string | null
  /** While its members run different releases of etcd; null else. */
  readonly mixed: MixedView | null
}

export interface MixedView {
  readonly of: Readonly<Record<Name, ReleaseName>>
  readonly newest: ReleaseName
}

export interface CommittedView {
  readonly last: number
  readonly runs: readonly CommittedRun[]
  /** What was committed once, until a leader without it committed something else: a promise was broken, or a disk damaged. */
  readonly lost: readonly LostRun[]
}

/** Entries `from` to `to` of a term. `by`: the term without them, and who led it. */
export interface LostRun {
  readonly from: number
  readonly to: number
  readonly term: number
  readonly by: { readonly leader: Name | null; readonly term: number }
}

/** Entries from `index` on are of `term`; `leader` made them, null where it led before the run began. */
export interface CommittedRun extends TermRun {
  readonly leader: Name | null
}

export interface JointView {
  readonly incoming: readonly Name[]
  readonly outgoing: readonly Name[]
  readonly outgoingQuorum: number
  /** Raft proposes its end by itself. */
  readonly autoLeave: boolean
}

export interface StandingView {
  readonly name: Name
  readonly standing: 'voter' | 'learner' | 'removed'
  /** Added, and no process has run for it yet. */
  readonly unstarted: boolean
  /** The etcd that it runs, or that its next process will be. */
  readonly release: Release
  /** Where its peers find it, as the leader's membership says, or that of any running member; none once it is removed. */
  readonly peerURLs: readonly string[]
  /** Since when it and `asked` are connected; null while they are not. */
  readonly connectedSince: SimMicros | null
  /** After this moment the connection is old enough for a change of the members, by the clock of `asked`; null without one. */
  readonly countsAfter: SimMicros | null
}

export interface ViolationView {
  readonly claim: string
  readonly at: SimMicros
  readonly members: readonly Name[]
  readonly detail: string
}

/** A message, from its sending to its arrival or death; times are settled as far as the worker has simulated. */
export interface Flight {
  /** Its number in the run, from 1. */
  readonly id: number
  readonly type: FlightType
  readonly from: Name
  readonly to: Name
  readonly term: number
  readonly index: number
  readonly logTerm: number
  readonly commit: number
  readonly entries: number
  readonly entriesTerm: number
  readonly reject: boolean
  /** A heartbeat, or its answer, that confirms the leader for a read. */
  readonly reads: boolean
  readonly request: number
  readonly sent: Pos
  readonly arrivesAt: SimMicros
  /** null while nothing kills it. */
  readonly died: { readonly at: SimMicros; readonly why: DropReason } | null
  /** A reader's delay pushed its arrival. */
  readonly delayed: boolean
}

/** Entry texts, told once each; keyed on the page by index and term. */
export interface EntryView extends EntryFacts {
  /** Who appended it: where a term had two leaders, index and term do not tell two entries apart. */
  readonly member?: Name
  /** Trace id of the event by which it came into that log. */
  readonly told?: number
}
