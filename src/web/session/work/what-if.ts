/** Opens a what-if as a run of its own, which remembers the original. */
import { createCatalogTranslator } from '../../../i18n/translator.ts'
import type { Lang } from '../../../base/lang.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import type { WhatIfChange, WhatIfReport } from '../../../model/what-if.ts'
import type { SessionParts } from '../session-parts.ts'
import { createKeptRun, identify } from './kept-run.ts'
import type { IdentifiedRun, KeptWhatIf } from '../store/app-state.ts'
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

/** Returns the question that a what-if answers. */
export function formatWhatIfTitle(
  { original, change }: KeptWhatIf,
  { first, recording: { config } }: WhatIfReport,
  lang: Lang,
): string {
  const t = createCatalogTranslator('whatIf', lang)
  if (first !== null) return t('firstTitle', { name: first })
  if (change.kind === 'rule-off')
    return t('ruleTitle', { rule: createCatalogTranslator('rules', lang)(change.rule) })
  const before = original.value.recording.config
  const n = config.initialCluster.length
  if (n !== before.initialCluster.length) return t('sizeTitle', { n })
  return config.release === before.release ? t('settingsTitle') : t('releaseTitle', config)
}

/** Returns the answer in one sentence. It is empty if only the list can give it. */
export function formatWhatIfVerdict(
  { change }: KeptWhatIf,
  { harm, differences }: WhatIfReport,
  lang: Lang,
): string {
  if (harm === null && differences.length > 0 && change.kind !== 'rule-off') return ''
  return createCatalogTranslator('whatIf', lang)(harm ?? (change.kind === 'rule-off' ? 'harmless' : 'same'))
}
