import { expect, test } from 'vitest'

import { addressOf } from '../e2e/moment-address.ts'
import { MOMENTS } from '../e2e/moments.ts'
import { readGuide } from '../src/node/cli/our-pages.ts'
import { LANGS } from '../src/web/i18n/catalogue.ts'
import { texts } from '../src/web/i18n/texts.ts'
import type { Still } from '../src/model/protocol/view/guide.ts'
import { EVERYTHING, type Shown } from '../src/model/protocol/view/signs.ts'
import { parsePos } from '../src/model/position-text.ts'
import type { Mark } from '../src/web/scene/mark.ts'
import { stillScene } from '../src/web/scene/still-scene.ts'
import { textWidth } from '../src/web/scene/text-width.ts'
import { sourceOf } from '../src/model/story/source.ts'
import { calmAt } from '../src/web/ui/kit/sign-table.ts'
import { sceneTexts } from '../src/web/ui/stage/scene-words.ts'
import { stillsOf } from '../src/worker/guide/stills.ts'
import { ourStory } from './played.ts'

/**
 * Draws every story step and every fixed moment at every stage size in both languages. Marks name colors by token, so they are the same in
 * both themes; `tokens.test.ts` checks the tokens.
 */

/** The measured stage on a desktop, a projector, a tablet, a phone, a phone in landscape, and in an embed. */
const STAGES = [
  { width: 840, height: 509 },
  { width: 709, height: 309 },
  { width: 820, height: 473 },
  { width: 390, height: 316 },
  { width: 490, height: 195 },
  { width: 720, height: 352 },
]

const STORIES = [...readGuide('en').cards.values()]
  .filter(({ name, links }) => links === null && ['scene', 'lesson'].includes(sourceOf(name).kind))
  .map(({ name }) => name)

test.each(STORIES)('every step of %s fits every stage', (name) => {
  const problems = stillsOf(ourStory(name)).flatMap((still, step) =>
    problemsOf(still, calmAt(name, step) ?? EVERYTHING).map((problem) => `step ${step + 1}, ${problem}`),
  )
  expect(problems).toEqual([])
})

// The moment with its own recording is about a long Log panel, which `pictures.spec.ts` checks on every screen.
test.each(MOMENTS.filter(({ recording }) => recording === undefined))(
  'the moment $name fits every stage',
  async (moment) => {
    const { recording, at } = await addressOf(moment)
    const pos = parsePos(at)
    if (!pos.ok) throw new Error(`${at} is not a position`)
    const [still] = stillsOf({ runs: [{ recording }], stops: [{ run: 0, pos: pos.value }] })
    expect(problemsOf(still!, EVERYTHING)).toEqual([])
  },
)

function problemsOf(still: Still, shown: Shown): readonly string[] {
  return STAGES.flatMap((size) =>
    LANGS.flatMap((lang) => {
      const marks = stillScene(still, null, size, sceneTexts(texts(lang), [], shown), shown)
      const ids = marks.map(({ id }) => id)
      return [
        ...still.world.members
          .filter(({ name }) => !ids.some((id) => id.split(':').includes(name)))
          .map(({ name }) => `${name} is not drawn`),
        ...(new Set(ids).size === ids.length ? [] : ['two marks share an id']),
        ...marks.filter(isMalformed).map(({ id }) => `${id} is malformed`),
        ...marks.filter((mark) => leaves(mark, size)).map(({ id }) => `${id} leaves the stage`),
      ].map((problem) => `${size.width}×${size.height} ${lang}: ${problem}`)
    }),
  )
}

function isMalformed(mark: Mark): boolean {
  const content = mark.kind === 'text' ? mark.text : mark.d
  return /NaN|Infinity|undefined/.test(`${mark.x} ${mark.y} ${mark.scale} ${content} ${mark.label}`)
}

/** Whether a horizontal text extends past an edge of the stage by more than a pixel. */
function leaves(mark: Mark, stage: (typeof STAGES)[number]): boolean {
  if (mark.kind !== 'text' || mark.rotate !== 0 || mark.text === '') return false
  const size = mark.size * mark.scale
  const width = textWidth(mark.text, size, mark.weight, mark.mono)
  const left = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor]
  return left < -1 || left + width > stage.width + 1 || mark.y - 0.7 * size < -1 || mark.y > stage.height + 1
}
