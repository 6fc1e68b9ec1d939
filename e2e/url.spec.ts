import type { Page } from '@playwright/test'
import fc from 'fast-check'
import { isDeepStrictEqual } from 'node:util'

import type { Etcdscope } from '../src/embed/api.d.ts'
import { caseCount, IS_NIGHTLY_SCALE } from '../tests/support/scale.ts'
import { FIRST_FUZZ_SEED } from '../tests/support/seeds.ts'
import {
  locatePageLink,
  advanceTime,
  locateMemberButton,
  locateMemberButtons,
  locatePowerButton,
} from './user-actions.ts'
import { expect, test } from './site.ts'

declare const etcdscope: Etcdscope

// With reduced motion nothing plays by itself, so two tabs can be compared at one instant.
test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } })

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).first()
const setHash = (page: Page, hash: string) => page.evaluate((next) => void (location.hash = next), hash)

/** Reads the screen from the DOM and the public API, independently of the router. */
function readScreen(page: Page) {
  return page.evaluate(() => {
    const text = (selector: string): string | null => document.querySelector(selector)?.textContent ?? null
    const { lang, dataset } = document.documentElement
    const hasNoCluster = document.querySelector('main[data-width]') !== null
    const { seed, at, traceHash, step, selection, playing } = etcdscope.state()
    const story = document.querySelector('[data-story]')?.getAttribute('data-story') ?? null
    // After a seek within the loaded frames, `at` names the last event before a story's step. Its hash is the same.
    const time = story === 'here' ? null : at
    return {
      status: dataset.etcdscope,
      lang,
      theme: dataset.theme,
      title: text('header h2, header nav [aria-current]'),
      tabs: [...document.querySelectorAll('[role=tab][aria-selected=true]')].map((tab) => tab.textContent),
      story,
      run: hasNoCluster
        ? null
        : { seed, time, traceHash, step, selection, playing, recording: etcdscope.recording() },
    }
  })
}

/** Waits until the page has applied its URL, and reads both. */
async function readPage(page: Page) {
  await page.waitForSelector('html[data-etcdscope=ready] header')
  await page.evaluate(() => etcdscope.ready())
  return { url: await page.evaluate(() => location.href), screen: await readScreen(page) }
}

/** Clicks an element. Unless it is required, the page may not have one. A tab opens when it gets the focus. */
const click = (selector: string) => async (page: Page, isRequired: boolean) => {
  const target = page.locator(selector).first()
  if (isRequired) await expect(target).toBeEnabled()
  else if (!(await target.isVisible()) || !(await target.isEnabled())) return
  await ((await target.getAttribute('role')) === 'tab' ? target.focus() : target.dispatchEvent('click'))
}

/** Toggles Details in the menu of views. Unless it is required, the page may have no such menu or item. */
async function toggleDetails(page: Page, isRequired: boolean): Promise<void> {
  const menu = page.getByRole('button', { name: /^(More views|更多视图)/ })
  if (!isRequired && !(await menu.isVisible())) return
  await menu.press('Enter')
  await expect(page.getByRole('menu')).toBeVisible()
  await click('[role=menuitemcheckbox]')(page, isRequired)
  if (await page.getByRole('menu').isVisible()) await page.keyboard.press('Escape')
}

const HASHES = [
  'seed=8&t=3s&play=0&panel=disk',
  'seed=5&t=2s&create=grades&lang=zh',
  'scene=up-to-date-log&step=2&lang=en',
  'exercise=n3-leads',
  'page=learn&theme=dark',
  'page=teach',
  '',
]

const ACTIONS: Readonly<Record<string, (page: Page, isRequired: boolean) => Promise<unknown>>> = {
  ...Object.fromEntries(HASHES.map((hash) => [`open #${hash}`, (page: Page) => setHash(page, hash)])),
  'crash n2': (page) => page.evaluate(() => etcdscope.act('crash n2')),
  put: (page) => page.evaluate(() => etcdscope.act('etcdctl put a 1')),
  wait: (page) => advanceTime(page, 0.7),
  undo: (page) => page.keyboard.press('Control+z'),
  'select a member': click('main button[data-member]'),
  'switch panel': click('aside [role=tab][aria-selected=false]'),
  'switch view': (page) => page.keyboard.press('i'),
  'switch language': click('header button[lang]'),
  'next step': click('[aria-keyshortcuts=ArrowRight]'),
  'toggle Details': toggleDetails,
  'go to Learn': click('header a[href$=learn]'),
  'go to the playground': click('header nav a[href$=playground]'),
  escape: (page) => page.keyboard.press('Escape'),
  reload: (page) => page.reload(),
  back: (page) => page.evaluate(() => (navigation.canGoBack ? history.back() : undefined)),
  forward: (page) => page.evaluate(() => history.forward()),
}

/** Uses every action, in an order in which each one but `reload` changes the page. The screens are compared after each row. */
const EVERY_ACTION = [
  ['crash n2', 'put', 'undo', 'wait', 'select a member', 'switch panel', 'switch view'],
  ['escape', 'toggle Details', 'switch language'],
  ['reload'],
  ['go to Learn'],
  ['back'],
  ['forward', 'go to the playground'],
  [`open #${HASHES[1]}`],
  [`open #${HASHES[2]}`],
  ['next step'],
  ...HASHES.slice(3).map((hash) => [`open #${hash}`]),
]

/** Each comparison costs a page load, so random sequences are left to the nightly job. */
const RANDOM_SEQUENCES = fc.sample(
  fc.array(fc.tuple(fc.constantFrom(...Object.keys(ACTIONS))), { minLength: 16, maxLength: 16 }),
  { seed: FIRST_FUZZ_SEED, numRuns: IS_NIGHTLY_SCALE ? caseCount(6) : 0 },
)

for (const [i, sequence] of [EVERY_ACTION, ...RANDOM_SEQUENCES].entries())
  test(`the URL reproduces the screen after every step of sequence ${i + 1}`, async ({
    page,
    site,
    context,
  }) => {
    test.slow()
    const isScripted = sequence === EVERY_ACTION
    const other = await context.newPage()
    await page.goto(`${site}#${HASHES[i % HASHES.length]}`)
    let opened: unknown = null
    for (const names of sequence)
      await test.step(names.join(', '), async () => {
        await page.bringToFront()
        for (const name of names) {
          const before = await readPage(page)
          await ACTIONS[name]!(page, isScripted)
          if (isScripted)
            await expect
              .poll(async () => isDeepStrictEqual(await readPage(page), before), name)
              .toBe(name === 'reload')
        }
        // A run or a translation may still be loading in either page, so read both until they agree.
        await expect(async () => {
          const now = await readPage(page)
          if (!isDeepStrictEqual(now, opened)) {
            await other.goto('about:blank')
            await other.goto(now.url)
            opened = now
          }
          expect((await readPage(other)).screen, now.url).toEqual(now.screen)
          expect(await readPage(page)).toEqual(now)
        }).toPass({ timeout: 180_000 })
      })
  })

test('a changed segment size survives a reload, and running a script changes the URL', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#seed=8&t=3s&play=0&panel=disk`)
  const slider = page.getByRole('slider', { name: /segment size/i })
  const initial = await slider.inputValue()
  await slider.press('ArrowLeft')
  await expect(page).toHaveURL(/[#&]r=/)
  await page.reload()
  await expect(slider).toHaveValue(String(Number(initial) - 1))

  await locatePageLink(page, 'Teach').click()
  await button(page, /^Run a script/).click()
  await expect(page).toHaveURL(/create=script/)
  await expect(page).not.toHaveURL(/seed=8/)
  await page.goBack()
  await expect(page).toHaveURL(/#page=teach/)
  await page.goBack()
  await expect(slider).toHaveValue(String(Number(initial) - 1))
})

test('the language and the undo stack survive a reload', async ({ page, site }) => {
  await page.goto(`${site}#seed=8&t=3s&lang=en`)
  await locatePowerButton(page, 'n2').click()
  await button(page, '中文').click()
  await expect(page).toHaveURL(/lang=zh.*&r=/)
  await page.reload()
  await button(page, 'English').click()
  await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/down/)
  await button(page, 'Undo').click()
  await expect(locateMemberButton(page, 'n2')).not.toHaveAccessibleName(/down/)
})

test.describe('on a first visit', () => {
  test.use({ visits: 'first' })

  test('the URL stays empty until the reader acts, and then restores the run', async ({ page, site }) => {
    await page.goto(site)
    const tour = page.locator('[data-tour-step]')
    await expect(tour).toBeVisible()
    expect(page.url()).toBe(site)
    await page.reload()
    await expect(tour).toHaveAttribute('data-tour-step', 'write')
    await page.evaluate(() => etcdscope.act('crash n2'))
    await expect(page).toHaveURL(/[#&]r=/)
    const before = await readPage(page)
    await page.reload()
    await expect.poll(async () => (await readPage(page)).screen).toEqual(before.screen)
  })
})

test('invalid values show an error, and the other keys still apply', async ({ page, site }) => {
  await page.goto(`${site}#seed=1&t=36000s&set.heartbeatMs=9000&page=nowhere&members=3`)
  await expect(page.getByRole('status').filter({ hasText: 't=36000s' })).toContainText(
    /page=nowhere.*set.heartbeatMs=9000/,
  )
  await expect(locateMemberButtons(page)).toHaveCount(3)
  await expect(page.locator('html')).toHaveAttribute('data-etcdscope', 'ready')
})

test('an invalid step opens a lesson’s first, and Back there opens the previous lesson', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=votes&step=Infinity`)
  await expect(page.locator('[data-story=here]')).toBeVisible()
  await button(page, 'Dismiss').click()
  await button(page, 'Back').click()
  await expect(page).not.toHaveURL(/votes/)
  await expect(page.locator('[data-story=here]')).toBeVisible()
})
