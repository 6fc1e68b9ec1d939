import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { CommandQueue } from './commands/command-queue.ts'
import type { UiModesActor } from './modes/modes.ts'
import type { PlaybackControl } from './modes/playback-control.ts'
import type { NoticePublisher } from './notice-publisher.ts'
import type { FramePlayer } from './run/frame-player.ts'
import type { WorkerRunManager } from './run/run-manager.ts'
import type { WorkerClient } from './run/worker-client.ts'
import type { StepPlayer } from './steps/step-machine.ts'
import type { AppStore } from './store/app-store.ts'
import type { StoryActor } from './story/story-state.ts'

/** The internals of a session. Only command handlers and follow-ups may use them to move the playhead or change the run. */
export interface SessionParts {
  readonly store: AppStore
  readonly modes: UiModesActor
  readonly playback: PlaybackControl
  readonly commands: CommandQueue
  readonly client: WorkerClient
  readonly run: WorkerRunManager
  readonly frames: FramePlayer
  readonly notices: NoticePublisher
  readonly player: StepPlayer
  readonly story: StoryActor
}

/** The run that a session starts with. It stands in for the displayed run until the worker has loaded one. */
export interface FirstRun {
  readonly recording: Recording
  readonly at: Pos | null
}
