import type { StoreApi } from 'zustand/vanilla'

import type { Result } from '../../base/result.ts'
import type { GuideAnswer, GuideQuestion } from '../../model/protocol/view/guide.ts'
import type { LensQuestion, AnswerOf } from '../../model/protocol/view/lens.ts'
import type { SettingChange } from '../../model/recording/setting-change.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import type { AppState } from './store/app-state.ts'
import type { ModesActor } from './machines/modes.ts'
import type { RunControls } from './run-controls.ts'
import type { StoryActor } from './machines/story-machine.ts'
import type { TimeControls } from './time-controls.ts'
import type { ViewControls } from './view-controls.ts'
import type { Navigation } from './navigation.ts'

/** What is answered instead of a link while Inspect holds the reader's files. */
export const PRIVATE_OPEN = 'private data open'

/**
 * The one handle by which a person's hand (pointer, key, URL, script) reaches playback and the worker. Components call
 * these, and read facts from the store and modes from `modes`; they write neither.
 */
export interface Session extends Navigation, TimeControls, RunControls, ViewControls {
  readonly store: StoreApi<AppState>
  /** Read by `useMode` and `playbackOf`. */
  readonly modes: ModesActor
  /** The scene, lesson or exercise that is open, and where in it the reader is. Read by `useStory`. */
  readonly story: StoryActor

  /** A question about the moment shown, or about `at`; the answer names the moment that it is of. */
  askLens<Q extends LensQuestion>(
    question: Q,
    at?: Pos,
  ): Promise<Result<{ readonly at: Pos; readonly view: AnswerOf<Q> }, Refusal>>
  /** Something of the guide, or of other runs; the one that is shown stays. null when it could not be played. */
  readonly askGuide: <Q extends GuideQuestion>(question: Q) => Promise<GuideAnswer<Q> | null>
  /** Shows the run beside itself with one thing changed; which one, the reader can choose there. What was being told ends. */
  compare(change?: SettingChange): void
  /** Resolves when the first run is shown, or has failed to load. */
  loaded(): Promise<void>
  /** After the worker died: a new worker, the same recording. */
  restart(): Promise<void>
  /** A worker of the page's own build, for files that must not meet the simulation. The caller ends it. */
  spawnWorker(): Promise<Worker>

  /** `text` in the reader's language. */
  say(tone: 'refusal' | 'news', text: string): void
  refuse(refusal: Refusal): void
  dismissNotice(): void

  /** Address of this very moment, or of `at`, selection included. Throws while private files are open. */
  link(at?: Pos): string
  recording(): Recording
  traceHash(): string
  dispose(): void
}
