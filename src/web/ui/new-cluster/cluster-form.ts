import { ok, err, type Result } from '../../../base/result.ts'
import { configWithPaper } from '../../../model/raft-logs/config.ts'
import { defaultAppClusterConfig, type ClusterConfig } from '../../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import type { EtcdRelease } from '../../../model/releases/releases.ts'
import {
  applyClusterSetting,
  settingRange,
  validateClusterConfig,
} from '../../../model/recording/settings.ts'

/** The numeric settings that the new-cluster form offers. The others can be set only in the URL. */
export const CLUSTER_FORM_SETTINGS = [
  'workload',
  'heartbeatMs',
  'electionMs',
  'snapshotCount',
  'walSegmentBytes',
] as const
type ClusterFormSetting = (typeof CLUSTER_FORM_SETTINGS)[number]

/** Raw field values of the new-cluster form. */
export type NewClusterFormValues = Readonly<Record<ClusterFormSetting | 'members' | 'seed', string>> & {
  readonly release: EtcdRelease
  readonly isPaper: boolean
  /** Whether an append carries one entry. It applies only with `isPaper`. */
  readonly isOneEntry: boolean
}

/** A validation error of the new-cluster form. */
export type ClusterFormError =
  | {
      readonly why: 'not-integer'
      readonly field: ClusterFormSetting | 'seed'
      readonly min: number
      readonly max: number
    }
  /** The election timeout is too short. `min` is the minimum for this heartbeat interval, in ms. */
  | { readonly why: 'too-short'; readonly min: number }

/** Prefills the new-cluster form from a recording's settings. */
export function recordingToClusterForm({ config, seed }: Recording): NewClusterFormValues {
  const chosen = Object.fromEntries(CLUSTER_FORM_SETTINGS.map((key) => [key, String(config[key])])) as Record<
    ClusterFormSetting,
    string
  >
  return {
    ...chosen,
    members: String(config.initialCluster.length),
    seed: String(seed),
    release: config.release,
    isPaper: config.paper === true,
    isOneEntry: config.maxSizePerMsg === 1,
  }
}

/** Builds the run that the New cluster form describes. */
export function parseClusterForm(form: NewClusterFormValues): Result<Recording, ClusterFormError> {
  const members = Number(form.members)
  const { release } = form
  let config: ClusterConfig = configWithPaper(defaultAppClusterConfig(members, release), form.isPaper)
  if (form.isPaper && form.isOneEntry) config = { ...config, maxSizePerMsg: 1 }
  for (const field of CLUSTER_FORM_SETTINGS) {
    const next = applyClusterSetting(config, field, form[field])
    const [min, max] = settingRange(field)
    if (!next.ok) return err({ why: 'not-integer', field, min, max })
    config = next.value
  }
  if (!/^\d{1,9}$/.test(form.seed))
    return err({ why: 'not-integer', field: 'seed', min: 0, max: MAX_RANDOM_SEED })
  // Each value is valid on its own, so the only possible conflict is an election timeout that is too short.
  if (validateClusterConfig(config) !== null) return err({ why: 'too-short', min: 5 * config.heartbeatMs })
  return ok({ version: RECORDING_VERSION, seed: Number(form.seed), config, inputs: [] })
}

export const MAX_RANDOM_SEED = 999_999_999
