/** Opens a what-if as a run of its own, which remembers the original. */
import { getTranslator } from '../../../i18n/translator.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { ClusterConfig } from '../../../model/recording/config.ts'
import type { WhatIfChange } from '../../../model/what-if.ts'
import type { SessionParts } from '../session-parts.ts'
import { createKeptRun } from './kept-run.ts'
import type { IdentifiedRun, KeptWhatIf } from '../store/app-state.ts'
import type { RunKeeper } from './run-keeper.ts'
import { createKeptId } from './kept-store.ts'

/** Returns the run on screen with a change, set to play from its first difference. Null after it has shown an error. */
export async function createWhatIfRun(
  { store, client, run, notices }: SessionParts,
  keeper: RunKeeper,
  change: WhatIfChange,
): Promise<IdentifiedRun | null> {
  const original = keeper.captureShown()
  if (original === null) return null
  const { recording, seenTo, origin } = original.value
  // The new run or an error replaces it.
  notices.show('info', getTranslator(store.getState().view.lang)('whatIf.pending'))
  const id = createKeptId()
  const response = run.reportIfError(
    await client.request({ kind: 'what-if', original: recording, change, seenTo, parkAs: id }),
  )
  if (!response.ok) return null
  const report = response.value
  const at = posAtEndOfInstant(Math.max(0, (report.differences[0]?.beginsAt ?? report.from) - 1))
  const plays = store.getState().view.motion === 'full'
  const value = createKeptRun(origin === 'new' ? 'own' : origin, report.recording, at, plays)
  const asked = change.kind === 'first' ? { ...change, member: report.first } : change
  return { id, value: { ...value, seenTo: report.until, whatIf: { original, change: asked, report } } }
}

/** Returns a configuration with the rules back on that a what-if, or those that it comes from, have turned off. */
export function restoreRules(config: ClusterConfig, whatIf: KeptWhatIf | undefined): ClusterConfig {
  if (whatIf === undefined) return config
  const { change, original } = whatIf
  const wasOff = original.value.recording.config.rulesOff
  const rulesOff = config.rulesOff.filter(
    (rule) => change.kind !== 'rule-off' || rule !== change.rule || wasOff.includes(rule),
  )
  return restoreRules({ ...config, rulesOff }, original.value.whatIf)
}
