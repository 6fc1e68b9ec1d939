import type { Page } from '@playwright/test'

import { sampleDiagonal } from '../../../../tests/support/scale.ts'
import { locatePageLink, forEachInputDevice } from '../../../../e2e/user-actions.ts'
import { findVisualProblems } from '../../../../e2e/visual-checks.ts'
import { findUntranslatedText } from '../../../../e2e/translation-checks.ts'
import {
  openVisualTestPage,
  applyDisplaySettings,
  type DisplaySettings,
} from '../../../../e2e/visual-page.ts'
import { expect, test } from '../../../../e2e/site.ts'

const DISPLAYS: readonly DisplaySettings[] = [
  { width: 1440, height: 900, touch: false, theme: 'light', lang: 'en' },
  { width: 1366, height: 768, touch: false, theme: 'dark', lang: 'zh' },
  { width: 820, height: 1180, touch: true, theme: 'dark', lang: 'en' },
  { width: 390, height: 844, touch: true, theme: 'light', lang: 'zh' },
  { width: 844, height: 390, touch: true, theme: 'light', lang: 'en' },
]

/** Locates the alert that fires during a drill, while the stage is covered. */

const alert = (page: Page) => page.getByRole('alert')

forEachInputDevice(0, ({ name, press, type }) => {
  test('a drill opens from the guide and is solved in the console, and the incident replays with the typed commands', async ({
    page,
    site,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' })
    await page.goto(`${site}#page=learn`)
    await press(page.getByRole('button', { name: 'On-call drills' }))
    await press(page.getByRole('button', { name: /06:14/ }))
    await expect(alert(page)).toContainText('etcdNoLeader')
    await expect(page).toHaveURL(/#drill=3$/)
    // A phone shows one tool at a time.
    if (name === 'by touch') await press(page.getByRole('button', { name: 'Console', exact: true }))
    else await expect(page.getByText('The cluster is hidden, but still running.')).toBeVisible()
    await type(page, 'heal')
    await expect(page.getByText(/not available while you are on call/)).toBeVisible()
    await type(page, 'restart n2')
    await expect(page.getByRole('heading', { name: /^Solved 0:\d\d after the alert/ })).toBeVisible()
    const steps = page.getByRole('list').filter({ hasText: 'alert fires' })
    await press(steps.getByRole('button', { name: /restart n2/ }))
    await expect(page.getByRole('button', { name: /^n2, / })).toBeVisible()
    // The step pauses the replay. Before that, the check would catch messages halfway through growing or fading.
    expect(await findVisualProblems(page, name === 'by touch')).toEqual([])

    await page.goBack()
    await expect(locatePageLink(page, 'Learn')).toHaveAttribute('aria-current', 'page')
  })
})

forEachInputDevice(2, ({ press }) => {
  test('a user who gives up can reveal the stage, then retry or leave', async ({ page, site }) => {
    await page.goto(`${site}#drill=6`)
    await expect(alert(page)).toContainText('etcdInsufficientMembers')
    await press(page.getByRole('button', { name: 'Reveal the cluster' }))
    await expect(page.getByText('You made no changes.')).toBeVisible()
    await press(page.getByRole('button', { name: 'Try it again' }))
    await expect(alert(page)).toContainText('etcdInsufficientMembers')
    await press(page.getByRole('button', { name: 'On call' }))
    await expect(locatePageLink(page, 'Learn')).toHaveAttribute('aria-current', 'page')
  })
})

test('a drill fits every screen size, before and after the stage is revealed', async ({ browser, site }) => {
  const page = await openVisualTestPage(browser)
  await page.goto(`${site}#drill=4&motion=reduced`)
  await expect(alert(page)).toContainText('etcdGRPCRequestsSlow')
  const tools = page.getByRole('group', { name: /Diagnostic tools|看哪一样/ }).getByRole('button')
  for (const isRevealed of [false, true]) {
    if (isRevealed) await page.getByRole('button', { name: /Reveal the cluster|看答案/ }).click()
    for (const display of sampleDiagonal(isRevealed ? 1 : 3, DISPLAYS)) {
      await applyDisplaySettings(page, display)
      // The drill's text changes language only after the incident has been replayed.
      await expect.poll(() => findUntranslatedText(page, ['put colour red'])).toEqual([])
      // A phone shows one tool at a time.
      for (let tool = 0; tool < Math.max(1, await tools.count()); tool++) {
        if ((await tools.count()) > 0) await tools.nth(tool).click()
        const problems = [
          ...(await findVisualProblems(page, display.touch)),
          ...(await findUntranslatedText(page, ['put colour red'])),
        ]
        const name = `${display.width}×${display.height} ${isRevealed ? 'lifted' : 'covered'}, tool ${tool}`
        expect.soft(problems, name).toEqual([])
      }
    }
  }
  await page.context().close()
})

test('leaving a drill early leaves its URL, and Back returns to it', async ({ page, site }) => {
  await page.goto(`${site}#drill=2`)
  await page.getByRole('banner').getByRole('button', { name: 'On call' }).click()
  await expect(page).not.toHaveURL(/drill/)
  await page.goBack()
  await expect(page.getByRole('banner').getByRole('button', { name: 'On call' })).toBeVisible()
})
