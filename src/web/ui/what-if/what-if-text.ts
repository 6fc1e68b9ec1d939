import type { Lang } from '../../../base/lang.ts'
import { createCatalogTranslator } from '../../../i18n/translator.ts'
import type { WhatIfReport } from '../../../model/what-if.ts'
import type { KeptWhatIf } from '../../session/store/app-state.ts'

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
  { harm, differences, skipped }: WhatIfReport,
  lang: Lang,
): string {
  if (harm === null && differences.length + skipped.length > 0 && change.kind !== 'rule-off') return ''
  return createCatalogTranslator('whatIf', lang)(harm ?? (change.kind === 'rule-off' ? 'harmless' : 'same'))
}
