import type { Locator, Page } from '@playwright/test'

import {
  advanceTime,
  waitForCommitOnAll,
  readMemberStatuses,
  readLeaders,
  locateMemberButton,
  waitForLeader,
  locateMemberCard,
  actAndSkip,
  tabTo,
  pressUntilFocused,
} from './user-actions.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import { axeViolations } from './axe.ts'
import { findVisualProblems } from './visual-checks.ts'
import { rotateColumns } from '../tests/support/scale.ts'

/** Tests the members' cards and the server log by keyboard, and their layout. */

/** After 6 s the members have been connected long enough for etcd to accept a membership change. */
const RUN = 'v=1&seed=7&members=3&t=6s&motion=reduced&set.workload=2'

function clusterStatus(page: Page): Locator {
  return page.getByRole('status', { name: 'Cluster status' })
}

/** Asserts that the named member catches up with the leader's current log. */
async function expectCatchUp(page: Page, name: string): Promise<void> {
  await advanceTime(page, 1)
  await expect(locateMemberButton(page, name)).toHaveAccessibleName(/, (follower|leader), /)
  let log = 0
  await expect.poll(async () => (log = (await readLeaders(page))[0]?.log ?? 0)).toBeGreaterThan(0)
  await advanceTime(page, 1)
  await waitForCommitOnAll(page, log)
  expect((await readMemberStatuses(page)).map((status) => status.name)).toContain(name)
}

async function findFollower(page: Page): Promise<string> {
  await waitForLeader(page)
  return (await readMemberStatuses(page)).find(({ role }) => role === 'follower')!.name
}

test('by keyboard: a learner is added and promoted', async ({ page, site }) => {
  const enter = () => page.keyboard.press('Enter')
  await page.goto(`${site}#${RUN}`)
  await waitForLeader(page)
  await tabTo(page, /^More actions/)
  await enter()
  await expect(page.getByRole('menu').locator(':focus')).toBeVisible()
  await pressUntilFocused('ArrowDown', page.getByRole('menuitem', { name: 'Add a learner' }))
  await actAndSkip(page, enter, 1)
  await expect(locateMemberButton(page, 'n4')).toHaveAccessibleName(/^n4, learner/)
  await expect(clusterStatus(page)).toContainText('3 of 3 voters up, 2 needed')
  await tabTo(page, /^n4, /)
  await enter()
  await expect(locateMemberCard(page, 'n4').getByRole('button', { name: 'Promote' })).toBeVisible()
  await tabTo(page, /^Promote$/)
  await actAndSkip(page, enter, 1)
  await expect(clusterStatus(page)).toHaveText('4 of 4 up, 3 needed')
  await expectCatchUp(page, 'n4')
})

test('by keyboard: Enter leads into a member’s card, which transfers leadership and returns the focus', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  const other = await findFollower(page)
  await tabTo(page, new RegExp(`^${other}, `))
  await page.keyboard.press('Enter')
  await expect(
    page.locator('[data-actions]').getByRole('button', { name: 'Write', exact: true }),
  ).toBeFocused()
  await tabTo(page, /^Make leader$/, 10)
  await actAndSkip(page, () => page.keyboard.press('Enter'), 1)
  await expect.poll(async () => (await readLeaders(page))[0]?.name).toBe(other)
  await expect(locateMemberButton(page, other)).toBeFocused()
})

test('by keyboard: the server logs can be filtered and can show names instead of ids', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}&panel=disk`)
  const leader = await waitForLeader(page)
  await tabTo(page, /^Disk$/)
  await page.keyboard.press('ArrowRight')
  const all = page.getByRole('list', { name: 'Server logs' })
  await expect(all.getByRole('listitem').filter({ hasText: 'became leader at term 2' })).toHaveCount(1)
  await tabTo(page, /^names instead of IDs$/)
  await page.keyboard.press('Enter')
  await expect(all.getByText(`${leader} became leader at term 2`)).toBeVisible()
  await page.keyboard.press('Shift+Tab')
  await page.keyboard.type(leader)
  await expect(page.getByRole('list', { name: `Server log of ${leader}` })).toBeVisible()
})

for (const [width, height, theme, lang] of [
  ...rotateColumns(0, [
    [1366, 768, 'light', 'en'],
    [1440, 900, 'dark', 'zh'],
  ] as const),
  ...rotateColumns(0, [
    [390, 844, 'dark', 'zh'],
    [820, 1180, 'light', 'en'],
  ] as const),
])
  test.describe(`at ${width}×${height}, ${theme}, ${lang}`, () => {
    const touch = width < 900
    test.use({ viewport: { width, height }, hasTouch: touch, isMobile: touch })

    test('a member’s card and the server log pass the visual checks', async ({ page, site }) => {
      await page.goto(
        `${site}#v=1&seed=7&members=3&play=0&motion=reduced&t=7s&panel=server-log&select=member:n1&theme=${theme}&lang=${lang}`,
      )
      await expect(page.getByRole('tabpanel').getByRole('listitem').first()).toBeAttached()
      await expect(page.locator('[data-actions]')).toBeVisible()
      await waitForQuiet(page)
      expect(await findVisualProblems(page, touch)).toEqual([])
      expect.soft(await axeViolations(page)).toEqual([])
    })
  })
