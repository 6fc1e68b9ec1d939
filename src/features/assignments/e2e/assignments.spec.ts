import type { BrowserContext, Locator, Page } from '@playwright/test'

import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { ONE_RESTART_ASSIGNMENT } from '../tests/sample-assignment.ts'
import { holdHttpRequests } from '../../../../e2e/hold-requests.ts'
import { expect, test } from '../../../../e2e/site.ts'
import {
  actAndSkip,
  chooseFromMenu,
  locatePageLink,
  pressUntilFocused,
  copyLink,
  locateButton,
} from '../../../../e2e/user-actions.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const status = (page: Page) => page.getByTestId('task-status')

async function openInNewPage(context: BrowserContext, link: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(link)
  return page
}

test('a hostile link either plays or shows an error, and makes no third-party requests', async ({
  page,
  site,
}) => {
  test.slow()
  const requested: string[] = []
  page.on('request', (request) => void requested.push(request.url()))
  const task = (title: string, lines: string): string =>
    `# ${title}\n\n~~~lab\n${lines}\n~~~\n\nDo it.\n\n${title}\n`
  const markup =
    '<img src="https://evil.example/a" onerror="document.title=1"> [a](javascript:alert(1)) ![b](https://evil.example/b)'
  for (const [text, shown] of [
    [task(markup, 'at 3s\ngoal n1 is down'), '<img src='],
    [task('Wrong', 'goal the moon is cheese'), 'there is no condition'],
    [task('Large', `at 1s\n${'# filler\n'.repeat(230_000)}`), 'or its text is too long'],
    [task('Endless', 'set members=9\nat 3599s\ngoal n1 is down'), 'too much work to simulate'],
  ] as const) {
    await page.goto(`${site}#story=${compressTextForUrl(text)}`)
    await expect(page.getByText(shown).first()).toBeVisible()
    await expect(page.locator('img[src*=evil], a[href*=evil], a[href^=javascript]')).toHaveCount(0)
  }
  const heavy: Recording = {
    version: RECORDING_VERSION,
    seed: 12,
    inputs: [],
    config: { ...defaultAppClusterConfig(7, '3.6'), workload: 1000 },
  }
  await page.goto('about:blank')
  await page.goto(`${site}#t=3600s&r=${encodeRecording(heavy)}`)
  await expect(page.getByText('more computation to reach than a link is allowed')).toBeVisible()
  await page.getByRole('link', { name: 'Start again' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  expect(requested.filter((url) => !url.startsWith(site))).toEqual([])
})

async function press(page: Page, target: Locator): Promise<void> {
  await pressUntilFocused('Tab', target)
  await page.keyboard.press('Enter')
}

async function createByKeyboard(page: Page, what: string): Promise<void> {
  await press(page, locatePageLink(page, 'Teach'))
  await press(page, locateButton(page, what))
}

test('by keyboard: an assignment is created, survives a reload, is solved in a few keystrokes and is graded', async ({
  page,
  context,
  site,
}) => {
  test.slow()
  await page.goto(`${site}#seed=1&members=3`)
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  await createByKeyboard(page, 'Run a script or a story')
  const field = page.getByRole('textbox', { name: /^A script/ })
  await pressUntilFocused('Tab', field)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.insertText(ONE_RESTART_ASSIGNMENT)
  await page.reload()
  await expect(field).toHaveValue(ONE_RESTART_ASSIGNMENT)
  await expect(status(page)).toContainText('It runs.')
  const copy = locateButton(page, 'Copy link')
  const student = await openInNewPage(context, await copyLink(copy, () => press(page, copy)))
  await expect(locateButton(student, 'Begin')).toBeFocused()
  await student.keyboard.press('Enter')
  await expect(student.getByRole('button', { name: /^n1, / }).first()).toBeFocused()
  // The member's card needs no further file.
  const release = await holdHttpRequests(student, '**/assets/**')
  await student.keyboard.press('Enter')
  await expect(student.getByRole('button', { name: /^n1, / }).first()).toHaveAttribute('aria-pressed', 'true')
  await expect(student.locator('[data-actions] button').first()).toBeFocused()
  release()
  await actAndSkip(student, () => student.keyboard.press('k'), 3)
  await expect(student.getByLabel('Your name')).toBeFocused()
  await expect(student.getByRole('columnheader')).toHaveText(['you'])
  await student.keyboard.type('Ada Müller')
  const submission = await copyLink(locateButton(student, 'Copy submission link'), () =>
    student.keyboard.press('Enter'),
  )
  await student.close()
  const again = await openInNewPage(context, submission)
  await expect(again.getByRole('columnheader')).toHaveText(['Ada Müller'])
  await again.close()

  await createByKeyboard(page, 'Grade submissions')
  await pressUntilFocused('Tab', page.getByLabel(/^Paste the links/))
  await page.keyboard.insertText(submission)
  await press(page, locateButton(page, 'Grade'))
  await expect(status(page)).toHaveText('1 of 1 solved it.')
  await press(page, locateButton(page, 'Ada Müller'))
  await expect(page.getByTestId('task-note')).toHaveText(
    /^Ada Müller, on the stage: restart n1 \(\d+\.\d s\)$/,
  )
})

test('a run is copied as a story, and the editor opens the same text', async ({ page, context, site }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto(site)
  await locateButton(page, 'Crash n1').click()
  await chooseFromMenu(page, 'Share', 'Copy as story')
  await expect(page.getByText('Story copied.').first()).toBeVisible()
  const text = await page.evaluate(() => navigator.clipboard.readText())
  expect(text).toContain('\ncrash n1\n')
  await chooseFromMenu(page, 'Share', 'Edit as story')
  await expect(page.getByRole('textbox', { name: /^A script/ })).toHaveValue(text)
  await expect(page.getByRole('button', { name: /^Save/ })).toBeVisible()
})

test('on a phone, the editor previews a whole close-up', async ({ page, site }) => {
  await page.goto(`${site}#v=1&t=5.8s&view=db&select=member:n3`)
  await locateButton(page, 'Write 4 kB').click()
  await chooseFromMenu(page, 'Share', 'Edit as story')
  await expect(page.getByTestId('draft-caption')).toContainText('splits')
  await page.setViewportSize({ width: 390, height: 844 })
  await expect(locateButton(page, 'Write a key')).toBeHidden()
  await expect(page.getByTestId('draft-caption')).toContainText('splits')
  await expect(page.getByTestId('stage')).toBeInViewport({ ratio: 0.99 })
})
