import { createActor } from 'xstate'

import { WorkerClient } from './run/worker-client.ts'
import type { WorkerConnection } from './run/worker-connection.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { UiViewState } from './store/app-state.ts'
import { createAppStore, type AppStore } from './store/app-store.ts'
import { repairView } from './store/repair-view.ts'
import { createInitialAppState } from './store/initial-state.ts'
import { FramePlayer, type FramePlayerDeps } from './run/frame-player.ts'
import { SideFramePlayer } from './run/side-frame-player.ts'
import { selectPlaybackMode, uiModesMachine } from './modes/modes.ts'
import { PlaybackControl } from './modes/playback-control.ts'
import { NoticePublisher } from './notice-publisher.ts'
import { createStepPlayer } from './steps/step-player.ts'
import { WorkerRunManager } from './run/run-manager.ts'
import { isStoryMoving, type StoryActor } from './story/story-state.ts'
import { formatSessionLink } from './url/session-link.ts'
import type { Session } from './session.ts'
import { createStoryActor } from './story/story-actor.ts'
import { createTourMethods, hasReachedTourStop, selectTourCues, type TourState } from './tour.ts'
import { createPlayheadMethods } from './methods/playhead-methods.ts'
import { createViewHandlers, createViewStateMethods } from './methods/view-methods.ts'
import { createPageNavigator } from './pages/navigation.ts'
import { syncOpenedMember } from './run/open-member.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import { createLiveRunControls } from './run/live-run.ts'
import { pauseAtRunEnd, startModes, syncFramesWithMode } from './modes/mode-effects.ts'
import { createWorkerMethods } from './methods/worker-methods.ts'
import { createEmbedPlayer } from './embed/embed-player.ts'
import { createCommandMethods } from './commands/command-methods.ts'
import { CommandQueue } from './commands/command-queue.ts'
import type { CommandHandlers } from './commands/command.ts'
import { handleCommand } from './commands/handle-command.ts'
import { createPlanHandlers } from './commands/plan-handlers.ts'
import { createPlayheadHandlers } from './commands/playhead-handlers.ts'
import { createRunHandlers } from './commands/run-handlers.ts'
import type { FirstRun, SessionParts } from './session-parts.ts'
import { replayRow } from './steps/replay.ts'
import { applyUrl } from './url/apply-url.ts'
import type { UrlDestination } from './url/url-destination.ts'
import { createKeptRun, identify } from './kept/kept-run.ts'
import { RunKeeper } from './kept/run-keeper.ts'
import { hasReachedClientsViolation } from './violation-view.ts'
import { readCapabilities } from './capabilities.ts'

export interface SessionOptions extends FirstRun {
  readonly spawn: () => Promise<WorkerConnection>
  readonly view: Partial<UiViewState>
  readonly tour?: Partial<TourState>
  /** If true, `recording` is not opened. A feature opens the run with `session.live`. */
  readonly isLive?: boolean
  readonly play: boolean
  /** The URL that `recording` comes from, and the run of its history entry. A kept run may then open in its place. */
  readonly openedUrl?: { readonly to: UrlDestination; readonly runId: string | null }
  /** Whether the reader's runs are kept in browser storage. */
  readonly isPersistent?: boolean
  readonly speed?: PlaybackSpeed
  /** Main session that this one runs side by side with. This one follows its playhead and shares its playback state. */
  readonly mainSession?: Session
  /** Page URL without the hash, used for links. Defaults to the document's URL. */
  readonly pageUrl?: string
  /** Goes back to the article whose link has opened the story. Returns false if none has. */
  readonly leaveApp?: () => boolean
}

/**
 * Creates a session and starts a worker with the recording. The session is usable at once; the store's `status` reports
 * when it is ready.
 */
export function createSession(options: SessionOptions): Session {
  const { mainSession, isLive = false } = options
  const store: AppStore = createAppStore(
    createInitialAppState(options.view, options.speed, isLive),
    (state) => notices.dropIfStale(repairView(state, isStoryMoving(story.getSnapshot()))),
  )
  const modes = mainSession?.modes ?? createActor(uiModesMachine)
  const playback = new PlaybackControl(modes, store)
  const client = new WorkerClient({
    onReset: (reset) => {
      const before = store.getState().run
      try {
        frames.receiveReset(reset)
      } finally {
        // If a subscriber throws, a loaded run must still not be saved over the reader's.
        if (store.getState().run.version !== before.version) keeper.recordChange(before, reset.reason)
      }
    },
    onFrames: (batch) => frames.receiveFrames(batch),
    onProgress: (progress) => store.setState({ progress }),
    onCrash: (crash) => {
      run.halt(crash, frames.micros())
      if (mainSession === undefined) modes.send({ type: 'HALT' })
    },
  })
  let isLoading = true
  const commands: CommandQueue = new CommandQueue({
    handle: (command, sender) => handleCommand(parts, tourMethods, handlers, command, sender),
    isLoading: () => isLoading,
    isNotifying: () => store.isNotifying(),
  })
  const playing: FramePlayerDeps = {
    ...{ store, modes, playback, client, commands },
    readPacing: () => readCapabilities(parts).pacing,
    readNarratedCues: () => selectTourCues(tourMethods.tour.getState()),
    onPlayed: (before, after) => {
      if (mainSession === undefined && hasReachedClientsViolation(before, after, readCapabilities(parts)))
        methods.switchView('clients')
      if (hasReachedTourStop(tourMethods.tour.getState(), before, after)) playback.pause()
    },
  }
  const frames: FramePlayer =
    mainSession === undefined
      ? new FramePlayer(playing, (why) => pauseAtRunEnd(parts, why))
      : new SideFramePlayer(playing, mainSession)
  const notices = new NoticePublisher(store, ({ moment }) => ({
    mode: selectPlaybackMode(modes.getSnapshot()),
    pos: frames.currentPos(moment),
  }))
  const run: WorkerRunManager = new WorkerRunManager(client, options.spawn, store, notices)
  const recording = (): Recording => store.getState().run.recording ?? first.value.recording
  const core = { store, modes, playback, commands, client, run, frames, notices }
  const player = createStepPlayer(core)
  const story: StoryActor = createStoryActor({ ...core, player })
  const parts: SessionParts = { ...core, player, story }
  const keeper = new RunKeeper(parts, options.isPersistent ?? false)
  const first =
    options.openedUrl === undefined
      ? identify(createKeptRun('new', options.recording, options.at, options.play))
      : keeper.findForUrl(options.openedUrl.to, options.openedUrl.runId)

  const stopFollowingModes = syncFramesWithMode(parts)
  const stopWatchingPresence = mainSession === undefined ? startModes(parts, options.play) : () => undefined
  const stopFollowingView = syncOpenedMember(parts)
  const methods = createCommandMethods(store, commands.dispatch)
  const tourMethods = createTourMethods(parts, isLive, () => methods.resetRun(), options.tour)
  const navigation = createPageNavigator(parts, keeper, () => tourMethods.endTour(), options.leaveApp)
  const { embed, handlers: embedHandlers, stop: stopEmbedPlayer } = createEmbedPlayer(parts, options)
  const handlers: CommandHandlers = {
    ...createRunHandlers(parts, first.value, tourMethods.tour),
    ...createPlanHandlers(parts),
    ...createPlayheadHandlers(parts),
    ...createViewHandlers(store),
    ...navigation.handlers,
    ...embedHandlers,
    sendToStory: ({ event }) => story.send(event),
    sendToPlayer: ({ event }) => player.send(event),
    replay: ({ row }) => replayRow(parts, row),
    openUrl: (fields) =>
      applyUrl(
        {
          ...parts,
          tour: tourMethods.tour,
          navigate: navigation.navigateToUrl,
          keeper,
        },
        fields,
      ),
  }
  const updateLoading = (): void => {
    const wasLoading = isLoading
    isLoading = store.getState().status.kind === 'loading' || story.getSnapshot().phase === 'loading'
    if (isLoading !== wasLoading) commands.wake()
  }
  store.subscribe(updateLoading)
  story.subscribe(updateLoading)
  commands.actor.start()
  player.start()
  story.start()
  if (!isLive) void keeper.start(first)

  const session: Session = {
    store,
    commands: commands.actor,
    modes,
    story,
    player,
    live: createLiveRunControls(parts),
    embed,
    runs: keeper,
    ...methods,
    ...tourMethods,
    ...createPlayheadMethods(parts),
    ...createViewStateMethods(parts),
    ...createWorkerMethods(parts),
    settled: () => commands.whenIdle(),
    storyParent: navigation.storyParent,
    frame: (nowMs) => frames.frame(nowMs),
    spawnWorker: () => options.spawn(),
    showNotice: (tone, text, more) => notices.show(tone, text, more),
    showError: (error) => notices.showError(error),
    cancelRequest: () => client.cancel(),
    dismissNotice: () => notices.dismiss(),
    link: (at) => formatSessionLink(session, options.pageUrl, frames.currentPos(), at),
    recording,
    traceHash: () => store.getState().moment?.hash ?? '',
    dispose: () => {
      commands.stop()
      keeper.stop()
      stopWatchingPresence()
      stopFollowingView()
      stopEmbedPlayer()
      stopFollowingModes()
      story.stop()
      player.stop()
      if (mainSession === undefined) modes.stop()
      client.disconnect()
    },
  }
  return session
}
