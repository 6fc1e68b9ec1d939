import type { Still } from '../../model/protocol/view/guide.ts'
import type { EntryAt } from './entry-at.ts'
import type { StageTarget } from './selection.ts'
import type { Light } from './light.ts'
import type { Mark } from './mark.ts'
import type { StageSize } from './free-space.ts'
import type { SceneTexts } from './scene-texts.ts'
import { EVERYTHING, type Shown } from '../../model/protocol/view/signs.ts'
import { stageScene } from './stage-scene.ts'
import { asLessonsShow } from './writes.ts'

/** Of the viewer's time, in ms a µs: as slow as the director plays an election. */
const SLOW = 0.1

/** One moment, for paper and for pages where nothing runs: nobody acts there, so a client who asked for nothing is left out. */
export function stillScene(
  { world, flights, entries, at, electionMs }: Still,
  light: Light | null,
  size: StageSize,
  texts: SceneTexts,
  shown: Shown = EVERYTHING,
  more: { readonly selection?: StageTarget | null; readonly entryAt?: EntryAt } = {},
): readonly Mark[] {
  const told = new Map(entries.map((entry) => [`${entry.index}:${entry.term}`, entry]))
  return stageScene({
    world: {
      ...asLessonsShow(world, shown),
      clients: world.clients.filter(({ requests }) => requests.length > 0),
    },
    flights,
    at,
    electionMicros: electionMs * 1000,
    viewMs: (time) => time * SLOW,
    size,
    reserved: [],
    planned: null,
    selection: null,
    hover: null,
    light,
    rush: false,
    shown,
    entryAt: (index, term) => told.get(`${index}:${term}`),
    texts,
    ...more,
  })
}
