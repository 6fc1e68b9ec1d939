import { ok, err, type Result } from '../../../../base/result.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import { applyKeyValueSetting, validateClusterConfig } from '../../../../model/recording/settings.ts'

/** Matches the settings that can change while the cluster is running. */
const LIVE_SETTING_PATTERN = /^(lossPermille|jitterMs|fsyncMs|latencyMs)=/

/**
 * Builds a fresh recording from `set` lines typed in the console. Returns null if the input needs no restart, and an
 * error if a setting is invalid.
 */
export function recordingFromSetLines(
  typed: string,
  { version, seed, config }: Recording,
): Result<Recording> | null {
  const lines = typed.trim().split('\n')
  const assignments = lines.flatMap((line) => /^\s*set\s+(\S+)\s*$/.exec(line)?.[1] ?? [])
  if (assignments.length < lines.length || assignments.every((one) => LIVE_SETTING_PATTERN.test(one)))
    return null
  let recording: Recording = { version, seed, config, inputs: [] }
  for (const assignment of assignments) {
    const [, newSeed] = /^seed=(\d{1,15})$/.exec(assignment) ?? []
    const next =
      newSeed === undefined ? applyKeyValueSetting(recording.config, assignment) : ok(recording.config)
    if (!next.ok) return next
    recording = { ...recording, seed: Number(newSeed ?? recording.seed), config: next.value }
  }
  const error = validateClusterConfig(recording.config)
  return error === null ? ok(recording) : err(error)
}
