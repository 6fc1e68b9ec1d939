import { type ClusterConfig, SAFETY_RULES, type SafetyRule } from './config.ts'

/**
 * Returns the safety rules that a config disables, either by name or through a setting that is on by default in every
 * release. PreVote counts only if disabled by name, since many real clusters run without it. The paper has no CheckQuorum.
 */
export function getDisabledSafetyRules({
  rulesOff,
  checkQuorum,
  strictReconfigCheck,
  paper,
}: ClusterConfig): readonly SafetyRule[] {
  return SAFETY_RULES.filter(
    (rule) =>
      rulesOff.includes(rule) ||
      (rule === 'check-quorum' && !checkQuorum && paper !== true) ||
      (rule === 'strict-reconfig-check' && !strictReconfigCheck),
  )
}
