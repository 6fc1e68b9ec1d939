import { ok, err, type Result } from '../../../../base/result.ts'
import { defaultPageConfig, type ClusterConfig } from '../../../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../../../model/recording/recording.ts'
import type { Release } from '../../../../model/releases/releases.ts'
import { applySetting, settingRange, validateConfig } from '../../../../model/recording/settings.ts'

/** The numeric settings that the new-cluster form offers. The others can be set only in the URL. */
export const CLUSTER_FORM_SETTINGS = [
  'workload',
  'heartbeatMs',
  'electionMs',
  'snapshotCount',
  'walSegmentBytes',
] as const
export type ClusterFormSetting = (typeof CLUSTER_FORM_SETTINGS)[number]

/** Raw field values of the new-cluster form. */
export type ClusterForm = Readonly<Record<ClusterFormSetting | 'members' | 'seed', string>> & {
  readonly release: Release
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
export function recordingToClusterForm({ config, seed }: Recording): ClusterForm {
  const chosen = Object.fromEntries(CLUSTER_FORM_SETTINGS.map((key) => [key, String(config[key])])) as Record<
    ClusterFormSetting,
    string
  >
  return {
    ...chosen,
    members: String(config.initialCluster.length),
    seed: String(seed),
    release: config.release,
  }
}

/** Builds the run that the New cluster form describes. */
export function parseClusterForm(form: ClusterForm): Result<Recording, ClusterFormError> {
  const members = Number(form.members)
  const { release } = form
  let config: ClusterConfig = defaultPageConfig(members, release)
  for (const field of CLUSTER_FORM_SETTINGS) {
    const next = applySetting(config, field, form[field])
    const [min, max] = settingRange(field)
    if (!next.ok) return err({ why: 'not-integer', field, min, max })
    config = next.value
  }
  if (!/^\d{1,9}$/.test(form.seed)) return err({ why: 'not-integer', field: 'seed', min: 0, max: MAX_SEED })
  // Each value is valid on its own, so the only possible conflict is an election timeout that is too short.
  if (validateConfig(config) !== null) return err({ why: 'too-short', min: 5 * config.heartbeatMs })
  return ok({ version: RECORDING_VERSION, seed: Number(form.seed), config, inputs: [] })
}

export const MAX_SEED = 999_999_999
