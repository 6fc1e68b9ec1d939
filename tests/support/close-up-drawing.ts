import type { Lang } from '../../src/base/lang.ts'
import type { CloseUp } from '../../src/model/protocol/view/storage.ts'
import { createCatalogTranslator } from '../../src/web/i18n/translator.ts'
import type { DemoOptions } from '../../src/web/renderer/input.ts'
import type { StageSize } from '../../src/web/renderer/layout-constraints.ts'
import type { Mark } from '../../src/web/renderer/mark.ts'
import { buildStageDrawing } from '../../src/web/renderer/stage-drawing.ts'
import { STILL_OPTIONS } from '../../src/web/renderer/still-drawing.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import type { PlaybackSample } from './playback-samples.ts'

/** The playground's stage at 1366x768, the same with Details open, and at 390x844. */
export const STAGES = {
  desktop: { width: 1182, height: 548 },
  besideDetails: { width: 740, height: 450 },
  phone: { width: 390, height: 500 },
} as const

/** Draws a sample's opened member in a close-up, below the view tabs. With `isResting`, no transition is under way. */
export function drawCloseUp(
  { storage, entries, ...sample }: PlaybackSample,
  focus: CloseUp,
  {
    size,
    lang = 'en',
    isResting = false,
    demo = null,
    key = null,
  }: { size: StageSize; lang?: Lang; isResting?: boolean; demo?: DemoOptions | null; key?: string | null },
): readonly Mark[] {
  const member = storage.at(-1)?.view.member ?? ''
  return buildStageDrawing(
    {
      ...STILL_OPTIONS,
      size,
      reserved: [{ x: 8, y: 8, width: 256, height: 44 }],
      electionMicros: 1_000_000,
      isStill: isResting,
      demo,
      inside: { member, focus, half: null, entry: null, key, line: null },
    },
    {
      ...sample,
      flights: [],
      storage: isResting ? storage.slice(-1) : storage,
      entryAt: (index, term, name) => entries.get(entryIndexTermKey(index, term), name),
      restedAt: null,
    },
    createCatalogTranslator('picture', lang),
  ).marks
}
