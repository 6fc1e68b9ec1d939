import type { Locator, Page } from '@playwright/test'

import { isChapter, listLessons } from '../src/story/guide/guide.ts'
import { readGuide } from '../src/node/read-guide.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { expect, readTraceHash, test } from './site.ts'
import { locateNextButton, waitForStep } from './story-steps.ts'
import { storyTitle } from './story-title.ts'
import { findTextLayoutProblems } from './text-checks.ts'
import { locateMemberButton, locatePageLink, locatePowerButton } from './user-actions.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const LESSONS = listLessons(readGuide('en')).map(({ name }) => name)

const storyButton = (scope: Page | Locator, name: string) =>
  scope.getByRole('button', { name: storyTitle(name) })
const closeStory = (page: Page) => page.getByRole('button', { name: 'Close the story' }).click()
const topOf = async (control: Locator) => (await control.boundingBox())?.y ?? NaN

const WAYS_OUT: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'the close button': closeStory,
  Escape: (page) => page.keyboard.press('Escape'),
  Back: (page) => page.goBack(),
}

test('a lesson can be resumed, ends with its summary and the next lesson, and is then marked as done', async ({
  page,
  site,
}) => {
  const [first = '', second = ''] = LESSONS
  const resume = page.getByRole('button', { name: /^Continue/ })
  await page.goto(`${site}#page=learn`)
  await expect(storyButton(page, first)).toHaveAttribute('aria-current', 'step')
  await expect(resume).toHaveCount(0)
  await storyButton(page, first).click()
  await waitForStep(page)
  await expect(page.getByRole('banner')).toContainText('Lesson 1 of 12')
  await locateNextButton(page).click()
  await expect(page).toHaveURL(/step=2/)
  await closeStory(page)
  await expect(page).toHaveURL(/page=learn/)
  await page.reload()
  await expect(resume).toHaveText(`Continue ${storyTitle(first)} step 2`)
  await resume.click()
  await expect(page.getByRole('banner')).toContainText('Step 2 of')
  await closeStory(page)
  await page.getByRole('main').locator('[aria-current=step]').click()
  await expect(page.getByRole('banner')).toContainText('Step 2 of')

  await page.goto(`${site}#scene=${first}&step=99`)
  await page.getByRole('button', { name: 'Summary', exact: true }).click()
  const summary = page.getByRole('dialog', { name: 'Summary' })
  const paragraphs = readGuide('en').cards.get(first)!.text.split('## Summary')[1]!.trim().split('\n\n')
  await expect(summary.getByRole('listitem')).toHaveText(
    paragraphs.map((text) => text.replaceAll(/[*`]/g, '')),
  )
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  await expect(summary).toHaveCount(0)
  await expect(locateNextButton(page)).toBeFocused()
  await locateNextButton(page).click()
  await summary.getByRole('button', { name: `Next: ${storyTitle(second)}` }).click()
  await expect(page.getByRole('banner')).toContainText('Lesson 2 of 12')
  await waitForStep(page)
  await closeStory(page)
  await expect(storyButton(page, first).getByRole('img', { name: 'done' })).toBeVisible()
  await expect(page.getByRole('main').locator('[aria-current=step]')).toContainText(storyTitle(second))
})

test('a second visit offers to continue the last lesson, and then the next one', async ({ page, site }) => {
  const [first = '', second = ''] = LESSONS
  const offer = page.getByRole('status').filter({ hasText: 'Welcome back' })
  for (const [step, name, opens] of [
    [3, first, /step=3/],
    [99, second, /#lesson=heartbeats$/],
  ] as const) {
    await page.goto(`${site}#lesson=why-a-majority&step=${step}`)
    await expect(page.getByRole('banner')).toContainText(step === 3 ? 'Step 3 of' : /Step (\d+) of \1/)
    await waitForStep(page)
    await page.goto(`${site}#scene=faq-lease-reads`)
    await expect(page.getByRole('banner')).toContainText(storyTitle('faq-lease-reads'))
    await waitForStep(page)
    await page.goto('about:blank')
    await page.goto(site)
    await expect(offer).toContainText(storyTitle(name))
    await offer.getByRole('button', { name: 'Continue' }).click()
    await expect(page).toHaveURL(opens)
    await expect(offer).toHaveCount(0)
  }
})

test('the last lesson leads back to Learn', async ({ page, site }) => {
  await page.goto(`${site}#scene=${LESSONS.at(-1)}&step=99`)
  await waitForStep(page)
  await expect(page.getByRole('heading', { name: 'Lesson 12 of 12' })).toBeVisible()
  await locateNextButton(page).click()
  await page.getByRole('button', { name: 'Back to Learn' }).click()
  await expect(page).toHaveURL(/#page=learn$/)
})

for (const [way, leave] of rotateColumns(0, Object.entries(WAYS_OUT)))
  test(`leaving a story by ${way} restores the list, scroll position, search text and focus`, async ({
    page,
    site,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(`${site}#page=learn`)
    await page
      .getByRole('region', { name: 'WAL and snapshots' })
      .getByRole('button', { name: 'All questions' })
      .click()
    const row = storyButton(page.getByRole('region', { name: 'All questions: WAL' }), 'wal-rotation')
    const top = await topOf(row)
    await row.click()
    await waitForStep(page)
    await leave(page)
    await expect(row).toBeFocused()
    expect(Math.abs((await topOf(row)) - top)).toBeLessThanOrEqual(1)

    await page.getByRole('searchbox').fill('database space exceeded')
    await storyButton(page, 'space-quota').first().click()
    await waitForStep(page)
    await leave(page)
    await expect(page.getByRole('searchbox')).toHaveValue('database space exceeded')
    await expect(storyButton(page, 'space-quota').first()).toBeFocused()
  })

for (const [way, leave] of rotateColumns(1, Object.entries(WAYS_OUT)))
  test(`a why-card shows the deciding code and opens a scene, which ${way} leaves for the same run and card`, async ({
    page,
    site,
  }) => {
    await page.goto(`${site}#seed=12&t=1.4s&play=0`)
    await page.locator('html[data-etcdscope=ready]').waitFor()
    await page.evaluate(() => window.etcdscope!.seek('previous commit'))
    await page.locator('button[aria-keyshortcuts=w]').waitFor()
    await page.keyboard.press('w')
    const heading = page.getByRole('article').getByRole('heading')
    const [title, hash] = [await heading.innerText(), await readTraceHash(page)]
    await page.getByRole('article').getByRole('button', { name: 'The code that decided' }).click()
    await expect(page.getByRole('article').getByRole('figure')).toContainText('this.matchTerm(at)true')
    await page.getByRole('article').getByRole('button', { name: 'See it happen' }).click()
    await waitForStep(page)
    await expect(page).toHaveURL(/#scene=[\w-]+$/)
    await expect(page.getByRole('article')).toHaveCount(0)
    await leave(page)
    await expect(heading).toHaveText(title)
    expect(await readTraceHash(page)).toBe(hash)
    await expect(page).toHaveURL(/seed=12/)
  })

for (const [way, leave] of rotateColumns(2, Object.entries(WAYS_OUT)))
  test(`leaving a story by ${way} keeps the user’s cluster and its undo stack`, async ({ page, site }) => {
    await page.goto(`${site}#seed=12&t=3s&play=0`)
    await locatePowerButton(page, 'n2').click()
    await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
    await locatePageLink(page, 'Learn').click()
    await storyButton(page, 'lesson-votes').click()
    await waitForStep(page)
    // Visit another story and come back.
    await page.evaluate(() => window.etcdscope!.load({ lesson: 'heartbeats' }))
    await expect(page).toHaveURL(/heartbeats/)
    await page.goBack()
    await expect(page.getByRole('banner')).toContainText(storyTitle('lesson-votes'))
    await waitForStep(page)
    await leave(page)
    await expect(page).toHaveURL(/#page=learn$/)
    await locatePageLink(page, 'Playground').click()
    await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
    await page.keyboard.press('Control+z')
    await expect(locateMemberButton(page, 'n2')).not.toHaveAccessibleName(/, down/)
  })

test('a story opened by its URL closes to Learn, but not by Escape once the user has changed it', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#scene=two-leaders`)
  await waitForStep(page)
  await page.evaluate(() => window.etcdscope!.act('crash n2'))
  await expect(page.locator('[data-story=diverged]')).toBeVisible()
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-story=diverged]')).toBeVisible()
  await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
  await closeStory(page)
  await expect(page).toHaveURL(/#page=learn$/)
})

test('a story without a figure shows the panels only on request', async ({ page, site }) => {
  await page.goto(`${site}#scene=two-leaders&panel=log`)
  await expect(page.getByRole('tab', { name: 'Server log', selected: true })).toBeVisible()
  await locateNextButton(page).click()
  await expect(page.getByRole('tabpanel')).toHaveCount(0)
  await waitForStep(page)
  await page.keyboard.press('/')
  await expect(page.getByRole('tab', { name: 'Console', selected: true })).toBeVisible()
})

test('Learn leads with the article, and lists the FAQ', async ({ page, site }) => {
  await page.goto(`${site}#page=learn`)
  await page.getByRole('button', { name: /^FAQ/ }).click()
  await storyButton(page, 'faq-lease-reads').click()
  await waitForStep(page)
  await closeStory(page)
  await page.getByRole('main').getByRole('link').first().click()
  await expect(page).toHaveURL(/guide\/en\/how-etcd-works\.html$/)
})

test('Teach leads with the lecture, and a copy of it can be edited and presented', async ({ page, site }) => {
  await page.goto(`${site}#page=teach`)
  await expect(page.getByRole('main').getByRole('heading', { level: 3 })).toHaveText(
    storyTitle('raft-lecture'),
  )
  await page.getByRole('button', { name: 'Custom playlist' }).click()
  const editor = page.getByRole('dialog')
  await editor.getByRole('combobox').selectOption('stale-reads')
  const stories = editor.getByRole('listitem')
  const titles = await stories.allInnerTexts()
  await editor
    .getByRole('button', { name: /^Remove: / })
    .nth(1)
    .click()
  await expect.poll(() => stories.allInnerTexts()).toEqual(titles.toSpliced(1, 1))
  await editor.getByRole('button', { name: 'Present' }).click()
  await expect(page).toHaveURL(/#playlist=.*stale-reads&.*present=1/)
})

const DISPLAYS = [
  ...rotateColumns(0, [
    [1366, 768, 'en', 'light'],
    [800, 1100, 'zh', 'light'],
  ] as const),
  ...rotateColumns(0, [
    [390, 844, 'zh', 'dark'],
    [320, 640, 'en', 'dark'],
  ] as const),
]

for (const [width, height, lang, theme] of DISPLAYS)
  test.describe(`at ${width}×${height} (${lang}, ${theme})`, () => {
    const isTouch = width < 900
    test.use({ viewport: { width, height }, hasTouch: isTouch, isMobile: isTouch })

    test('Learn fills the screen, is accessible, and has every story of a chapter within two taps', async ({
      page,
      site,
    }) => {
      await page.goto(`${site}#page=learn&lang=${lang}&theme=${theme}`)
      const main = page.getByRole('main')
      for (const { title, links } of readGuide(lang).groups.filter(isChapter)) {
        await main.getByRole('region', { name: title, exact: true }).locator('[aria-expanded]').click()
        const rows = main.getByRole('region', { name: title }).last().locator('[data-opens] > span')
        await expect(rows).toHaveText(links.map(({ name }) => storyTitle(name, lang)))
        await expect(rows.first()).toBeInViewport()
      }
      expect(await main.boundingBox()).toMatchObject({ width, height: height - 48 })
      expect(await main.evaluate((element) => element.scrollWidth)).toBeLessThanOrEqual(width)
      expect(await findTextLayoutProblems(page)).toEqual([])
      expect(await axeViolations(page)).toEqual([])
      const sizes = await main
        .locator('button, a, input')
        .evaluateAll((controls) =>
          controls
            .map((control) => control.getBoundingClientRect())
            .flatMap((box) => [box.width, box.height]),
        )
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(isTouch ? 44 : 24)

      await main.getByRole('button', { name: storyTitle('lesson-votes', lang) }).click()
      await expect(page.getByText(/^(Lesson 3 of 12|第 3 课，共 12 课)/)).toBeInViewport({ ratio: 1 })
    })
  })
