import { createActor } from 'xstate'
import { createStore } from 'zustand/vanilla'

import { assert } from '../../base/assert.ts'
import { ok } from '../../base/result.ts'
import { EngineClient, type EngineCrash } from './engine-client.ts'
import type { GuideAnswer, GuideQuestion } from '../../model/protocol/view/guide.ts'
import type { LensQuestion, AnswerOf } from '../../model/protocol/view/lens.ts'
import { expectedOf } from '../../model/recording/expected.ts'
import { endOf, type Pos, type SimMicros } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { AppState } from './store/app-state.ts'
import { initialState } from './store/initial-state.ts'
import { hashOf, storyHash } from './store/share-state.ts'
import { FramePlayer, type Leading } from './playback/frame-player.ts'
import { modesMachine, playbackOf } from './machines/modes.ts'
import { NoticeBoard } from './notice-board.ts'
import { watchPresence } from './presence.ts'
import { runControls } from './run-controls.ts'
import { RunLink } from './run-link.ts'
import type { SessionOptions } from './session-options.ts'
import { PRIVATE_OPEN, type Session } from './session.ts'
import { createStoryPlayer } from './story-player.ts'
import { timeControls } from './time-controls.ts'
import { viewControls } from './view-controls.ts'
import { createNavigation } from './navigation.ts'

/** Starts a worker with the recording. The answer is usable at once; `store.status` tells when it is ready. */
export function createSession(options: SessionOptions): Session {
  const store = createStore<AppState>(() => initialState(options.view, options.speed))
  const { beside } = options
  const modes = beside?.modes ?? createActor(modesMachine)
  const client = new EngineClient(options.spawn, {
    report: (report) => (report.kind === 'window' ? frames.takeWindow(report) : frames.takeFrames(report)),
    died: halt,
  })
  const frames = new FramePlayer(
    store,
    modes,
    client,
    () => {
      modes.send({ type: 'PAUSE' })
      notices.refuse({ why: 'run-ends' })
    },
    beside === undefined ? null : leadingOf(beside),
    catchUp,
  )
  const notices = new NoticeBoard(store)
  const run = new RunLink(client, store, modes, notices)
  const recording = (): Recording => store.getState().run.recording ?? options.recording

  let seeks = false
  let mode = playbackOf(modes.getSnapshot())
  const leaveModes = modes.subscribe((now) => {
    const before = mode
    mode = playbackOf(now)
    frames.changeMode()
    // Fast play folds steps; whoever stops to look gets every one again.
    if (mode === 'paused' && before === 'playing' && frames.isCoarse())
      void run.seek({ kind: 'pos', pos: frames.here() })
  })
  const leavePresence = beside === undefined ? begin() : () => undefined
  const controls = runControls(store, frames, run, modes, notices, recording)
  const story = createStoryPlayer(store, frames, run, modes, client)
  const navigation = createNavigation(store, story, (next) => {
    const loaded = run.load(next, null)
    modes.send({ type: 'PLAY' })
    return loaded
  })
  story.start()
  void run.open(options.recording, options.at, options.undo)

  return {
    store,
    modes,
    story,
    ...timeControls(frames, run, modes),
    ...controls,
    ...navigation,
    ...viewControls(store, modes),
    askLens: async <Q extends LensQuestion>(question: Q, moment?: Pos) => {
      await run.opened()
      const at = moment ?? frames.here()
      const answer = await client.ask({ kind: 'lens', at, question })
      if (!answer.ok) return answer
      assert(answer.value.kind === 'lens' && answer.value.view.about === question.about, 'a look is answered')
      return ok({ at, view: answer.value.view as AnswerOf<Q> })
    },
    askGuide: async <Q extends GuideQuestion>(question: Q) => {
      await run.opened()
      const answer = await client.ask({ kind: 'guide', question })
      return answer.ok && answer.value.kind === 'guide' ? (answer.value.view as GuideAnswer<Q>) : null
    },
    compare: (change) => {
      const other = String(!recording().config.preVote)
      navigation.navigate({ page: 'compare', change: change ?? { key: 'preVote', value: other } })
    },
    loaded: () => run.opened(),
    restart: async () => {
      const { status, run: shown } = store.getState()
      const died = status.kind === 'halted' ? status.recording : null
      await run.open(died ?? recording(), shown.recording === null ? options.at : frames.here(), shown.acts)
      if (store.getState().status.kind === 'ready') modes.send({ type: 'REVIVE' })
    },
    spawnWorker: () => options.spawn(),
    say: (tone, text) => notices.say(tone, text),
    refuse: (refusal) => notices.refuse(refusal),
    dismissNotice: () => notices.dismiss(),
    link: (at) => {
      const { route, view, moment } = store.getState()
      if (view.privateOpen) throw new Error(PRIVATE_OPEN)
      const page = options.page ?? (typeof location === 'undefined' ? '' : location.href.split('#', 1)[0])
      const told = story.getSnapshot()
      const { source, behind } = told.context
      const { step } = behind ?? told.context
      const hash =
        source !== null && told.hasTag('told')
          ? storyHash(source, step)
          : hashOf(
              { view, route },
              recording(),
              at ?? frames.here(),
              told.hasTag('tried') ? source : null,
              at === undefined && moment !== null ? expectedOf(moment.world) : null,
            )
      return `${page}#${hash}`
    },
    recording,
    traceHash: () => store.getState().moment?.hash ?? '',
    dispose: () => {
      leavePresence()
      leaveModes.unsubscribe()
      story.stop()
      if (beside === undefined) modes.stop()
      client.stop({ why: 'no-worker' })
    },
  }

  /** Starts what the reader's hand moves. Of two runs only the first has a hand. */
  function begin(): () => void {
    modes.start()
    if (options.play) modes.send({ type: 'PLAY' })
    return watchPresence({
      sign: () => modes.send({ type: 'SIGN' }),
      hidden: () => modes.send({ type: 'HIDE' }),
      shown: () => modes.send({ type: 'SHOW' }),
    })
  }

  /** The other run was moved to where nothing is known of this one. */
  function catchUp(at: SimMicros): void {
    if (seeks || store.getState().status.kind !== 'ready') return
    seeks = true
    void run.seek({ kind: 'pos', pos: endOf(at) }).finally(() => (seeks = false))
  }

  function halt(death: EngineCrash): void {
    const at = death.recording === null ? frames.micros() : death.at
    const last = death.recording ?? store.getState().run.recording
    store.setState({ status: { kind: 'halted', claim: death.claim, at, recording: last } })
    if (beside === undefined) modes.send({ type: 'HALT' })
  }
}

function leadingOf(beside: Session): Leading {
  return {
    playhead: () => beside.playhead(),
    clock: () => beside.clock(),
    viewMs: (at) => beside.viewMs(at),
    atViewMs: (ms) => beside.atViewMs(ms),
    // While it stands, as fast as it calmly would.
    speed: () => beside.store.getState().playback.pace.speed || CALM,
  }
}

const CALM = 0.1
