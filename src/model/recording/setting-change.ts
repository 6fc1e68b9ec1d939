import { err, type Result, ok } from '../../base/result.ts'
import { SAFETY_RULES, type ClusterConfig } from './config.ts'
import type { Recording } from './recording.ts'
import { MINOR_VERSIONS, defaultPatchRelease } from '../releases/releases.ts'
import { applyClusterSetting, validateClusterConfig, formatClusterSetting } from './settings.ts'

/** The one setting in which a comparison run differs from the original, in the form that `applyClusterSetting` accepts. */
export interface ComparisonSettingChange {
  readonly key: string
  readonly value: string
}

/**
 * Returns a recording with the same seed and inputs but one setting changed. Typed lines are dropped, since their
 * output may differ.
 */
export function applySettingChange(
  { version, seed, config, inputs }: Recording,
  change: ComparisonSettingChange,
): Result<Recording> {
  const changed = applyClusterSetting(config, change.key, change.value)
  if (!changed.ok) return changed
  const error = validateClusterConfig(changed.value)
  return error === null ? ok({ version, seed, config: changed.value, inputs }) : err(error)
}

/** Formats a setting change for a URL, such as `preVote:true`. */
export function formatSettingChange({ key, value }: ComparisonSettingChange): string {
  return `${key}:${value}`
}

export function parseSettingChange(text: string): Result<ComparisonSettingChange> {
  const colon = text.indexOf(':')
  return colon > 0
    ? ok({ key: text.slice(0, colon), value: text.slice(colon + 1) })
    : err('expected a setting and its value, like preVote:true')
}

/** Returns the setting changes to offer the user for a comparison run, excluding the current values. */
export function suggestComparisonSettings(config: ClusterConfig): readonly ComparisonSettingChange[] {
  const other = (key: string, values: readonly string[]): readonly ComparisonSettingChange[] =>
    values.filter((value) => value !== formatClusterSetting(config, key)).map((value) => ({ key, value }))
  const { electionMs, heartbeatMs, initialCluster, rulesOff } = config
  const sizes = [3, 5, 7].filter((size) => size !== initialCluster.length)
  return [
    ...other('preVote', ['true', 'false']),
    ...other('checkQuorum', ['true', 'false']),
    ...[electionMs / 2, electionMs * 2]
      .filter((ms) => Number.isInteger(ms) && ms >= 5 * heartbeatMs)
      .map((ms) => ({ key: 'electionMs', value: String(ms) })),
    ...sizes.map((size) => ({ key: 'members', value: String(size) })),
    ...other('release', MINOR_VERSIONS.map(defaultPatchRelease).reverse()),
    ...SAFETY_RULES.map((rule) => ({
      key: 'rulesOff',
      value: (rulesOff.includes(rule) ? rulesOff.filter((one) => one !== rule) : [...rulesOff, rule])
        .toSorted()
        .join(','),
    })),
  ]
}

/** The change that turns every Raft safety rule back on. */
export const ENABLE_ALL_RULES: ComparisonSettingChange = { key: 'rulesOff', value: '' }
