/** The table of milestones: how much each matters, how long it plays, and where (docs/pacing.md). */
import { CLOSE_UPS, type CloseUp } from '../view.ts'

export type ActivityKind =
  | 'request'
  | 'election'
  | 'watch'
  | 'fault'
  | 'restart'
  | 'membership'
  | 'storage'
  | 'rule'
  | 'violation'

/** The ranks, lowest first. Of the milestones of one instant, the highest gets the cue, or else the first in the table. */
export const RANKS = [
  // Only slows playback down: its cue has no words. A step stops only where it sends a request.
  'background',
  // A stage on the way to an outcome. It is the first to lose its cue.
  'stage',
  // Begins a request or an election.
  'opening',
  // An action's effect, a decision or an outcome. It is captioned with its reason.
  'news',
  // Has a motion inside the opened member.
  'motion',
  // Gets its cue even after a newer action.
  'urgent',
] as const
export type Rank = (typeof RANKS)[number]

export interface MilestoneRow {
  /** The kind of the activity that this milestone begins, if it joins none. */
  readonly kind: ActivityKind
  readonly rank: Rank
  /** The seconds for which playback stands still, so that a callout can be read. */
  readonly hold?: number
  /** The seconds from then until the next cue, or until `span` has passed. Without them, the milestone has no cue. */
  readonly motion?: number
  /** The most simulated milliseconds that the motion covers. By default, that is about as much as would pass anyway. */
  readonly span?: number
  /** The views that show it for any member, by default all. `cluster` stands for every view of the whole cluster. */
  readonly views?: readonly ('cluster' | CloseUp)[]
  /** The close-ups that show it for their own member, if they have a motion for it in `src/playback/motions.ts`. They hold for that. */
  readonly inside?: readonly CloseUp[]
  /** The most cues that it gets after one action. By default, that is `MAX_CUES`. */
  readonly maxCues?: number
  /** Of the milestones of its name that follow each other within this many simulated milliseconds, only the last has a cue. Nor has a success whose activity goes on by then. */
  readonly round?: number
}

/** Keeps a stuck cluster from stuttering. */
export const MAX_CUES = 3

const CLUSTER = ['cluster'] as const
const ENDLESS = Infinity
/** A storage event that only its member's close-ups show. After its hold, the messages move on slowly. */
const INSIDE = {
  kind: 'storage',
  rank: 'motion',
  views: [],
  inside: CLOSE_UPS,
  motion: 0.4,
  span: 40,
} as const

/** A row that has the name of an event's kind needs no code in the recognizer, unless only some of those events count. */
export const MILESTONES = {
  violation: { kind: 'violation', rank: 'urgent', motion: 4 },
  'fatal-exit': { kind: 'fault', rank: 'urgent', hold: 3, motion: 1, inside: CLOSE_UPS, maxCues: ENDLESS },

  // An own rule's answer is not Raft's.
  'rule-differed': { kind: 'rule', rank: 'news', hold: 3, motion: 0.6, span: 20, maxCues: 2 },

  'applied-twice': { kind: 'request', rank: 'news', motion: 3, maxCues: ENDLESS },
  'write-lost': { kind: 'request', rank: 'news', motion: 2, round: 150 },
  'write-committed': { kind: 'request', rank: 'news', motion: 2.5 },
  'outage-ended': { kind: 'request', rank: 'news', hold: 2, motion: 1 },

  'snapshot-restored': { kind: 'restart', rank: 'news', motion: 2.1, inside: CLOSE_UPS },
  crashed: { kind: 'fault', rank: 'news', motion: 2.5 },
  stopped: { kind: 'fault', rank: 'news', motion: 1.8, inside: CLOSE_UPS },
  closing: { kind: 'fault', rank: 'news', motion: 1.8 },
  paused: { kind: 'fault', rank: 'news', motion: 2 },
  partitioned: { kind: 'fault', rank: 'news', motion: 2.5 },
  'link-cut': { kind: 'fault', rank: 'news', motion: 2.5 },
  dropped: { kind: 'fault', rank: 'news', motion: 2.8 },
  healed: { kind: 'fault', rank: 'news', motion: 2.7 },
  'link-restored': { kind: 'fault', rank: 'news', motion: 2.7 },
  started: { kind: 'restart', rank: 'news', motion: 1.9 },

  'change-sent': { kind: 'membership', rank: 'opening', motion: 1.5, span: 120 },
  'member-change-rejected': { kind: 'membership', rank: 'news', hold: 6, motion: 0.6, span: 20 },
  configured: { kind: 'membership', rank: 'news', hold: 0.8, motion: 1, span: 20 },
  joint: { kind: 'membership', rank: 'news', motion: 2.2 },

  // A leader that nobody has replaced sees a higher term.
  deposed: { kind: 'election', rank: 'news', motion: 3.5 },
  'stale-log': { kind: 'election', rank: 'news', hold: 2.2, motion: 0.3, span: 5 },
  'stale-logs': { kind: 'election', rank: 'news', motion: 3.5, span: 20, round: 30 },
  'vote-rejected': { kind: 'election', rank: 'news', hold: 1.2, motion: 0.8, span: 60, maxCues: 1 },
  'vote-ignored': { kind: 'election', rank: 'news', motion: 3.5, span: 60 },
  'campaign-refused': { kind: 'election', rank: 'news', motion: 3 },
  won: { kind: 'election', rank: 'urgent', motion: 1.8, span: 50, maxCues: ENDLESS },
  defeated: { kind: 'election', rank: 'news', motion: 1.8 },
  'quorum-lost': { kind: 'election', rank: 'news', motion: 1.8 },
  'stepped-down': { kind: 'election', rank: 'news', motion: 1.9 },
  transfer: { kind: 'election', rank: 'news', motion: 1.9, span: 100 },
  'pre-vote': { kind: 'election', rank: 'opening', motion: 1.8, span: 100 },
  campaign: { kind: 'election', rank: 'opening', motion: 3.2, span: 100 },
  // The campaign that a won pre-vote starts. It is no stage, because without its cue it would cut the pre-vote's short.
  'votes-requested': { kind: 'election', rank: 'opening', motion: 1.8, span: 100 },
  // A further campaign, by a rival or in a stuck cluster.
  'campaign-again': { kind: 'election', rank: 'stage' },

  truncated: { kind: 'restart', rank: 'news', hold: 3.5, motion: 1.5, span: 10, round: 10 },
  'append-ignored': { kind: 'restart', rank: 'news', motion: 2.8 },
  'snapshot-ignored': { kind: 'restart', rank: 'news', motion: 2.1 },
  'caught-up': { kind: 'restart', rank: 'news', motion: 2.5 },
  resumed: { kind: 'restart', rank: 'news', motion: 1.9 },
  'append-rejected': { kind: 'restart', rank: 'news', hold: 2.5, motion: 0.6, span: 20, round: 10 },
  // A new member's first rejection, which is no surprise.
  'log-empty': { kind: 'restart', rank: 'stage', hold: 0.7, motion: 0.9, span: 20 },
  'entries-sent': { kind: 'restart', rank: 'background', motion: 2, span: 20 },

  alarm: { kind: 'storage', rank: 'news', motion: 2.3 },
  defragmenting: { kind: 'storage', rank: 'news', motion: 1.7, views: CLUSTER },
  compacted: { kind: 'storage', rank: 'news', motion: 2.1, views: CLUSTER },
  'lease-expired': { kind: 'watch', rank: 'news', motion: 2 },
  'leases-restarted': { kind: 'watch', rank: 'news', motion: 2 },

  'proposal-dropped': { kind: 'request', rank: 'news', motion: 2, round: 150 },
  failed: { kind: 'request', rank: 'news', motion: 2.3, round: 150 },
  answered: { kind: 'request', rank: 'news', motion: 2, maxCues: ENDLESS },
  // A planned burst may go on after this, so only its last total gets a cue.
  'burst-done': { kind: 'request', rank: 'news', motion: 1.6, round: 150, maxCues: ENDLESS },
  // A success that the other close-ups have shown already.
  saved: { kind: 'request', rank: 'news', motion: 1.6, views: [...CLUSTER, 'wal'], maxCues: ENDLESS },
  // A reply that says nothing new: within a burst, or after a refusal or a membership change.
  acknowledged: { kind: 'request', rank: 'stage' },
  'burst-sent': { kind: 'request', rank: 'opening', motion: 0.45, span: 80, maxCues: ENDLESS },
  // The same for a script, whose writes are not the reader's to count.
  'burst-step': { kind: 'request', rank: 'background', motion: 0.45, span: 80, maxCues: ENDLESS },
  'request-sent': { kind: 'request', rank: 'opening', motion: 1.5, span: 120, maxCues: ENDLESS },
  'read-sent': { kind: 'request', rank: 'opening', motion: 1.7, span: 120, maxCues: ENDLESS },
  'read-index': {
    kind: 'request',
    rank: 'background',
    motion: 2.6,
    span: 120,
    views: CLUSTER,
    maxCues: ENDLESS,
  },
  traffic: { kind: 'request', rank: 'background', motion: 1.2, span: 70, maxCues: ENDLESS },

  defragmented: { kind: 'storage', rank: 'news', motion: 2, inside: CLOSE_UPS },
  'memory-lost': { ...INSIDE, motion: 0.8 },
  replayed: INSIDE,
  'rows-compacted': INSIDE,
  purged: INSIDE,
  'snapshot-saved': {
    kind: 'storage',
    rank: 'stage',
    motion: 2,
    span: 40,
    views: CLUSTER,
    inside: CLOSE_UPS,
  },
  // The same on the other members, or without a write as its cause.
  'snapshot-saved-again': INSIDE,
  'wal-cut': { kind: 'storage', rank: 'stage', motion: 2.1, span: 40, views: CLUSTER, inside: CLOSE_UPS },
  'wal-cut-again': INSIDE,
  'snapshot-sent': { kind: 'restart', rank: 'news', hold: 3.5, motion: 2, span: 60, inside: CLOSE_UPS },
  'read-served': INSIDE,
  'watch-notified': { ...INSIDE, kind: 'watch', inside: ['revisions'] },
  'object-written': { ...INSIDE, inside: ['revisions'], maxCues: ENDLESS },
  'object-response': { ...INSIDE, inside: ['revisions'], maxCues: ENDLESS },
  applied: INSIDE,
  'leaf-split': INSIDE,
  overwritten: INSIDE,
  written: INSIDE,
  'vote-written': { ...INSIDE, inside: ['wal'], maxCues: 1 },
  synced: INSIDE,
  'db-committed': INSIDE,
  'pages-freed': { ...INSIDE, inside: ['db'] },

  // Every request has these, so a rotation or a snapshot of the same instant says more.
  forwarded: { kind: 'request', rank: 'stage', views: CLUSTER },
  confirmed: { kind: 'request', rank: 'stage', views: CLUSTER },
  appended: { kind: 'request', rank: 'stage', motion: 1.6, span: 120, views: CLUSTER },
  committed: { kind: 'request', rank: 'stage', hold: 0.8, motion: 0.7, span: 20, views: CLUSTER },
  // The first follower learns of a write's commit.
  learned: { kind: 'request', rank: 'stage', motion: 1.5, span: 20, views: CLUSTER },
  // The same for any other entry, such as a change of membership, whose effect says more.
  'change-learned': { kind: 'request', rank: 'stage', views: CLUSTER },

  // An input that has no other milestone as its effect.
  input: { kind: 'fault', rank: 'news', motion: 2.8 },
} as const satisfies Record<string, MilestoneRow>

export type MilestoneName = keyof typeof MILESTONES

/** The least seconds of the cues that a narrator with longer captions needs. These play however practiced the reader is. */
export type NarratedCues = Readonly<Partial<Record<MilestoneName, number>>>

export function getMilestoneRow({ name }: { readonly name: MilestoneName }): MilestoneRow {
  return MILESTONES[name]
}

export function isMilestoneName(name: string): name is MilestoneName {
  return Object.hasOwn(MILESTONES, name)
}
