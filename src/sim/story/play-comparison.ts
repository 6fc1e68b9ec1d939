import { comparePos, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { StoryEvalContext } from '../../model/story/eval-context.ts'
import { RecordingPlayer } from '../cluster/player.ts'
import type { StoryWorkBudget } from './budget.ts'
import { StoryRunObserver } from './run-observer.ts'

/**
 * Plays a story's comparison run (the same actions on a different config) up to `until`. `since` is the position of the
 * previous story step.
 */
export function playComparisonRun(
  recording: Recording,
  {
    until,
    since,
    like,
    budget,
  }: {
    readonly until: Pos
    readonly since: Pos
    readonly like: StoryEvalContext
    readonly budget: StoryWorkBudget
  },
): StoryEvalContext {
  const player = RecordingPlayer.start(recording)
  const reader = new StoryRunObserver(player.sim, 0, true)
  let from = -1
  player.runTo(until, (sim) => {
    if (comparePos(sim.pos, since) <= 0) from = sim.trace.length - 1
    budget.spend(sim)
    reader.read(sim)
  })
  return { ...like, moment: reader.read(player.sim), since: from }
}
