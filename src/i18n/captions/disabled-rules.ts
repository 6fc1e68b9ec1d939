import type { SafetyRule } from '../../model/recording/config.ts'
import { type Translator, getLanguagePack } from '../translator.ts'

/**
 * Returns labels for a run's disabled safety rules, the long form first and then the short one. Empty if no rule is
 * off.
 */
export function formatDisabledRules(rules: readonly SafetyRule[], t: Translator): readonly string[] {
  if (rules.length === 0) return []
  const names = rules.map((rule) => t(`rules.${rule}`)).join(getLanguagePack(t.lang).locale.semicolon)
  return [t('rules.off', { rules: names }), t('rules.severalOff', { n: rules.length })]
}
