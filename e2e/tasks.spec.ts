import type { BrowserContext, Locator, Page } from '@playwright/test'
import { readFile } from 'node:fs/promises'

import { encodeRecording } from '../src/model/recording/encode-recording.ts'
import { pageConfig } from '../src/model/recording/config.ts'
import { decodeText, encodeText } from '../src/model/recording/text-link.ts'
import { brokenAndMended, classLinks, classTask, randomTask } from '../tests/random-tasks.ts'
import { expect, test, traceHashOf } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const said = (page: Page) => page.getByTestId('task-status')
const PLAYED = { timeout: 30_000 }

async function create(page: Page, what: string): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  await button(page, 'Create').click()
  await button(page, what).click()
}

async function copied(page: Page, name: string): Promise<string> {
  await button(page, name).click(PLAYED)
  await expect(button(page, 'Copied')).toBeVisible()
  return page.evaluate(() => navigator.clipboard.readText())
}

async function type(page: Page, ...lines: readonly string[]): Promise<void> {
  const prompt = page.getByRole('textbox', { name: /command|etcdctl/i })
  for (const line of lines) {
    await prompt.fill(line)
    await prompt.press('Enter')
  }
}

async function opened(context: BrowserContext, link: string): Promise<Page> {
  const page = await context.newPage()
  await page.goto(link)
  return page
}

const recoveredRun = (site: string): string => `${site}#t=12s&play=0&r=${encodeRecording(brokenAndMended())}`

test('a task is made of a run, solved under its cover from the link alone, sent back and graded', async ({
  page,
  context,
  site,
}) => {
  test.slow()
  await page.goto(recoveredRun(site))
  await create(page, 'Make a task')
  await expect(said(page)).toContainText('It can be solved.', PLAYED)
  await page.getByLabel('Title').fill('Three are <b>gone</b> {leader}')
  await page.getByLabel('Put my solution into the link').check()
  await page.getByLabel('Cover the picture').check()
  await expect(said(page)).toContainText('It can be solved.', PLAYED)

  const student = await opened(context, await copied(page, 'Copy link'))
  await expect(student.locator('section').getByRole('heading', { level: 2 })).toHaveText(
    'Three are <b>gone</b> {leader}',
    PLAYED,
  )
  await expect(student.locator('[data-covered]')).toBeVisible()
  await button(student, 'Begin').click(PLAYED)
  await type(student, 'restart n2')
  await expect(said(student)).toContainText('Solved. It took 1 action', { timeout: 60_000 })
  await expect(student.getByRole('row', { name: /^lines typed/ })).toHaveText('lines typed10')
  await expect(student.getByRole('columnheader')).toHaveText(['you', 'author'])
  const back = await copied(student, 'Send mine back')
  await button(student, 'Show me your way').click()
  await button(student, 'Back to mine').click()
  await expect(said(student)).toContainText('Solved. It took 1 action', PLAYED)
  await student.close()

  await create(page, 'Grade the links of a class')
  await page.getByLabel(/^Paste the links/).fill([`Ada ${back}`, ...classLinks(classTask(), 13)].join('\n'))
  await button(page, 'Grade').click()
  await expect(said(page)).toHaveText(/^\d+ of 14 solved it/, { timeout: 60_000 })
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save CSV').click()])
  expect(await readFile(await download.path(), 'utf8')).toMatch(
    /\nAda,Three are <b>gone<\/b> \{leader\},true,\d+(\.\d)?,1,/,
  )
  const before = await traceHashOf(page)
  await button(page, 'Ada').click()
  await expect(page.getByTestId('task-note')).toHaveText(/^Ada, in the picture: restart n2 \(\d+\.\d s\)$/)
  await page.getByLabel('Find a name').fill('ada')
  await expect(page.getByRole('rowheader')).toHaveText(['Ada'])
  await expect.poll(() => traceHashOf(page)).not.toBe(before)
})

test('a run with a caption opens to the moment at which it was written', async ({ page, context, site }) => {
  await page.goto(recoveredRun(site))
  await create(page, 'Write a caption')
  await page.getByLabel(/^A caption at/).fill('All *three* are back.')
  await page.keyboard.press('Enter')
  const reader = await opened(context, await copied(page, 'Copy link'))
  await expect(reader.locator('[data-story=here]')).toContainText('All *three* are back.', PLAYED)
  expect(await traceHashOf(reader)).toBe(await traceHashOf(page))

  const [saved] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as .md').click()])
  expect(await readFile(await saved.path(), 'utf8')).toBe(
    decodeText(reader.url().split('story=')[1] ?? '', 1e6),
  )
  await button(reader, 'A run with captions').click()
  await button(reader, 'Handout').click()
  await expect(reader.getByRole('dialog')).toContainText('All *three* are back.', PLAYED)
  await reader.keyboard.press('Escape')
  await reader.getByRole('button', { name: /^Embed/ }).click()
  const code = reader.getByRole('dialog').locator('textarea, pre').first()
  await expect(code).toContainText(/story=[^]*<img [^]*All \*three\* are back/, PLAYED)
})

test('a script is completed, its error stands at its line, and the console takes set', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#seed=1&members=3`)
  await create(page, 'Run a script or a story')
  await expect(page.getByTestId('script-output')).toContainText('red', PLAYED)
  const field = page.getByRole('textbox', { name: /^A script/ })
  await field.fill('campaign n1\nwait until n1 le')
  await expect(page.locator('li[data-fault]')).toHaveText('2', PLAYED)
  await field.press('Tab')
  await expect(field).toHaveValue('campaign n1\nwait until n1 leads ')
  await expect(said(page)).toContainText('It plays.', PLAYED)
  await button(page, 'Close').click()
  await page.getByRole('tab', { name: 'Console' }).click()
  await type(page, 'set members=7')
  await expect(page.getByText('A new cluster has begun, with members=7.')).toBeVisible()
  await expect(page.getByRole('button', { name: /^n7, / }).first()).toBeVisible()
})

/** `make-task.test.ts` checks many more in Node; these show that the page opens them the same way. */
test('tasks of random runs open to the moment that Node has played', async ({ page, site }) => {
  for (let seed = 1, seen = 0; seen < 5; seed++) {
    const task = randomTask(seed)
    if (task === null) continue
    await page.goto(`${site}#${task.hash}`)
    await expect(button(page, 'Begin')).toBeEnabled(PLAYED)
    await expect.poll(() => traceHashOf(page), { message: `seed ${seed}`, ...PLAYED }).toBe(task.traceHash)
    seen++
  }
})

test('a hostile link plays, or is refused with a sentence, and loads nothing', async ({ page, site }) => {
  test.slow()
  const asked: string[] = []
  page.on('request', (request) => void asked.push(request.url()))
  const task = (words: string, lines: string): string =>
    `# ${words}\n\n~~~lab\n${lines}\n~~~\n\nDo it.\n\n${words}\n`
  const markup =
    '<img src="https://evil.example/a" onerror="document.title=1"> [a](javascript:alert(1)) ![b](https://evil.example/b)'
  for (const [text, shown] of [
    [task(markup, 'at 3s\ngoal n1 is down'), '<img src='],
    [task('Wrong', 'goal the moon is cheese'), 'no condition reads'],
    [task('Large', `at 1s\n${'# filler\n'.repeat(230_000)}`), 'longer than a story may be'],
    [task('Endless', 'set members=9\nat 3599s\ngoal n1 is down'), 'more work than a story may'],
  ] as const) {
    await page.goto(`${site}#story=${encodeText(text)}`)
    await expect(page.getByText(shown).first()).toBeVisible({ timeout: 90_000 })
    await expect(page.locator('img[src*=evil], a[href*=evil], a[href^=javascript]')).toHaveCount(0)
  }
  const heavy = { ...brokenAndMended(), inputs: [], config: { ...pageConfig(7, '3.6'), workload: 1000 } }
  await page.goto('about:blank')
  await page.goto(`${site}#t=3600s&r=${encodeRecording(heavy)}`)
  await expect(page.getByText('more work to reach than a link may ask for')).toBeVisible({
    timeout: 90_000,
  })
  await page.getByRole('link', { name: 'Start again' }).click()
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  expect(asked.filter((url) => !url.startsWith(site))).toEqual([])
})

/** Presses Tab until that has the focus, and says how often. */
async function tabTo(page: Page, target: Locator): Promise<number> {
  await target.waitFor()
  for (let tabs = 0; tabs < 80; tabs++) {
    if (await target.evaluate((element) => element === document.activeElement)) return tabs
    await page.keyboard.press('Tab')
  }
  throw new Error('Tab does not lead there.')
}

async function press(page: Page, target: Locator): Promise<void> {
  await tabTo(page, target)
  await page.keyboard.press('Enter')
}

test('with the keyboard alone a task is made, outlives a reload, is solved in few keys, and graded', async ({
  page,
  context,
  site,
}) => {
  test.slow()
  const clipboard = async (from: Page): Promise<string> => {
    await expect(button(from, 'Copied')).toBeVisible()
    return from.evaluate(() => navigator.clipboard.readText())
  }
  // As in the cluster of a first visit, nobody writes.
  const run = brokenAndMended()
  await page.goto(
    `${site}#t=12s&play=0&r=${encodeRecording({ ...run, config: { ...run.config, workload: 0 } })}`,
  )
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
  await press(page, button(page, 'Create'))
  await press(page, button(page, 'Make a task'))
  await tabTo(page, page.getByLabel('Title'))
  await page.keyboard.type('By keys')
  await page.reload()
  await expect(page.getByLabel('Title')).toHaveValue('By keys', PLAYED)
  await press(page, button(page, 'Let an app write all the time'))
  await expect(page.getByRole('radio', { name: /^writes are answered you/ })).toBeChecked(PLAYED)
  await expect(said(page)).toContainText('It can be solved.', PLAYED)
  await press(page, button(page, 'Copy link'))

  const student = await opened(context, await clipboard(page))
  await expect(button(student, 'Begin')).toBeFocused(PLAYED)
  await student.keyboard.press('Enter')
  await expect(student.getByRole('button', { name: /^n1, / }).first()).toBeFocused()
  // On a slow line the row of actions comes late.
  await student.route(/ActionRow/, (route) => void setTimeout(() => void route.continue(), 500))
  await student.keyboard.press('Enter')
  await expect(button(student, 'Restart')).toBeFocused()
  await student.keyboard.press('Enter')
  await expect(student.getByLabel('Your name')).toBeFocused({ timeout: 60_000 })
  await expect(student.getByRole('columnheader')).toHaveText(['you', 'author'])
  await student.keyboard.type('Ada Müller')
  await student.keyboard.press('Enter')
  await expect(button(student, 'Copied')).toBeVisible()
  const back = await clipboard(student)
  await student.close()
  const again = await opened(context, back)
  await expect(again.getByRole('columnheader')).toHaveText(['Ada Müller', 'author'], PLAYED)
  await again.close()

  await press(page, button(page, 'Create'))
  await press(page, button(page, 'Grade the links of a class'))
  await tabTo(page, page.getByLabel(/^Paste the links/))
  await page.keyboard.insertText(back)
  await press(page, button(page, 'Grade'))
  await expect(said(page)).toHaveText('1 of 1 solved it.', PLAYED)
  await press(page, button(page, 'Ada Müller'))
  await expect(page.getByTestId('task-note')).toHaveText(
    /^Ada Müller, in the picture: restart n1 \(\d+\.\d s\)$/,
  )
})

test('what others do in a task comes at its moment, and again after an undo', async ({ page, site }) => {
  const text =
    '# Others\n\n~~~lab\nwait until everybody is up\nafter 200ms crash n3\ngoal n2 is down\n~~~\n\nDo it.\n'
  const crashes = () =>
    page.evaluate(
      'etcdscope.recording().inputs.map(({ pos, input }) => `${pos.at} ${input.kind} ${input.member}`).join()',
    )
  await page.goto(`${site}#story=${encodeText(text)}`)
  await button(page, 'Begin').click(PLAYED)
  await expect.poll(crashes, PLAYED).toMatch(/^\d+ crash n3$/)
  const first = await crashes()
  expect(
    await page.evaluate(
      'etcdscope.pause(), etcdscope.undo().then(() => etcdscope.recording().inputs.length)',
    ),
  ).toBe(0)
  await page.evaluate('etcdscope.play()')
  await expect.poll(crashes, PLAYED).toBe(first)
})
