import type { Page } from '@playwright/test'

import {
  advanceTime,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
  chooseFromMenu,
} from './user-actions.ts'
import { expect, test, readTraceHash } from './site.ts'
import { locateNextButton, waitForStep } from './story-steps.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

/** Returns the accessible names of the member buttons that the notice matching `text` overlaps. */
async function findCoveredMembers(page: Page, text: RegExp): Promise<readonly string[]> {
  const notice = await page.getByRole('status').filter({ hasText: text }).locator('p').boundingBox()
  const covered: string[] = []
  for (const one of await locateMemberButtons(page).all()) {
    const box = await one.boundingBox()
    const overlaps =
      notice === null ||
      box === null ||
      (notice.x < box.x + box.width &&
        box.x < notice.x + notice.width &&
        notice.y < box.y + box.height &&
        box.y < notice.y + notice.height)
    if (overlaps) covered.push((await one.getAttribute('aria-label')) ?? '')
  }
  return covered
}

for (const { on, viewport } of [
  { on: 'a screen', viewport: { width: 1366, height: 768 } },
  { on: 'a phone', viewport: { width: 390, height: 844 } },
])
  test.describe(`on ${on}`, () => {
    test.use({ viewport })

    test('a notice covers no member, and Dismiss closes it', async ({ page, site }) => {
      await page.goto(`${site}#v=1&seed=7&set.workload=0&play=0`)
      await expect(locateMemberButtons(page)).toHaveCount(5)
      await page.evaluate(() => window.etcdscope!.seek('previous election').catch(() => undefined))
      expect(await findCoveredMembers(page, /no election/)).toEqual([])

      await page.evaluate(() => Promise.all([1, 2, 3, 4, 5].map((n) => window.etcdscope!.act(`crash n${n}`))))
      await page.keyboard.press('n')
      const error = /No member is running to receive/
      expect(await findCoveredMembers(page, error)).toEqual([])
      await page.getByRole('button', { name: 'Dismiss' }).click()
      await expect(page.getByText(error)).toHaveCount(0)
    })

    test('the stage keeps its height as the caption changes', async ({ page, site }) => {
      await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&play=0`)
      const leader = await waitForLeader(page)
      await locateMemberButton(page, leader).click()
      await page.keyboard.press('k')
      await page.keyboard.press('Escape')
      await advanceTime(page, 2.5)
      await waitForLeader(page, [leader])
      const stage = page.getByTestId('stage')
      const caption = page.getByRole('region', { name: 'Narration' }).locator('p').first()
      const heights = new Set<number>()
      const captions = new Set<string>()
      for (let i = 0; i < 7; i++) {
        const before = await readTraceHash(page)
        await page.keyboard.press('ArrowLeft')
        await expect.poll(() => readTraceHash(page)).not.toBe(before)
        heights.add((await stage.boundingBox())!.height)
        captions.add((await caption.textContent()) ?? '')
      }
      expect(captions.size, 'the caption changed several times').toBeGreaterThan(3)
      expect([...heights]).toHaveLength(1)
    })
  })

test('a notice leaves a lesson’s Next in reach', async ({ page, site }) => {
  await page.goto(`${site}#scene=two-leaders`)
  await waitForStep(page)
  await chooseFromMenu(page, 'Share', 'Copy link')
  await expect(page.getByRole('status').filter({ hasText: 'Link copied' })).toBeVisible()
  const isOnTop = await locateNextButton(page).evaluate((next) => {
    const { x, y, width, height } = next.getBoundingClientRect()
    return next.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  })
  expect(isOnTop).toBe(true)
})
