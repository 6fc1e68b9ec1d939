import { Storage } from 'happy-dom'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { openPage, type Page, type PageOptions } from '../../../../../tests/support/page/open-page.ts'
import { chooseFromMenu, clickButton, fill, runLine } from '../../../../../tests/support/page/user-actions.ts'

const story = (title: string): string =>
  `# ${title}\n\n\`\`\`lab\nwait until somebody leads\n\`\`\`\n\nThe caption of ${title}.\n`

const getScript = (page: Page) => page.getByRole('textbox', { name: /^A script/ })
const openEditor = (options: PageOptions = {}) =>
  openPage('#create=script', { reducedMotion: true, ...options })

async function chooseDraft(page: Page, name: RegExp): Promise<void> {
  await clickButton(page, 'Earlier drafts')
  await page.user.click(page.getByRole('menuitem', { name }))
}

test('a draft outlasts its tab, and two tabs lose nothing to each other', async () => {
  const first = await openEditor()
  const { localStorage } = first
  await fill(first, getScript(first), story('First'))
  await first.close()

  const second = await openEditor({ localStorage })
  expect(getScript(second)).toHaveValue(story('First'))
  const third = await openEditor({ localStorage })
  await fill(third, getScript(third), story('Third'))
  await second.reload()
  expect(getScript(second)).toHaveValue(story('First'))
  await fill(second, getScript(second), story('Second'))
  for (const page of [second, third]) await page.close()

  const last = await openEditor({ localStorage })
  for (const title of ['First', 'Second', 'Third']) {
    await chooseDraft(last, new RegExp(`^${title}`))
    expect(getScript(last)).toHaveValue(story(title))
  }
})

test('Edit as story keeps the draft that it replaces', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), story('Mine'))
  await clickButton(page, 'Close')
  await runLine(page, 'crash n1')
  await chooseFromMenu(page, 'Share', 'Edit as story')
  expect(getScript(page)).not.toHaveValue(story('Mine'))
  // A generated story can be made again, so it takes no draft's place.
  expect(Object.keys(page.localStorage).filter((key) => key.includes('work.script'))).toHaveLength(1)
  await chooseDraft(page, /^Mine/)
  expect(getScript(page)).toHaveValue(story('Mine'))
})

test('in the editor, Share copies the link to the story', async () => {
  const page = await openEditor()
  await fill(page, getScript(page), story('Mine'))
  await chooseFromMenu(page, 'Share', 'Copy link')
  const other = await openPage(await page.readClipboard(), { reducedMotion: true })
  expect(other.api.drawn().caption).toContain('The caption of Mine.')
})

test('a pasted class list survives a reload, but not its tab', async () => {
  const page = await openPage('#create=grades', { reducedMotion: true })
  await fill(page, page.getByRole('textbox'), 'Li Na')
  await page.reload()
  expect(page.getByRole('textbox')).toHaveValue('Li Na')
  expect(Object.values(page.localStorage).join()).not.toContain('Li Na')
})

test('the drafts that release 1.0 has left in a tab open', async () => {
  const sample = readFileSync('tests/fixtures/released/a3395b0f/storage.json', 'utf8')
  const sessionStorage = new Storage()
  for (const [key, value] of Object.entries((JSON.parse(sample) as { tab: Record<string, string> }).tab))
    sessionStorage.setItem(key, value)
  const page = await openEditor({ sessionStorage })
  await page.reload()
  expect(getScript(page)).toHaveValue(story('Outage'))
  await page.goto('#create=grades')
  expect(page.getByRole('textbox')).toHaveValue('Li Na')
})
