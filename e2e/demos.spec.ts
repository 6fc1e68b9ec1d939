import type { Locator, Page } from '@playwright/test'

import type { DrawnFrame, Etcdscope } from '../src/embed/api.d.ts'
import { DEMO_IDS, type DemoId } from '../src/model/steps/demos.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { readDrawnTexts } from './drawn-texts.ts'
import { findPictureProblems, findVisualProblems } from './visual-checks.ts'
import { setScreen } from './visual-page.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import {
  locateMemberButton,
  locateMemberButtons,
  readMemberStatuses,
  tap,
  waitForIdle,
} from './user-actions.ts'

/** With reduced motion, each step is a still frame, so nothing races with playback. */
const STILL = '#v=1&motion=reduced'

function showMe(page: Page, name: string): Locator {
  return page.getByRole('region', { name: 'Show me' }).getByRole('button', { name, exact: true })
}

function button(page: Page, name: string): Locator {
  return page.getByRole('button', { name, exact: true }).first()
}

function narration(page: Page): Locator {
  return page.locator('[data-narration]')
}

async function countRole(page: Page, role: string): Promise<number> {
  return (await readMemberStatuses(page)).filter((member) => member.role === role).length
}

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect.poll(() => countRole(page, 'leader')).toBe(1)
}

async function runLines(page: Page, lines: readonly string[]): Promise<void> {
  for (const line of lines)
    await page.evaluate((text) => (window as unknown as { etcdscope: Etcdscope }).etcdscope.act(text), line)
}

const drawnDemo = (page: Page) => page.evaluate<DrawnFrame['demo']>('etcdscope.drawn().demo')
const strip = (page: Page) => page.locator('[data-player]')

/** Goes to the held frame by its dot. */
async function skipToEnd(page: Page): Promise<void> {
  // Until a what-if is planned, the dots are those of its demo.
  await waitForIdle(page)
  await strip(page).locator('[data-position]').last().dispatchEvent('click')
  await expect.poll(async () => (await drawnDemo(page))?.held).toBe(true)
}

test('a demo opens from its link, holds its last frame and runs its what-if, and Escape returns to free play', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#demo=commit`)
  await expect(showMe(page, 'A commit')).toHaveAttribute('aria-current', 'true')
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Logs')
  await skipToEnd(page)
  expect(page.url()).toMatch(/#(v=1&)?demo=commit$/)
  expect(await axeViolations(page)).toEqual([])
  await page.getByRole('button', { name: /^What if/ }).click()
  await expect.poll(() => drawnDemo(page)).toEqual({ id: 'commit', held: false })
  await skipToEnd(page)
  await expect(page.getByRole('button', { name: /^What if/ })).toHaveCount(0)
  expect(await countRole(page, 'follower')).toBeLessThan(4)
  await page.keyboard.press('Escape')
  await expect(strip(page)).toHaveCount(0)
  await expect(showMe(page, 'A commit')).not.toHaveAttribute('aria-current')
  await expect.poll(() => countRole(page, 'follower')).toBe(4)
})

test('the arrow keys and Replay go through a demo’s steps, and one Undo takes it back', async ({
  page,
  site,
}) => {
  await open(page, site + STILL)
  const before = await readMemberStatuses(page)
  await showMe(page, 'A rejected vote').press('Enter')
  const expectStep = async (n: number): Promise<void> => {
    await expect(strip(page).locator('[aria-current=step]')).toHaveAccessibleName(new RegExp(`^${n} of`))
    await expect(strip(page)).toHaveAttribute('data-player', 'resting')
  }
  await expectStep(1)
  await page.keyboard.press('ArrowRight')
  await expectStep(2)
  await expect(locateMemberButton(page, 'n3')).toHaveAccessibleName(/down/)
  await page.keyboard.press('ArrowLeft')
  await expectStep(1)
  await skipToEnd(page)
  await button(page, 'Replay').click()
  await expectStep(1)
  await button(page, 'Undo').click()
  await expect(strip(page)).toHaveCount(0)
  await expect.poll(() => readMemberStatuses(page)).toEqual(before)
})

test('the rail shows six demos and unfolds the rest on a laptop, and keeps the keyboard’s place during a demo', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await open(page, site + STILL)
  const rail = page.getByRole('region', { name: 'Show me' })
  await expect(rail.getByRole('button')).toHaveCount(7)
  await showMe(page, '8 more demos').click()
  await expect(rail.getByRole('button')).toHaveCount(DEMO_IDS.length + 1)
  await expect(showMe(page, 'Crash recovery')).toBeInViewport({ ratio: 1 })
  await expect(rail.locator('[aria-current]')).toHaveCount(0)
  expect(await drawnDemo(page)).toBeNull()

  await showMe(page, 'Heartbeats').focus()
  await page.keyboard.press('ArrowDown')
  const chosen = rail.getByRole('button').nth(1)
  await expect(chosen).toBeFocused()
  await page.keyboard.press('Enter')
  await skipToEnd(page)
  await page.locator('[data-what-if]').press('Enter')
  await expect(button(page, 'Next')).toBeFocused()
  await page.keyboard.press('Escape')
  await expect(chosen).toBeFocused()
})

test('a broken cluster is repaired for a demo, which says so, and the reader’s faults are back afterward', async ({
  page,
  site,
}) => {
  await open(page, site + STILL)
  await runLines(page, ['crash n1', 'crash n2', 'pause n3', 'partition n1 n2 n3 n4 | n5'])
  await showMe(page, 'A commit').click()
  await expect(narration(page)).toHaveText(
    'Repairing the cluster first: bringing back n1, n2, n3 and restoring the network.',
  )
  await skipToEnd(page)
  await expect.poll(() => countRole(page, 'follower')).toBe(4)
  await button(page, 'End the demo').click()
  await expect(locateMemberButton(page, 'n1')).toHaveAccessibleName(/down/)
  await expect(button(page, 'Heal')).toBeVisible()
})

const DISPLAYS = [
  { width: 1366, height: 768, touch: false, theme: 'light', lang: 'en' },
  { width: 390, height: 844, touch: true, theme: 'dark', lang: 'zh' },
  { width: 390, height: 844, touch: true, theme: 'light', lang: 'en' },
] as const

/** A kind of mark and a part of its text, which the held frame of a demo must show. */
const HELD_MARKS: Partial<Record<DemoId, readonly [string, string]>> = {
  'revision-history': ['db-row', 'delhi'],
  'wal-rotation': ['wal-segment', '0000000000000002-'],
  snapshot: ['snapshot', '26'],
}

/** Steps through the open demo or what-if to its held frame. The menus are the same at every step, so they are opened only there. */
async function expectStepsPass(page: Page, touch: boolean): Promise<void> {
  for (;;) {
    await page.locator('[data-player=resting]').waitFor()
    await waitForQuiet(page)
    const { caption, demo } = await page.evaluate(() => ({ ...window.etcdscope!.drawn(), marks: [] }))
    const findProblems = demo?.held === true ? findVisualProblems : findPictureProblems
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
    for (const id of DEMO_IDS.filter((_, row) => rotateColumns(row, DISPLAYS).includes(display)))
      test(`${id} (${display.lang}, ${display.width} px)`, async ({ sharedPages, site }) => {
        const page = await sharedPages.get('demos')
        await setScreen(page, display)
        await page.goto(`${site}${STILL}&demo=${id}&theme=${display.theme}&lang=${display.lang}`)
        await expect.poll(() => drawnDemo(page)).toMatchObject({ id })
        await expectStepsPass(page, display.touch)
        const held = HELD_MARKS[id]
        if (held !== undefined) expect(await readDrawnTexts(page, held[0])).toContain(held[1])
        await page.locator('[data-what-if]').click()
        await expect(page.locator('[data-what-if]')).toHaveCount(0)
        await expectStepsPass(page, display.touch)
      })
})

test('an impossible event is explained, and Reset brings back a cluster that can show it', async ({
  page,
  site,
}) => {
  await page.clock.install()
  await open(page, `${site}${STILL}&members=1&t=6s`)
  await showMe(page, 'An election').click()
  await expect(page.getByText('This takes at least two voting members')).toBeVisible()
  // The offer waits for a slow reader.
  await page.clock.fastForward('01:00')
  await page.getByRole('status').getByRole('button', { name: 'Reset' }).click()
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await showMe(page, 'An election').click()
  await expect(showMe(page, 'An election')).toHaveAttribute('aria-current', 'true')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a menu lists the demos, large enough to tap, and a demo leaves the stage 55% of the height', async ({
    page,
    site,
  }) => {
    await open(page, site + STILL)
    await tap(button(page, 'Show me'))
    const buttons = await page.getByRole('menuitem').all()
    expect(buttons).toHaveLength(DEMO_IDS.length)
    for (const one of buttons) {
      await expect(one).toBeInViewport({ ratio: 1 })
      expect((await one.boundingBox())!.height).toBeGreaterThanOrEqual(44)
    }
    await tap(page.getByRole('menuitem', { name: 'A commit' }))
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect.poll(() => drawnDemo(page)).toMatchObject({ id: 'commit' })
    expect((await page.getByTestId('stage').boundingBox())!.height).toBeGreaterThanOrEqual(0.55 * 844)
    await tap(button(page, 'Next'))
    await expect(strip(page).locator('[aria-current=step]')).toHaveAccessibleName(/^2 of/)
  })
})
