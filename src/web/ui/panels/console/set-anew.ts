import { ok, refuse, type Result } from '../../../../base/result.ts'
import type { Recording } from '../../../../model/recording/recording.ts'
import { applyAssignment, refusesConfig } from '../../../../model/recording/settings.ts'

/** What a cluster takes while it runs. */
const LIVE = /^(lossPermille|jitterMs|fsyncMs|latencyMs)=/

/** The cluster that typed `set` lines ask for, from its start; null where the run that is shown can take what was typed. */
export function setAnew(typed: string, { version, seed, config }: Recording): Result<Recording> | null {
  const lines = typed.trim().split('\n')
  const assignments = lines.flatMap((line) => /^\s*set\s+(\S+)\s*$/.exec(line)?.[1] ?? [])
  if (assignments.length < lines.length || assignments.every((one) => LIVE.test(one))) return null
  let made: Recording = { version, seed, config, inputs: [] }
  for (const assignment of assignments) {
    const [, other] = /^seed=(\d{1,15})$/.exec(assignment) ?? []
    const next = other === undefined ? applyAssignment(made.config, assignment) : ok(made.config)
    if (!next.ok) return next
    made = { ...made, seed: Number(other ?? made.seed), config: next.value }
  }
  const refusal = refusesConfig(made.config)
  return refusal === null ? ok(made) : refuse(refusal)
}
