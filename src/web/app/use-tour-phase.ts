import { useState } from 'react'

import { useIsInTour } from '../session/session-context.tsx'

/** Returns whether the tour is running, and whether it has ended while the calling layout was mounted. */
export function useTourPhase(): { readonly isInTour: boolean; readonly hasLeftTour: boolean } {
  const isInTour = useIsInTour()
  const [wasInTour, setWasInTour] = useState(isInTour)
  if (isInTour && !wasInTour) setWasInTour(true)
  return { isInTour, hasLeftTour: wasInTour && !isInTour }
}
