import { FULL_DETAIL_LEVEL, BEGINNER_DETAIL_LEVEL } from '../../../model/protocol/view/layers.ts'
import {
  DEFAULT_RECORDING,
  hasSameSetup,
  TOUR_START_POS,
  TOUR_RECORDING,
} from '../../../model/recording/default-recordings.ts'
import type { Session } from '../../session/session.ts'
import type { AppState } from '../../session/store/app-state.ts'
import { writeBrowserStorage, readBrowserStorage } from '../../session/store/browser-storage.ts'
import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'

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
    inside: null,
    focus: null,
    half: null,
    tour: keepCaption ? last : null,
  })
  session.chooseSpeed('auto')
}

/** Leaves the tour for the playground. Unless the user has written to the tour's cluster, opens the default one. */
export async function skipTour(session: Session): Promise<void> {
  const hasWritten = session
    .recording()
    .inputs.some(({ input }) => input.kind === 'client' && input.client === USER_CLIENT_NAME)
  endTour(session)
  if (!hasWritten) await session.resetRun()
}

/** Restarts the tour with the key-list view. Keeps the tour's own run unless it is partitioned or no longer has five members. */
export function restartTour(session: Session): void {
  writeBrowserStorage('shows', 'less')
  const { moment } = session.store.getState()
  const { links, members } = moment?.world ?? { links: null, members: [] }
  const fits = members.length === 5 && links?.groups === null && links.cuts.length === 0
  session.lookInside(null)
  session.select(null)
  session.setView({ detail: BEGINNER_DETAIL_LEVEL, tour: { seenSteps: [], endedAtAction: null } })
  if (!fits || !hasSameSetup(session.recording(), TOUR_RECORDING))
    void session.load(TOUR_RECORDING, TOUR_START_POS)
  session.play()
}

/** Returns whether the playground shows the tour's run, or an untouched default run that the tour may replace. */
export function canRestartTour({ route, view, run: { recording, userActions } }: AppState): boolean {
  return (
    route.page === 'playground' &&
    view.embed === null &&
    !view.present &&
    recording !== null &&
    (hasSameSetup(recording, TOUR_RECORDING) ||
      (hasSameSetup(recording, DEFAULT_RECORDING) && userActions.length === 0))
  )
}
