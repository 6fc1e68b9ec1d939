import { createActor } from 'xstate'
import { createStore } from 'zustand/vanilla'

import type { Recording } from '../../model/recording/recording.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import { readCapabilities } from './capabilities.ts'
import type { CommandQueue } from './commands/command-queue.ts'
import type { CommandHandlers } from './commands/command.ts'
import { createPlanHandlers } from './commands/plan-handlers.ts'
import { createPlayheadHandlers } from './commands/playhead-handlers.ts'
import { createRunHandlers } from './commands/run-handlers.ts'
import { createEmbedPlayer } from './embed/embed-player.ts'
import { createPlayheadMethods } from './methods/playhead-methods.ts'
import { createViewHandlers, createViewStateMethods } from './methods/view-methods.ts'
import { createWorkerMethods } from './methods/worker-methods.ts'
import { pauseAtRunEnd, startModes, syncFramesWithMode } from './modes/mode-effects.ts'
import { isPlayingOrHidden, uiModesMachine } from './modes/modes.ts'
import { NoticePublisher } from './notice-publisher.ts'
import type { Route } from './pages/route.ts'
import { showPage, type StoryEntry } from './pages/show-page.ts'
import { FramePlayer } from './run/frame-player.ts'
import { createLiveRunControls } from './run/live-run.ts'
import { syncOpenedMember } from './run/open-member.ts'
import { type LoadRecordingOptions, WorkerRunManager } from './run/run-manager.ts'
import { type MainRun, SideFramePlayer } from './run/side-frame-player.ts'
import { WorkerClient } from './run/worker-client.ts'
import type { WorkerConnection } from './run/worker-connection.ts'
import type { SessionParts } from './session-parts.ts'
import { replayRow } from './steps/replay.ts'
import { createStepPlayer } from './steps/step-player.ts'
import type { AppState, IdentifiedRun, UiViewState } from './store/app-state.ts'
import { createInitialAppState } from './store/initial-state.ts'
import { createStoryActor } from './story/story-actor.ts'
import { takeOverStory } from './story/take-over.ts'
import type { UrlDestination } from './url/url-destination.ts'
import { isKeptRunPrivate } from './work/kept-run.ts'
import type { KeptRuns } from './work/kept-runs.ts'
import { RunKeeper } from './work/run-keeper.ts'

/** Everything that a session starts with. A story or an editor then replaces the run with its own. */
export interface Opening {
  readonly route: Route
  readonly run: IdentifiedRun
  readonly view?: Partial<UiViewState>
  readonly speed?: PlaybackSpeed | undefined
  readonly options?: LoadRecordingOptions | undefined
  readonly entry?: StoryEntry
  /** The URL that all this comes from, which may also name a moment. */
  readonly url?: UrlDestination
}

/** The things that all sessions of a page share. */
export interface SharedParts {
  readonly commands: CommandQueue
  readonly runs: KeptRuns
  /** Connects to a worker host of the session's own. */
  readonly connect: () => Promise<WorkerConnection>
  /** If true, the run is not opened. A feature opens it with `live`. */
  readonly isLive: boolean
  /** The run that this one plays side by side with. */
  readonly main: MainRun | undefined
}

/** The store, the machines and the worker host of one run. It never switches to another run of the reader's. */
export type RunSession = ReturnType<typeof createRunSession>

/** Creates the session of a run, and starts to load it. The store's `status` reports when it is ready. */
export function createRunSession({ commands, runs, connect, isLive, main }: SharedParts, opening: Opening) {
  const { id, value: first } = opening.run
  const store = createStore<AppState>(() => ({
    ...createInitialAppState(opening.view, opening.speed, { isLive, startsPrivate: isKeptRunPrivate(first) }),
    kept: { id, owner: first.owner, hasOwnRun: false, whatIf: first.whatIf },
  }))
  const ownModes = createActor(uiModesMachine)
  const modes = main?.modes ?? ownModes
  const client = new WorkerClient({
    onReset: (reset) => frames.receiveReset(reset),
    onFrames: (batch) => frames.receiveFrames(batch),
    onCrash: (crash) => {
      run.halt(crash, frames.micros())
      ownModes.send({ type: 'HALT' })
    },
  })
  const frames: FramePlayer =
    main === undefined
      ? new FramePlayer(store, modes, client, commands, (why) => pauseAtRunEnd(modes, story, notices, why))
      : new SideFramePlayer(store, client, commands, main)
  const notices = new NoticePublisher(store)
  const run: WorkerRunManager = new WorkerRunManager(client, connect, store, notices)
  const core = { store, modes, commands, client, run, frames, notices }
  const player = createStepPlayer(core)
  const story = createStoryActor({ ...core, player })
  const parts: SessionParts = { ...core, player, story }
  const keeper = new RunKeeper(parts, runs, opening.run)
  const embedPlayer = createEmbedPlayer(parts, first)
  const { stopWatching, ...runHandlers } = createRunHandlers(parts, first)
  const stops = [
    syncFramesWithMode(parts),
    syncOpenedMember(parts),
    embedPlayer.stop,
    ...(main === undefined ? [startModes(ownModes, first.isPlaying)] : []),
  ]
  const syncPace = (): void => frames.setPace(readCapabilities(parts).pace)
  syncPace()
  store.subscribe(syncPace)
  story.subscribe(syncPace)
  // The player moves between steps, and the story machine resolves a playlist to its first story.
  story.subscribe(({ context: { source, step } }) => {
    const { route } = store.getState()
    if (route.page === 'story' && source !== null && (source !== route.source || step !== route.step))
      store.setState({ route: { ...route, source, step } })
  })
  player.start()
  story.start()
  if (!isLive) void keeper.start(opening.options)
  showPage(parts, opening.route, opening.entry)

  let isDisposed = false
  let wasLeftPlaying = false
  let opened = Promise.resolve()
  return {
    ...parts,
    keeper,
    embed: embedPlayer.embed,
    live: createLiveRunControls(parts),
    handlers: {
      ...runHandlers,
      ...createPlanHandlers(parts),
      ...createPlayheadHandlers(parts),
      ...createViewHandlers(store),
      ...embedPlayer.handlers,
      sendToStory: ({ event }) => story.send(event),
      sendToPlayer: ({ event }) => player.send(event),
      replay: ({ row }) => replayRow(parts, row),
      takeOverStory: () =>
        takeOverStory(parts, () => story.send({ type: 'TAKE_OVER', at: frames.clock().at })),
    } satisfies Partial<CommandHandlers>,
    methods: {
      ...createPlayheadMethods(parts),
      ...createViewStateMethods(parts),
      ...createWorkerMethods(parts),
      opened: () => opened,
      frame: (nowMs: number) => frames.frame(nowMs),
      showNotice: notices.show.bind(notices),
      showError: notices.showError.bind(notices),
      dismissNotice: () => notices.dismiss(),
      recording: (): Recording => store.getState().run.recording ?? first.recording,
      traceHash: () => store.getState().moment?.hash ?? '',
    },
    /** Does something once the page has loaded, ahead of the waiting commands. It is dropped if the reader leaves before that. */
    afterLoading(work: () => Promise<void>): void {
      opened = new Promise((resolve) => {
        commands.followUp(async () => {
          const isLoaded =
            !isDisposed && (await commands.settle()) && store.getState().status.kind === 'ready'
          await (isLoaded ? work() : Promise.resolve()).finally(resolve)
        })
        stops.push(resolve)
      })
    },
    /** Called before the session comes on screen. */
    enter(): void {
      const { kept } = store.getState()
      store.setState({ kept: { ...kept, hasOwnRun: kept.owner === null && runs.findOwn() !== undefined } })
      // It may have gone idle while it was waiting.
      if (wasLeftPlaying && !isPlayingOrHidden(modes.getSnapshot())) modes.send({ type: 'PLAY' })
      keeper.setShown(true)
    },
    /** Called before it leaves the screen, where its playback then stands still. */
    leave(): void {
      stopWatching()
      if (story.getSnapshot().phase === 'closed') player.send({ type: 'CLOSE' })
      notices.dismiss()
      wasLeftPlaying = isPlayingOrHidden(modes.getSnapshot())
      keeper.setShown(false)
    },
    dispose(): void {
      isDisposed = true
      keeper.stop()
      for (const stop of stops) stop()
      story.stop()
      player.stop()
      // This ends its idle timer. Components may still release their holds.
      ownModes.send({ type: 'PAUSE' })
      run.close()
    },
  }
}
