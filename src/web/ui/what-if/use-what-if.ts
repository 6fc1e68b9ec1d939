import type { MouseEvent } from 'react'

import type { WhatIfChange, WhatIfReport } from '../../../model/what-if.ts'
import {
  useApp,
  useCapabilities,
  useIsLive,
  usePendingCommands,
  useSession,
} from '../../session/session-context.tsx'
import type { KeptWhatIf } from '../../session/store/app-state.ts'

/** The milliseconds within which a second click belongs to the first. */
const DOUBLE_CLICK_MS = 500

export type AskWhatIf = (change: WhatIfChange, click: MouseEvent) => void

/** Returns the function that plays the run again with a change, or null unless the run is the reader's, in the playground. */
export function useAskWhatIf(): AskWhatIf | null {
  const session = useSession()
  const isPending = usePendingCommands((all) => all.some(({ type }) => type === 'whatIf'))
  const { canAct, hidesHints } = useCapabilities()
  const isOwn = useApp(({ kept, route }) => kept.origin !== 'page' && route.page === 'playground')
  const ask: AskWhatIf = (change, { currentTarget }) => {
    absorbSecondClick(currentTarget)
    if (!isPending) void session.whatIf(change)
  }
  return !useIsLive() && isOwn && canAct && !hidesHints ? ask : null
}

/** Covers a button's place for a moment. A what-if removes its button, so a double click would hit whatever comes next. */
function absorbSecondClick(button: Element): void {
  const { left, top, width, height } = button.getBoundingClientRect()
  const cover = document.body.appendChild(document.createElement('div'))
  cover.style.cssText = `position:fixed;z-index:1000;cursor:progress;left:${left}px;top:${top}px;width:${width}px;height:${height}px`
  // A press must neither move the focus nor select text.
  cover.addEventListener('mousedown', (event) => event.preventDefault())
  setTimeout(() => cover.remove(), DOUBLE_CLICK_MS)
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
