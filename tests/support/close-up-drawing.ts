import type { Lang } from '../../src/base/lang.ts'
import { createCatalogTranslator } from '../../src/i18n/translator.ts'
import { overlapArea, type Box } from '../../src/renderer/graphics/geometry.ts'
import { STILL_OPTIONS, type InsideOptions } from '../../src/renderer/shared/input.ts'
import type { StageSize } from '../../src/renderer/layout/layout-constraints.ts'
import { textBox, type Mark } from '../../src/renderer/graphics/mark.ts'
import { buildStageDrawing } from '../../src/renderer/stage-drawing.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import type { PlaybackSample } from './playback-samples.ts'
import { NO_EMPHASIS, type Emphasis } from '../../src/model/frames/emphasis.ts'
import { INSIDE_VIEW } from '../../src/renderer/inside-view.ts'
import type { CloseUp } from '../../src/model/view.ts'

/** The playground's stage at 1366x768, the same with Details open, and at 390x844. */
export const STAGES = {
  desktop: { width: 1182, height: 548 },
  besideDetails: { width: 740, height: 450 },
  phone: { width: 390, height: 500 },
} as const

/** The box that the view tabs take. */
export const TABS = [{ x: 8, y: 8, width: 256, height: 44 }]

/** Draws a sample's opened member in a close-up, below the view tabs. With `isResting`, no transition is under way. */
export function drawCloseUp(
  { world, events, at, viewMs, storage, entries }: PlaybackSample,
  focus: CloseUp,
  {
    size,
    lang = 'en',
    isResting = false,
    isFreePlay = false,
    emphasis = NO_EMPHASIS,
    ...inside
  }: {
    size: StageSize
    lang?: Lang
    isResting?: boolean
    isFreePlay?: boolean
    emphasis?: Emphasis
  } & Partial<InsideOptions>,
): readonly Mark[] {
  const member = storage.at(-1)?.view.member ?? ''
  return buildStageDrawing(
    {
      ...STILL_OPTIONS,
      size,
      reserved: TABS,
      electionMicros: 1_000_000,
      isStill: isResting,
      isFreePlay,
      emphasis,
      inside: { member, kind: focus, entry: null, key: null, line: null, ...inside },
    },
    {
      world,
      events,
      at,
      viewMs,
      flights: [],
      storage: isResting ? storage.slice(-1) : storage,
      entryAt: (index, term, name) => entries.get(entryIndexTermKey(index, term), name),
      restedAt: null,
    },
    createCatalogTranslator('picture', lang),
    INSIDE_VIEW,
  ).marks
}

/** Lists the visible texts that are under 12 px, cut off by the stage, or covered by another. */
export function findTextProblems(marks: readonly Mark[], stage: Box): readonly string[] {
  const texts = marks.flatMap((mark) =>
    mark.kind === 'text' && mark.opacity > 0.3 && mark.text !== '' ? mark : [],
  )
  const boxes = texts.map(textBox)
  const nameOf = (i: number): string => texts[i]!.id.replace(/[\da-f]{3,}|\d+/g, '#')
  return boxes.flatMap((box, i) => [
    ...(texts[i]!.size * texts[i]!.scale < 12 ? [`${nameOf(i)} is too small`] : []),
    ...(overlapArea(box, stage) < box.width * box.height - 1 ? [`${nameOf(i)} is cut off`] : []),
    ...boxes
      .slice(0, i)
      .flatMap((other, j) => (overlapArea(box, other) > 4 ? `${nameOf(i)} covers ${nameOf(j)}` : [])),
  ])
}
