import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { FIRST_SCREENS, firstVisit, WAYS } from './first-visit.ts'
import { members } from './hands.ts'
import { problemsOf } from './picture-checks.ts'
import { openPicturePage, turnTo } from './picture-page.ts'
import { expect, test } from './site.ts'

test.use({ visits: 'first' })

const said = (page: Page) => page.getByRole('region', { name: 'First steps' })
const press = (page: Page, name: string) => said(page).getByRole('button', { name, exact: true }).click()
const servers = (page: Page) => page.getByRole('group', { name: 'Servers' }).getByRole('button')

/** In the page: every sentence that was said. */
const noteSentences = `
  window.sentences = []
  new MutationObserver(() => {
    const said = document.querySelector('section[data-opening] p')?.textContent.replaceAll('\\n', ' ') ?? ''
    if (said !== window.sentences.at(-1)) window.sentences.push(said)
  }).observe(document, { subtree: true, childList: true, characterData: true })`

test('a newcomer writes a word, crashes who answered, and is led to the whole instrument, which is there at the next visit', async ({
  page,
  site,
}) => {
  await page.addInitScript(noteSentences)
  await page.goto(site)
  await expect(said(page)).toContainText('Five servers keep one list')
  await expect(page.getByRole('tab')).toHaveCount(0)
  await said(page).getByRole('textbox').fill('jam')
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Enter')
  await expect(servers(page).first()).toHaveAccessibleName('Crash n1, which has milk, eggs, jam')
  // What nobody presses in time is done by itself.
  const button = said(page).locator('[type=submit]')
  while ((await page.getByRole('tab').count()) === 0)
    await button.click({ timeout: 300 }).catch(() => undefined)
  const sentences = await page.evaluate(() =>
    (window as unknown as { sentences: string[] }).sentences.join('\n'),
  )
  for (const sentence of [
    'jam is on the list.',
    'n3 is down. It had answered you.',
    'Who takes over?',
    'It asks for votes.',
    'Three of five is enough',
    'I am here.',
    'that is its log.',
    'A new leader, a new colour: term 3.',
  ])
    expect(sentences).toContain(sentence)
  await expect(said(page)).toContainText('Can you make them forget jam?')
  await expect(said(page).getByRole('button', { name: /^(Lessons|Make a task)$/ })).toHaveCount(2)
  await expect(members(page)).toHaveCount(5)
  await expect(page.getByRole('tab', { name: 'Log' })).toBeVisible()
  await page.goto('about:blank')
  await page.goto(site)
  await expect(members(page)).toHaveCount(5)
  await expect(said(page)).toHaveCount(0)
})

test('crashing three servers explains the lost quorum, and E toggles the full view', async ({
  page,
  site,
}) => {
  await page.goto(site)
  for (const name of ['n1', 'n2', 'n4']) await page.getByRole('button', { name: `Crash ${name}` }).click()
  await expect(said(page)).toContainText('Now nobody answers, and nothing is lost.')
  await press(page, 'Start one again')
  await expect(said(page)).not.toContainText('nobody answers')
  await page.keyboard.press('e')
  await expect(members(page)).toHaveCount(5)
  await page.keyboard.press('e')
  await expect(servers(page)).toHaveCount(5)
})

test('the first screen leads a beginner to the first lesson', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Lessons' }).click()
  await expect(page.locator('[data-story=here]')).toContainText('One server')
  await expect(page).toHaveURL(/#lesson=why-a-majority/)
  await expect(page.getByRole('tab')).toHaveCount(0)
})

test('the first screen leads a teacher to a task of his own', async ({ page, site }) => {
  await page.goto(site)
  await page.getByRole('button', { name: 'Make a task' }).click()
  await expect(page.getByRole('heading', { name: 'What shall they find out?' })).toBeVisible()
  await expect(members(page)).toHaveCount(5)
})

test.describe('without motion', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } })

  test('there are stills, and only a press leads on', async ({ page, site }) => {
    await page.goto(site)
    await press(page, 'Write')
    await expect(said(page)).toContainText('bread is on the list')
    await press(page, 'Crash it')
    await expect(said(page)).toContainText('n3 is down')
    // The one button keeps the focus, and each still shows what its sentence speaks of.
    for (const sentence of ['Who takes over?', 'say yes.', 'n4 leads.', 'I am here.']) {
      await expect(said(page)).not.toHaveAttribute('aria-busy')
      await page.keyboard.press('Enter')
      await expect(said(page)).toContainText(sentence)
    }
    const flying = await page.evaluate<string>('JSON.stringify(etcdscope.state().inFlight)')
    expect(flying).toContain('MsgHeartbeat')
  })
})

for (const [name, way] of Object.entries(WAYS))
  test(`each picture of "${name}" fits every screen, and can be read and hit`, async ({ browser, site }) => {
    test.slow()
    const page = await openPicturePage(browser)
    const first = { ...FIRST_SCREENS[0]!, theme: 'paper', lang: 'en' } as const
    for await (const sentence of firstVisit(page, site, way, first))
      for (const screen of FIRST_SCREENS)
        for (const look of [first, { theme: 'night', lang: 'zh' } as const]) {
          await turnTo(page, { ...look, ...screen })
          const where = `${sentence}, ${screen.width}×${screen.height} ${look.lang}`
          expect.soft(await problemsOf(page, screen.touch), where).toEqual([])
        }
    await page.context().close()
  })
