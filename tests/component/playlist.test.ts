import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { openPage } from '../support/page/open-page.ts'
import { clickButton, fill, readTexts } from '../support/page/user-actions.ts'

const STILL = { reducedMotion: true }

const writeStory = (title: string, lines = 'wait 1s'): string =>
  `# ${title}\n\n~~~lab\n${lines}\n~~~\n\nRead [this](https://example.com/).\n`
const nameStory = (title: string): string => `story.${compressTextForUrl(writeStory(title))}`

test('a playlist takes a story’s Markdown or link, and its own link plays them as unverified', async () => {
  const page = await openPage('#page=teach', STILL)
  await clickButton(page, /Custom playlist/)
  const editor = within(page.getByRole('dialog'))
  const add = async (text: string): Promise<void> => {
    await fill(page, editor.getByRole('textbox'), text)
    await clickButton(page, 'Add')
  }
  for (const [text, problem] of [
    ['hello', 'neither a story'],
    ['#playlist=two-replicas,no-such-story', 'neither a story'],
    [writeStory('Typo', 'crsh n1'), 'does not play'],
    [`${writeStory('Task')}\n~~~ lab  solution\ncrash n1\n~~~`, 'solution'],
    [`#playlist=${Array.from({ length: 11 }, (_, i) => nameStory(`S${i}`)).join()}`, 'at most 10'],
  ] as const) {
    await add(text)
    expect(editor.getByRole('alert')).toHaveTextContent(problem)
  }
  await add(writeStory('<b>One</b>'))
  await add(`Try [this](https://example.com/#story=${compressTextForUrl(writeStory('Two'))}).`)
  await page.user.selectOptions(editor.getByRole('combobox'), 'two-replicas')
  expect(readTexts(editor.getAllByRole('listitem'))).toEqual(['<b>One</b>', 'Two', 'Why not two replicas?'])
  await clickButton(page, 'Copy link')

  const reader = await openPage(await page.readClipboard(), STILL)
  for (const title of ['<b>One</b>', 'Two']) {
    expect(reader.getByRole('banner')).toHaveTextContent(title)
    expect(reader.getByRole('banner')).toHaveTextContent('unverified')
    expect(reader.document.querySelector('a[href*="example.com"]')).toBeNull()
    await clickButton(reader, /^Next/)
  }
  expect(reader.getByRole('banner')).toHaveTextContent('Why not two replicas?')
  await clickButton(page, 'Clear')
  expect(editor.queryAllByRole('listitem')).toEqual([])
})

test('a solved exercise of one’s own leads on to the playlist’s next story', async () => {
  const task = writeStory('Task', 'wait until leader\ngoal Stop n2: n2 is down')
  const page = await openPage(`#playlist=story.${compressTextForUrl(task)},${nameStory('After')}`, STILL)
  await clickButton(page, /^Begin/)
  await clickButton(page, /^Crash n2/)
  await page.runFor(5000)
  expect(page.getByRole('textbox', { name: /name/i })).toBeVisible()
  await clickButton(page, 'Next')
  expect(page.getByRole('banner')).toHaveTextContent('After')
})

test('a playlist’s link skips a damaged story, and is refused if it has too many', async () => {
  const page = await openPage(`#playlist=story.abc,${nameStory('Whole')}`, STILL)
  expect(page.getByRole('banner')).toHaveTextContent('Whole')
  expect(page.getByText(/"story.abc", so the playlist skips it/)).toBeVisible()
  await page.goto(`#playlist=${Array.from({ length: 11 }, (_, i) => nameStory(`S${i}`)).join()}`)
  expect(page.getByText(/at most 10 stories/)).toBeVisible()
})
