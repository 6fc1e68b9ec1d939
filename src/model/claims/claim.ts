import type { LogPoint, ProgressState } from '../pb/raft-state.ts'
import type { Name } from '../name.ts'
import type { SimMicros } from '../position.ts'
import type { DroppedBy } from '../events/clients.ts'
import type { SaidKind } from '../events/events.ts'
import type { TraceOf } from '../events/trace.ts'

/**
 * Everything that the page can say of a run, as data. Words are made of a claim alone (`i18n/say`, `i18n/why`), and each kind has a
 * check that holds it against the simulation (`tests/support/claims`): the compiler asks for both.
 */
export type Claim = ClaimedEvent | Fact

export type ClaimOf<K extends Claim['kind']> = Extract<Claim, { readonly kind: K }>

/** An event that has a sentence claims its own facts. A broken promise is found by a checker, not claimed. */
export type ClaimedKind = Exclude<SaidKind, 'violation'>
export type ClaimedEvent = TraceOf<ClaimedKind>

/** What is true beside the events: at the moment shown, or right after the event that is explained. */
export type Fact =
  | EntryStands
  | Calm
  | Sends
  | Count
  | WriteStands
  | ({ readonly kind: 'dropped-write' } & DroppedBy)
  | WriteCame
  /** How far the voters' logs reach as the leader knows, the longest first: the one at `place` decides, and reaches `to`. */
  | {
      readonly kind: 'reached'
      readonly leader: Name
      readonly logs: readonly number[]
      readonly place: number
      readonly to: number
    }
  /** A vote request that was refused brought a higher term, and with it the election timer began anew. */
  | { readonly kind: 'timer-restarted'; readonly member: Name }
  /** What a leader appended and had not committed when it stopped leading. */
  | {
      readonly kind: 'left-open'
      readonly member: Name
      readonly from: number
      readonly to: number
      readonly term: number
    }
  | {
      readonly kind: 'waited'
      readonly request: number
      readonly client: Name
      readonly to: Name
      readonly micros: SimMicros
    }
  | { readonly kind: 'running'; readonly running: number; readonly voters: number }
  /** How much of the leader's log the member has that is to take over. */
  | { readonly kind: 'handover'; readonly to: Name; readonly match: number; readonly last: number }
  | { readonly kind: 'read-waits'; readonly member: Name; readonly applied: number }
  /** Its loop waits for an fsync that outlasts a tick, and counts none meanwhile. */
  | { readonly kind: 'loop-stuck'; readonly member: Name }
  /** It believes that it leads, while `by` leads a later term. */
  | { readonly kind: 'replaced'; readonly member: Name; readonly by: Name; readonly term: number }
  /** The speed of a machine's clock, where it is not 100. */
  | { readonly kind: 'own-clock'; readonly member: Name; readonly percent: number }
  /** What `member` did last with a write: passed it on, and the message was `lost` or not; `to` null: it knew no leader, and kept it. */
  | {
      readonly kind: 'passed-on'
      readonly request: number
      readonly member: Name
      readonly to: Name | null
      readonly lost: boolean
    }

export type FactKind = Fact['kind']

/** How one entry stands in the cluster. */
export interface EntryStands extends LogPoint {
  readonly kind: 'entry'
  readonly fate: EntryFate
  /** Voters with the entry on disk, in member order; those that run no more count: a disk outlives its process. */
  readonly holders: readonly Name[]
  /** Voters that have it in memory only. */
  readonly buffered: readonly Name[]
  readonly applied: readonly Name[]
  readonly voters: number
  readonly quorum: number
  /** Disks that are missing to the quorum. */
  readonly lacks: number
  /** The leader of the highest term that has the entry, and whom it has counted (itself included). */
  readonly leader: Name | null
  readonly leaderTerm: number
  readonly counted: readonly Name[]
  /** Running voters that the leader can reach, itself included. */
  readonly reach: number
  /** `struck`: whose entry was committed in its place; `rivalled` and `lost`: who leads without it. null else. */
  readonly other: { readonly leader: Name | null; readonly term: number } | null
  /** In a joint configuration: how many of each half have it on disk. */
  readonly joint: { readonly now: HalfHeld; readonly old: HalfHeld } | null
}

export interface HalfHeld {
  readonly held: number
  readonly voters: number
  readonly quorum: number
}

/**
 * `committed` and `struck` are for ever: another entry was committed in its place. Only where a rule is off or a disk was damaged
 * is one `lost`: committed, and yet no part of what is committed now. Open are `counting`: on too few disks ·
 * `unheard`: on a quorum's disks, the leader does not know yet · `old-term`: a later leader has it and may not count it (§5.4.2) ·
 * `outrun`: the leader has counted enough, but some confirm more than its log holds, as only happens after a loss ·
 * `rivalled`: a later leader lacks it · `leaderless`: nobody leads who has it.
 */
export type EntryFate =
  | 'committed'
  | 'struck'
  | 'lost'
  | 'counting'
  | 'unheard'
  | 'outrun'
  | 'old-term'
  | 'rivalled'
  | 'leaderless'

/** What is true while nothing is told: who leads, or why nobody does. */
export type Calm = { readonly kind: 'calm' } & (
  | {
      readonly state: 'no-quorum'
      readonly running: number
      readonly voters: number
      readonly quorum: number
    }
  /** Enough run, and at most so many voters exchange messages with one of them, itself included. */
  | {
      readonly state: 'apart'
      readonly together: number
      readonly voters: number
      readonly quorum: number
    }
  /** `believers`: who still believes that it leads itself, being stuck or cut off. */
  | {
      readonly state: 'led'
      readonly leader: Name
      readonly term: number
      readonly believers: readonly Name[]
    }
  /** The leader waits for an fsync that outlasts a heartbeat, and sends none meanwhile. */
  | { readonly state: 'stuck'; readonly leader: Name; readonly term: number }
  /** `followers`: voters that name it as their leader, itself included; of one half of a joint configuration, if that lacks some. */
  | {
      readonly state: 'lonely'
      readonly leader: Name
      readonly term: number
      readonly followers: number
      readonly voters: number
      readonly quorum: number
    }
  /** Somebody asks for votes, and has no majority yet. */
  | { readonly state: 'asked'; readonly candidates: readonly Name[] }
  /** `stuck`: whose timer stands still, because its loop waits for the disk. */
  | { readonly state: 'waiting'; readonly stuck: readonly Name[] }
)

/** What a leader knows of one member's log, and how it sends. */
export interface Sends {
  readonly kind: 'sends'
  readonly member: Name
  readonly peer: Name
  readonly state: ProgressState
  readonly match: number
  readonly next: number
  readonly paused: boolean
  readonly inflight: number
  /** How many appends may be unanswered at once. */
  readonly most: number
}

/** Voters that are counted, one by one. `of`: what makes them count. */
export interface Count {
  readonly kind: 'count'
  readonly of: 'votes' | 'logs' | 'disks' | 'processes' | 'connections'
  /** Whose count it is: the candidate, the leader, the member that was asked; null for nobody's. */
  readonly by: Name | null
  readonly pips: readonly { readonly name: Name; readonly state: 'acked' | 'stored' | 'missing' | 'down' }[]
  readonly quorum: number
  readonly term: number
  /** Of logs and disks: up to this entry. */
  readonly index: number
}

/** Where a client's write stood when its client stopped waiting. `members`: in whose logs it is, while it is open. */
export interface WriteStands extends LogPoint {
  readonly kind: 'write'
  readonly request: number
  readonly stands: 'nowhere' | 'uncommitted' | 'committed'
  readonly members: readonly Name[]
}

/** What became of a client's write later: committed as `revision`, or another entry was committed in its place. */
export interface WriteCame extends LogPoint {
  readonly kind: 'came'
  readonly request: number
  readonly came: 'committed' | 'struck'
  /** 0: it changed no key. */
  readonly revision: number
  /** Whose entry stands there now, and of which term. */
  readonly leader: Name | null
  readonly leaderTerm: number
}
