import { createActor } from 'xstate'
import { createStore } from 'zustand/vanilla'

import { ok } from '../../base/result.ts'
import { WorkerClient } from './run/worker-client.ts'
import type { PanelQuery, PanelResponseOf } from '../../model/panels/panel.ts'
import { computeLinkFingerprint } from '../../model/recording/link-fingerprint.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { AppState, UiViewState } from './store/app-state.ts'
import { createInitialAppState } from './store/initial-state.ts'
import { formatMomentUrlHash, formatStoryUrlHash } from './url/format-url.ts'
import { FramePlayer } from './run/frame-player.ts'
import { SideFramePlayer } from './run/side-frame-player.ts'
import { uiModesMachine, selectPlaybackMode } from './modes/modes.ts'
import { NoticePublisher } from './notice-publisher.ts'
import { createPlannedActionMethods, createPlanRequester } from './methods/planned-action-methods.ts'
import { createStepPlayer } from './steps/step-player.ts'
import { createRunMutationMethods } from './methods/run-methods.ts'
import { WorkerRunManager } from './run/run-manager.ts'
import { findLinkObstacle } from './url/session-link.ts'
import type { Session } from './session.ts'
import { createStoryActor } from './story/story-actor.ts'
import { createTourMethods, type TourState } from './tour.ts'
import { createPlayheadMethods } from './methods/playhead-methods.ts'
import { createViewStateMethods } from './methods/view-methods.ts'
import { createPageNavigator } from './pages/navigation.ts'
import { isStoryMoving, isStoryNarrating, isStoryRecorded } from './story/story-machine.ts'
import { followInsideMember } from './run/open-member.ts'
import { getOpenedMember } from './inside-member.ts'
import type { WorkerCrash, UndoPoint } from '../../model/protocol/messages.ts'
import type { PlaybackSpeed } from '../../playback/playhead.ts'
import { watchUserActivity } from './activity.ts'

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
    onCrash: halt,
  })
  const framePlayer: FramePlayer =
    mainSession === undefined
      ? new FramePlayer(store, modes, client, stopAtRunEnd)
      : new SideFramePlayer(store, client, mainSession, (pos) => run.seek({ kind: 'pos', pos }))
  const notices = new NoticePublisher(store)
  const run = new WorkerRunManager(client, options.spawn, store, modes, notices, isLive)
  const recording = (): Recording => store.getState().run.recording ?? options.recording

  let mode = selectPlaybackMode(modes.getSnapshot())
  const modesSubscription = modes.subscribe((now) => {
    const before = mode
    mode = selectPlaybackMode(now)
    framePlayer.handleModeChange()
    // Fast playback batches steps, so reload them at full resolution on pause.
    if (mode === 'paused' && before === 'playing' && framePlayer.isCoarse())
      void run.seek({ kind: 'pos', pos: framePlayer.currentPos() })
  })
  const stopActivityTracking = mainSession === undefined ? startModes() : () => undefined
  const isMomentPending = (): boolean => isStoryMoving(story.getSnapshot())
  let isOpeningQueued = false
  const stopFollowingView = followInsideMember(store, isMomentPending, () => {
    // A queued request reads the view when its turn comes, so it covers this change too.
    if (isOpeningQueued) return
    isOpeningQueued = true
    const opening = run.change(() => {
      isOpeningQueued = false
      const state = store.getState()
      // A story's step may rest just before an input of the same instant, which must not happen yet.
      const at = isStoryNarrating(story.getSnapshot()) ? framePlayer.pos() : framePlayer.currentPos()
      return { kind: 'open-member', epoch: state.run.epoch, at, opened: getOpenedMember(state) }
    })
    void opening.then((response) => {
      if (response.ok || response.error.why !== 'not-loaded') return
      viewMethods.lookInside(null)
      run.reportIfError(response)
    })
  })
  const controls = createRunMutationMethods(store, framePlayer, run, modes, notices)
  const viewMethods = createViewStateMethods(store, modes)
  const player = createStepPlayer(store, framePlayer, run, modes, notices)
  const story = createStoryActor(store, framePlayer, run, modes, client, player)
  const navigation = createPageNavigator(store, story, player, saveRun, (next, at) => {
    const loaded = run.load(next, at ?? null)
    if (store.getState().view.motion === 'full') modes.send({ type: 'PLAY' })
    return loaded
  })
  const requestPlan = createPlanRequester(store, framePlayer, run, notices, player)
  player.start()
  story.start()
  if (!isLive) void run.open(options.recording, options.at, options.undo)

  return {
    store,
    modes,
    story,
    player,
    isLive,
    live: {
      open: (start, source) => {
        run.source = source
        return run.open(start, null)
      },
      fail: (text) => run.fail({ why: 'message', text }),
      extend: (extension) => client.extend(extension),
      catchUp: (to) => client.request({ kind: 'catch-up', to }),
      reset: (pos) => run.seek({ kind: 'pos', pos }),
      stopAt: (until) => framePlayer.direct(until === null ? null : { until, holds: 'motion' }),
      setMinGrain: (grain) => framePlayer.setMinGrain(grain),
      isCoarse: () => framePlayer.isCoarse(),
    },
    ...createPlayheadMethods(framePlayer, run, modes, player),
    frame: (nowMs) => framePlayer.frame(nowMs),
    ...controls,
    ...createPlannedActionMethods(store, modes, notices, player, requestPlan),
    ...createTourMethods(store, run, modes, player, requestPlan, () => navigation.resetRun(), options.tour),
    ...navigation,
    ...viewMethods,
    queryPanel: async <Q extends PanelQuery>(query: Q, moment?: Pos) => {
      await run.opened()
      const at = moment ?? framePlayer.currentPos()
      const response = await client.request({ kind: 'panel', at, query })
      if (!response.ok) return response
      const { value } = response
      const view =
        'console' in value ? { ...value, console: { ...value.console, ...run.source?.readConsole() } } : value
      return ok({ at, view: view as PanelResponseOf<Q> })
    },
    query: async (query) => {
      await run.opened()
      return client.request(query)
    },
    loaded: () => run.opened(),
    restart: async () => {
      const { status, run: shown } = store.getState()
      const died = status.kind === 'halted' ? status.recording : null
      await run.open(
        died ?? recording(),
        shown.recording === null ? options.at : framePlayer.currentPos(),
        shown.userActions,
      )
      if (store.getState().status.kind === 'ready') modes.send({ type: 'RESTART' })
    },
    spawnWorker: () => options.spawn(),
    showNotice: (tone, text, offer) => notices.show(tone, text, offer),
    showError: (error) => notices.showError(error),
    dismissNotice: () => notices.dismiss(),
    link: (at) => {
      const { route, view, moment } = store.getState()
      const obstacle = findLinkObstacle({ store, isLive })
      if (obstacle !== null) throw new Error(obstacle)
      const page = options.pageUrl ?? (typeof location === 'undefined' ? '' : location.href.split('#', 1)[0])
      const storyState = story.getSnapshot()
      const { source, step } = storyState.context
      const hash =
        source !== null && (storyState.hasTag('narrating') || isStoryRecorded(storyState))
          ? formatStoryUrlHash(source, step)
          : formatMomentUrlHash(
              { view, route },
              recording(),
              at ?? framePlayer.currentPos(),
              storyState.hasTag('attempting') ? source : null,
              at === undefined && moment !== null ? computeLinkFingerprint(moment.world) : null,
            )
      return `${page}#${hash}`
    },
    recording,
    traceHash: () => store.getState().moment?.hash ?? '',
    dispose: () => {
      stopActivityTracking()
      stopFollowingView()
      modesSubscription.unsubscribe()
      story.stop()
      player.stop()
      if (mainSession === undefined) modes.stop()
      client.disconnect()
    },
  }

  /** Returns a function that restores the current run, with its playhead, undo stack and playback mode. */
  function saveRun(): () => Promise<void> {
    const { run: saved } = store.getState()
    const at = framePlayer.currentPos()
    const wasPlaying = mode === 'playing'
    return async () => {
      if (saved.recording === null) return
      modes.send({ type: wasPlaying ? 'PLAY' : 'PAUSE' })
      await run.load(saved.recording, at, { undo: saved.userActions })
    }
  }

  /** Starts the modes machine and activity tracking. Of two side-by-side sessions, only the main one does this. */
  function startModes(): () => void {
    modes.start()
    if (options.play) modes.send({ type: 'PLAY' })
    return watchUserActivity({
      onActivity: () => modes.send({ type: 'ACTIVITY' }),
      onHidden: () => modes.send({ type: 'HIDE' }),
      onVisible: () => modes.send({ type: 'SHOW' }),
    })
  }

  function stopAtRunEnd(why: 'run-ends' | 'memory-full'): void {
    // The end of a recorded session needs no explanation.
    const isExpected = why === 'run-ends' && isStoryRecorded(story.getSnapshot())
    // A story's last step may be there, and the step player stops by itself.
    if (isExpected && isStoryNarrating(story.getSnapshot())) return
    modes.send({ type: 'PAUSE' })
    if (!isExpected) notices.showError({ why })
  }

  function halt(crash: WorkerCrash): void {
    const at = crash.recording === null ? framePlayer.micros() : crash.at
    const last = crash.recording ?? store.getState().run.recording
    store.setState({ status: { kind: 'halted', message: crash.message, at, recording: last } })
    if (mainSession === undefined) modes.send({ type: 'HALT' })
  }
}
