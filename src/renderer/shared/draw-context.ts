import type { TraceEventOf } from '../../model/events/trace.ts'
import type { NameShortener } from '../../model/frames/short-names.ts'
import type { Name } from '../../model/name.ts'
import type { SimMicros } from '../../model/position.ts'
import type { StageLayer } from '../../model/frames/layers.ts'
import type { ClientRequestView, Flight } from '../../model/frames/world.ts'
import type { Callout } from './callout.ts'
import type { DiscMetrics } from '../layout/disc.ts'
import type { Box } from '../graphics/geometry.ts'
import type { PictureTexts, StageMoment, StageOptions } from './input.ts'
import type { StageLayout } from '../layout/layout.ts'
import type { Mark } from '../graphics/mark.ts'
import type { GlidingLayout, Seating } from './seating.ts'

/** The inputs of one frame, with helpers for timing. Effects read it. */
export interface DrawInputs extends StageOptions, Omit<StageMoment, 'flights'> {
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
  readonly insideView: InsideRenderer
  readonly motion: Motion
  /** Where the members are in this frame. */
  readonly layout: GlidingLayout
  /** The layouts at the start and the end of the current glide, and how far it has come. Boxes are placed in both. */
  readonly glide: { readonly from: StageLayout; readonly to: StageLayout; readonly share: number }
  readonly disc: DiscMetrics
  readonly cards: readonly PlacedCard[]
  /** Whether all transitions are over, so that only timers, messages and clients' cards can move. */
  readonly isSettled: boolean
  /**
   * Returns the result of `compute`, which may be from an earlier frame with the same world, storage, options and layout. So
   * `compute` must not depend on the playhead, the events, the messages or the motion. `key` identifies it.
   */
  readonly reuse: <T>(key: string, compute: () => T) => T
}

/** A client's card: its lines of text, and its box in this frame. */
export interface PlacedCard {
  readonly client: Name
  /** These two are set in free play, where each of the user's requests has its own card. */
  readonly request?: ClientRequestView
  readonly opacity?: number
  readonly box: Box
  /** The texts, stacked. In a one-line card they are side by side, each `indent` pixels from the first. */
  readonly lines: readonly {
    readonly text: string
    readonly style: 'name' | 'command' | 'starred' | 'state' | 'answer' | 'alert'
    readonly indent?: number
    /** The size of the text, as a multiple of `fontSize`. */
    readonly scale?: number
  }[]
  readonly fontSize: number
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
  callout: (Callout & { readonly key: string; readonly presence: number }) | null
  readonly quorumChange: QuorumChange | null
  readonly lift: Lift | null
}

/** A full WAL segment or a new snapshot that is lifted out of its member, and put back. `progress` runs from 0 to 1. */
export interface Lift {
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

/** A member's transitions. Each number is a progress from 0 to 1, and is absent when nothing is under way. */
export interface MemberMotion {
  readonly appends: EntryTransition[]
  readonly commits: EntryTransition[]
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
