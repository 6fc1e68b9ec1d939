import { createActor } from 'xstate'
import { createStore } from 'zustand/vanilla'

import { WorkerClient } from './run/worker-client.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { AppState, UiViewState } from './store/app-state.ts'
import { createInitialAppState } from './store/initial-state.ts'
import { FramePlayer } from './run/frame-player.ts'
import { SideFramePlayer } from './run/side-frame-player.ts'
import { uiModesMachine } from './modes/modes.ts'
import { NoticePublisher } from './notice-publisher.ts'
import { createPlannedActionMethods, createPlanRequester } from './methods/planned-action-methods.ts'
import { createStepPlayer } from './steps/step-player.ts'
import { createRunMutationMethods } from './methods/run-methods.ts'
import { WorkerRunManager } from './run/run-manager.ts'
import { formatSessionLink } from './url/session-link.ts'
import type { Session } from './session.ts'
import { createStoryActor } from './story/story-actor.ts'
import { createTourMethods, type TourState } from './tour.ts'
import { createPlayheadMethods } from './methods/playhead-methods.ts'
import { createViewStateMethods } from './methods/view-methods.ts'
import { createPageNavigator } from './pages/navigation.ts'
import type { StoryActor } from './story/story-machine.ts'
import { syncOpenedMember } from './run/open-member.ts'
import type { UndoPoint } from '../../model/protocol/messages.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import { createLiveRunControls } from './run/live-run.ts'
import { pauseAtRunEnd, startModes, syncFramesWithMode } from './modes/mode-effects.ts'
import { createWorkerMethods } from './methods/worker-methods.ts'
import { createEmbedPlayer } from './embed/embed-player.ts'

export interface SessionOptions {
  readonly spawn: () => Promise<Worker>
  readonly recording: Recording
  readonly at: Pos | null
  /** The user actions in `recording` that can be undone. */
  readonly undo?: readonly UndoPoint[]
  readonly view: Partial<UiViewState>
  readonly tour?: Partial<TourState>
  /** If true, `recording` is not opened. A feature opens the run with `session.live`. */
  readonly isLive?: boolean
  readonly play: boolean
  readonly speed?: PlaybackSpeed
  /** Main session that this one runs side by side with. This one follows its playhead and shares its playback state. */
  readonly mainSession?: Session
  /** Page URL without the hash, used for links. Defaults to the document's URL. */
  readonly pageUrl?: string
}

/**
 * Creates a session and starts a worker with the recording. The session is usable at once; the store's `status` reports
 * when it is ready.
 */
export function createSession(options: SessionOptions): Session {
  const store = createStore<AppState>(() => createInitialAppState(options.view, options.speed))
  const { mainSession, isLive = false } = options
  const modes = mainSession?.modes ?? createActor(uiModesMachine)
  const client = new WorkerClient({
    onReset: (reset) => framePlayer.receiveReset(reset),
    onFrames: (batch) => framePlayer.receiveFrames(batch),
    onCrash: (crash) => {
      run.halt(crash, framePlayer.micros())
      if (mainSession === undefined) modes.send({ type: 'HALT' })
    },
  })
  const framePlayer: FramePlayer =
    mainSession === undefined
      ? new FramePlayer(store, modes, client, (why) => pauseAtRunEnd(modes, story, notices, why))
      : new SideFramePlayer(store, client, mainSession, (pos) => run.seek({ kind: 'pos', pos }))
  const notices = new NoticePublisher(store)
  const run: WorkerRunManager = new WorkerRunManager(client, options.spawn, store, modes, notices, isLive)
  const recording = (): Recording => store.getState().run.recording ?? options.recording

  const stopFollowingModes = syncFramesWithMode(framePlayer, run, modes)
  const stopActivityTracking = mainSession === undefined ? startModes(modes, options.play) : () => undefined
  const viewMethods = createViewStateMethods(store, modes)
  const player = createStepPlayer(store, framePlayer, run, modes, notices)
  const story: StoryActor = createStoryActor(store, framePlayer, run, modes, client, player)
  const stopFollowingView = syncOpenedMember(store, framePlayer, run, story, () =>
    viewMethods.lookInside(null),
  )
  const navigation = createPageNavigator(store, framePlayer, run, modes, story, player)
  const requestPlan = createPlanRequester(store, framePlayer, run, notices, player)
  const methods = {
    ...createPlayheadMethods(framePlayer, run, modes, player),
    ...createPlannedActionMethods(store, modes, notices, player, requestPlan),
    ...navigation,
  }
  const embed = createEmbedPlayer({ store, modes, run, frames: framePlayer, player, story, methods }, options)
  player.start()
  story.start()
  if (!isLive) void run.open(options.recording, options.at, options.undo)

  const session: Session = {
    store,
    modes,
    story,
    player,
    isLive,
    live: createLiveRunControls(framePlayer, run, client),
    embed,
    ...methods,
    frame: (nowMs) => {
      framePlayer.frame(nowMs)
      if (store.getState().view.embed !== null && mainSession === undefined) embed.frame(nowMs)
    },
    ...createRunMutationMethods(store, framePlayer, run, modes, notices),
    ...createTourMethods(store, isLive, () => navigation.resetRun(), options.tour),
    ...viewMethods,
    ...createWorkerMethods(store, framePlayer, run, modes, client, options),
    spawnWorker: () => options.spawn(),
    showNotice: (tone, text, more) => notices.show(tone, text, more),
    showError: (error) => notices.showError(error),
    dismissNotice: () => notices.dismiss(),
    link: (at) => formatSessionLink(session, options.pageUrl, framePlayer.currentPos(), at),
    recording,
    traceHash: () => store.getState().moment?.hash ?? '',
    dispose: () => {
      stopActivityTracking()
      stopFollowingView()
      stopFollowingModes()
      story.stop()
      player.stop()
      if (mainSession === undefined) modes.stop()
      client.disconnect()
    },
  }
  return session
}
