import type { WhatIfReport } from '../../../model/what-if.ts'
import { useApp, useCapabilities, useIsLive } from '../../session/session-context.tsx'
import type { KeptWhatIf } from '../../session/store/app-state.ts'

/** Returns whether the run on screen may be played again with a change: it is the reader's, in the playground. */
export function useCanAskWhatIf(): boolean {
  const { canAct, hidesHints } = useCapabilities()
  const isOwn = useApp(({ kept, route }) => kept.origin !== 'page' && route.page === 'playground')
  return !useIsLive() && isOwn && canAct && !hidesHints
}

export interface ShownWhatIf extends KeptWhatIf {
  readonly report: WhatIfReport
  /** The time from which the report no longer describes the run, because the reader has acted. */
  readonly validUntil: number
}

/** Returns the what-if on screen, or null if the run is none. */
export function useWhatIf(): ShownWhatIf | null {
  const whatIf = useApp(({ kept }) => kept.whatIf)
  const validUntil = useApp(({ run }) => run.userActions[0]?.pos.at ?? Infinity)
  return whatIf?.report === undefined ? null : { ...whatIf, report: whatIf.report, validUntil }
}
