import { expect, test } from 'vitest'

import { LANGS, type Lang } from '../../src/base/lang.ts'
import {
  DEFAULT_HEIGHT,
  DEMO_HEIGHTS,
  measureStageHeight,
  PLAYGROUND_HEIGHTS,
  type FigureHeight,
} from '../../src/embed/heights.ts'
import { drawPlaygroundPoster } from '../../src/node/prerender/figure-files.ts'
import { textBox, type Mark } from '../../src/renderer/graphics/mark.ts'
import { playStoryFigure, playPlaygroundFigure, type FigureFrame } from '../support/figure-playback.ts'
import { rotateColumns } from '../support/scale.ts'
import { DEMO_IDS } from '../support/demos.ts'
import { PLAYGROUND_VIEWS } from '../../src/model/view.ts'

/** A phone, the narrowest column that keeps every word, and the columns of common documentation themes. */
const WIDTHS = [360, 600, 688, 900]
const STEP_MS = 1000
/** Texts whose ellipsis shortens nothing that matters: a fold, a file name's leading zeros, and a member's "joining…". */
const HARMLESS_ELLIPSIS = /^…[\da-f]*$|\.(wal|snap)$|^(joining|加入中)…$/

const listTitles = (marks: readonly Mark[]) => marks.flatMap(({ id }) => (id.endsWith(':title') ? id : []))

function findProblems(frame: FigureFrame, height: FigureHeight, lang: Lang, hasActions: boolean): string[] {
  return WIDTHS.flatMap((width) => {
    const size = { width, height: measureStageHeight(height, width, hasActions) }
    const { marks, minHeight } = frame.draw(size, lang, hasActions)
    const texts = marks.flatMap((mark) => (mark.kind === 'text' && mark.opacity > 0.9 ? mark : []))
    const outside = texts.filter((mark) => {
      // Deleted items tilt and fall off the stage.
      if (mark.rotate !== 0) return false
      const box = textBox(mark)
      const isBeside = box.x < -1 || box.x + box.width > width + 1
      return isBeside || box.y < -1 || box.y + box.height > size.height + 1
    })
    const shortened = texts.filter(({ text }) => text.includes('…') && !HARMLESS_ELLIPSIS.test(text))
    // A close-up's last resort is the member's name alone.
    const lostTitles = texts.filter(({ id, text }) => id === 'panel:title' && /^n\d$/.test(text))
    return [
      ...(size.height < minHeight ? ['the stage is too low'] : []),
      ...outside.map(({ text }) => `"${text}" leaves the stage`),
      ...(width >= 600 ? [...shortened, ...lostTitles] : []).map(({ text }) => `"${text}" is shortened`),
    ].map((problem) => `${frame.label}, ${width} px: ${problem}`)
  })
}

test.each(DEMO_IDS)('the %s demo fits its figure, and keeps its words from 600 px', async (id) => {
  const problems: string[] = []
  const height = DEMO_HEIGHTS[id] ?? DEFAULT_HEIGHT
  await playStoryFigure({ kind: 'demo', id }, STEP_MS, (frame) => {
    for (const lang of rotateColumns(DEMO_IDS.indexOf(id), LANGS)) {
      problems.push(...findProblems(frame, height, lang, false))
      if (frame.isLast) problems.push(...findProblems(frame, height, lang, true))
    }
    if (!frame.isLast) return
    // Reduced motion must not show a reply that has yet to leave, since it would cover its sender.
    const { marks } = frame.draw({ width: 688, height: 400 }, 'en', false, true)
    expect(marks).not.toContainEqual(expect.objectContaining({ text: 'reply' }))
  })
  expect(problems).toEqual([])
})

test.each(PLAYGROUND_VIEWS)(
  'the %s playground fits its figure, and keeps its words from 600 px',
  async (view) => {
    const problems: string[] = []
    await playPlaygroundFigure(view, 2 * STEP_MS, (frame) => {
      // The figure opens on the parts that its still shows.
      if (frame.label === 'start' && view === 'inside')
        expect(listTitles(frame.draw({ width: 688, height: 400 }, 'en', true).marks)).toEqual(
          listTitles(drawPlaygroundPoster(view, 'en').wide),
        )
      for (const lang of rotateColumns(PLAYGROUND_VIEWS.indexOf(view), LANGS))
        problems.push(...findProblems(frame, PLAYGROUND_HEIGHTS[view], lang, true))
    })
    expect(problems).toEqual([])
  },
)
