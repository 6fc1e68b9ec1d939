import { Budget, BudgetSpent, STORY_COSTS } from '../sim/story/budget.ts'
import type { Pos, SimMicros } from '../model/position.ts'
import type { SeekableRun } from './seekable-run.ts'

/** In the steps of `Budget`: a whole hour of nine members and their app fits. */
const MOST_STEPS = 4_000_000
const MOST_BYTES = 10 * STORY_COSTS.bytes
/** After so many steps the pace is looked at; a run that would need ten budgets at that pace is not waited for. */
const PACE_EVERY = 200_000
/** The pacing looks so far ahead at every Input. */
const LOOKS_AHEAD: SimMicros = 1_000_000

/** Takes a new run to the moment that anybody's link names. false: that costs more than a link may, on every machine alike. */
export function reachesWithinBudget(run: SeekableRun, at: Pos, mostSteps = MOST_STEPS): boolean {
  const budget = new Budget({ steps: mostSteps, bytes: MOST_BYTES })
  let [inputs, paced] = [0, { at: 0, done: 0 }]
  try {
    run.advance(at, (sim) => {
      const now = sim.pos.at
      const done = sim.steps + sim.trace.length
      if (run.player.inputsDone === inputs) budget.spend(sim)
      else budget.spendLine(sim, (done * LOOKS_AHEAD) / Math.max(now, LOOKS_AHEAD))
      inputs = run.player.inputsDone
      if (done < paced.done + PACE_EVERY) return
      if (PACE_EVERY * (at.at - now) > 10 * mostSteps * Math.max(now - paced.at, LOOKS_AHEAD))
        throw new BudgetSpent()
      paced = { at: now, done }
    })
    return true
  } catch (error) {
    if (error instanceof BudgetSpent) return false
    throw error
  }
}
