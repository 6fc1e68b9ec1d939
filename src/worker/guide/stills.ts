import { Player } from '../../sim/cluster/player.ts'
import type { Still } from '../../model/protocol/view/guide.ts'
import { comparePos, type Pos } from '../../model/position.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { Outcomes } from '../../model/explain/outcomes.ts'
import { EntriesTold } from '../views/entries-told.ts'
import { flightsOfWindow } from '../views/flight.ts'
import { projectWorld } from '../views/world.ts'

interface Moments {
  readonly runs: readonly { readonly recording: Recording }[]
  readonly stops: readonly { readonly run: number; readonly pos: Pos }[]
}

/** The moment of each stop as a picture needs it, in their order. Every run is played once. */
export function stillsOf({ runs, stops }: Moments): readonly Still[] {
  const stills = new Map<number, Still>()
  for (const [place, { recording }] of runs.entries()) {
    const own = stops
      .flatMap(({ run, pos }, step) => (run === place ? [{ step, pos }] : []))
      .sort((a, b) => comparePos(a.pos, b.pos))
    const player = Player.start(recording)
    const outcomes = new Outcomes()
    const entries = new EntriesTold()
    let traced = 0
    for (const { step, pos } of own) {
      player.runTo(pos, (sim) => {
        for (const event of sim.trace.since(traced)) {
          outcomes.observe(event)
          entries.observe(event, sim)
        }
        traced = sim.trace.length
      })
      const { sim } = player
      const world = projectWorld(sim, { violations: [], checkers: 0, outcomes })
      stills.set(step, {
        world,
        flights: flightsOfWindow(sim),
        entries: [...entries.all],
        at: pos.at,
        electionMs: recording.config.electionMs,
      })
    }
  }
  return stops.flatMap((_, step) => stills.get(step) ?? [])
}
