import { expect, test } from 'vitest'

import { openPage, type Page } from '../../../../../tests/support/page/open-page.ts'
import { clickButton, fill, readStatuses } from '../../../../../tests/support/page/user-actions.ts'

const STILL = { reducedMotion: true }

/** The page searches for a history once the user has stopped typing. */
const waitForVerdict = (page: Page) => page.runFor(1000)

test('a lecturer types an exam question, fixes a typo, and gets a link with the answers hidden', async () => {
  const page = await openPage('#page=teach', STILL)
  const getField = () => page.getByRole('textbox', { name: 'The table as text' })
  await clickButton(page, 'Start from these logs')
  await clickButton(page, 'Type or paste')
  await page.user.keyboard('a: 1 1 2 2{Enter}b: 1 x')
  expect(page.getByRole('alert')).toHaveTextContent('Row 2 (b) has "x"')
  await page.reload()
  expect(getField()).toHaveValue('a: 1 1 2 2\nb: 1 x')
  await fill(page, getField(), 'a: 1 1 2 2\nb: 1 1\nc (down): 1 1 2 4\nd: 1 1 3\ne: 1')
  await waitForVerdict(page)
  expect(page.getByRole('heading', { name: 'These logs can happen.' })).toBeVisible()
  await clickButton(page, 'Make it an exercise')
  await clickButton(page, 'Copy link')

  const student = await openPage(await page.readClipboard(), STILL)
  expect(student.getByRole('button', { name: 'd, entry 3, term 3' })).toBeVisible()
  expect(student.queryByRole('button', { name: 'Let a run' })).toBeNull()
  await clickButton(student, 'Show the answers')
  expect(student.getByRole('group', { name: 'a' })).toHaveTextContent('Yes, 3 votes')
  await student.user.hover(
    student.getByRole('button', { name: 'd rejects a: a’s last term is 2, lower than d’s 3.' }),
  )
  expect(student.getByText(/d rejects a: a’s last term is 2/)).toBeVisible()
})

test('cells are edited by keyboard and keypad, and a violation marks its cells', async () => {
  const page = await openPage('#page=logs&logs=a:1/b:1', STILL)
  await clickButton(page, 'Append to a')
  await page.user.keyboard('23{ArrowDown}')
  await clickButton(page, 'Term 1')
  await clickButton(page, 'Term 3')
  expect(page.hash).toMatch(/logs=a:1\+2\+3\/b:1\+1\+3$/)
  await waitForVerdict(page)
  expect(readStatuses(page)).toMatch(/cannot happen.*Log Matching/)
  expect(page.getAllByRole('button', { name: /part of the violation/ })).toHaveLength(4)
  await clickButton(page, 'Figure 8')
  await clickButton(page, 'Restore my table')
  expect(page.hash).toMatch(/logs=a:1\+2\+3\/b:1\+1\+3$/)
})

test('a search can be canceled and restarted', async () => {
  const page = await openPage('#page=logs&answers=0', STILL)
  const release = page.holdWorker()
  await clickButton(page, 'Show the answers')
  await clickButton(page, 'Cancel')
  await release()
  await clickButton(page, 'Search again')
  await waitForVerdict(page)
  expect(page.getByRole('heading', { name: 'These logs can happen.' })).toBeVisible()
})

test('cells that are pasted from a spreadsheet open, and survive a reload', async () => {
  const page = await openPage('#page=logs', STILL)
  await clickButton(page, 'Type or paste')
  await page.user.paste('server\t1\t2\t3\r\na\t1\t1\t2\r\nb\t1\t\t\r\n')
  await page.reload()
  expect(page.getByRole('alert')).toBeEmptyDOMElement()
  expect(page.getAllByRole('button', { name: /, entry \d+, term / })).toHaveLength(4)
  expect(page.getByRole('button', { name: 'a, entry 3, term 2, safe' })).toBeVisible()
})
