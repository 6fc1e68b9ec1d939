import type { TraceEventOf } from '../../model/events/trace.ts'
import type { NameShortener } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { StageLayer } from '../../model/frames/layers.ts'
import type { Flight, MemberView } from '../../model/frames/world.ts'
import type { OpenCallout } from './callout.ts'
import type { DiscMetrics } from '../layout/disc.ts'
import type { Box, Point } from '../graphics/geometry.ts'
import type { PictureTexts, StageMoment, StageOptions } from './input.ts'
import type { StageLayout } from '../layout/layout.ts'
import type { Mark } from '../graphics/mark.ts'
import type { GlidingLayout, Seating } from './seating.ts'
import type { MessageStyle, Track } from './message-style.ts'
import type { StageStyle } from './style.ts'

/** The inputs of one frame, with helpers for timing. Effects read it. */
export interface DrawInputs
  extends Omit<StageOptions, 'isStill' | 'isFreePlay'>, Omit<StageMoment, 'flights'> {
  readonly style: StageStyle
  /** Messages that have been sent and may still be visible. */
  readonly flights: readonly Flight[]
  /** The recent messages that reset election timers, including those that the emphasis hides. */
  readonly timerResets: readonly Flight[]
  /** Returns whether a type of message is part of the picture. */
  readonly draws: (type: Flight['type']) => boolean
  readonly t: PictureTexts
  /** Shortens the members' names in a text. Those from `t` are already short. */
  readonly shorten: NameShortener
  readonly has: (layer: StageLayer) => boolean
  /** Returns the term whose color stands for `term`. Without the `term` layer, all terms have the same color. */
  readonly colorTerm: (term: number) => number
  /** Returns the playback milliseconds since an instant, or Infinity if its transitions are skipped. */
  readonly age: (at: SimMicros) => number
}

/** The code that draws an opened member and its close-ups. The page loads it when a member is first opened. */
export interface InsideRenderer {
  readonly closeUpPass: DrawPass
}

/** Everything that a pass draws from. */
export interface DrawContext extends DrawInputs {
  readonly view: StageView
  readonly insideView: InsideRenderer
  readonly motion: Motion
  /** Where the members are in this frame. */
  readonly layout: GlidingLayout
  /** The layouts at the start and the end of the current glide, and how far it has come. */
  readonly glide: { readonly from: StageLayout; readonly to: StageLayout; readonly share: number }
  readonly disc: DiscMetrics
  /**
   * Returns the result of `compute`, which may be from an earlier frame with the same world, storage, options and layout. So
   * `compute` must not depend on the playhead, the events, the messages or the motion. `key` identifies it.
   */
  readonly reuse: <T>(key: string, compute: () => T) => T
}

/** One of the stage's views: its passes, and the geometry that the passes which all views share leave to it. */
export interface StageView {
  /** The passes in paint order. */
  readonly passes: readonly DrawPass[]
  /** Draws the open card, over all of them. */
  readonly cardPass: DrawPass
  /** Fits a message's appearance to the view's room. Returns null if one of the view's own passes draws it. */
  readonly fitMessage: (flight: Flight, style: MessageStyle, context: DrawContext) => MessageStyle | null
  /** Returns the track of a message with a `glyph` of this size, or null if one of its ends is not on the stage. */
  readonly findTrack: (flight: Flight, style: MessageStyle, glyph: Box, context: DrawContext) => Track | null
  /** Returns the center of a member's entry, where a token leaves or lands, or null if it is not drawn. */
  readonly findEntry: (member: Name, index: number, context: DrawContext) => Point | null
}

/** Draws one part of the picture. `below` holds the marks of the passes before it. */
export type DrawPass = (context: DrawContext, below: readonly Mark[]) => readonly Mark[]

/** The transitions under way in one frame. Effects fill it in, and passes read it. */
export interface Motion {
  /** Changes of seating, oldest first. `undo` returns the seating before the change. */
  readonly reseatings: { readonly undo: (after: Seating) => Seating; readonly progress: number }[]
  /** Changes of the logs' lengths, oldest first. `lastBefore` is the member's last index before the change. */
  readonly logChanges: { readonly member: Name; readonly lastBefore: number; readonly progress: number }[]
  /** Returns the transitions of one member. */
  readonly of: (member: Name) => MemberMotion
  callout: OpenCallout | null
  readonly quorumChange: QuorumChange | null
  readonly storageEvent: StorageEvent | null
}

/** A WAL rotation or a snapshot that its member's band announces. `progress` runs from 0 to 1. */
export interface StorageEvent {
  readonly event: TraceEventOf<'wal-cut' | 'snapshot-saved'>
  readonly progress: number
}

/** A voter, `subject`, that has just been added, promoted or removed. `progress` runs from 0 to 1 in a few seconds. */
export interface QuorumChange {
  readonly from: { readonly voters: number; readonly quorum: number }
  readonly to: { readonly voters: number; readonly quorum: number }
  readonly subject: Name
  readonly isPromotion: boolean
  readonly progress: number
}

/** A range of log indexes, both inclusive, in a transition whose `progress` runs from 0 to 1. */
export interface EntryTransition {
  readonly first: number
  readonly last: number
  readonly progress: number
  /** Set for an append that is too close to another for its rows to fade in. */
  readonly isCrowded?: boolean
}

/** Returns the progress of the latest transition that includes `index`, or 1 if none does. */
export function entryProgress(transitions: readonly EntryTransition[], index: number): number {
  return transitions.findLast(({ first, last }) => first <= index && index <= last)?.progress ?? 1
}

/** Returns how far an entry has faded, from 0 to 1. It fades once its member's snapshot covers it. */
export function fadeProgress(
  { snapshotIndex }: MemberView,
  { covering }: MemberMotion,
  index: number,
): number {
  return index <= snapshotIndex ? entryProgress(covering ?? [], index) : 0
}

/** A member's transitions. Each number is a progress from 0 to 1, and is absent when nothing is under way. */
export interface MemberMotion {
  readonly appends: EntryTransition[]
  readonly commits: EntryTransition[]
  /** The entries that its latest snapshots have just covered. */
  covering?: readonly EntryTransition[]
  truncation?: { readonly event: TraceEventOf<'truncated'>; readonly progress: number }
  /** Set if it has just lost entries in a crash. Its log ended at `lastBefore`. */
  loss?: { readonly lastBefore: number; readonly progress: number }
  /** The votes with which it has just won an election, or lost an election or a pre-vote. */
  victory?: TraceEventOf<'election'>
  defeat?: TraceEventOf<'election'>
  /** Runs after its election timer has expired. */
  timingOut?: number
  applying?: number
  /** Runs after its WAL has moved on to a new segment. */
  rotating?: number
  /** Runs after a snapshot has replaced its log. */
  restoring?: number
  stopping?: number
  starting?: number
  /** Set after a restart, while it refills its log from its WAL, up to index `last`. */
  replay?: { readonly last: number; readonly progress: number }
  crowning?: number
  dethroning?: number
  campaigning?: number
  ripple?: number
}

/** Wraps a function that several passes call, so that it runs once for each frame. */
export function oncePerDrawing<T>(compute: (context: DrawContext) => T): (context: DrawContext) => T {
  let last: { readonly context: DrawContext; readonly result: T } | null = null
  return (context) => {
    if (last?.context !== context) last = { context, result: compute(context) }
    return last.result
  }
}
