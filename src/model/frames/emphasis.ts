/**
 * The emphasis says what matters in the picture right now. A story's step declares it, and it is all that
 * the renderer knows about them. Free play derives it from the cluster's state.
 */
import type { FlightMessageType } from '../events/network.ts'
import type { TraceEventOf } from '../events/trace.ts'
import type { Name } from '../name.ts'
import type { TermAndIndex } from '../raft-state.ts'
import { FULL_DETAIL_LEVEL, type StageDetailLevel } from './layers.ts'
import { summarizeCluster } from './cluster-status.ts'
import type { World } from './world.ts'

/** The layers, members, entries and messages that matter, and those that are hidden. Plain data. */
export interface Emphasis extends StageDetailLevel {
  /**
   * - `plain`: nothing is hidden. Its `parts` are added to the picture.
   * - `outline`: the picture rests under a caption. What that refers to is outlined, and unrelated messages are hidden.
   * - `spotlight`: the picture moves, and shows one mechanism. Its `parts` are enlarged, and distractions are hidden.
   */
  readonly mode: 'plain' | 'outline' | 'spotlight'
  readonly parts: readonly FeaturedPart[]
  /** The types of message to draw, with the requests and callouts that belong to them. Null for all. Of a list, those to a member that is down are left out, unless `commit` is featured. */
  readonly messages: readonly FlightMessageType[] | null
  /** If set, only this member's messages are drawn, and the Logs view marks its row and the entries that it lacks. */
  readonly subject?: Name
  /** If set, the request list has only these requests and any open ones. */
  readonly requests?: readonly number[]
  /** The revisions close-up keeps slots free for these revisions, so that no column moves when they arrive. */
  readonly upcomingRevisions?: { readonly first: number; readonly last: number }
  /** The members that the caption names. */
  readonly members: readonly Name[]
  /** The members whose last entry is outlined. */
  readonly logEnds: readonly Name[]
  /** Entries that are outlined in one member's log. */
  readonly entries: readonly HighlightedEntry[]
  /** Entries that are outlined in every log that has them. */
  readonly writes: readonly TermAndIndex[]
  /** Truncations whose entries the Logs view keeps showing, struck out. */
  readonly truncations: readonly TraceEventOf<'truncated'>[]
  /** The routes of the outlined AppendEntries messages, for which the Logs view makes room. */
  readonly appends: readonly { readonly from: Name; readonly to: Name }[]
  /** Other things that are outlined. */
  readonly targets: readonly SelectableStageItem[]
}

/** The parts of the picture that a story's `spotlight` line can name. A view ignores those that it does not have. */
export const SPOTLIGHT_PARTS = [
  /** The election timers fill the discs in place of the logs, and heartbeats are hearts. */
  'timers',
  /** Each timer shows the time that is left, and an annotation explains how heartbeats reset it. */
  'timer-resets',
  /** Each member's vote is labeled. With `timers` and MsgVoteResp, a leader keeps the tally of its own election. */
  'votes',
  /** Broken links stand out. In the Logs view, they are walls. */
  'cuts',
  /** The last entries get wider columns in the Logs view. */
  'log-ends',
  /** Acknowledgments fly into the leader's tally, and the messages that carry the commit index or are lost are drawn. */
  'commit',
  /** Beside the ring, a card has a seat for each voter, and says how many more may fail. The discs show only their logs. */
  'quorum',
  /** With `quorum`, while a voter is down, a second card warns if adding one would raise the quorum. */
  'add-first',
] as const

/** The parts that a `show` line can add to a view after `with`. */
type ViewPart =
  /** The revisions close-up has the db's rows, however low or bare it is. Without a selected key, the lanes above them are the key index. */
  | 'db-rows'
  /** The WAL has the purge and a restart's bracket, even if no file can go. */
  | 'purge'
  /** The WAL has the Raft log in memory above it and a restart's bracket, even without a restart. */
  | 'replay'
  /** The WAL has the marker of how far the db is, even without a restart. */
  | 'db-marker'
  /** The db close-up has the B+tree above the file, even without a lookup. */
  | 'db-tree'
  /** Below the stage, a timeline has the latest leader change. */
  | 'failover'
  | RaftVariable

/** A part of the picture that can be featured. With `countdowns`, each member's band has the time until it starts an election. */
export type FeaturedPart = (typeof SPOTLIGHT_PARTS)[number] | ViewPart | 'countdowns'

/** The variables of the Raft paper's Figure 2 that can be written beside each member. The ring has only the first two. */
export const RAFT_VARIABLES = ['currentTerm', 'votedFor', 'nextIndex', 'matchIndex'] as const
export type RaftVariable = (typeof RAFT_VARIABLES)[number]

export interface HighlightedEntry extends TermAndIndex {
  readonly member: Name
}

/** Something that can be selected on the stage. A subset of the store's selection type. */
export type SelectableStageItem =
  | { readonly kind: 'member'; readonly member: Name }
  | { readonly kind: 'link'; readonly a: Name; readonly b: Name }
  | { readonly kind: 'message'; readonly id: number }
  | { readonly kind: 'client'; readonly client: Name }
  | { readonly kind: 'partition' }

/** The whole picture, with nothing emphasized. */
export const NO_EMPHASIS: Emphasis = {
  ...FULL_DETAIL_LEVEL,
  mode: 'plain',
  parts: [],
  messages: null,
  members: [],
  logEnds: [],
  entries: [],
  writes: [],
  truncations: [],
  appends: [],
  targets: [],
}

/** Builds an emphasis from the fields that differ from `NO_EMPHASIS`. Later arguments override earlier ones. */
export function createEmphasis(...fields: readonly (Partial<Emphasis> | null)[]): Emphasis {
  return fields.reduce<Emphasis>((emphasis, more) => ({ ...emphasis, ...more }), NO_EMPHASIS)
}

/** Returns what free play features: the race of the timers while there is no leader, the votes of an election, and cut links. */
export function listFreePlayParts(world: World): readonly FeaturedPart[] {
  const { status } = summarizeCluster(world)
  return [
    ...(status === 'no-leader' || status === 'electing' ? (['countdowns'] as const) : []),
    ...(status === 'electing' ? (['votes'] as const) : []),
    ...(world.links.cuts.length > 0 ? (['cuts'] as const) : []),
  ]
}
