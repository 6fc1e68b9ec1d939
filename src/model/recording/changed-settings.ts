import type { ClusterConfig } from './config.ts'
import { formatInitialCluster } from './initial-cluster.ts'
import { applyClusterSetting, CLUSTER_SETTING_KEYS, formatClusterSetting } from './settings.ts'

/** Returns the settings that turn `byDefault` into `config`, in the order to apply them. */
export function changedSettings(
  config: ClusterConfig,
  byDefault: ClusterConfig,
): readonly (readonly [key: string, text: string])[] {
  const changes: (readonly [string, string])[] = []
  let current = byDefault
  const set = (key: string, text: string): void => {
    const changed = applyClusterSetting(current, key, text)
    if (!changed.ok) return
    current = changed.value
    changes.push([key, text])
  }
  const { initialCluster: members } = config
  if (config.logs !== undefined) set('logs', config.logs)
  if (members.length !== current.initialCluster.length) set('members', String(members.length))
  if (formatInitialCluster(members) !== formatInitialCluster(current.initialCluster))
    set('initialCluster', formatInitialCluster(members))
  for (const key of CLUSTER_SETTING_KEYS) {
    if (key === 'members' || key === 'initialCluster' || key === 'etcd-defaults') continue
    if (formatClusterSetting(current, key) !== formatClusterSetting(config, key))
      set(key, formatClusterSetting(config, key))
  }
  return changes
}
