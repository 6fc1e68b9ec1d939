import type { StoreApi } from 'zustand/vanilla'

import type { Pos } from '../../model/position.ts'
import type { WorkerConnection } from './run/worker-connection.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { UserError } from '../../model/errors/user-error.ts'
import type { StepPlayer } from './steps/step-machine.ts'
import type { AppState, Notice } from './store/app-state.ts'
import type { UiModesActor } from './modes/modes.ts'
import type { PlayheadMethods } from './methods/playhead-methods.ts'
import type { StoryActor } from './story/story-state.ts'
import type { TourMethods } from './tour.ts'
import type { ViewStateMethods } from './methods/view-methods.ts'
import type { LiveRunControls } from './run/live-run.ts'
import type { WorkerMethods } from './methods/worker-methods.ts'
import type { EmbedPlayer } from './embed/embed-player.ts'
import type { CommandActor } from './commands/command-machine.ts'
import type { CommandMethods } from './commands/command-methods.ts'
import type { RunKeeper } from './kept/run-keeper.ts'
import type { PageSpec } from './pages/pages.ts'

/**
 * The single interface through which pointer, keyboard, URL and scripts control playback and the worker. Components
 * call its methods and read its store and its machines, but never write to them directly.
 */
export interface Session
  extends CommandMethods, PlayheadMethods, TourMethods, ViewStateMethods, WorkerMethods {
  readonly store: StoreApi<AppState>
  /** The state machine that orders the commands. Components read it with `usePendingCommands`. */
  readonly commands: CommandActor
  /** The modes state machine. Components read it with `useUiModeSelector`. */
  readonly modes: UiModesActor
  /**
   * The open scene, lesson, demo or exercise and the user's position in it. Components read it with
   * `useStorySelector`.
   */
  readonly story: StoryActor
  /** The state machine that plays steps. Components read it with `useStepSelector`. */
  readonly player: StepPlayer
  /** The player behind an embed's control bar. For use only with the capability `hasControlBar`. */
  readonly embed: EmbedPlayer
  /** The reader's runs. `returnToRun` opens one. */
  readonly runs: Pick<RunKeeper, 'listRecent' | 'hasPrivateRun' | 'save'>
  /** For use only if `run.isLive`. */
  readonly live: LiveRunControls

  /** Resolves once no command is queued or in flight, and the page has loaded or has failed to. */
  settled(): Promise<void>
  /** Returns the labels of the page that generated the open story, which `closeStory` returns to, if one did. */
  storyParent(): PageSpec['storyParent']

  /** Advances playback. Called once per animation frame with a monotonic time in milliseconds. */
  frame(nowMs: number): void
  /** Starts a separate worker, to keep the user's files apart from the simulation. Pass it to a `WorkerClient`, and disconnect that when done. */
  spawnWorker(): Promise<WorkerConnection>

  /** Shows a notice. `text` must already be in the user's language. */
  showNotice(
    tone: 'error' | 'info',
    text: string,
    more?: Pick<Notice, 'continues' | 'explanation' | 'lacks' | 'staysUntilAction'>,
  ): void
  showError(error: UserError): void
  dismissNotice(): void
  /** Cancels the request that `AppState.progress` describes. The run on screen stays as it is. */
  cancelRequest(): void

  /**
   * Returns a URL for the current moment, or for `at`, including the selection. Throws if the run is private.
   */
  link(at?: Pos): string
  recording(): Recording
  traceHash(): string
  dispose(): void
}
