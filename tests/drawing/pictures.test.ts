/** Settled pictures. Review a change of the drawing in `pictures/*.svg`, and accept it with `-u`. */
import { expect, test } from 'vitest'

import { defined } from '../../src/base/assert.ts'
import { PLAYGROUND_VIEWS } from '../../src/model/view.ts'
import { readColorTokens } from '../../src/node/data-files.ts'
import { drawPlaygroundPoster } from '../../src/node/prerender/figure-files.ts'
import { findKeyStep } from '../../src/node/prerender/figures.ts'
import { buildHexPalettes } from '../../src/node/prerender/palette.ts'
import { POSTER_SIZE, type PosterDrawing } from '../../src/renderer/poster/poster.ts'
import { drawStepPoster } from '../../src/renderer/poster/step-poster.ts'
import { marksToSvg } from '../../src/renderer/to-svg-string.ts'
import { DEMO_IDS } from '../support/demos.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { getStoryStills } from '../support/story-stills.ts'

const STORIES = [
  ...DEMO_IDS.map((id) => `demo-${id}`),
  'article-reads',
  'article-timeout',
  'article-watch',
  'figure-7',
  'figure-8',
  'joint-consensus',
  'learner',
  'lease-failover',
  'space-quota',
  'split-vote',
  'two-leaders',
]

const { light } = buildHexPalettes(readColorTokens())

async function expectPicture(name: string, { wide, sizes, caption, alt }: PosterDrawing): Promise<void> {
  const svg = marksToSvg(wide, sizes?.wide ?? POSTER_SIZE, light, {
    minify: true,
    metadata: { title: caption, desc: alt },
  })
  await expect(svg).toMatchFileSnapshot(`pictures/${name}.svg`)
}

test.for(STORIES)('the key step of %s is drawn as its picture', async (name) => {
  const story = playBuiltInStory(name)
  const key = findKeyStep(story)
  const [step, still] = [story.steps[key], getStoryStills(name)[key]]
  await expectPicture(name, drawStepPoster(story, defined(step, 'a key step'), defined(still, 'its still')))
})

test.for(PLAYGROUND_VIEWS)('the playground’s %s view is drawn as its picture', (view) =>
  expectPicture(`playground-${view}`, drawPlaygroundPoster(view, 'en')),
)
