import { viewBeside } from '../../session/store/shown-beside.ts'
import type { PlayedSaid, PlayedStory } from '../../../model/story/story.ts'

/** What stands beside the picture in a hall. `has`: at any stop of the same run; it is as wide as the widest of these. */
export interface BoardPlan {
  readonly shows: Shows
  readonly has: readonly Shows[]
}

type Shows = 'log' | 'figure' | 'nothing'

const WRITES = /\b(put|del|txn|lease grant)\b/
/** Their lenses are not made for a wall. */
const NOT_FOR_A_WALL = ['nothing', 'runs', 'logs']

/** null: the picture has the whole width. A board keeps its place through all stops of a run, so nobody moves between two sentences. */
export function boardOf({ runs, stops }: PlayedStory, here: PlayedSaid): BoardPlan | null {
  // Two pictures need the whole width.
  if (here.beside !== null) return null
  const isWritten = runs[here.run]?.lines.some(({ text }) => WRITES.test(text)) === true
  const showsAt = ({ shown }: PlayedSaid): Shows =>
    NOT_FOR_A_WALL.includes(shown.what)
      ? 'nothing'
      : viewBeside(shown).lens !== 'log'
        ? 'figure'
        : isWritten
          ? 'log'
          : 'nothing'
  const all = [here, ...stops.filter(({ run, beside }) => run === here.run && beside === null)].map(showsAt)
  return all.every((one) => one === 'nothing') ? null : { shows: showsAt(here), has: all }
}
