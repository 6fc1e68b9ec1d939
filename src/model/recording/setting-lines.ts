import type { ClusterConfig } from './config.ts'
import { initialClusterText } from './initial-cluster.ts'
import { applySetting, SETTING_KEYS, settingText } from './settings.ts'

/** `set` lines that make the cluster of `config` out of the one that a script has by default. */
export function settingLines(config: ClusterConfig, byDefault: ClusterConfig): readonly string[] {
  return changedSettings(config, byDefault).map(([key, text]) => `set ${key}=${text}`)
}

/** Returns the settings that turn `byDefault` into `config`, in the order to apply them. */
export function changedSettings(
  config: ClusterConfig,
  byDefault: ClusterConfig,
): readonly (readonly [key: string, text: string])[] {
  const changes: (readonly [string, string])[] = []
  let made = byDefault
  const set = (key: string, text: string): void => {
    const changed = applySetting(made, key, text)
    if (!changed.ok) return
    made = changed.value
    changes.push([key, text])
  }
  const { initialCluster: members } = config
  if (members.length !== made.initialCluster.length) set('members', String(members.length))
  if (initialClusterText(members) !== initialClusterText(made.initialCluster))
    set('initialCluster', initialClusterText(members))
  for (const key of SETTING_KEYS) {
    if (key === 'members' || key === 'initialCluster' || key === 'etcd-defaults') continue
    if (settingText(made, key) !== settingText(config, key)) set(key, settingText(config, key))
  }
  return changes
}
