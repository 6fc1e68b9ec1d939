import { expect, test } from 'vitest'

import { compressTextForUrl, decompressTextFromUrl } from '../../../../model/recording/text-link.ts'
import { openPage, type Page } from '../../../../../tests/support/page/open-page.ts'
import {
  advanceTime,
  chooseFromMenu,
  clickButton,
  clickTab,
  fill,
  goToPage,
  openPanel,
  readInputs,
  readMembers,
  readStatuses,
  readTexts,
} from '../../../../../tests/support/page/user-actions.ts'
import { ONE_RESTART_ASSIGNMENT, sampleSubmissionLinks } from '../sample-assignment.ts'

const STILL = { reducedMotion: true }

const getScript = (page: Page) => page.getByRole('textbox', { name: /^A script/ })

/** Opens the script editor, and waits until it has run its sample. */
async function openEditor(): Promise<Page> {
  const page = await openPage('#seed=1&members=3', STILL)
  await goToPage(page, 'Teach')
  await clickButton(page, 'Run a script or a story')
  await page.runFor(1000)
  return page
}

/** The editor runs a script once the user has stopped typing. */
async function writeScript(page: Page, text: string): Promise<void> {
  await fill(page, getScript(page), text)
  await page.runFor(1000)
}

async function enterCommand(page: Page, line: string): Promise<void> {
  await fill(page, page.getByRole('textbox', { name: 'Command line' }), line)
  await page.user.keyboard('{Enter}')
}

async function copyLink(page: Page, name: string): Promise<string> {
  await clickButton(page, name)
  return page.readClipboard()
}

test('a student sees the words of a goal, and not its condition', async () => {
  const text =
    '# Down\n\n~~~lab\ncrash n2\nwait 1s\ngoal Repair <b>it</b>: n2 is up and somebody leads\n~~~\n\nGo.\n'
  const page = await openPage(`#story=${compressTextForUrl(text)}`, STILL)
  expect(page.getByText('Repair <b>it</b>')).toBeVisible()
  await clickButton(page, 'Begin')
  expect(page.document.body).toHaveTextContent('Repair <b>it</b>')
  expect(page.document.body).not.toHaveTextContent('n2 is up')
})

test('an assignment is written in the script editor, solved from its link, submitted and graded', async () => {
  const page = await openEditor()
  await writeScript(page, ONE_RESTART_ASSIGNMENT)
  expect(page.getByTestId('task-status')).toHaveTextContent('It runs.')

  const student = await openPage(await copyLink(page, 'Copy a link with the solution'), STILL)
  expect(student.document.querySelector('section h2')).toHaveTextContent('Three are <b>gone</b>')
  await clickButton(student, 'Begin')
  await clickTab(student, 'Task')
  await fill(student, student.getByRole('textbox', { name: /name/i }), 'Ana')
  await clickTab(student, 'Console')
  await enterCommand(student, 'restart n2')
  await advanceTime(student, 3)
  expect(student.getByTestId('task-status')).toHaveTextContent('Solved. It took 1 action')
  expect(student.getByRole('row', { name: /^commands typed/ })).toHaveTextContent(/^commands typed10$/)
  expect(readTexts(student.getAllByRole('columnheader'))).toEqual(['you', 'author'])
  const submission = await copyLink(student, 'Copy submission link')
  expect(submission).toContain('&by=Ana&')
  await clickButton(student, 'Show the solution')
  await clickButton(student, 'Back to my run')
  expect(student.getByTestId('task-status')).toHaveTextContent('Solved. It took 1 action')

  await goToPage(page, 'Teach')
  await clickButton(page, 'Grade submissions')
  await fill(
    page,
    page.getByLabelText(/^Paste the links/),
    [`Ada ${submission}`, ...sampleSubmissionLinks(13).map((line) => line.replace(/^s/, 'S'))].join('\n'),
  )
  await clickButton(page, 'Grade')
  expect(page.getByTestId('task-status')).toHaveTextContent(/^\d+ of 14 solved it/)
  await clickButton(page, 'Save CSV')
  expect(await page.downloads[0]?.text()).toMatch(/\nAna,Three are <b>gone<\/b>,true,\d+(\.\d)?,1,/)
  const before = page.api.traceHash()
  await clickButton(page, 'Ana')
  expect(page.getByTestId('task-note')).toHaveTextContent(/^Ana, on the stage: restart n2 \(\d+\.\d s\)$/)
  expect(page.api.traceHash()).not.toBe(before)
  // Ana has solved another assignment, whose table is too short for a search field.
  await fill(page, page.getByLabelText('Find a name'), 'student 12')
  expect(readTexts(page.getAllByRole('rowheader')).toSorted()).toEqual(['Analisted as “Ada”', 'Student 12'])
})

test('no link for students has the solution', async () => {
  const page = await openEditor()
  await writeScript(page, ONE_RESTART_ASSIGNMENT)
  const link = await copyLink(page, 'Copy link')
  expect(decompressTextFromUrl(link.split('story=')[1] ?? '', 1e6)).not.toContain('restart')
  expect(page.getByRole('link', { name: 'Play it in a new tab' })).toHaveAttribute('href', link)
  await chooseFromMenu(page, 'Share', 'Copy link')
  expect(await page.readClipboard()).toBe(link)
  await clickButton(page, 'Save as .md')
  expect(await page.downloads[0]?.text()).toBe(`---\nversion: 4\n---\n${ONE_RESTART_ASSIGNMENT}`)
  const student = await openPage(link, STILL)
  await clickButton(student, 'Begin')
  await clickTab(student, 'Task')
  expect(student.getByRole('button', { name: 'Copy a link to hand it in unsolved' })).toBeVisible()
  expect(student.queryByRole('button', { name: 'Show the solution' })).toBeNull()
})

test('a story from the script editor opens from its link, saves as Markdown and prints', async () => {
  const page = await openEditor()
  await writeScript(page, '# My story\n\n~~~lab\nwait until everybody is up\n~~~\n\nAll three are back.\n')
  expect(page.getByTestId('task-status')).toHaveTextContent('It runs.')
  const viewer = await openPage(await copyLink(page, 'Copy link'), STILL)
  expect(viewer.document.querySelector('[data-story=here]')).toHaveTextContent('All three are back.')
  await clickButton(page, 'Save as .md')
  expect(await page.downloads[0]?.text()).toBe(
    decompressTextFromUrl(viewer.hash.split('story=')[1] ?? '', 1e6),
  )
  await clickButton(viewer, 'My story')
  await viewer.user.click(viewer.getByRole('menuitem', { name: 'Handout' }))
  expect(viewer.getByRole('dialog')).toHaveTextContent('All three are back.')
  await viewer.user.keyboard('{Escape}')
  expect(viewer.queryByRole('dialog')).toBeNull()
})

test('the script editor completes words and marks the line with an error, and the console accepts set', async () => {
  const page = await openEditor()
  expect(page.getByTestId('script-output')).toHaveTextContent('oslo')
  await writeScript(page, 'campaign n1\nwait until n1 le')
  const lines = page.document.querySelectorAll('li[data-text]')
  expect(Array.from(lines, (line) => line.hasAttribute('data-fault'))).toEqual([false, true])
  await page.user.keyboard('{Tab}')
  expect(getScript(page)).toHaveValue('campaign n1\nwait until n1 leads ')
  await page.runFor(1000)
  expect(page.getByTestId('task-status')).toHaveTextContent('It runs.')
  await clickButton(page, 'Close')
  await openPanel(page, 'Console')
  await enterCommand(page, 'set members=7')
  expect(readStatuses(page)).toContain('Started a new cluster with members=7.')
  expect(readMembers(page)).toHaveLength(7)
})

test('an assignment’s scheduled actions happen on time, and happen again after an undo', async () => {
  const text =
    '# Others\n\n~~~lab\nwait until everybody is up\nafter 200ms crash n3\ngoal n2 is down\n~~~\n\nDo it.\n'
  const page = await openPage(`#story=${compressTextForUrl(text)}`, STILL)
  const playToFirstInput = () => page.runUntil(() => page.api.recording().inputs[0])
  await clickButton(page, 'Begin')
  const first = await playToFirstInput()
  expect(readInputs(page)).toEqual([{ kind: 'crash', member: 'n3' }])
  await page.call((api) => api.pause())
  await page.call((api) => api.undo())
  expect(readInputs(page)).toEqual([])
  await page.call((api) => api.play())
  expect(await playToFirstInput()).toEqual(first)
})
