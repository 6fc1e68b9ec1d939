import { type ClusterConfig, RULE_NAMES, type RuleName } from './config.ts'

/**
 * Rules that a run goes without: switched off by name, or by a setting that every release has on. Pre-vote counts only by name: many
 * clusters run without it.
 */
export function missingRules({
  rulesOff,
  checkQuorum,
  strictReconfigCheck,
}: ClusterConfig): readonly RuleName[] {
  return RULE_NAMES.filter(
    (rule) =>
      rulesOff.includes(rule) ||
      (rule === 'check-quorum' && !checkQuorum) ||
      (rule === 'strict-reconfig-check' && !strictReconfigCheck),
  )
}
