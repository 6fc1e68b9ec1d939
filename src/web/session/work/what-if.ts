/** Opens a what-if as a run of its own, which remembers the original. */
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { WhatIfChange } from '../../../model/what-if.ts'
import type { SessionParts } from '../session-parts.ts'
import { createKeptRun, identify } from './kept-run.ts'
import type { IdentifiedRun } from '../store/app-state.ts'
import type { RunKeeper } from './run-keeper.ts'

/** Returns the run on screen with a change, set to play from its first difference. Null after it has shown an error. */
export async function createWhatIfRun(
  { store, client, run }: SessionParts,
  keeper: RunKeeper,
  change: WhatIfChange,
): Promise<IdentifiedRun | null> {
  const original = keeper.captureShown()
  if (original === null) return null
  const { recording, seenTo, origin } = original.value
  const response = run.reportIfError(
    await client.request({ kind: 'what-if', original: recording, change, seenTo }),
  )
  if (!response.ok) return null
  const report = response.value
  const at = posAtEndOfInstant(Math.max(0, (report.differences[0]?.beginsAt ?? report.from) - 1))
  const plays = store.getState().view.motion === 'full'
  const value = createKeptRun(origin === 'new' ? 'own' : origin, report.recording, at, plays)
  return identify({ ...value, seenTo: report.until, whatIf: { original, change, report } })
}
