import type { Page } from '@playwright/test'

import { predictElections } from '../../../model/raft-logs/elections.ts'
import { studentLogTable } from '../../../model/raft-logs/exercise.ts'
import type { LogTable } from '../../../model/raft-logs/table.ts'
import { rotateColumns } from '../../../../tests/support/scale.ts'
import { readDrawnLogs } from '../../../../e2e/drawn-logs.ts'
import { expect, test } from '../../../../e2e/site.ts'
import { actAndSkip, locatePageLink, copyLink, locateButton } from '../../../../e2e/user-actions.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const caption = (page: Page) => page.locator('[data-story=here]')

const termsByName = (table: LogTable) => Object.fromEntries(table.map(({ name, terms }) => [name, terms]))
const expectLogs = (page: Page, logs: Readonly<Record<string, readonly number[]>>) =>
  expect.poll(() => readDrawnLogs(page)).toEqual(logs)

/** Presses a button that acts on the cluster, and skips the second in which that takes effect. */
const act = (page: Page, name: string) => actAndSkip(page, () => locateButton(page, name).click(), 1)

for (const embed of rotateColumns(1, ['', '&embed=stage+narration&controls=play']))
  test(`an election and a history play with whole logs, and lead back to the table${embed && ' in an embed'}`, async ({
    page,
    site,
  }) => {
    const next = async (text: string): Promise<void> => {
      await (embed ? page.keyboard.press('ArrowRight') : locateButton(page, 'Next').click())
      await expect(caption(page)).toContainText(text)
    }
    await page.goto(`${site}#page=logs&logs=a:1+2/b:1/c:1+3+3${embed}`)
    await locateButton(page, 'Let a run').click()
    await expect(caption(page)).toContainText('a is about to start an election')
    await next('a wins the election for term 4')
    await next('c loses entries 2 and 3')
    await expectLogs(page, { a: [1, 2, 4], b: [1, 2, 4], c: [1, 2, 4] })
    await locateButton(page, 'Back to the table').first().click()

    await locateButton(page, 'Play a history that leads to them').click()
    await expect(caption(page)).toContainText('Every log starts empty')
    for (const text of ['Term 1', 'Term 2', 'Term 3', 'exactly the logs']) await next(text)
    await expectLogs(page, { a: [1, 2], b: [1], c: [1, 3, 3] })
    await locateButton(page, 'Back to the table').last().click()
    await expect(locateButton(page, 'Let c run')).toBeVisible()
  })

test('one link gives a student their own table, and the submission is graded', async ({ page, site }) => {
  test.slow()
  await page.goto(`${site}#page=teach`)
  await locateButton(page, 'Assign homework').click()
  await expect(page.getByLabel('A graded assignment')).toBeChecked()
  await page.getByLabel('A different table for each student').check()
  await page.getByLabel('Your name').fill('Grace')
  const link = await copyLink(locateButton(page, 'Copy link'))
  const table = studentLogTable({ classSeed: Number(/class=(\d+)/.exec(link)?.[1]), student: 'Ada' })
  const right = predictElections(table).find(({ wins, end }) => wins && end.term < 5)?.candidate ?? ''

  await page.goto('about:blank')
  await page.goto(link)
  await page.getByLabel('Your name').fill('Ada')
  await locateButton(page, 'Get my table').click()
  await expect(page.getByText('This assignment is signed “Grace”')).toBeVisible()
  await locateButton(page, 'Begin').click()
  await expectLogs(page, termsByName(table))
  await page.getByRole('button', { name: /^Speed/ }).click()
  await expect(page.getByText('×2')).toBeVisible()
  await page.keyboard.press('Escape')
  const unsolved = await copyLink(locateButton(page, 'Copy a link to hand it in unsolved'))
  await act(page, `Campaign ${right}`)
  await expect(page.getByRole('button', { name: new RegExp(`^${right}, leader`) })).toBeVisible()
  await act(page, 'Write a key')
  const submission = await copyLink(locateButton(page, 'Copy submission link'))

  await page.goto(`${site}#page=playground`)
  await locatePageLink(page, 'Teach').click()
  await locateButton(page, 'Grade submissions').click()
  await page.getByLabel(/^Paste the links/).fill(`${submission}\n${unsolved}`)
  await locateButton(page, 'Grade').click()
  await expect(page.getByTestId('task-status')).toContainText('1 of 2 solved it')
  await expect(page.getByRole('rowheader')).toHaveText(['Ada', 'Ada'])
  await expect(page.getByText(/means no credit.*only limits the term/)).toBeVisible()
  await locateButton(page, 'Ada').last().click()
  await expectLogs(page, termsByName(table))
})

for (const viewport of rotateColumns(1, [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
]))
  test(`the homework draws each log once and in full, ${viewport.width} px wide`, async ({ page, site }) => {
    const table = studentLogTable({ classSeed: 126046, student: 'Ada' })
    await page.setViewportSize(viewport)
    await page.emulateMedia({ reducedMotion: 'no-preference' })
    await page.goto(`${site}#v=1&page=logs&class=126046`)
    await page.getByLabel('Your name').fill('Ada')
    await locateButton(page, 'Get my table').click()
    await expectLogs(page, termsByName(table))
    await locateButton(page, 'Begin').click()
    for (const { name } of table)
      await expect(locateButton(page, `Campaign ${name}`)).toBeInViewport({ ratio: 1 })
    await expectLogs(page, termsByName(table))
    await expect(page.locator('[data-drawn=figure]')).toHaveCount(0)
    // The run is paused at 1 ms, and `drawn()` also lists entries that are still fading in.
    const cells = page.locator('path[data-mark^="entry:"]')
    await expect(cells.first()).toBeAttached()
    const opacities = await cells.evaluateAll((all) =>
      all.map((one) => Number(getComputedStyle(one).opacity)),
    )
    expect(Math.min(...opacities)).toBeGreaterThan(0.5)
  })

test('on a phone, the homework explains each wrong answer, and its solved strip fits', async ({
  page,
  site,
}) => {
  test.slow()
  const elections = predictElections(studentLogTable({ classSeed: 126046, student: 'Ada' }))
  const loser = elections.find(({ wins }) => !wins)?.candidate
  const keeper = elections.find(({ wins, end }) => wins && end.term === 5)?.candidate
  const right = elections.find(({ wins, end }) => wins && end.term < 5)?.candidate
  const alert = page.getByRole('alert').filter({ hasText: 'out of reach' })
  const stageHeight = async () => (await page.getByRole('main').boundingBox())?.height ?? 0
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(`${site}#v=1&page=logs&class=126046&variant=2`)
  await page.getByLabel('Your name').fill('Ada')
  await locateButton(page, 'Get my table').click()
  await locateButton(page, 'Begin').click()
  await expect(locateButton(page, 'Start again')).toBeVisible()
  const height = await stageHeight()
  expect(height).toBeGreaterThan(400)
  for (const [name, reason] of [
    [loser, 'lost the election for term 6'],
    [keeper, 'won, but a leader never overwrites its own entry 5'],
  ]) {
    await act(page, `Campaign ${name}`)
    await expect(alert).toContainText(`${name} ${reason}`)
    expect(await stageHeight()).toBe(height)
    await locateButton(page, 'Start again').click()
    await expect(alert).toBeHidden()
    await expect.poll(() => page.evaluate('etcdscope.recording().inputs.length')).toBe(0)
  }

  await act(page, `Campaign ${right}`)
  // Ada's leader has no entry 5 to conflict with, so only a write overwrites it.
  await expect(page.getByRole('button', { name: new RegExp(`^${right}, leader`) })).toBeVisible()
  await expect(alert).toBeHidden()
  await act(page, 'Write a key')
  await expect(locateButton(page, 'Copy submission link')).toBeInViewport({ ratio: 1 })
  await expect(page.getByLabel('Your name')).toBeInViewport({ ratio: 1 })
  await expect(locateButton(page, 'Try it again')).toBeInViewport({ ratio: 1 })
  expect(await stageHeight()).toBeGreaterThanOrEqual(height)
  await page.getByRole('tab', { name: 'Task' }).click()
  await expect(page.getByRole('row', { name: /^without a leader/ })).toBeInViewport()
})

test('without the Clipboard API, a dialog copies the homework, whose seven logs are legible on a small phone', async ({
  page,
  context,
  site,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.setViewportSize({ width: 390, height: 720 })
  await page.goto(`${site}#page=teach`)
  await locateButton(page, 'Assign homework').click()
  await page.evaluate(async () => {
    await navigator.clipboard.writeText('earlier')
    navigator.clipboard.writeText = () => Promise.reject(new Error('not a secure context'))
  })
  await locateButton(page, 'Copy link').click()
  await expect(locateButton(page, 'Copied')).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(link).toContain('#story=')

  await page.goto('about:blank')
  await page.goto(link)
  const measureRows = async (): Promise<number> => {
    const tops = await page.evaluate<readonly number[]>(
      'etcdscope.drawn().marks.filter(({ kind }) => kind === "member").map(({ box }) => box[1])',
    )
    return tops.length === 7 ? (Math.max(...tops) - Math.min(...tops)) / 6 : 0
  }
  await expect(locateButton(page, 'Begin')).toBeEnabled()
  await expect.poll(measureRows).toBeGreaterThanOrEqual(26)
  await locateButton(page, 'Begin').click()
  for (const name of ['Campaign f', 'Write a key'])
    await expect(locateButton(page, name)).toBeInViewport({ ratio: 1 })
  await expect.poll(measureRows).toBeGreaterThanOrEqual(26)
})
