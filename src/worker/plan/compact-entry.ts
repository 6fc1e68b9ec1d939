import { ok } from '../../base/result.ts'
import { gapAfter } from '../../model/input/burst.ts'
import { MAX_COMPACTING_WRITES } from '../../model/steps/plan.ts'
import type { PlanResult, Rehearsal } from './rehearsal.ts'
import { sampleWrite } from './storage-actions.ts'

/** The least and the most real time that the writes take. */
const PLAY_MS = [2500, 6000] as const

/** Writes until the leader has compacted the entry at `index`, so that a member that lacks it needs a snapshot. */
export function planCompactEntry(rehearsal: Rehearsal, index: number): PlanResult {
  for (let i = 0; i < MAX_COMPACTING_WRITES; i++) {
    const leader = rehearsal.sim.leader()
    if (leader?.server == null || leader.server.node.firstIndex > index) break
    rehearsal.send(sampleWrite(rehearsal), leader.name)
    rehearsal.wait(gapAfter(i))
  }
  rehearsal.play(PLAY_MS)
  rehearsal.endStep({ kind: 'compact-entry', index })
  return ok(rehearsal)
}
