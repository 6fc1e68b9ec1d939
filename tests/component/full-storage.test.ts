/** While the reader's work cannot be stored, the page says so and offers it as a file. */
import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { createLimitedStorage } from '../support/page/limited-storage.ts'
import { openPage, type Page } from '../support/page/open-page.ts'
import {
  chooseFromMenu,
  clickButton,
  dropFile,
  readInputs,
  readStatuses,
} from '../support/page/user-actions.ts'

const openTab = (localStorage: Storage) => openPage('#page=playground', { reducedMotion: true, localStorage })
const findMark = (page: Page) => page.queryByRole('complementary', { name: /^Not saved/ })

async function repeat(page: Page, button: string, count: number): Promise<void> {
  for (let i = 0; i < count; i++) await clickButton(page, button)
}

async function listRecent(localStorage: Storage): Promise<readonly (string | undefined)[]> {
  const page = await openTab(localStorage)
  await chooseFromMenu(page, 'More', 'Recent clusters…')
  const items = within(page.getByRole('dialog')).getAllByRole('listitem')
  return items.map(({ textContent }) => /\d+ actions?/.exec(textContent)?.[0])
}

test('the mark stays while saving fails, its file opens, and a new tab knows that its copy is outdated', async () => {
  const { storage, fill, free } = createLimitedStorage()
  const page = await openTab(storage)
  await clickButton(page, 'Write a key')
  expect(findMark(page)).toBeNull()
  fill()
  for (let i = 0; i < 3; i++) {
    await clickButton(page, 'Write a key')
    expect(findMark(page)).toBeVisible()
  }
  await page.runFor(7000)
  await clickButton(page, 'Save as a file')

  const other = await openTab(storage)
  await clickButton(other, 'Back to my cluster')
  expect(readStatuses(other)).toContain('This is an outdated copy')
  await dropFile(other, 'cluster.json', new Uint8Array(await page.downloads[0]!.arrayBuffer()))
  expect(readInputs(other)).toEqual(readInputs(page))
  await other.close()

  free()
  await clickButton(page, 'Write a key')
  expect(findMark(page)).toBeNull()
  const last = await openTab(storage)
  await clickButton(last, 'Back to my cluster')
  expect(readInputs(last)).toEqual(readInputs(page))
  expect(readStatuses(last)).not.toContain('outdated')
})

test('the oldest run makes room, but not for a run of a few actions', async () => {
  const { storage, fill } = createLimitedStorage()
  for (const [button, count] of [
    ['Write a key', 5],
    ['Read', 4],
  ] as const) {
    const earlier = await openTab(storage)
    await repeat(earlier, button, count)
    await earlier.close()
  }
  fill()
  const page = await openTab(storage)
  await clickButton(page, 'Crash n1')
  expect(findMark(page)).toBeVisible()
  expect(await listRecent(storage)).toEqual(['4 actions', '5 actions'])
  await repeat(page, 'Read', 2)
  expect(findMark(page)).toBeNull()
  expect(await listRecent(storage)).toEqual(['3 actions', '4 actions'])
})
