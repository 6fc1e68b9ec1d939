import type { CatalogTranslator } from '../../../web/i18n/catalog.ts'
import { type Translator, getLanguagePack } from '../../../web/i18n/translator.ts'
import type { ComparisonSettingChange } from '../../../model/recording/setting-change.ts'
import type { ClusterConfig, SafetyRule } from '../../../model/recording/config.ts'
import { getDisabledSafetyRules } from '../../../model/recording/disabled-rules.ts'
import { formatClusterSetting } from '../../../model/recording/settings.ts'
import type { compareTexts } from '../i18n/compare-texts.ts'

type CompareTranslator = CatalogTranslator<typeof compareTexts>

/** Formats a run's value of the compared setting, such as `pre-vote off`. */
export function formatComparedSetting(
  config: ClusterConfig,
  key: string,
  t: CompareTranslator,
  page: Translator,
): string {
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
      const rules = getDisabledSafetyRules(config)
        .map((rule) => page(`rules.${rule}`))
        .join(getLanguagePack(t.lang).locale.semicolon)
      return rules === '' ? t('everyRule') : t('without', { rules })
    }
    default:
      return `${key}=${formatClusterSetting(config, key)}`
  }
}

/** Formats the label of a setting change. For safety rules, it names the rule being turned off or back on. */
export function formatSettingChangeLabel(
  config: ClusterConfig,
  changed: ClusterConfig,
  { key }: ComparisonSettingChange,
  t: CompareTranslator,
  page: Translator,
): string {
  if (key !== 'rulesOff') return formatComparedSetting(changed, key, t, page)
  const [gone] = without(changed.rulesOff, config.rulesOff)
  if (gone !== undefined) return t('without', { rules: page(`rules.${gone}`) })
  const [back] = without(config.rulesOff, changed.rulesOff)
  return back === undefined ? t('everyRule') : t('back', { rule: page(`rules.${back}`) })
}

function without(rules: readonly SafetyRule[], others: readonly SafetyRule[]): readonly SafetyRule[] {
  return rules.filter((rule) => !others.includes(rule))
}
