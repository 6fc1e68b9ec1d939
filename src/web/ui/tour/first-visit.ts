import { hasCompletedTour } from './tour-mode.ts'

/**
 * Returns whether this visit starts with the tour: the URL is empty, the tour was not completed before and there is no
 * run to restore.
 */
export function shouldStartTour(): boolean {
  return location.hash.length < 2 && !hasCompletedTour()
}
