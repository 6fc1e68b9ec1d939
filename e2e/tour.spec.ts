import type { Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { TOUR_VIEWPORTS, walkTour, TOUR_WALKTHROUGHS } from './tour-walkthrough.ts'
import { locateMemberButtons } from './user-actions.ts'
import { findVisualProblems } from './visual-checks.ts'
import { openVisualTestPage, applyDisplaySettings } from './visual-page.ts'
import { expect, test } from './site.ts'
import { storyTitle } from './story-title.ts'

test.use({ visits: 'first' })

const tour = (page: Page) => page.getByRole('region', { name: 'First steps' })
const press = (page: Page, name: string) => tour(page).getByRole('button', { name, exact: true }).click()
const expectStep = (page: Page, step: string) =>
  expect(page.locator('[data-tour-step]')).toHaveAttribute('data-tour-step', step, { timeout: 30_000 })
const label = (page: Page) => page.locator('[data-word]')
const playhead = (page: Page) => page.evaluate<string>('etcdscope.state().at')

test('the tour follows a new user’s word through a crash into the playground, which the next visit starts in', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await expect(tour(page)).toContainText(/This is etcd.*Raft/s)
  await expect(page.getByRole('navigation').getByRole('link', { name: 'Learn' })).toBeVisible()
  await expect(tour(page).getByRole('listitem')).toHaveCount(13)
  await expect(page.getByRole('tab')).toHaveCount(0)
  await tour(page).getByRole('textbox').fill('jam')
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expect(label(page)).toHaveText('jam: on 0 disks')
  const skipTo = async (steps: readonly string[]): Promise<void> => {
    for (const step of steps) {
      await expect(tour(page)).toHaveAttribute('data-player', 'playing')
      await press(page, 'Next')
      await expectStep(page, step)
    }
  }
  await skipTo(['tour-replicate', 'tour-commit', 'tour-ask-crash'])
  await expect(label(page)).toHaveText('jam: on 5 disks')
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
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible({ timeout: 30_000 })
  await expect(page.getByText('Can you make the cluster forget jam?')).toBeVisible()
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Cluster')
  await expect(label(page)).toHaveText('jam: on 5 disks')
  for (const line of ['crash n1', 'wipe n1']) await page.evaluate(`etcdscope.act('${line}')`)
  await expect(label(page)).toHaveText('jam: on 4 disks')
  await page.evaluate("etcdscope.act('etcdctl --endpoints=127.0.0.1:22379 del jam')")
  await page.evaluate("etcdscope.act('wait 1s')")
  await expect(label(page)).toHaveText('jam: deleted, in 4 logs')
  await label(page).click()
  await expect(page).toHaveURL(/focus=revisions/)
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
  await expect(page.getByRole('button', { name: 'Traffic: on' })).toBeVisible()
  await page.keyboard.press('e')
  await expectStep(page, 'tour-intro')
})

test('skipping the tour opens the default playground, which accepts a write from the keyboard', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('link', { name: 'Playground' }).click()
  await expect(page.getByRole('button', { name: 'Traffic: on' })).toBeVisible()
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

test('with reduced motion, each step is a still frame in which the word has its star', async ({
  page,
  site,
}) => {
  const display = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
  const steps: string[] = []
  for await (const step of walkTour(page, site, 'jam', display)) {
    steps.push(step)
    // The first two steps end before the word is in any log.
    if (steps.length > 2)
      await expect(page.locator('main svg path[d^="M0.000 -1.000"]').first(), step).toBeVisible()
  }
  expect(steps).toHaveLength(13)
  await page.keyboard.press('ArrowLeft')
  await expectStep(page, 'tour-read')
  await press(page, 'Skip the tour')
  await page.getByRole('button', { name: 'Heartbeats' }).click()
  await expect(page.getByRole('region', { name: 'Demo' })).toBeVisible()
})

for (const [name, word] of Object.entries(TOUR_WALKTHROUGHS))
  test(`every step of "${name}" passes the visual checks on every screen size`, async ({ browser, site }) => {
    test.slow()
    const page = await openVisualTestPage(browser)
    const first = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
    const displays = TOUR_VIEWPORTS.flatMap((screen) => [
      { ...first, ...screen },
      { ...screen, theme: 'dark', lang: 'zh' } as const,
    ])
    let row = 0
    for await (const caption of walkTour(page, site, word, first))
      for (const display of rotateColumns(row++, displays)) {
        await applyDisplaySettings(page, display)
        const where = `${caption}, ${display.width}×${display.height} ${display.lang}`
        expect.soft(await findVisualProblems(page, display.touch), where).toEqual([])
      }
    await page.context().close()
  })
