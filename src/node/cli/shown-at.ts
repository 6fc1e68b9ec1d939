import { Player } from '../../sim/cluster/player.ts'
import { expectedOf, type Expected } from '../../model/recording/expected.ts'
import type { Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { Outcomes } from '../../model/explain/outcomes.ts'
import { projectWorld } from '../../worker/views/world.ts'

/** What the page would show there, as a link says it. */
export function shownAt(recording: Recording, at: Pos): Expected {
  const player = Player.start(recording)
  player.runTo(at)
  return expectedOf(projectWorld(player.sim, { violations: [], checkers: 0, outcomes: new Outcomes() }))
}
