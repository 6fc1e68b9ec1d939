import { comparePos, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import type { StoryNow } from '../../model/story/now.ts'
import { Player } from '../cluster/player.ts'
import type { Budget } from './budget.ts'
import { RunReader } from './run-reader.ts'

/** The same actions at the same times in another cluster, as it stands at `until`. `since`: where the last stop was. */
export function playBeside(
  recording: Recording,
  {
    until,
    since,
    like,
    budget,
  }: { readonly until: Pos; readonly since: Pos; readonly like: StoryNow; readonly budget: Budget },
): StoryNow {
  const player = Player.start(recording)
  const reader = new RunReader(player.sim, 0, true)
  let from = -1
  player.runTo(until, (sim) => {
    if (comparePos(sim.pos, since) <= 0) from = sim.trace.length - 1
    budget.spend(sim)
    reader.read(sim)
  })
  return { ...like, m: reader.read(player.sim), since: from }
}
