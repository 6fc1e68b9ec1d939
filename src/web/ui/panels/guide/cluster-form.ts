import { ok, refuse, type Result } from '../../../../base/result.ts'
import { pageConfig, type ClusterConfig } from '../../../../model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../../../model/recording/recording.ts'
import type { Release } from '../../../../model/releases/releases.ts'
import { applySetting, rangeOf, refusesConfig } from '../../../../model/recording/settings.ts'

/** Settings that a reader chooses by hand; an address takes all the others, too. */
export const CHOSEN = ['workload', 'heartbeatMs', 'electionMs', 'snapshotCount', 'walSegmentBytes'] as const
export type Chosen = (typeof CHOSEN)[number]

/** As typed. */
export type ClusterForm = Readonly<Record<Chosen | 'members' | 'seed', string>> & {
  readonly release: Release
}

/** Why no cluster can be made of it. */
export type FormProblem =
  | {
      readonly why: 'not-whole'
      readonly field: Chosen | 'seed'
      readonly least: number
      readonly most: number
    }
  /** `least`: the shortest election time-out, in ms, that goes with the heartbeat. */
  | { readonly why: 'too-short'; readonly least: number }

/** The cluster that is shown, to change what one wants to change. */
export function formOf({ config, seed }: Recording): ClusterForm {
  const chosen = Object.fromEntries(CHOSEN.map((key) => [key, String(config[key])])) as Record<Chosen, string>
  return {
    ...chosen,
    members: String(config.initialCluster.length),
    seed: String(seed),
    release: config.release,
  }
}

/** Builds the run that the New cluster form describes. */
export function clusterOf(form: ClusterForm): Result<Recording, FormProblem> {
  const members = Number(form.members)
  const { release } = form
  let config: ClusterConfig = pageConfig(members, release)
  for (const field of CHOSEN) {
    const next = applySetting(config, field, form[field])
    const [least, most] = rangeOf(field)
    if (!next.ok) return refuse({ why: 'not-whole', field, least, most })
    config = next.value
  }
  if (!/^\d{1,9}$/.test(form.seed))
    return refuse({ why: 'not-whole', field: 'seed', least: 0, most: MOST_SEED })
  // Numbers that are each right can only be wrong in this way together.
  if (refusesConfig(config) !== null) return refuse({ why: 'too-short', least: 5 * config.heartbeatMs })
  return ok({ version: RECORDING_VERSION, seed: Number(form.seed), config, inputs: [] })
}

export const MOST_SEED = 999_999_999
