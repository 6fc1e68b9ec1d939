import type { Page } from '@playwright/test'

import { sampleDiagonal } from '../tests/support/scale.ts'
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
  await expect(tour(page)).toContainText(/This is etcd.*Raft/s)
  await expect(tour(page).getByRole('progressbar')).toHaveAttribute('aria-valuetext', 'Step 1 of 13')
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
    'n3 is down. It answered your write.',
    'Who takes over?',
    'starts an election.',
    'Three of five is a majority',
    'sends heartbeats',
    'in a log.',
    'the leader commits it.',
    'A new leader, a new color: term 3.',
    'from the inside.',
    'goes into the write-ahead log',
    'and has revision 6.',
  ])
    expect(sentences).toContain(caption)
  await expect(tour(page)).toContainText(/Show me.*forget jam\?/)
  await expect(tour(page).getByRole('button', { name: /^(Lessons|Create an assignment)$/ })).toHaveCount(2)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(page.getByRole('button', { name: 'Write a key' })).toBeVisible()
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Cluster')
  await page.getByRole('button', { name: 'Add member' }).click()
  await expect(tour(page)).toHaveCount(0)
  await expect(page.locator('[data-member=n6]').first()).toBeVisible({ timeout: 30_000 })
  await page.goto('about:blank')
  await page.goto(site)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await expect(tour(page)).toHaveCount(0)
})

test('when the tour advances by itself, a demo client writes', async ({ page, site }) => {
  await page.goto(site)
  await expect(tour(page)).toBeVisible()
  const drawn = () => page.evaluate<string>('JSON.stringify(etcdscope.drawn())')
  await expect.poll(drawn, { timeout: 30_000 }).toContain('client c1')
  expect(await drawn()).not.toMatch(/\byou\b/)
})

test('crashing three servers explains the lost quorum, and E toggles the full view', async ({
  page,
  site,
}) => {
  await page.goto(site)
  for (const name of ['n1', 'n2', 'n4']) await page.getByRole('button', { name: `Crash ${name}` }).click()
  await expect(tour(page)).toContainText('No majority, so writes wait.')
  await press(page, 'Restart one')
  await expect(tour(page)).not.toContainText('No majority')
  await page.keyboard.press('e')
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await page.keyboard.press('e')
  await expect(servers(page)).toHaveCount(5)
})

test('skipping the tour opens the default playground, which accepts a write from the keyboard', async ({
  page,
  site,
}) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Playground' }).click()
  await expect(page.getByRole('button', { name: 'Traffic: on' })).toBeVisible()
  expect(await page.evaluate('parseFloat(etcdscope.state().at)')).toBeGreaterThan(5)
  await page.keyboard.press('n')
  await expect(page.getByText(/^you: put/)).toBeVisible()
})

test('the first screen links to Learn, which leads to the first lesson', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Lessons' }).click()
  await expect(page).toHaveURL(/#page=learn$/)
  await page.getByRole('button', { name: storyTitle('lesson-why-a-majority') }).click()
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
    for (const caption of ['Who takes over?', 'say yes.', 'n4 is the leader.', 'I am here.']) {
      await expect(tour(page)).not.toHaveAttribute('aria-busy')
      await page.keyboard.press('Enter')
      await expect(tour(page)).toContainText(caption)
    }
    const flying = await page.evaluate<string>('JSON.stringify(etcdscope.state().inFlight)')
    expect(flying).toContain('MsgHeartbeat')
  })

  test('progress counts every step, the playground adds nothing to the picture, and Show me takes over', async ({
    page,
    site,
  }) => {
    const progress: string[] = []
    const drawnParts = () =>
      page.evaluate<string[]>(
        "etcdscope.drawn().marks.filter(({ kind }) => ['member', 'entry', 'quorum'].includes(kind)).map(({ kind, member }) => kind + member).sort()",
      )
    let lastPicture: string[] = []
    const display = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
    for await (const step of walkTour(page, site, TOUR_WALKTHROUGHS['opening']!, display)) {
      if (step === 'whole') break
      progress.push((await tour(page).getByRole('progressbar').getAttribute('aria-valuetext')) ?? '')
      if (step === 'index') lastPicture = await drawnParts()
      if (step === 'revision')
        await expect
          .poll(() => page.evaluate('JSON.stringify(etcdscope.drawn().marks)'))
          .toMatch(/"db-row"[^}]*"6 rice/)
    }
    expect(progress).toEqual(Array.from({ length: 13 }, (_, i) => `Step ${i + 1} of 13`))
    await expect.poll(drawnParts).toEqual(lastPicture)
    await page.getByRole('button', { name: 'Heartbeats' }).click()
    await expect(tour(page)).toHaveCount(0)
  })
})

for (const [name, actions] of Object.entries(TOUR_WALKTHROUGHS))
  test(`every step of "${name}" passes the visual checks on every screen size`, async ({ browser, site }) => {
    test.slow()
    const page = await openVisualTestPage(browser)
    const first = { ...TOUR_VIEWPORTS[0]!, theme: 'light', lang: 'en' } as const
    const displays = TOUR_VIEWPORTS.flatMap((screen) => [
      { ...first, ...screen },
      { ...screen, theme: 'dark', lang: 'zh' } as const,
    ])
    let row = 0
    for await (const caption of walkTour(page, site, actions, first))
      for (const display of sampleDiagonal(row++, displays)) {
        await applyDisplaySettings(page, display)
        const where = `${caption}, ${display.width}×${display.height} ${display.lang}`
        expect.soft(await findVisualProblems(page, display.touch), where).toEqual([])
      }
    await page.context().close()
  })
