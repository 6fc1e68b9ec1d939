/**
 * The first-visit tour. It is free play with fewer layers and a narrator of its own, whose script is in `tour-steps.ts`. Anything
 * that the script has no words for ends it.
 */
import { createStore, type StoreApi } from 'zustand/vanilla'

import { deepEqual } from '../../base/deep-equal.ts'
import type { NarratedCues } from '../../model/activities/milestones.ts'
import type { StageDetailLevel } from '../../model/frames/layers.ts'
import type { SimMicros } from '../../model/position.ts'
import { isDemoRoute } from './pages/pages.ts'
import { setTourCompleted } from './preferences.ts'
import type { AppState } from './store/app-state.ts'
import { hasSameSetup, DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { TOUR_CUES, type TourCaption } from '../../model/tour-captions.ts'
import { CLUSTER_VIEW } from '../../model/view.ts'
import { readCapabilities } from './capabilities.ts'
import type { SessionParts } from './session-parts.ts'
import { changeView } from './store/change-view.ts'
import { selectCurrentPicture, selectPictureOfInputs, selectTourStep } from './tour-steps.ts'

/** The captions that describe a leader that is cut off. It steps down within two seconds, so playback waits for the reader. */
const STOPS: readonly TourCaption[] = ['write-minority', 'stranded']
/** The time from the reader's action to such a stop. By then its effect is drawn. */
const WAIT_AFTER_MICROS: SimMicros = 150_000

export interface TourState {
  readonly isActive: boolean
  /** Whether the last step is shown, which has the whole picture. */
  readonly isComplete: boolean
}

export interface TourMethods {
  /** Components read it with `useTourStep` and `useTourPicture`. */
  readonly tour: StoreApi<TourState>
  /** Returns whether the playground shows the default cluster, without the tour. */
  canStartTour(): boolean
  /** Starts the tour in the cluster view. A cluster that the reader or a link has changed is reset first. */
  startTour(): Promise<void>
  /** Goes to the last step. The reader's next action or change of view then ends the tour. */
  completeTour(): void
  /** Ends the tour, also for later visits. The run goes on. */
  endTour(): void
}

export function createTourMethods(
  { store, story }: Pick<SessionParts, 'store' | 'story'>,
  isLive: boolean,
  resetRun: () => Promise<void>,
  initial: Partial<TourState> = {},
): TourMethods {
  const tour = createStore<TourState>(() => ({ isActive: false, isComplete: false, ...initial }))
  const endTour = (): void => {
    if (!tour.getState().isActive) return
    setTourCompleted(true)
    tour.setState({ isActive: false, isComplete: false })
  }
  return {
    tour,
    endTour,
    completeTour: () => {
      setTourCompleted(true)
      tour.setState({ isComplete: true })
    },
    canStartTour: () => {
      const { route, run } = store.getState()
      return (
        !tour.getState().isActive &&
        !isLive &&
        readCapabilities({ store, story }).isAppPlayground &&
        !isDemoRoute(route) &&
        run.recording !== null &&
        hasSameSetup(run.recording, DEFAULT_RECORDING)
      )
    },
    startTour: async () => {
      if (!isUntouchedRun(store.getState().run)) await resetRun()
      changeView(store, { stage: CLUSTER_VIEW, selection: null })
      setTourCompleted(false)
      tour.setState({ isActive: true, isComplete: false })
    },
  }
}

/** Returns whether a run is the default one up to the reader's first action. The inputs of a link or a file are not actions. */
function hasTourOpening({ recording, userActions }: AppState['run']): boolean {
  return (
    recording !== null &&
    hasSameSetup(recording, DEFAULT_RECORDING) &&
    deepEqual(recording.inputs.slice(0, userActions[0]?.inputs), DEFAULT_RECORDING.inputs)
  )
}

/** Returns whether the tour can start on a run without resetting it. */
export function isUntouchedRun(run: AppState['run']): boolean {
  return run.userActions.length === 0 && hasTourOpening(run)
}

/** Returns the tour's picture, or null if the stage has the whole one. */
export function selectTourPicture(tour: TourState, state: AppState): StageDetailLevel | null {
  return tour.isActive && !tour.isComplete ? selectCurrentPicture(state) : null
}

/** Returns the cues that the tour's captions need, or undefined if playback has its usual pacing. */
export function selectTourCues(tour: TourState): NarratedCues | undefined {
  return tour.isActive && !tour.isComplete ? TOUR_CUES : undefined
}

/**
 * Ends the tour if a command has opened another view or cluster, or has needed the whole picture. After the last step, any
 * action does.
 * @param before The state from before that command.
 */
export function endTourIfLeft(methods: TourMethods, before: AppState, after: AppState): void {
  const { isActive, isComplete } = methods.tour.getState()
  const { run, view } = after
  if (!isActive || run.recording === null) return
  const hasActed = run.userActions.length !== before.run.userActions.length
  const hasLeft = view.stage.kind !== 'cluster' || !hasTourOpening(run)
  if (hasLeft || (isComplete ? hasActed : selectPictureOfInputs(after) === null)) methods.endTour()
}

/** Returns whether playback has just reached a moment at which the tour waits for the reader. */
export function hasReachedTourStop(tour: TourState, before: AppState, after: AppState): boolean {
  if (!tour.isActive || tour.isComplete) return false
  const stop = (after.run.userActions.at(-1)?.pos.at ?? Infinity) + WAIT_AFTER_MICROS
  const hasPassed = ({ moment }: AppState): boolean => (moment?.pos.at ?? 0) >= stop
  return !hasPassed(before) && hasPassed(after) && STOPS.some((one) => one === selectTourStep(after)?.caption)
}
