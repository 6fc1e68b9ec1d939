import type { Milestone } from '../model/activities/activity.ts'
import type { World } from '../model/frames/world.ts'
import type { SimMicros } from '../model/position.ts'
import type { UndoPoint } from '../model/protocol/messages.ts'
import type { Recording } from '../model/recording/recording.ts'
import type { StorySideViewSpec } from './page/side-view.ts'

/** A query that turns a run into a story. Each `shown` is a view as a `show` line names it, such as `wal n3`. */
export interface StoryDraftQuery {
  readonly recording: Recording
  /** The user's actions, each with the view in which it was taken, if that is known. */
  readonly actions: readonly (UndoPoint & { readonly shown: string | undefined })[]
  /** The view of all other steps. */
  readonly shown: string
  /** How far the user has watched the run. */
  readonly seenTo: SimMicros
}

export type StoryDraftResult = StoryDraft | { readonly obstacle: 'no-actions' | 'too-long' | 'unplayable' }

/**
 * A run as a story that lacks only its words. It has been verified, and has the run's leaders, request outcomes, and
 * final members and keys.
 */
export interface StoryDraft {
  /** Whether the first block is `lab playground`. */
  readonly isOnPlayground: boolean
  /** Whether it needs `at` lines, because waiting for states gave another outcome. */
  readonly isExact: boolean
  readonly steps: readonly {
    readonly lines: readonly string[]
    readonly sideView: StorySideViewSpec
    /** The moment of the action, and then that of its outcome, if it has one. */
    readonly moments: readonly StoryDraftMoment[]
  }[]
}

/** A milestone, if the moment has one, and the world after its instant. */
export interface StoryDraftMoment {
  readonly milestone: Milestone | undefined
  readonly world: World
}
