import type { StillFrame } from '../../model/protocol/view/guide.ts'
import type { EntryLookup } from './entry-lookup.ts'
import type { SelectableStageItem } from './selection.ts'
import type { CaptionHighlights } from './highlights.ts'
import type { Mark } from './mark.ts'
import type { StageSize } from './layout-constraints.ts'
import type { StageTexts } from './scene-texts.ts'
import { FULL_DETAIL_LEVEL, type StageDetailLevel } from '../../model/protocol/view/layers.ts'
import { buildStageScene } from './stage-scene.ts'
import { simplifyCommitsForLesson } from './write-ring.ts'

/** Playback milliseconds per simulated microsecond, the speed at which automatic pacing plays an election. */
const PLAYBACK_MS_PER_MICRO = 0.1

/** Builds the marks of a still frame for print and static pages. Clients that have sent no request are omitted. */
export function buildStillFrameScene(
  { world, flights, entries, at, electionMs }: StillFrame,
  highlights: CaptionHighlights | null,
  size: StageSize,
  texts: StageTexts,
  detail: StageDetailLevel = FULL_DETAIL_LEVEL,
  more: { readonly selection?: SelectableStageItem | null; readonly entryAt?: EntryLookup } = {},
): readonly Mark[] {
  const entriesByKey = new Map(entries.map((entry) => [`${entry.index}:${entry.term}`, entry]))
  return buildStageScene({
    world: {
      ...simplifyCommitsForLesson(world, detail),
      clients: world.clients.filter(({ requests }) => requests.length > 0),
    },
    flights,
    at,
    electionMicros: electionMs * 1000,
    viewMs: (time) => time * PLAYBACK_MS_PER_MICRO,
    size,
    reserved: [],
    plannedGroups: null,
    selection: null,
    hover: null,
    highlights,
    isHighRate: false,
    detail,
    entryAt: (index, term) => entriesByKey.get(`${index}:${term}`),
    texts,
    ...more,
  })
}
