import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { TOUR_VIEWPORTS, walkTour, TOUR_WALKTHROUGHS } from './tour-walkthrough.ts'
import { locateMemberButtons } from './user-actions.ts'
import { findVisualProblems } from './visual-checks.ts'
import { openVisualTestPage, applyDisplaySettings } from './visual-page.ts'
import { expect, test } from './site.ts'

test.use({ visits: 'first' })

const tour = (page: Page) => page.getByRole('region', { name: 'First steps' })
const press = (page: Page, name: string) => tour(page).getByRole('button', { name, exact: true }).click()
const servers = (page: Page) => page.getByRole('group', { name: 'Servers' }).getByRole('button')

/** Init script that records every caption of the tour in `window.sentences`. */
const CAPTION_RECORDER = `
  window.sentences = []
  new MutationObserver(() => {
    const said = document.querySelector('section[data-tour] p')?.textContent.replaceAll('\\n', ' ') ?? ''
    if (said !== window.sentences.at(-1)) window.sentences.push(said)
  }).observe(document, { subtree: true, childList: true, characterData: true })`

test('the tour has a new user write a value and crash the leader, then opens the full view, which the next visit starts in', async ({
  page,
  site,
}) => {
  await page.addInitScript(CAPTION_RECORDER)
  await page.goto(site)
  await expect(tour(page)).toContainText('Five servers keep one list')
  await expect(page.getByRole('tab')).toHaveCount(0)
  await tour(page).getByRole('textbox').fill('jam')
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expect(servers(page).first()).toHaveAccessibleName('Crash n1, which has milk, eggs, jam')
  // A step auto-advances if its button is not pressed in time, so a click may miss.
  const button = tour(page).locator('[type=submit]')
  const details = page.getByRole('button', { name: 'Details' })
  while ((await details.count()) === 0) await button.click({ timeout: 300 }).catch(() => undefined)
  const sentences = await page.evaluate(() =>
    (window as unknown as { sentences: string[] }).sentences.join('\n'),
  )
  for (const caption of [
    'jam is on the list.',
    'n3 is down. It had answered you.',
    'Who takes over?',
    'It asks for votes.',
    'Three of five is enough',
    'I am here.',
    'that is its log.',
    'A new leader, a new color: term 3.',
  ])
    expect(sentences).toContain(caption)
  await expect(tour(page)).toContainText('Can you make them forget jam?')
  await expect(tour(page).getByRole('button', { name: /^(Lessons|Create an assignment)$/ })).toHaveCount(2)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
  await page.goto('about:blank')
  await page.goto(site)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(tour(page)).toHaveCount(0)
})

test('crashing three servers explains the lost quorum, and E toggles the full view', async ({
  page,
  site,
}) => {
  await page.goto(site)
  for (const name of ['n1', 'n2', 'n4']) await page.getByRole('button', { name: `Crash ${name}` }).click()
  await expect(tour(page)).toContainText('Now no server answers, and nothing is lost.')
  await press(page, 'Start one again')
  await expect(tour(page)).not.toContainText('no server answers')
  await page.keyboard.press('e')
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await page.keyboard.press('e')
  await expect(servers(page)).toHaveCount(5)
})

test('the first screen links to the first lesson', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Lessons' }).click()
  await expect(page.locator('[data-story=here]')).toContainText('One server')
  await expect(page).toHaveURL(/#lesson=why-a-majority/)
  await expect(page.getByRole('tab')).toHaveCount(0)
})

test('the first screen links to the assignment editor', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Create an assignment' }).click()
  await expect(page.getByRole('heading', { name: 'Create an assignment' })).toBeVisible()
  await expect(locateMemberButtons(page)).toHaveCount(5)
})

test.describe('with reduced motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('the tour shows still frames and advances only on a button press', async ({ page, site }) => {
    await page.goto(site)
    await press(page, 'Write')
    await expect(tour(page)).toContainText('bread is on the list')
    await press(page, 'Crash it')
    await expect(tour(page)).toContainText('n3 is down')
    // The button keeps focus, and each still frame shows what its caption describes.
    for (const caption of ['Who takes over?', 'say yes.', 'n4 leads.', 'I am here.']) {
      await expect(tour(page)).not.toHaveAttribute('aria-busy')
      await page.keyboard.press('Enter')
      await expect(tour(page)).toContainText(caption)
    }
    const flying = await page.evaluate<string>('JSON.stringify(etcdscope.state().inFlight)')
    expect(flying).toContain('MsgHeartbeat')
  })
})

for (const [name, actions] of Object.entries(TOUR_WALKTHROUGHS))
  test(`every step of "${name}" passes the visual checks on every screen size`, async ({ browser, site }) => {
    test.slow()
    const page = await openVisualTestPage(browser)
    const first = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
    for await (const caption of walkTour(page, site, actions, first))
      for (const screen of TOUR_VIEWPORTS)
        for (const display of [first, { theme: 'dark', lang: 'zh' } as const]) {
          await applyDisplaySettings(page, { ...display, ...screen })
          const where = `${caption}, ${screen.width}×${screen.height} ${display.lang}`
          expect.soft(await findVisualProblems(page, screen.touch), where).toEqual([])
        }
    await page.context().close()
  })
