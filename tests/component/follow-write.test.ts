import { fireEvent, within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import { clickButton } from '../support/page/user-actions.ts'

const queryStepper = (page: Page) => page.queryByRole('group', { name: 'Follow this write' })
const readStage = (page: Page) => within(queryStepper(page)!).getByRole('status').textContent
const readCaption = (page: Page) => page.document.querySelector('[data-narration]')?.textContent

/** Sends a write to the paused default cluster. */
async function openWithWrite(): Promise<Page> {
  const page = await openPage('#motion=reduced', { readsAheadWhilePaused: true })
  await clickButton(page, 'Write a key')
  return page
}

test('Follow this write steps through a write, across both views', async () => {
  const page = await openWithWrite()
  await clickButton(page, 'Follow this write')
  expect(readStage(page)).toMatch(/^1 of 8: sent to n\d$/)
  for (const [stage, caption, isInside] of [
    ['2 of 8: appended as entry', /appends entry \d+ to its log/, true],
    ['3 of 8: fsync', /After the fsync/, true],
    ['4 of 8: replicated', /replicates/, false],
    ['5 of 8: committed', /commits entry/, false],
    ['6 of 8: applied as revision', /gets revision/, true],
  ] as const) {
    await clickButton(page, 'Next stage')
    expect(readStage(page)).toContain(stage)
    expect(readCaption(page)).toMatch(caption)
    expect(page.hash.includes('view=inside')).toBe(isInside)
  }
  expect(page.api.drawn().caption).toContain('gets revision')

  await clickButton(page, 'Previous stage')
  expect(readCaption(page)).toContain('commits entry')
  await clickButton(page, 'Stop following')
  expect(queryStepper(page)).toBeNull()
})

test('the arrow keys step through a followed write, and a storage stage has a why-card', async () => {
  const page = await openWithWrite()
  await clickButton(page, 'Follow this write')
  await page.user.keyboard('{ArrowRight}{ArrowRight}{ArrowLeft}')
  expect(readStage(page)).toMatch(/^2 of 8/)
  expect(readCaption(page)).toContain('appends entry')
  await page.user.keyboard('{Escape}')
  expect(queryStepper(page)).toBeNull()

  // The arrow keys now step by caption, which stops at the opened member's storage events.
  await page.user.keyboard('{ArrowRight}')
  expect(readCaption(page)).toContain('After the fsync')
  await clickButton(page, 'Why?')
  expect(page.getByRole('heading', { name: 'What does fsync do?' })).toBeInTheDocument()
})

test('the stepper takes its keys from the moment it appears', async () => {
  const page = await openWithWrite()
  new page.window.MutationObserver((_, observer) => {
    if (queryStepper(page) === null) return
    observer.disconnect()
    fireEvent.keyDown(page.document.body, { key: 'ArrowRight' })
  }).observe(page.document.body, { subtree: true, childList: true })
  await clickButton(page, 'Follow this write')
  expect(readStage(page)).toMatch(/^2 of 8/)
})

test('two presses during a slow seek advance two stages', async () => {
  const page = await openWithWrite()
  await clickButton(page, 'Follow this write')
  const release = page.holdWorker()
  await page.user.keyboard('{ArrowRight}{ArrowRight}')
  await release()
  expect(readStage(page)).toMatch(/^3 of 8/)
})
