import type { Locator, Page } from '@playwright/test'

import {
  advanceTime,
  forEachInputDevice,
  waitForCommitOnAll,
  readMemberStatuses,
  readLeaders,
  locateMemberButton,
  waitForLeader,
  locatePowerButton,
  locateMemberCard,
  actAndSkip,
  chooseMemberAction,
  chooseFromMenu,
  tabTo,
  pressUntilFocused,
} from './user-actions.ts'
import { expect, test } from './site.ts'
import { axeViolations } from './axe.ts'
import { findVisualProblems } from './visual-checks.ts'
import { rotateColumns } from '../tests/support/scale.ts'

/** Tests membership changes from the action bar and the members' cards, and the server log. */

/** After 6 s the members have been connected long enough for etcd to accept a membership change. */
const RUN = 'v=1&seed=7&members=3&t=6s&motion=reduced&set.workload=2'

function clusterStatus(page: Page): Locator {
  return page.getByRole('status', { name: 'Cluster status' })
}

/** Locates the cluster summary in Details: voters, quorum and failure tolerance. */
function clusterSummary(page: Page): Locator {
  return page.getByRole('list', { name: 'Cluster status' })
}

/** Asserts that the workload's writes succeed, by checking that the revision rises. */
async function expectWritesSucceed(page: Page): Promise<void> {
  const revision = () =>
    page.evaluate(() => Math.max(...window.etcdscope!.state().members.map((one) => one.revision)))
  const before = await revision()
  await advanceTime(page, 3)
  await expect.poll(revision).toBeGreaterThan(before + 1)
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

/** Presses a button that acts on the cluster, then gives the action a second to take effect. */
async function perform(button: Locator): Promise<void> {
  await button.click()
  await advanceTime(button.page(), 1)
}

async function findFollower(page: Page): Promise<string> {
  await waitForLeader(page)
  return (await readMemberStatuses(page)).find(({ role }) => role === 'follower')!.name
}

forEachInputDevice(2, ({ press }) => {
  test('adding before removing a dead member is rejected, and the other order keeps writes succeeding', async ({
    page,
    site,
  }) => {
    const act = (button: Locator) => actAndSkip(page, () => press(button), 1)
    const add = page.getByRole('button', { name: 'Add member' })
    await page.goto(`${site}#${RUN}`)
    const dead = await findFollower(page)
    await act(locatePowerButton(page, dead))
    await act(add)
    await expect(locateMemberButton(page, 'n4')).toHaveCount(0)
    await expectWritesSucceed(page)
    await press(locateMemberButton(page, dead))
    await act(locateMemberCard(page, dead).getByRole('button', { name: 'Remove' }))
    await expect(clusterStatus(page)).toHaveText('2 of 2 up, 2 needed')
    await expectWritesSucceed(page)
    await act(add)
    await expectCatchUp(page, 'n4')
    await expect(clusterStatus(page)).toHaveText('3 of 3 up, 2 needed')
    await expectWritesSucceed(page)
  })
})

test('without the strict check, adding before removing loses the quorum', async ({ page, site }) => {
  await page.goto(`${site}#${RUN}&panel=console&set.rulesOff=strict-reconfig-check`)
  await perform(locatePowerButton(page, await findFollower(page)))
  await page.evaluate(`etcdscope.act('etcdctl member add n4 --peer-urls=http://127.0.0.1:42380')`)
  await expect(clusterSummary(page)).toContainText(
    'Rule off: “reject membership changes that risk quorum loss”',
  )
  await expect(clusterSummary(page)).toContainText('4 voters, quorum 3, no majority')
  await advanceTime(page, 3)
  await expect.poll(async () => (await readLeaders(page)).length).toBe(0)
})

test('changing several members at once uses a joint configuration that needs two majorities', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}&panel=console`)
  const removed = await findFollower(page)
  const act = async (line: string): Promise<void> => {
    await page.evaluate(`etcdscope.act('${line}')`)
    await advanceTime(page, 1)
  }
  const voters = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((name) => name !== removed)
  await act(`reconfigure ${voters.join(' ')} --explicit`)
  await expect(clusterSummary(page)).toContainText('joint: majority of 4 and of 3')
  await perform(locatePowerButton(page, 'n4'))
  await perform(locatePowerButton(page, 'n5'))
  await expectWritesSucceed(page)
  await act('reconfigure leave')
  await expect(clusterSummary(page)).toContainText('4 voters, quorum 3, can lose 1')
  await expectCatchUp(page, 'n5')
})

test('the hints solve the exercises on replacing a member and on learners', async ({ page, site }) => {
  const act = (action: () => Promise<void>) => actAndSkip(page, action, 1)
  const open = async (id: string): Promise<void> => {
    await page.goto(`${site}#exercise=${id}&motion=reduced`)
    await expect(page.locator('[data-exercise=attempting]')).toBeVisible()
  }
  await open('dead-member')
  await act(() => chooseMemberAction(page, 'n2', 'Remove'))
  await act(() => page.getByRole('button', { name: 'Add member' }).click())
  await expect(page.locator('[data-exercise=solved]')).toBeVisible()
  await open('learner-first')
  await act(() => chooseFromMenu(page, 'More actions', 'Add a learner'))
  await expect(locateMemberButton(page, 'n4')).toHaveAccessibleName(/^n4, learner/)
  await act(() => chooseMemberAction(page, 'n4', 'Promote'))
  await expect(page.locator('[data-exercise=solved]')).toBeVisible()
})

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
  await expect(clusterStatus(page)).toContainText('3 of 3 up, 2 needed')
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
  await expect(page.locator('[data-actions]').getByRole('button', { name: 'Pause' })).toBeFocused()
  await tabTo(page, /^Transfer leadership$/, 5)
  await actAndSkip(page, () => page.keyboard.press('Enter'), 1)
  await expect.poll(async () => (await readLeaders(page))[0]?.name).toBe(other)
  await expect(locateMemberButton(page, other)).toBeFocused()
})

test('by pointer: a member’s card opens its server log, and a log line seeks to its time', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  const leader = await waitForLeader(page)
  await chooseMemberAction(page, leader, 'Server log')
  const log = page.getByRole('list', { name: `Server log of ${leader}` })
  const elected = log.getByRole('listitem').filter({ hasText: /became leader at term 2$/ })
  await expect(elected).toBeVisible()
  await expect(log.getByRole('listitem').filter({ hasText: 'published' })).toHaveCount(1)
  await elected.getByRole('button', { name: /^Go to/ }).click()
  // At that moment no later lines exist, and the first entry of the term is not yet committed.
  await expect(log.getByRole('listitem').filter({ hasText: 'published' })).toHaveCount(0)
  await expect(locateMemberButton(page, leader)).toHaveAccessibleName(/leader, term 2/)
  await page.getByRole('combobox', { name: 'of' }).selectOption('all members')
  await expect(
    page
      .getByRole('list', { name: 'Server logs' })
      .getByRole('listitem')
      .filter({ hasText: 'cast MsgVote for' }),
  ).not.toHaveCount(0)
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
        `${site}#v=1&seed=7&members=3&play=0&motion=reduced&t=7s&panel=log&select=member:n1&theme=${theme}&lang=${lang}`,
      )
      await expect(page.getByRole('tabpanel').getByRole('listitem').first()).toBeAttached()
      await expect(page.locator('[data-actions]')).toBeVisible()
      await expect.poll(() => findVisualProblems(page, touch)).toEqual([])
      expect.soft(await axeViolations(page)).toEqual([])
    })
  })
