import { refuse, type Result, ok } from '../../base/result.ts'
import { RULE_NAMES, type ClusterConfig } from './config.ts'
import type { Recording } from './recording.ts'
import { MINORS, usualPatch } from '../releases/releases.ts'
import { applySetting, refusesConfig, settingText } from './settings.ts'

/** The one thing that a run beside another has otherwise: a setting, as `applySetting` takes it. */
export interface SettingChange {
  readonly key: string
  readonly value: string
}

/** The same seed and the same Inputs with one setting changed. What was typed stays behind: its answers may be others. */
export function recordingWith(
  { version, seed, config, inputs }: Recording,
  change: SettingChange,
): Result<Recording> {
  const changed = applySetting(config, change.key, change.value)
  if (!changed.ok) return changed
  const refusal = refusesConfig(changed.value)
  return refusal === null ? ok({ version, seed, config: changed.value, inputs }) : refuse(refusal)
}

/** `preVote:true`, as an address says it. */
export function printChange({ key, value }: SettingChange): string {
  return `${key}:${value}`
}

export function parseChange(text: string): Result<SettingChange> {
  const colon = text.indexOf(':')
  return colon > 0
    ? ok({ key: text.slice(0, colon), value: text.slice(colon + 1) })
    : refuse('it is a setting with its value, like preVote:true')
}

/** What a reader is offered to change in a run of this configuration; never what it has already. */
export function changesOf(config: ClusterConfig): readonly SettingChange[] {
  const other = (key: string, values: readonly string[]): readonly SettingChange[] =>
    values.filter((value) => value !== settingText(config, key)).map((value) => ({ key, value }))
  const { electionMs, heartbeatMs, initialCluster, rulesOff } = config
  const sizes = [3, 5, 7].filter((size) => size !== initialCluster.length)
  return [
    ...other('preVote', ['true', 'false']),
    ...other('checkQuorum', ['true', 'false']),
    ...[electionMs / 2, electionMs * 2]
      .filter((ms) => Number.isInteger(ms) && ms >= 5 * heartbeatMs)
      .map((ms) => ({ key: 'electionMs', value: String(ms) })),
    ...sizes.map((size) => ({ key: 'members', value: String(size) })),
    ...other('release', MINORS.map(usualPatch).reverse()),
    ...RULE_NAMES.map((rule) => ({
      key: 'rulesOff',
      value: (rulesOff.includes(rule) ? rulesOff.filter((one) => one !== rule) : [...rulesOff, rule])
        .toSorted()
        .join(','),
    })),
  ]
}
