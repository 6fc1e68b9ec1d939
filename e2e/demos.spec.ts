import type { Locator, Page } from '@playwright/test'

import type { DrawnFrame, Etcdscope } from '../src/embed/element/api.d.ts'
import { DEMO_IDS } from '../src/model/steps/demos.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { findVisualProblems } from './visual-checks.ts'
import { applyDisplaySettings, openVisualTestPage } from './visual-page.ts'
import { expect, test } from './site.ts'
import { advanceTime, locateMemberButton, locateMemberButtons, readMemberStatuses } from './user-actions.ts'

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
  await strip(page).locator('[data-position]').last().dispatchEvent('click')
  await expect.poll(async () => (await drawnDemo(page))?.held).toBe(true)
}

test('the rail lists fourteen demos in four groups, all in view on a laptop, and none is highlighted', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await open(page, site)
  const rail = page.getByRole('region', { name: 'Show me' })
  await expect(rail.getByRole('group')).toHaveCount(4)
  await expect(rail.getByRole('button')).toHaveCount(14)
  await expect(showMe(page, 'Crash recovery')).toBeInViewport({ ratio: 1 })
  await expect(rail.locator('[aria-current]')).toHaveCount(0)
  expect(await drawnDemo(page)).toBeNull()
})

test('a demo plays from its link to a held frame, runs its what-if, and Escape returns to free play', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#demo=commit`)
  await expect(showMe(page, 'A commit')).toHaveAttribute('aria-current', 'true')
  await expect(page.getByRole('tab', { selected: true })).toHaveText('Logs')
  await expect.poll(() => drawnDemo(page), { timeout: 60_000 }).toEqual({ id: 'commit', held: true })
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
  await expect(button(page, 'Traffic: on')).toBeVisible()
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

test('the keyboard moves through the rail, and keeps its place when a demo’s buttons go', async ({
  page,
  site,
}) => {
  await page.goto(`${site}${STILL}`)
  await showMe(page, 'Heartbeats').focus()
  await page.keyboard.press('ArrowDown')
  const chosen = page.getByRole('region', { name: 'Show me' }).getByRole('button').nth(1)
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

test('acting in the past says that a branch was left, and Undo returns to it', async ({ page, site }) => {
  await open(page, site + STILL)
  await runLines(page, ['wait 1s', 'crash n1'])
  await page.evaluate("etcdscope.seek('6s')")
  await runLines(page, ['crash n2'])
  await page.getByText('You left a branch').getByRole('button', { name: 'Undo' }).click()
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, 'n1')).toHaveAccessibleName(/down/)
  await expect(locateMemberButton(page, 'n2')).not.toHaveAccessibleName(/down/)
})

test('an embedded demo waits for Play, and can start over after its what-if', async ({ page, site }) => {
  await page.goto(`${site}#demo=election&embed=stage+narration&controls=play`)
  await expect.poll(() => drawnDemo(page)).toEqual({ id: 'election', held: false })
  await expect(button(page, 'Play')).toBeVisible()
  await skipToEnd(page)
  await page.getByRole('button', { name: /^What if/ }).click()
  await expect(button(page, 'Pause')).toBeVisible()
  await skipToEnd(page)
  await button(page, 'Start over').click()
  await expect(button(page, 'Pause')).toBeVisible()
  await skipToEnd(page)
  await expect(page.getByRole('button', { name: /^What if/ })).toBeVisible()
})

const DISPLAYS = [
  { width: 1366, height: 768, touch: false, theme: 'light', lang: 'en' },
  { width: 390, height: 844, touch: true, theme: 'dark', lang: 'zh' },
  { width: 390, height: 844, touch: true, theme: 'light', lang: 'en' },
] as const

for (const [row, id] of DEMO_IDS.entries())
  test(`every step of ${id} and its what-if passes the visual checks`, async ({ browser, site }) => {
    test.slow()
    const page = await openVisualTestPage(browser)
    await page.goto(`${site}${STILL}&demo=${id}`)
    const resting = page.locator('[data-player=resting]')
    let step = row
    for (const part of ['demo', 'what-if']) {
      for (let isHeld = false; !isHeld; step++) {
        await resting.waitFor()
        for (const display of rotateColumns(step, DISPLAYS)) {
          await applyDisplaySettings(page, display)
          const where = `${part}: ${await narration(page).textContent()}, ${display.width} px`
          expect.soft(await findVisualProblems(page, display.touch), where).toEqual([])
        }
        isHeld = (await drawnDemo(page))?.held === true
        if (!isHeld) await page.keyboard.press('ArrowRight')
      }
      if (part === 'demo') await page.locator('[data-what-if]').click()
      await expect(page.locator('[data-what-if]')).toHaveCount(0)
    }
    await page.context().close()
  })

test('an impossible event is explained, and Reset brings back a cluster that can show it', async ({
  page,
  site,
}) => {
  await open(page, `${site}${STILL}&members=1&t=6s`)
  await showMe(page, 'An election').click()
  await expect(page.getByText('This takes at least two voting members')).toBeVisible()
  await page.getByRole('status').getByRole('button', { name: 'Reset' }).click()
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await showMe(page, 'An election').click()
  await expect(showMe(page, 'An election')).toHaveAttribute('aria-current', 'true')
})

test('a locked embed offers neither Show me nor Add member', async ({ page, site }) => {
  await open(page, `${site}${STILL}&t=6s&embed=stage+narration&lock=act`)
  await expect(page.getByRole('region', { name: 'Show me' })).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Add member' })).toHaveCount(0)
})

test('a returning visitor adds a member at once, with one click', async ({ page, site }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await open(page, site)
  await button(page, 'Add member').click()
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, 'n6')).toHaveAccessibleName(/follower/)
})

test('a dead member’s menu replaces it in one action', async ({ page, site }) => {
  await open(page, site + STILL)
  await runLines(page, ['crash n1'])
  await locateMemberButton(page, 'n1').click()
  await button(page, 'Replace member').click()
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, 'n6')).toHaveAccessibleName(/follower/)
  await expect(locateMemberButtons(page)).toHaveCount(5)
})

test('when etcd refuses a member because another is down, two more clicks replace it', async ({
  page,
  site,
}) => {
  await open(page, `${site}${STILL}&seed=7&members=3&t=6s`)
  const dead = (await readMemberStatuses(page)).find(({ role }) => role === 'follower')!.name
  await runLines(page, [`crash ${dead}`])
  await button(page, 'Add member').click()
  await advanceTime(page, 0.2)
  await button(page, `Remove ${dead}`).click()
  await expect(button(page, `Remove ${dead}`)).toHaveCount(0)
  await button(page, 'Add member').click()
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, 'n4')).toHaveAccessibleName(/follower/)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a sheet lists the demos, large enough to tap', async ({ page, site }) => {
    await open(page, site + STILL)
    await button(page, 'Show me').tap()
    const buttons = await page.getByRole('dialog').getByRole('group').getByRole('button').all()
    expect(buttons).toHaveLength(14)
    for (const one of buttons) {
      await expect(one).toBeInViewport({ ratio: 1 })
      expect((await one.boundingBox())!.height).toBeGreaterThanOrEqual(44)
    }
    await showMe(page, 'A commit').tap()
    await expect(page.getByRole('dialog')).toHaveCount(0)
    await expect(button(page, 'Show me')).toContainText('A commit')
    await button(page, 'Next').tap()
    await expect(strip(page).locator('[aria-current=step]')).toHaveAccessibleName(/^2 of/)
  })
})
