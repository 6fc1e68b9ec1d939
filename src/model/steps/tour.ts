import type { Name } from '../name.ts'

/** A part of the tour. Each begins when the reader does what the previous one has asked for. */
export type TourPart =
  | { readonly part: 'intro' }
  | { readonly part: 'write'; readonly word: string }
  /** `word` is the key that the previous part wrote. */
  | { readonly part: 'crash'; readonly word: string }

/** The number of steps in all parts. */
export const TOUR_STEP_COUNT = 13

/** The captions of the tour. `word` is the key that the reader has written. */
export interface TourCaptionFacts {
  'tour-intro': { readonly servers: number; readonly leader: Name }
  'tour-append': {
    readonly word: string
    readonly leader: Name
    readonly index: number
    readonly term: number
  }
  'tour-replicate': { readonly word: string }
  'tour-commit': { readonly word: string; readonly quorum: number; readonly servers: number }
  'tour-ask-crash': { readonly word: string; readonly leader: Name }
  'tour-timers': { readonly old: Name }
  'tour-campaign': { readonly candidate: Name }
  'tour-elected': { readonly word: string; readonly leader: Name }
  'tour-wal': { readonly word: string; readonly member: Name }
  'tour-replay': { readonly word: string; readonly member: Name }
  'tour-revision': { readonly word: string }
  'tour-read': { readonly word: string; readonly revision: number }
  'tour-end': { readonly word: string }
}
