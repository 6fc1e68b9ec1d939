import type { Locator, Page } from '@playwright/test'

import type { DrawnFrame } from '../src/embed/api.d.ts'
import { readGuide } from '../src/node/read-guide.ts'
import { listDemos } from '../src/story/guide/list-demos.ts'
import { IS_NIGHTLY_SCALE, rotateColumns } from '../tests/support/scale.ts'
import { storyTitle } from '../tests/support/story-title.ts'
import { axeViolations } from './axe.ts'
import { findPictureProblems, findVisualProblems } from './visual-checks.ts'
import { setScreen } from './visual-page.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import { waitForStep } from './story-steps.ts'
import {
  locatePageLink,
  tap,
  waitForIdle,
  waitForLeader,
  readDrawnTexts,
  locateShownView,
} from './user-actions.ts'

/** Tests the demos' layout and loading. `tests/component/demos.test.ts` tests their controls. */

const DEMO_IDS = listDemos(readGuide('en').cards.values()).map(({ id }) => id)
/** With reduced motion, each step is a still frame, so nothing races with playback. */
const STILL = '#v=1&motion=reduced'

function showMe(page: Page, name: string): Locator {
  return page.getByRole('region', { name: 'Show me' }).getByRole('button', { name, exact: true })
}

function button(page: Page, name: string): Locator {
  return page.getByRole('button', { name, exact: true }).first()
}

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await waitForLeader(page)
}

const drawnDemo = (page: Page) => page.evaluate<DrawnFrame['demo']>('etcdscope.drawn().demo')
const strip = (page: Page) => page.locator('[data-story]')

/** Starts a demo from the column, and goes to its last step by the last dot. */
async function showEnd(page: Page, id: string): Promise<void> {
  await showMe(page, storyTitle(`demo-${id}`)).click()
  await expect.poll(() => drawnDemo(page)).toEqual({ id, held: false })
  await waitForIdle(page)
  await strip(page).locator('[data-position]').last().click()
  await expect.poll(() => drawnDemo(page)).toEqual({ id, held: true })
}

test('the menu of more demos fits a laptop, a demo’s last step is accessible, and each demo opens its own view', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await open(page, site + STILL)
  await page.getByRole('button', { name: 'more demos' }).click()
  await expect(page.getByRole('menuitem', { name: storyTitle(`demo-${DEMO_IDS.at(-1)}`) })).toBeInViewport({
    ratio: 1,
  })
  await page.keyboard.press('Escape')
  await showEnd(page, 'commit')
  expect(await axeViolations(page)).toEqual([])
  for (const [name, view] of [
    ['WAL rotation', 'WAL'],
    ['Heartbeats', 'Cluster'],
  ] as const) {
    await showMe(page, name).click()
    await expect(locateShownView(page)).toHaveText(view)
  }
})

test('demos are fetched once, in one file, and without the guide', async ({ page, site }) => {
  const urls: string[] = []
  page.on('request', (request) => urls.push(request.url()))
  const listGuideChunks = () => urls.filter((url) => /assets\/(build-guide|lang\/en-guide)-/.test(url))
  await open(page, `${site}#v=1`)
  await showEnd(page, 'commit')
  await showEnd(page, 'wal-rotation')
  expect(urls.filter((url) => url.includes('/stories/'))).toEqual([`${site}stories/en/demos.bin`])
  expect(listGuideChunks()).toEqual([])
  // Learn does need the guide, which proves that the pattern matches its chunks.
  await locatePageLink(page, 'Learn').click()
  await expect.poll(listGuideChunks).toHaveLength(2)
})

const DISPLAYS = [
  { width: 1366, height: 768, touch: false, theme: 'light', lang: 'en' },
  { width: 390, height: 844, touch: true, theme: 'dark', lang: 'zh' },
  { width: 390, height: 844, touch: true, theme: 'light', lang: 'en' },
] as const

/** `tests/drawing/close-ups.test.ts` checks each step of these, and other demos show their views here. */
const NIGHTLY_ONLY = ['compaction', 'read-the-past']

function listDemosOn(display: (typeof DISPLAYS)[number]): readonly string[] {
  const ids = DEMO_IDS.filter((_, row) => rotateColumns(row, DISPLAYS).includes(display))
  return IS_NIGHTLY_SCALE ? ids : ids.filter((id) => !NIGHTLY_ONLY.includes(id))
}

/** A kind of mark and a part of its text, which the last step of a demo must show. */
const HELD_MARKS: Partial<Record<string, readonly [string, string]>> = {
  'revision-history': ['db-row', 'riga'],
  'wal-rotation': ['wal-segment', '0000000000000003-'],
  snapshot: ['snapshot', '13'],
}

/** Steps through the open demo or what-if to its last step. With `opensMenus`, it opens the menus there. */
async function expectStepsPass(page: Page, touch: boolean, opensMenus: boolean): Promise<void> {
  for (;;) {
    await waitForStep(page)
    await waitForQuiet(page)
    const { caption, demo } = await page.evaluate(() => ({ ...window.etcdscope!.drawn(), marks: [] }))
    const findProblems = opensMenus && demo?.held === true ? findVisualProblems : findPictureProblems
    expect(await findProblems(page, touch), caption).toEqual([])
    if (demo?.held === true) return
    await page.keyboard.press('ArrowRight')
  }
}

test.describe('every step of a demo and of its what-if passes the visual checks', () => {
  // One worker runs these in order, on one page.
  test.describe.configure({ mode: 'default' })
  test.afterAll(({ sharedPages }) => sharedPages.closeAll())

  for (const display of DISPLAYS)
    for (const [index, id] of listDemosOn(display).entries())
      test(`${id} (${display.lang}, ${display.width} px)`, async ({ sharedPages, site }) => {
        const page = await sharedPages.get('demos')
        await setScreen(page, display)
        await page.goto(`${site}${STILL}&demo=${id}&theme=${display.theme}&lang=${display.lang}`)
        await expect.poll(() => drawnDemo(page)).toMatchObject({ id })
        // All demos have the same menus.
        await expectStepsPass(page, display.touch, IS_NIGHTLY_SCALE || index === 0)
        const held = HELD_MARKS[id]
        if (held !== undefined) expect(await readDrawnTexts(page, held[0])).toContain(held[1])
        await page.locator('[data-what-if]').click()
        await expect(page.locator('[data-what-if]')).toHaveCount(0)
        await expectStepsPass(page, display.touch, IS_NIGHTLY_SCALE)
      })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a menu lists the article and the demos, large enough to tap, and a demo leaves the stage 55% of the height', async ({
    page,
    site,
  }) => {
    await open(page, site + STILL)
    await tap(button(page, 'Show me'))
    const buttons = await page.getByRole('menuitem').all()
    expect(buttons).toHaveLength(1 + DEMO_IDS.length)
    await expect(buttons[0]!).toHaveText('Read how it works')
    for (const one of buttons) {
      await expect(one).toBeInViewport({ ratio: 1 })
      expect((await one.boundingBox())!.height).toBeGreaterThanOrEqual(44)
    }
    await tap(page.getByRole('menuitem', { name: 'A commit' }))
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect.poll(() => drawnDemo(page)).toMatchObject({ id: 'commit' })
    expect((await page.getByTestId('stage').boundingBox())!.height).toBeGreaterThanOrEqual(0.55 * 844)
    for (const name of ['Next', 'End the demo', 'Back to my cluster', 'Show me'])
      await expect(button(page, name)).toBeInViewport({ ratio: 1 })
    await tap(button(page, 'Next'))
    await expect(strip(page).locator('[aria-current=step]')).toHaveAccessibleName(/^2 of/)
  })
})
