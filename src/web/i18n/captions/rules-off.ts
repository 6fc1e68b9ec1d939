import type { RuleName } from '../../../model/recording/config.ts'
import type { T } from '../texts.ts'

/** What a run goes without, the longest words first; none when it keeps every rule. */
export function rulesOffWords(rules: readonly RuleName[], t: T): readonly string[] {
  if (rules.length === 0) return []
  const names = rules.map((rule) => t(`rules.${rule}`)).join(t.lang === 'zh' ? '；' : '; ')
  return [t('rules.off', { rules: names }), t('rules.severalOff', { n: rules.length })]
}
