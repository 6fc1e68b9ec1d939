import type { BrowserContext, Locator, Page } from '@playwright/test'
import { readFile } from 'node:fs/promises'

import { encodeRecording } from '../../../model/recording/recording-link.ts'
import { defaultAppClusterConfig } from '../../../model/recording/config.ts'
import { decompressTextFromUrl, compressTextForUrl } from '../../../model/recording/text-link.ts'
import { RECORDING_VERSION, type Recording } from '../../../model/recording/recording.ts'
import { SAMPLE_ASSIGNMENT, sampleSubmissionLinks } from '../tests/sample-assignment.ts'
import { holdHttpRequests } from '../../../../e2e/hold-requests.ts'
import { expect, test, readTraceHash } from '../../../../e2e/site.ts'
import {
  actAndSkip,
  locatePageLink,
  openPanel,
  pressUntilFocused,
  copyLink,
} from '../../../../e2e/user-actions.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true })
const status = (page: Page) => page.getByTestId('task-status')

async function create(page: Page, what: string): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  await locatePageLink(page, 'Teach').click()
  await button(page, what).click()
}

async function type(page: Page, ...lines: readonly string[]): Promise<void> {
  const prompt = page.getByRole('textbox', { name: /command|etcdctl/i })
  for (const line of lines) {
    await prompt.fill(line)
    await prompt.press('Enter')
  }
}

async function openInNewPage(context: BrowserContext, link: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(link)
  return page
}

/** An assignment that one restart solves, with markup in its title. */
const ASSIGNMENT = SAMPLE_ASSIGNMENT.replace('Three are gone', 'Three are <b>gone</b>').replace(
  ' and everybody is up to date',
  '',
)

test('an assignment is written in the script editor, solved from its link, submitted and graded', async ({
  page,
  context,
  site,
}) => {
  test.slow()
  await page.goto(`${site}#seed=1&members=3`)
  await create(page, 'Run a script or a story')
  await page.getByRole('textbox', { name: /^A script/ }).fill(ASSIGNMENT)
  await expect(status(page)).toContainText('It runs.')

  const student = await openInNewPage(context, await copyLink(button(page, 'Copy link')))
  await expect(student.locator('section').getByRole('heading', { level: 2 })).toHaveText(
    'Three are <b>gone</b>',
  )
  await button(student, 'Begin').click()
  await student.getByRole('tab', { name: 'Console' }).click()
  await actAndSkip(student, () => type(student, 'restart n2'), 3)
  await expect(status(student)).toContainText('Solved. It took 1 action')
  await expect(student.getByRole('row', { name: /^commands typed/ })).toHaveText('commands typed10')
  await expect(student.getByRole('columnheader')).toHaveText(['you', 'author'])
  const submission = await copyLink(button(student, 'Copy submission link'))
  await button(student, 'Show the solution').click()
  await button(student, 'Back to my run').click()
  await expect(status(student)).toContainText('Solved. It took 1 action')
  await student.close()

  await create(page, 'Grade submissions')
  await page
    .getByLabel(/^Paste the links/)
    .fill([`Ada ${submission}`, ...sampleSubmissionLinks(13)].join('\n'))
  await button(page, 'Grade').click()
  await expect(status(page)).toHaveText(/^\d+ of 14 solved it/)
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save CSV').click()])
  expect(await readFile(await download.path(), 'utf8')).toMatch(
    /\nAda,Three are <b>gone<\/b>,true,\d+(\.\d)?,1,/,
  )
  const before = await readTraceHash(page)
  await button(page, 'Ada').click()
  await expect(page.getByTestId('task-note')).toHaveText(/^Ada, on the stage: restart n2 \(\d+\.\d s\)$/)
  await page.getByLabel('Find a name').fill('ada')
  await expect(page.getByRole('rowheader')).toHaveText(['Ada'])
  await expect.poll(() => readTraceHash(page)).not.toBe(before)
})

test('a story from the script editor opens from its link, saves as Markdown and prints', async ({
  page,
  context,
  site,
}) => {
  await page.goto(`${site}#seed=1&members=3`)
  await create(page, 'Run a script or a story')
  await page
    .getByRole('textbox', { name: /^A script/ })
    .fill('# My story\n\n~~~lab\nwait until everybody is up\n~~~\n\nAll three are back.\n')
  await expect(status(page)).toContainText('It runs.')
  const viewer = await openInNewPage(context, await copyLink(button(page, 'Copy link')))
  await expect(viewer.locator('[data-story=here]')).toContainText('All three are back.')

  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as .md').click()])
  expect(await readFile(await saved.path(), 'utf8')).toBe(
    decompressTextFromUrl(viewer.url().split('story=')[1] ?? '', 1e6),
  )
  await button(viewer, 'My story').click()
  await menuItem(viewer, 'Handout').click()
  await expect(viewer.getByRole('dialog')).toContainText('All three are back.')
  await viewer.keyboard.press('Escape')
})

test('the script editor completes words and marks the line with an error, and the console accepts set', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#seed=1&members=3`)
  await create(page, 'Run a script or a story')
  await expect(page.getByTestId('script-output')).toContainText('red')
  const field = page.getByRole('textbox', { name: /^A script/ })
  await field.fill('campaign n1\nwait until n1 le')
  await expect(page.locator('li[data-fault]')).toHaveText('2')
  await field.press('Tab')
  await expect(field).toHaveValue('campaign n1\nwait until n1 leads ')
  await expect(status(page)).toContainText('It runs.')
  await button(page, 'Close').click()
  await openPanel(page, 'Console')
  await type(page, 'set members=7')
  await expect(page.getByText('Started a new cluster with members=7.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^n7, / }).first()).toBeVisible()
})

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
  await press(page, button(page, what))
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
  await page.keyboard.insertText(ASSIGNMENT)
  await page.reload()
  await expect(field).toHaveValue(ASSIGNMENT)
  await expect(status(page)).toContainText('It runs.')
  const copy = button(page, 'Copy link')
  const student = await openInNewPage(context, await copyLink(copy, () => press(page, copy)))
  await expect(button(student, 'Begin')).toBeFocused()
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
  await expect(student.getByRole('columnheader')).toHaveText(['you', 'author'])
  await student.keyboard.type('Ada Müller')
  const submission = await copyLink(button(student, 'Copy submission link'), () =>
    student.keyboard.press('Enter'),
  )
  await student.close()
  const again = await openInNewPage(context, submission)
  await expect(again.getByRole('columnheader')).toHaveText(['Ada Müller', 'author'])
  await again.close()

  await createByKeyboard(page, 'Grade submissions')
  await pressUntilFocused('Tab', page.getByLabel(/^Paste the links/))
  await page.keyboard.insertText(submission)
  await press(page, button(page, 'Grade'))
  await expect(status(page)).toHaveText('1 of 1 solved it.')
  await press(page, button(page, 'Ada Müller'))
  await expect(page.getByTestId('task-note')).toHaveText(
    /^Ada Müller, on the stage: restart n1 \(\d+\.\d s\)$/,
  )
})

test('an assignment’s scheduled actions happen on time, and happen again after an undo', async ({
  page,
  site,
}) => {
  const text =
    '# Others\n\n~~~lab\nwait until everybody is up\nafter 200ms crash n3\ngoal n2 is down\n~~~\n\nDo it.\n'
  const crashes = () =>
    page.evaluate(
      'etcdscope.recording().inputs.map(({ pos, input }) => `${pos.at} ${input.kind} ${input.member}`).join()',
    )
  await page.goto(`${site}#story=${compressTextForUrl(text)}`)
  await button(page, 'Begin').click()
  await expect.poll(crashes).toMatch(/^\d+ crash n3$/)
  const first = await crashes()
  expect(
    await page.evaluate(
      'etcdscope.pause(), etcdscope.undo().then(() => etcdscope.recording().inputs.length)',
    ),
  ).toBe(0)
  await page.evaluate('etcdscope.play()')
  await expect.poll(crashes).toBe(first)
})
