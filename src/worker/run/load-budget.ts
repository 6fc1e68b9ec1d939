import { isRemoteTraffic } from '../../model/input/remote-traffic.ts'
import type { Pos } from '../../model/position.ts'
import { WorkBudget, WorkBudgetExceededError, STORY_WORK_LIMITS } from '../../sim/story/budget.ts'
import type { SeekableRun } from './seekable-run.ts'
import { PACING_HORIZON_MICROS } from '../../model/activities/activity.ts'

/** Step budget for a link, a script, or the lines that one action runs. Enough for an hour of nine members with a workload. */
const MAX_STEPS = 4_000_000
const MAX_BYTES = 10 * STORY_WORK_LIMITS.bytes
/** Steps between two checks of progress. A run that would need ten budgets at its current rate is aborted early. */
const RATE_CHECK_INTERVAL = 200_000

export function createLoadBudget(steps = MAX_STEPS): WorkBudget {
  return new WorkBudget({ steps, bytes: MAX_BYTES })
}

/**
 * Advances a new run to the position in an untrusted link. Returns false if that exceeds the work budget, which is the
 * same on every machine.
 */
export function advanceWithinBudget(run: SeekableRun, at: Pos, maxSteps = MAX_STEPS): boolean {
  const budget = createLoadBudget(maxSteps)
  let [inputs, paced] = [0, { at: 0, done: 0 }]
  try {
    run.advance(at, (sim) => {
      const now = sim.pos.at
      const done = sim.steps + sim.trace.length
      const ran = run.player.inputsDone === inputs ? undefined : run.recording.inputs[inputs]
      if (ran === undefined || isRemoteTraffic(ran.input)) budget.spend(sim)
      else budget.spendLine(sim, (done * PACING_HORIZON_MICROS) / Math.max(now, PACING_HORIZON_MICROS))
      inputs = run.player.inputsDone
      if (done < paced.done + RATE_CHECK_INTERVAL) return
      if (
        RATE_CHECK_INTERVAL * (at.at - now) >
        10 * maxSteps * Math.max(now - paced.at, PACING_HORIZON_MICROS)
      )
        throw new WorkBudgetExceededError()
      paced = { at: now, done }
    })
    return true
  } catch (error) {
    if (error instanceof WorkBudgetExceededError) return false
    throw error
  }
}
