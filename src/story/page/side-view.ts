import type { TimeStretch } from '../../model/panels/sequence.ts'
import { RAFT_VARIABLES, type FeaturedPart } from '../../model/frames/emphasis.ts'
import { CLOSE_UPS, type OpenedMember } from '../../model/frames/storage.ts'
import { matchConditionPattern, isMemberWord, unquote } from '../conditions/syntax.ts'

/** The arguments of a `show` line, in suggestion order. Uppercase words are slots (`conditions/syntax.ts`). */
const SIDE_VIEW_PATTERNS = [
  'cluster',
  'inside',
  'inside MEMBER',
  'wal',
  'wal MEMBER',
  'revisions',
  'revisions MEMBER',
  'revisions MEMBER KEY',
  'bytes MEMBER KEY',
  'db',
  'db MEMBER',
  'log',
  'writes',
  'terms',
  'sequence',
  'keys',
  'leases',
  'members',
  'clients',
  'only clients',
  'console',
  'logs MEMBER',
] as const

/** The parts that a `show` line can name after `with`, by view. */
const PARTS_BY_VIEW: Readonly<Record<string, readonly FeaturedPart[]>> = {
  cluster: ['currentTerm', 'votedFor'],
  log: RAFT_VARIABLES,
  terms: RAFT_VARIABLES,
  inside: ['replay', 'db-rows'],
  wal: ['rotation', 'snapshot', 'purge', 'replay', 'db-rows'],
  revisions: ['history', 'db-rows'],
}

/** A parsed `show` line, such as `{ view: 'revisions', args: ['n1', 'city'] }`. */
export interface StorySideViewSpec {
  readonly view: string
  /** The view's arguments: a member's name, and then a key. Playing a line fills in the first member if it names none. */
  readonly args: readonly string[]
  /** The parts after `with`. An opened member then has no others. */
  readonly parts?: readonly FeaturedPart[]
  /** For a played `show sequence`, the time that the diagram spans: from that line to the caption. */
  readonly stretch?: TimeStretch
  /** For a played `show bytes`, the match in the member's WAL at the caption. */
  readonly excerpt?: WalExcerpt
}

/** The last occurrence of a text in a member's WAL. The bytes are binary strings. */
export interface WalExcerpt {
  /** The segment's file name, and the match's offset in it. */
  readonly file: string
  readonly offset: number
  /** The number of occurrences in all segments. */
  readonly matches: number
  readonly before: string
  readonly match: string
  readonly after: string
}

export const DEFAULT_STORY_SIDE_VIEW: StorySideViewSpec = { view: 'cluster', args: [] }

/** Parses the arguments of a `show` line, or returns null for an unknown view or part. */
export function parseStorySideView(words: readonly string[]): StorySideViewSpec | null {
  // Earlier stories say `show nothing`.
  if (words[0] === 'nothing') return parseStorySideView(['cluster', ...words.slice(1)])
  for (const pattern of SIDE_VIEW_PATTERNS) {
    const args = matchConditionPattern(pattern, words)
    if (args !== null) return { view: pattern.replace(/ [A-Z].*/, ''), args }
  }
  const split = words.indexOf('with')
  const shown = split < 0 ? null : parseStorySideView(words.slice(0, split))
  const named = words.slice(split + 1)
  const parts = PARTS_BY_VIEW[shown?.view ?? '']?.filter((part) => named.includes(part)) ?? []
  return shown !== null && parts.length > 0 && parts.length === named.length ? { ...shown, parts } : null
}

export const SHOW_DIRECTIVE_EXAMPLES: readonly string[] = SIDE_VIEW_PATTERNS.map((one) =>
  one.replace('KEY', 'city').replace('MEMBER', 'n1'),
)

/** A member that a step shows from the inside. */
export interface StoryInsideView extends OpenedMember {
  /** The key that the step is about, or null. */
  readonly key: string | null
}

/** Returns the member that a `show` line opens, or null if the stage shows the whole cluster. */
export function getStoryInsideView({ view, args }: StorySideViewSpec): StoryInsideView | null {
  if (view === 'bytes') return { member: args[0] ?? '', focus: 'revisions', key: null }
  const focus = CLOSE_UPS.find((one) => one === view)
  return focus === undefined ? null : { member: args[0] ?? '', focus, key: args[1] ?? null }
}

/** The Logs view, as a step shows it. */
export interface StoryLogsView {
  /** Whether to use the Raft paper's notation. */
  readonly notation: boolean
}

/** Returns the Logs view that `show log`, `show writes` or `show terms` puts on the stage, or null for any other `show` line. */
export function getStoryLogsView({ view }: StorySideViewSpec): StoryLogsView | null {
  return ['log', 'writes', 'terms'].includes(view) ? { notation: view === 'terms' } : null
}

/** Returns whether a `show` line puts another view on the stage in place of the cluster. */
export function replacesCluster(shown: StorySideViewSpec): boolean {
  return shown.view === 'sequence' || getStoryInsideView(shown) !== null || getStoryLogsView(shown) !== null
}

/** Returns whether a `show` line asks for a figure beside the stage. */
export function hasStoryFigure(shown: StorySideViewSpec): boolean {
  return shown.view !== 'cluster' && !replacesCluster(shown)
}

/** Extra highlights from a `light` line, in addition to what the caption and its block refer to. */
export interface HighlightDirective {
  readonly what: 'timers' | 'quorum' | 'log'
  /** The members to highlight, or empty for all of them. */
  readonly members: readonly string[]
}

const HIGHLIGHT_KINDS = ['timers', 'quorum', 'log'] as const

export function parseHighlightDirective([first, ...members]: readonly string[]): HighlightDirective | null {
  const what = HIGHLIGHT_KINDS.find((one) => one === first)
  return what === undefined || members.some((name) => !isMemberWord(name))
    ? null
    : { what, members: members.map(unquote) }
}
