import { createStore, type StoreApi } from 'zustand/vanilla'

import { posAtEndOfInstant, type Pos, type SimMicros } from '../../model/position.ts'
import { FULL_DETAIL_LEVEL, TOUR_DETAIL_LEVEL } from '../../model/frames/layers.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  TOUR_RECORDING,
  TOUR_START_POS,
} from '../../model/recording/default-recordings.ts'
import type { Step } from '../../model/steps/step.ts'
import { TOUR_STEP_COUNT, type TourPart } from '../../model/steps/tour.ts'
import { setTourCompleted } from './preferences.ts'
import type { UiModesActor } from './modes/modes.ts'
import type { RequestPlan } from './methods/planned-action-methods.ts'
import type { StepActor } from './steps/step-machine.ts'
import { stepViewToViewState } from './steps/step-view.ts'
import type { WorkerRunManager } from './run/run-manager.ts'
import type { AppState } from './store/app-state.ts'
import type { TermAndIndex } from '../../model/raft-state.ts'

export interface TourState {
  /** Whether the tour is on screen. It is set before the first step is planned, so the step player may not be open yet. */
  readonly isActive: boolean
  /** The key that the reader wrote, or null. It outlives the tour, and its write may be undone: read it with `selectWord`. */
  readonly word: ReaderWord | null
}

/** A key that the reader has written, with its log entry and the time of the request. */
export interface ReaderWord extends TermAndIndex {
  readonly key: string
  readonly writtenAt: SimMicros
}

/** Session methods for the first-visit tour. The tour ends whenever the step player closes. */
export interface TourMethods {
  /** Components read it with `useIsInTour` and `useReaderWord`. */
  readonly tour: StoreApi<TourState>
  /** Returns whether the playground shows the tour's run, or an untouched default run that the tour may replace. */
  canStartTour(): boolean
  /** Loads the tour's run unless it is on screen untouched, and plays up to the first prompt. */
  startTour(): Promise<void>
  /** Does what the tour is waiting for: writes `word`, or crashes the leader. Does nothing unless it is waiting. */
  answerTour(word?: string): Promise<void>
  /** Leaves the tour for the playground. Unless the reader has written to the tour's cluster, opens the default one. */
  skipTour(): Promise<void>
}

/** A prompt plays until the reader answers. Afterward, only this many of its last beats are kept for a replay. */
const REPLAYED_PROMPT_BEATS = 4

export function createTourMethods(
  store: StoreApi<AppState>,
  run: WorkerRunManager,
  modes: UiModesActor,
  player: StepActor,
  requestPlan: RequestPlan,
  resetRun: () => Promise<void>,
  initial: Partial<TourState> = {},
): TourMethods {
  const tour = createStore<TourState>(() => ({ isActive: false, word: null, ...initial }))
  const isInTour = (): boolean => tour.getState().isActive
  const play = async (part: TourPart, earlier: readonly Step[]): Promise<void> => {
    const outcome = await requestPlan({ kind: 'tour', ...part })
    if (!isInTour()) return
    if (outcome === null) {
      end()
      // The next visit tries again.
      return setTourCompleted(false)
    }
    const steps = [
      ...earlier.slice(0, -1),
      ...earlier.slice(-1).map((step) => cutAt(step, outcome.start)),
      ...outcome.steps,
    ]
    const written = outcome.steps.map(({ caption }) => caption).find((one) => one?.kind === 'tour-append')
    if (written !== undefined) {
      const word = {
        key: written.word,
        index: written.index,
        term: written.term,
        writtenAt: outcome.start.at,
      }
      tour.setState({ word })
    }
    const prompt = ({ intro: 'write', write: 'crash', crash: null } as const)[part.part]
    player.send({
      type: 'OPEN',
      sequence: { kind: 'tour', steps, prompt, count: TOUR_STEP_COUNT },
      index: earlier.length,
    })
  }

  const end = (): void => {
    if (!isInTour()) return
    setTourCompleted(true)
    tour.setState({ isActive: false })
    const ring = stepViewToViewState({ stage: 'cluster', messages: [] })
    store.setState(({ view }) => ({
      view: { ...view, ...ring, detail: FULL_DETAIL_LEVEL, showsFirstActionHint: true },
    }))
    player.send({ type: 'CLOSE' })
  }

  let wasPlaying = false
  player.subscribe(({ context }) => {
    const isPlaying = context.sequence?.kind === 'tour'
    const hasClosed = wasPlaying && !isPlaying
    wasPlaying = isPlaying
    if (hasClosed) end()
  })
  // The player may not be open yet.
  store.subscribe(
    ({ route }, before) => route.page !== before.route.page && route.page !== 'playground' && end(),
  )

  return {
    tour,
    canStartTour: () => !isInTour() && !run.isLive && isRunReplaceable(store.getState()),
    startTour: async () => {
      player.send({ type: 'CLOSE' })
      player.send({ type: 'SPEED', speed: 'auto' })
      setTourCompleted(false)
      tour.setState({ isActive: true, word: null })
      store.setState(({ view }) => ({ view: { ...view, detail: TOUR_DETAIL_LEVEL } }))
      await run.opened()
      if (isInTour() && JSON.stringify(store.getState().run.recording) !== JSON.stringify(TOUR_RECORDING))
        await run.load(TOUR_RECORDING, TOUR_START_POS)
      if (isInTour()) await play({ part: 'intro' }, [])
    },
    answerTour: async (typed) => {
      const now = player.getSnapshot()
      const { sequence } = now.context
      const word = typed ?? tour.getState().word?.key
      if (sequence?.kind !== 'tour' || sequence.prompt === null || now.matches('planning') || !word) return
      await play({ part: sequence.prompt, word }, sequence.steps)
    },
    skipTour: async () => {
      end()
      if (store.getState().run.userActions.length === 0) await resetRun()
      else if (store.getState().view.motion === 'full') modes.send({ type: 'PLAY' })
    },
  }
}

/** Returns a prompt's step as the reader saw it, up to their answer. */
function cutAt(step: Step, { at }: Pos): Step {
  const index = step.beats.findIndex(({ until }) => until >= at)
  const seen = step.beats.slice(0, index < 0 ? undefined : index + 1)
  const from = seen.at(-REPLAYED_PROMPT_BEATS - 1)?.until ?? step.from.at
  // The answer's own instant belongs to the next step.
  const to = Math.max(from, at - 1)
  const beats = seen
    .slice(-REPLAYED_PROMPT_BEATS)
    .map((beat) => ({ ...beat, until: Math.min(beat.until, to) }))
  return { ...step, from: posAtEndOfInstant(from), to: posAtEndOfInstant(to), beats }
}

/** Returns the key that the reader wrote in the tour, as long as that write is part of the run on screen. */
export function selectWord({ word }: TourState, { run: { recording } }: AppState): ReaderWord | null {
  const isWritten = recording?.inputs.some(
    ({ pos, input }) =>
      pos.at === word?.writtenAt &&
      input.kind === 'client' &&
      input.request.verb === 'put' &&
      input.request.key === word.key,
  )
  return isWritten === true ? word : null
}

function isRunReplaceable({ route, view, run: { recording, userActions } }: AppState): boolean {
  return (
    route.page === 'playground' &&
    view.embed === null &&
    !view.present &&
    recording !== null &&
    hasSameSetup(recording, DEFAULT_RECORDING) &&
    // The tour's run differs from the default one only in its inputs.
    (userActions.length === 0 || recording.inputs[0]?.pos.at === TOUR_RECORDING.inputs[0]?.pos.at)
  )
}
