import type { AreaT } from '../../i18n/catalogue.ts'
import type { comparing } from '../../i18n/en/comparing.ts'
import type { T } from '../../i18n/texts.ts'
import type { SettingChange } from '../../../model/recording/setting-change.ts'
import type { ClusterConfig, RuleName } from '../../../model/recording/config.ts'
import { missingRules } from '../../../model/recording/missing-rules.ts'
import { settingText } from '../../../model/recording/settings.ts'

type ComparingT = AreaT<typeof comparing>

/** How a run has the setting that the two differ in: `pre-vote off`. */
export function settingWords(config: ClusterConfig, key: string, t: ComparingT, page: T): string {
  switch (key) {
    case 'preVote':
      return t('preVote', { on: config.preVote })
    case 'checkQuorum':
      return t('checkQuorum', { on: config.checkQuorum })
    case 'electionMs':
      return t('electionMs', { ms: config.electionMs })
    case 'members':
      return t('members', { n: config.initialCluster.length })
    case 'release':
      return t('release', { release: config.release })
    case 'rulesOff': {
      const rules = missingRules(config)
        .map((rule) => page(`rules.${rule}`))
        .join(t.lang === 'zh' ? '；' : '; ')
      return rules === '' ? t('everyRule') : t('without', { rules })
    }
    default:
      return `${key}=${settingText(config, key)}`
  }
}

/** What choosing a change does: of a rule it is the one that goes, or comes back. */
export function changeWords(
  config: ClusterConfig,
  changed: ClusterConfig,
  { key }: SettingChange,
  t: ComparingT,
  page: T,
): string {
  if (key !== 'rulesOff') return settingWords(changed, key, t, page)
  const [gone] = without(changed.rulesOff, config.rulesOff)
  if (gone !== undefined) return t('without', { rules: page(`rules.${gone}`) })
  const [back] = without(config.rulesOff, changed.rulesOff)
  return back === undefined ? t('everyRule') : t('back', { rule: page(`rules.${back}`) })
}

function without(rules: readonly RuleName[], others: readonly RuleName[]): readonly RuleName[] {
  return rules.filter((rule) => !others.includes(rule))
}
