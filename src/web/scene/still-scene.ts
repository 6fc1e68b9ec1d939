import type { Lang } from '../../base/lang.ts'
import type { StillFrame } from '../../model/protocol/view/guide.ts'
import { FULL_DETAIL_LEVEL } from '../../model/protocol/view/layers.ts'
import type { EntryLookup } from '../../model/protocol/view/world.ts'
import { createCatalogTranslator } from '../i18n/translator.ts'
import type { StageOptions } from './input.ts'
import type { Mark } from './mark.ts'
import { buildStageScene } from './stage-scene.ts'

/** Playback milliseconds per simulated microsecond, the speed at which automatic pacing plays an election. */
const PLAYBACK_MS_PER_MICRO = 0.1

/** The options of a picture that stands still and has no controls. */
export const STILL_OPTIONS: Omit<StageOptions, 'size' | 'electionMicros'> = {
  reserved: [],
  detail: FULL_DETAIL_LEVEL,
  selection: null,
  hover: null,
  picked: [],
  highlights: null,
  rulesOff: [],
  isStill: true,
  showsIdleClients: false,
}

/** Builds the marks of a still frame for print and static pages. `entryAt` replaces the frame's own entries. */
export function buildStillFrameScene(
  { world, flights, entries, at, electionMs }: StillFrame,
  lang: Lang,
  {
    entryAt,
    ...options
  }: Pick<StageOptions, 'size'> & Partial<StageOptions> & { readonly entryAt?: EntryLookup },
): readonly Mark[] {
  const lookUp: EntryLookup = (index, term, member) => {
    const same = entries.filter((entry) => entry.index === index && entry.term === term)
    return same.findLast((entry) => entry.member === member) ?? same[0]
  }
  return buildStageScene(
    { ...STILL_OPTIONS, electionMicros: electionMs * 1000, ...options },
    {
      world,
      flights,
      events: [],
      entryAt: entryAt ?? lookUp,
      at,
      restedAt: at,
      viewMs: (time) => time * PLAYBACK_MS_PER_MICRO,
    },
    createCatalogTranslator('picture', lang),
  ).marks
}
