import { expect, test } from 'vitest'

import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { openPage } from '../support/page/open-page.ts'
import { clickButton, readStoryState } from '../support/page/user-actions.ts'
import { playBuiltInStory } from '../support/play-story.ts'

test.each([
  ['a demo', '#demo=commit'],
  ['a figure', '#demo=commit&embed=stage+narration&controls=play'],
  ['an author’s story', `#story=${compressTextForUrl(readGuide('en').cards.get('demo-commit')!.text)}`],
])('in %s, the step with a why line offers Why?, and Escape closes only its card', async (_, hash) => {
  const page = await openPage(hash, { reducedMotion: true })
  const index = playBuiltInStory('demo-commit').steps.findIndex(({ why }) => why !== undefined)
  for (let i = 0; i < index; i++) {
    expect(page.queryByRole('button', { name: 'Why?' })).toBeNull()
    await page.user.keyboard('{ArrowRight}')
  }
  const queryCard = () => page.queryByRole('heading', { name: /^Why .*commit/ })
  await clickButton(page, 'Why?')
  expect(queryCard()).toBeInTheDocument()
  await page.user.keyboard('{Escape}')
  expect(queryCard()).toBeNull()
  expect(page.getByRole('button', { name: 'Why?' })).toHaveFocus()
  expect(readStoryState(page)).toBe('here')
})
