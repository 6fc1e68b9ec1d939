import type { SequenceData, SequenceQuery } from './sequence.ts'
import type { SimMicros, Pos } from '../position.ts'
import type { TabCompletions, ConsoleView, RequestLifecycleStep } from './console.ts'
import type { DataDirExportView, DataDirExportQuery, DiskFilesView, DiskPanelQuery } from './disk.ts'
import type { KeysPanelResponse, KeysPanelQuery, LeasesAndWatchers } from './keys.ts'
import type { WhyCardData } from '../claims/why-card.ts'
import type { SourceLineDecision } from '../claims/code-decision.ts'
import type { MessageDetails, MessageDetailsQuery } from './message.ts'
import type { Name } from '../name.ts'
import type { TermAndIndex } from '../raft-state.ts'

/**
 * A panel's query to the worker at one position of the run, for data that is too large or too rarely needed to send
 * with every frame. `about` pairs each query with its response.
 */
export type PanelQuery =
  | DiskPanelQuery
  | DataDirExportQuery
  | KeysPanelQuery
  | { readonly about: 'leases-and-watchers' }
  | { readonly about: 'console' }
  /**
   * The request lifecycle of the console command with this number, up to `until`, the latest time the user has seen.
   */
  | { readonly about: 'lifecycle'; readonly line: number; readonly until: SimMicros }
  | { readonly about: 'write'; readonly request: number }
  | { readonly about: 'completion'; readonly text: string; readonly caret: number }
  | MemberStatusQuery
  | MessageDetailsQuery
  | SequenceQuery
  | WhyCardQuery

export type PanelResponse =
  | { readonly about: 'disk'; readonly disk: DiskFilesView }
  | { readonly about: 'data-dir'; readonly dataDir: DataDirExportView }
  | { readonly about: 'keys'; readonly keys: KeysPanelResponse }
  | { readonly about: 'leases-and-watchers'; readonly leasesAndWatchers: LeasesAndWatchers }
  | { readonly about: 'console'; readonly console: ConsoleView }
  | { readonly about: 'lifecycle'; readonly steps: readonly RequestLifecycleStep[] }
  | { readonly about: 'write'; readonly stages: readonly WriteStage[] }
  | { readonly about: 'completion'; readonly completion: TabCompletions }
  | { readonly about: 'members'; readonly members: MemberStatusList }
  | { readonly about: 'message'; readonly message: MessageDetails | null }
  | { readonly about: 'sequence'; readonly sequence: SequenceData }
  /** The why-card and its source line. Each is null if there is nothing to explain. */
  | { readonly about: 'why'; readonly card: WhyCardData | null; readonly code: SourceLineDecision | null }

/** The response type for a given panel query. */
export type PanelResponseOf<Q extends PanelQuery> = Extract<PanelResponse, { readonly about: Q['about'] }>

/** A query for the status of all members. */
interface MemberStatusQuery {
  readonly about: 'members'
}

/** The status of every member, in member order. */
export interface MemberStatusList {
  readonly members: readonly MemberStatusView[]
}

export interface MemberStatusView {
  readonly name: Name
  /** The client URLs that the member published. Empty before its first start. */
  readonly clientURLs: readonly string[]
  /** The member's response to `endpoint status`, with sizes in bytes. Null if it does not respond. */
  readonly status: {
    readonly version: string
    readonly dbSize: number
    readonly raftTerm: number
    readonly errors: readonly string[]
  } | null
}

/**
 * A query for a why-card about an event (by trace ID), an entry's commit status, or a leader's replication to a peer.
 */
export type WhyCardQuery =
  | { readonly about: 'why'; readonly event: number }
  | { readonly about: 'why'; readonly index: number; readonly term: number }
  | { readonly about: 'why'; readonly member: Name; readonly peer: Name }

/**
 * One stage in the life of a write. A write that does not reach a db ends with `unlogged` (no leader appended it),
 * `replaced` (another entry was committed at its index) or `pending` (neither happens without further inputs).
 */
export interface WriteStage {
  readonly stage:
    | 'sent'
    | 'appended'
    | 'synced'
    | 'acknowledged'
    | 'committed'
    | 'applied'
    | 'answered'
    | 'failed'
    | 'stored'
    | 'unlogged'
    | 'replaced'
    | 'pending'
  /** The step in which it happened. */
  readonly pos: Pos
  /** The member where it happened, or the one that the client sent the write to. */
  readonly member: Name
  /** The write's log entry, or null before there is one. */
  readonly entry: TermAndIndex | null
  /** For `applied`, the revision that the write created, if any. */
  readonly revision?: number
}
