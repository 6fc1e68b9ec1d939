import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../../model/recording/default-recordings.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { UrlHashParams } from './share-state.ts'
import { changedSettings, applyClusterSetting } from '../../../model/recording/settings.ts'

/** Returns the shortest URL keys for a run. Without inputs it needs no recording: its seed and settings are enough. */
export function runToUrlFields(recording: Recording): Partial<UrlHashParams> {
  const { seed, config, inputs, typed } = recording
  const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other)
  if (typed !== undefined) return { recording }
  if (
    seed === DEFAULT_RECORDING.seed &&
    isSame(config, DEFAULT_RECORDING.config) &&
    isSame(inputs, DEFAULT_RECORDING.inputs)
  )
    return {}
  const members = config.initialCluster.length
  if (inputs.length > 0) return { recording }
  let rebuilt = defaultAppClusterConfig(members, config.release)
  const settings = changedSettings(config, rebuilt)
  for (const [key, text] of settings) {
    const next = applyClusterSetting(rebuilt, key, text)
    if (next.ok) rebuilt = next.value
  }
  return isSame(config, rebuilt) ? { release: config.release, seed, members, settings } : { recording }
}
