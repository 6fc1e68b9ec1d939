import type { Page } from '@playwright/test'

import { holdHttpRequests } from './hold-requests.ts'
import { stopClock } from './page-clock.ts'
import {
  advanceTime,
  locatePlaybackControls,
  locateMemberButton,
  locateMemberButtons,
  locatePowerButton,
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

    test('a notice covers no member, and closes after a while or when the user moves on', async ({
      page,
      site,
    }) => {
      await page.clock.install()
      await page.goto(`${site}#v=1&seed=7&set.workload=0&play=0`)
      await expect(locateMemberButtons(page)).toHaveCount(5)

      await test.step('a jump that finds nothing shows a brief notice', async () => {
        await page.getByRole('button', { name: /^Speed: / }).click()
        const jump = page.getByRole('button', { name: 'Previous election' })
        await expect(jump).toBeInViewport()
        await stopClock(page)
        await jump.click()
        const notice = page.getByRole('status').filter({ hasText: 'no election' })
        await expect(notice).toBeVisible()
        await expect(jump).toBeHidden()
        await page.mouse.move(2, 2)
        expect(await findCoveredMembers(page, /no election/)).toEqual([])
        await page.clock.fastForward('00:10')
        await expect(notice).toHaveCount(0)
        await page.clock.resume()
      })

      await advanceTime(page, 3)
      for (const name of ['n1', 'n2', 'n3', 'n4', 'n5']) {
        await locatePowerButton(page, name).click()
        await expect(locateMemberButton(page, name)).toHaveAccessibleName(/, down/)
      }
      await stopClock(page)
      const errorNotice = page.getByRole('status').filter({ hasText: 'No member is running to receive' })
      const tryToWrite = async (): Promise<void> => {
        await page.keyboard.press('n')
        await expect(errorNotice).toBeVisible()
      }

      await test.step('an error closes when the user steps', async () => {
        await tryToWrite()
        expect(await findCoveredMembers(page, /No member is running to receive/)).toEqual([])
        await locatePlaybackControls(page).getByRole('button', { name: 'Step', exact: true }).click()
        await expect(errorNotice).toHaveCount(0)
      })

      await test.step('it stays while hovered, and can be dismissed', async () => {
        await tryToWrite()
        await page.getByRole('button', { name: 'Dismiss' }).hover()
        await page.clock.fastForward('00:20')
        await page.getByRole('button', { name: 'Dismiss' }).click()
        await expect(errorNotice).toHaveCount(0)
      })

      await test.step('it closes by itself after a timeout', async () => {
        await page.mouse.move(2, 2)
        await tryToWrite()
        await page.clock.fastForward('00:20')
        await expect(errorNotice).toHaveCount(0)
      })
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
      for (let i = 0; i < 25; i++) {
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

test('a notice outlasts a view that finishes loading after it', async ({ page, site }) => {
  await page.clock.install()
  await page.goto(`${site}#seed=7&members=3&t=4s&play=0`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const release = await holdHttpRequests(page, /assets\/inside-view/)
  await page.evaluate("etcdscope.show({ view: 'wal', select: 'member:n1' })")
  await page.getByRole('button', { name: 'Share' }).click()
  const copyLink = page.getByRole('menuitem', { name: 'Copy link' })
  await copyLink.waitFor()
  await stopClock(page)
  await copyLink.click()
  const notice = page.getByRole('status').filter({ hasText: 'Link copied' })
  await expect(notice).toBeVisible()
  release()
  // A seek waits for the member to be opened. It goes nowhere.
  await page.evaluate("etcdscope.seek('4s')")
  await expect(notice).toBeVisible()
})
