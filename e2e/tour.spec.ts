import type { Page } from '@playwright/test'

import { IS_NIGHTLY_SCALE, rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { runClockUntil, stopClock } from './page-clock.ts'
import { TOUR_VIEWPORTS, walkTour, TOUR_WALKTHROUGHS } from './tour-walkthrough.ts'
import { locateMemberButtons } from './user-actions.ts'
import { findPictureProblems, findVisualProblems } from './visual-checks.ts'
import { openVisualTestPage, applyDisplaySettings } from './visual-page.ts'
import { expect, test } from './site.ts'
import { storyTitle } from './story-title.ts'

test.use({ visits: 'first' })

const tour = (page: Page) => page.getByRole('region', { name: 'First steps' })
const press = (page: Page, name: string) => tour(page).getByRole('button', { name, exact: true }).click()
const expectStep = (page: Page, step: string) =>
  expect(page.locator('[data-tour-step]')).toHaveAttribute('data-tour-step', step)
const label = (page: Page) => page.locator('[data-word]')
const playhead = (page: Page) => page.evaluate<string>('etcdscope.state().at')

test('the tour follows a new user’s word through a crash into the playground, which the next visit starts in', async ({
  page,
  site,
}) => {
  await page.clock.install()
  await page.goto(site)
  await expect(tour(page)).toContainText(/This is etcd.*Raft/s)
  await expect(page.getByRole('navigation').getByRole('link', { name: 'Learn' })).toBeVisible()
  await expect(tour(page).getByRole('listitem')).toHaveCount(13)
  await expect(page.getByRole('tab')).toHaveCount(0)
  await tour(page).getByRole('textbox').fill('jam')
  expect(await axeViolations(page)).toEqual([])
  // The tour would otherwise move on by itself.
  await stopClock(page)
  const runUntilLabel = (text: string) =>
    runClockUntil(page, async () => (await label(page).allTextContents()).includes(text), 100)
  await page.keyboard.press('Enter')
  await runUntilLabel('jam: on 0 disks')
  const skipTo = async (steps: readonly string[]): Promise<void> => {
    for (const step of steps) {
      await expect(tour(page)).toHaveAttribute('data-player', 'playing')
      await press(page, 'Next')
      await expectStep(page, step)
    }
  }
  await skipTo(['tour-replicate', 'tour-commit', 'tour-ask-crash'])
  await runUntilLabel('jam: on 5 disks')
  await page
    .getByRole('group', { name: 'Servers' })
    .getByRole('button', { name: /^Crash n3/ })
    .click()
  await expectStep(page, 'tour-timers')
  await skipTo([
    'tour-campaign',
    'tour-elected',
    'tour-wal',
    'tour-replay',
    'tour-revision',
    'tour-read',
    'tour-end',
  ])
  await runClockUntil(page, () => tour(page).isHidden())
  await page.clock.resume()
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
  await expect(page.getByText('Can you make the cluster forget jam?')).toBeVisible()
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Cluster')
  await expect(label(page)).toHaveText('jam: on 5 disks')
  for (const line of ['crash n1', 'wipe n1']) await page.evaluate(`etcdscope.act('${line}')`)
  await expect(label(page)).toHaveText('jam: on 4 disks')
  await page.evaluate("etcdscope.act('wait 1s')")
  await label(page).click()
  await expect(page).toHaveURL(/view=revisions/)
  await page.goto('about:blank')
  await page.goto(site)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(tour(page)).toHaveCount(0)
})

test('the tour moves from the start, can be paused, and E leaves and restarts it', async ({ page, site }) => {
  await page.goto(site)
  await expect(tour(page)).toBeVisible()
  await expect.poll(() => page.evaluate('JSON.stringify(etcdscope.drawn().marks)')).toContain('"message"')
  await press(page, 'Pause')
  const pausedAt = await playhead(page)
  await expect(tour(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  expect(await playhead(page)).toBe(pausedAt)
  await page.keyboard.press('Space')
  await expect.poll(() => playhead(page)).not.toBe(pausedAt)
  await page.keyboard.press('e')
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
  await page.keyboard.press('e')
  await expectStep(page, 'tour-intro')
})

test('skipping the tour opens the default playground, which accepts a write from the keyboard', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('link', { name: 'Playground' }).click()
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
  expect(await page.evaluate('parseFloat(etcdscope.state().at)')).toBeGreaterThan(5)
  await page.keyboard.press('n')
  await expect(page.getByText(/^you: put/)).toBeVisible()
})

test('the first screen links to Learn, which leads to the first lesson', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('link', { name: 'Learn' }).click()
  await expect(page).toHaveURL(/#page=learn$/)
  await page.getByRole('button', { name: storyTitle('lesson-why-a-majority') }).click()
  await expect(page.locator('[data-story=here]')).toContainText('One server')
  await expect(page).toHaveURL(/#lesson=why-a-majority/)
  await expect(page.getByRole('tab')).toHaveCount(0)
})

const FIRST_DISPLAY = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
const DISPLAYS = TOUR_VIEWPORTS.flatMap((screen) => [
  { ...FIRST_DISPLAY, ...screen },
  { ...screen, theme: 'dark', lang: 'zh' } as const,
])
// If the widest words fit, so does the suggested one.
const WORDS = Object.values(TOUR_WALKTHROUGHS).filter((word) => IS_NIGHTLY_SCALE || word !== 'bread')

for (const [i, word] of WORDS.entries())
  test(`with reduced motion, each step is a still frame that stars "${word}" and passes the visual checks`, async ({
    browser,
    site,
  }) => {
    test.slow()
    const page = await openVisualTestPage(browser)
    let count = 0
    for await (const step of walkTour(page, site, word, FIRST_DISPLAY)) {
      // The words meet each step on different screens.
      for (const display of rotateColumns(count + 3 * i, DISPLAYS)) {
        await applyDisplaySettings(page, display)
        const message = `${step}, ${display.width}×${display.height} ${display.lang}`
        const findProblems = IS_NIGHTLY_SCALE || count % 4 === 0 ? findVisualProblems : findPictureProblems
        await expect.poll(() => findProblems(page, display.touch), { message }).toEqual([])
      }
      // The first two steps end before the word is in any log.
      if (++count > 2)
        await expect(page.locator('main svg path[d^="M0.000 -1.000"]').first(), step).toBeVisible()
    }
    expect(count).toBe(13)
    await applyDisplaySettings(page, FIRST_DISPLAY)
    await page.keyboard.press('ArrowLeft')
    await expectStep(page, 'tour-read')
    await press(page, 'Skip the tour')
    await page.getByRole('button', { name: 'Heartbeats' }).click()
    await expect(page.getByRole('region', { name: 'Demo' })).toBeVisible()
    await page.context().close()
  })
