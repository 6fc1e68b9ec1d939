import { FULL_DETAIL_LEVEL, BEGINNER_DETAIL_LEVEL } from '../../../model/protocol/view/layers.ts'
import { TOUR_START_POS, TOUR_RECORDING } from '../../../model/recording/default-recordings.ts'
import type { Session } from '../../session/session.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { writeBrowserStorage, readBrowserStorage } from '../../session/store/browser-storage.ts'

/** Returns whether the user has finished or skipped the tour in this browser. */
export function hasCompletedTour(): boolean {
  return readBrowserStorage('shows') === 'all'
}

/**
 * Ends the tour and switches to the full layout, also for later visits. With `keepCaption`, its last caption stays
 * until the user acts.
 */
export function endTour(session: Session, keepCaption = false): void {
  writeBrowserStorage('shows', 'all')
  const { view, run } = session.store.getState()
  const last = view.tour === null ? null : { ...view.tour, endedAtAction: run.userActions.length }
  session.setView({
    detail: FULL_DETAIL_LEVEL,
    tour: keepCaption ? last : null,
  })
  session.setSpeed('director')
}

/** Restarts the tour with the key-list view. Keeps the run unless it is partitioned or no longer has five members. */
export function restartTour(session: Session): void {
  writeBrowserStorage('shows', 'less')
  const { moment } = session.store.getState()
  const { links, members } = moment?.world ?? { links: null, members: [] }
  const fits = members.length === 5 && links?.groups === null && links.cuts.length === 0
  session.select(null)
  session.setView({ detail: BEGINNER_DETAIL_LEVEL, tour: { seenSteps: [], endedAtAction: null } })
  if (!fits) void session.load(TOUR_RECORDING, TOUR_START_POS)
  session.play()
}

/** Returns whether the playground runs the tour's seed and configuration. The tour's captions fit no other run. */
export function canRestartTour({ route, view, run: { recording } }: AppState): boolean {
  return (
    route.page === 'playground' &&
    view.embed === null &&
    !view.present &&
    recording?.seed === TOUR_RECORDING.seed &&
    JSON.stringify(recording.config) === JSON.stringify(TOUR_RECORDING.config)
  )
}
