/** A playground as a figure. `e2e/embed-controls.spec.ts` checks that its controls fit. */
import { expect, test } from 'vitest'

import { openPage } from '../support/page/open-page.ts'
import { advanceTime, clickButton, pressOn, readDrawnTexts } from '../support/page/user-actions.ts'

const openFigure = (view: string, reducedMotion = false) =>
  // Wide enough to list the oldest revision.
  openPage(`#playground=${view}&embed=stage+narration&controls=play`, {
    width: 800,
    height: 600,
    reducedMotion,
  })

test('the revisions playground narrates a write as a revision, and compacts', async () => {
  const page = await openFigure('revisions')
  expect(page.api.drawn().caption).toContain('stores every change as a new revision')
  await clickButton(page, 'Write a key')
  await page.runUntil(() => {
    expect(page.api.drawn().caption).not.toContain('fsync')
    return readDrawnTexts(page, 'revision').includes('7 tea=hot')
  })
  await page.user.click(page.getByRole('slider', { name: 'Revision to compact at' }))
  expect(readDrawnTexts(page, 'revision')).toContain('2 city=oslo')
  await clickButton(page, 'Compact at 4')
  expect(page.api.state().playing).toBe(true)
  await page.call((api) => api.pause())
  await advanceTime(page, 1)
  expect(readDrawnTexts(page, 'revision')).not.toContain('2 city=oslo')
})

test('with reduced motion, a playground waits for the first action and then plays it, by keyboard alone', async () => {
  const page = await openFigure('cluster', true)
  const { playing, revision } = page.api.state()
  expect(playing).toBe(false)
  await pressOn(page, page.getByRole('button', { name: 'Write a key' }), '{Enter}')
  await page.runUntil(() => page.api.state().revision === revision + 1)
})

test.each(['{Escape}', 'i'])('%s does not close an embedded playground’s view', async (key) => {
  const page = await openFigure('wal')
  await pressOn(page, page.getByRole('button', { name: 'Write 10' }), key)
  expect(readDrawnTexts(page, 'wal-segment')).not.toBe('')
})

test('the WAL playground rotates its segment, and keeps its files through a crash', async () => {
  const page = await openFigure('wal')
  const listSegments = () => readDrawnTexts(page, 'wal-segment').split('\n')
  const closed = listSegments()
  expect(closed).toHaveLength(2)
  await clickButton(page, 'Write 10')
  await advanceTime(page, 3)
  expect(listSegments()).toContainEqual(expect.stringMatching(/^0{15}2-/))
  await clickButton(page, 'Crash n3')
  expect(page.getByRole('button', { name: 'Restart n3' })).toBeInTheDocument()
  expect(listSegments()).toEqual(expect.arrayContaining(closed))
})
