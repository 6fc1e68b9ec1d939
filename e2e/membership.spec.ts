import type { Locator, Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import {
  chooseFromMenu,
  advanceTime,
  forEachInputDevice,
  waitForCommitOnAll,
  readMemberStatuses,
  readLeaders,
  locateMemberButton,
  waitForLeader,
  tabTo,
} from './user-actions.ts'
import { findVisualProblems } from './visual-checks.ts'
import { expect, test } from './site.ts'

/** Tests membership changes in the Members panel, including the right and the wrong way to replace a dead member. */

/** After 6 s the members have been connected long enough for etcd to accept a membership change. */
const RUN = 'v=1&seed=7&members=3&t=6s&motion=reduced&panel=members'

function membersPanel(page: Page): Locator {
  return page.getByRole('tabpanel', { name: 'Members' })
}

function plan(page: Page, head: RegExp): Locator {
  return membersPanel(page).getByRole('listitem').filter({ hasText: head })
}

/** Locates the cluster summary in Details: voters, quorum and failure tolerance. */
function clusterSummary(page: Page): Locator {
  return page.getByRole('list', { name: 'Cluster status' })
}

/** Asserts that the workload's writes succeed, by checking that the revision rises. */
async function expectWritesSucceed(page: Page): Promise<void> {
  const revision = async (): Promise<number> =>
    Number(/revision (\d+)/.exec((await clusterSummary(page).textContent()) ?? '')?.[1] ?? Number.NaN)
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

test('by pointer: a dead member is removed and then replaced, and writes succeed at every step', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  const dead = await findFollower(page)
  await locateMemberButton(page, dead).click()
  await perform(
    page.getByRole('toolbar', { name: /^Actions/ }).getByRole('button', { name: 'Crash', exact: true }),
  )
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 0')
  await expectWritesSucceed(page)

  await perform(
    plan(page, new RegExp(`Remove ${dead} first: allowed`)).getByRole('button', { name: `Remove ${dead}` }),
  )
  await expect(clusterSummary(page)).toContainText('2 voters, quorum 2, can lose 0')
  await expect(membersPanel(page).getByRole('row', { name: new RegExp(`${dead}.*removed`) })).toBeVisible()
  await expectWritesSucceed(page)

  await expect(plan(page, /Add n4 first: allowed/)).toBeVisible()
  await perform(membersPanel(page).getByRole('button', { name: 'Add n4', exact: true }))
  await expect(membersPanel(page).getByRole('row', { name: /n4.*not started/ })).toBeVisible()
  await expect(membersPanel(page).getByRole('status')).toContainText(/^Member [0-9a-f]{16} added to cluster/)
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 0')
  await expectWritesSucceed(page)

  await perform(membersPanel(page).getByRole('button', { name: 'Start n4' }))
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 1')
  await expectCatchUp(page, 'n4')
  // The row shows the same data as `member list` and `endpoint status`.
  await expect(membersPanel(page).getByRole('row', { name: /^n4 .*3\.7\.\d/ })).toContainText(/ [kM]?B/)
  await expectWritesSucceed(page)
})

test('by pointer: adding before removing is rejected with a reason, and loses the quorum when the strict check is off', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  await expect(plan(page, /Add n4 first: allowed/)).toBeVisible()
  const dead = await findFollower(page)
  await locateMemberButton(page, dead).click()
  await perform(
    page.getByRole('toolbar', { name: /^Actions/ }).getByRole('button', { name: 'Crash', exact: true }),
  )
  await expect(plan(page, /Add n4 first: rejected/)).toContainText(
    new RegExp(`Not connected to n\\d: ${dead}\\.`),
  )
  await perform(membersPanel(page).getByRole('button', { name: 'Add n4', exact: true }))
  await expect(membersPanel(page).getByRole('status')).toHaveText('Error: etcdserver: unhealthy cluster')
  await expect(membersPanel(page).getByRole('status')).toBeInViewport()
  await expect(membersPanel(page)).toContainText(
    new RegExp(`refuses to add n4. ${dead} has not been connected to it for 5 s`),
  )
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 0')
  await expectWritesSucceed(page)

  await membersPanel(page).getByRole('button', { name: 'why?' }).click()
  const card = page.getByRole('article', { name: /refuse to add n4/ })
  await expect(card).toContainText('2 of 3 voters have been connected for 5 s')
  await expect(card).toContainText('etcdserver: unhealthy cluster')
  await expect(card).toContainText('Older releases wait for every voter before they add a member')
  await page.keyboard.press('Escape')
  await expect(card).toHaveCount(0)

  await perform(membersPanel(page).getByRole('checkbox', { name: 'Strict check' }))
  await expect(
    membersPanel(page).getByRole('checkbox', { name: 'Strict check: off in this run' }),
  ).not.toBeChecked()
  await expect(clusterSummary(page)).toContainText(
    'Rule off: “reject membership changes that risk quorum loss”',
  )
  // The same run is replayed without the check: the member is now added, and the cluster loses its quorum.
  await expect(clusterSummary(page)).toContainText('4 voters, quorum 3, no majority')
  await expect(membersPanel(page)).toContainText('no majority: 2 up and connected, 3 are needed')
  await advanceTime(page, 3)
  await expect.poll(async () => (await readLeaders(page)).length).toBe(0)
  await expect(plan(page, new RegExp(`Remove ${dead} first: cannot be committed`))).toBeVisible()
})

test('changing several members at once uses a joint configuration that needs two majorities', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  await expect(plan(page, /Add n4 first: allowed/)).toBeVisible()
  const removed = await findFollower(page)
  const act = async (line: string): Promise<void> => {
    await page.evaluate(`etcdscope.act('${line}')`)
    await advanceTime(page, 1)
  }
  const voters = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((name) => name !== removed)
  await act(`reconfigure ${voters.join(' ')} --explicit`)
  await expect(clusterSummary(page)).toContainText('joint: majority of 4 and of 3')
  await perform(membersPanel(page).getByRole('button', { name: 'Start n4' }))
  await perform(membersPanel(page).getByRole('button', { name: 'Start n5' }))
  await expectWritesSucceed(page)
  await act('reconfigure leave')
  await expect(clusterSummary(page)).toContainText('4 voters, quorum 3, can lose 1')
  await expect(membersPanel(page).getByRole('row', { name: new RegExp(`${removed}.*removed`) })).toBeVisible()
  await expectCatchUp(page, 'n5')
})

test('by pointer: a removed member rejoins under the same name with an empty data dir', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN}`)
  await expect(plan(page, /Add n4 first: allowed/)).toBeVisible()
  const removed = await findFollower(page)
  await membersPanel(page).getByRole('button', { name: removed, exact: true }).click()
  await perform(membersPanel(page).getByRole('button', { name: `Remove ${removed}` }))
  await expect(clusterSummary(page)).toContainText('2 voters, quorum 2')
  // A removed member takes a moment to shut down.
  await advanceTime(page, 2)
  await perform(membersPanel(page).getByRole('button', { name: `Delete ${removed}’s data dir` }))
  await perform(membersPanel(page).getByRole('button', { name: `Add ${removed} again` }))
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 0')
  await perform(membersPanel(page).getByRole('button', { name: `Start ${removed}` }))
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2, can lose 1')
  await expectCatchUp(page, removed)
})

/** Opens the page on the Disk panel, selects Members by keyboard, and waits until a membership change is allowed. */
async function openByKeyboard(page: Page, site: string): Promise<void> {
  await page.goto(`${site}#${RUN.replace('panel=members', 'panel=disk')}`)
  await waitForLeader(page)
  await tabTo(page, /^Disk$/)
  await page.keyboard.press('ArrowLeft')
  await expect(plan(page, /Add n4 first: allowed/)).toBeVisible()
}

async function pressButton(page: Page, name: RegExp): Promise<void> {
  await tabTo(page, name)
  await page.keyboard.press('Enter')
  await advanceTime(page, 1)
}

test('by keyboard: a learner is added, started and promoted', async ({ page, site }) => {
  await openByKeyboard(page, site)
  await pressButton(page, /^Add n4 as learner$/)
  await expect(membersPanel(page).getByRole('button', { name: 'Start n4' })).toBeVisible()
  await pressButton(page, /^Start n4$/)
  await expect(membersPanel(page).getByText(/\(100%\); it can be promoted at 90%/)).toBeVisible()
  await expect(locateMemberButton(page, 'n4')).toHaveAccessibleName(/^n4, learner/)
  await expect(clusterSummary(page)).toContainText('3 voters, quorum 2')
  const quorumBar = membersPanel(page).getByRole('img').filter({ hasText: 'n1' }).first()
  await expect(quorumBar).toHaveText('n1n2n3')
  await pressButton(page, /^Promote n4$/)
  await expect(quorumBar).toHaveText('n1n2n3n4')
  await expect(clusterSummary(page)).toContainText('4 voters, quorum 3, can lose 1')
  await expectCatchUp(page, 'n4')
})

test('by keyboard: a peer URL is updated, leadership is transferred, and the strict check is turned off', async ({
  page,
  site,
}) => {
  await openByKeyboard(page, site)
  const other = await findFollower(page)
  await pressButton(page, new RegExp(`^${other}$`))
  await pressButton(page, new RegExp(`^Update ${other}…$`))
  await expect(membersPanel(page).getByRole('textbox', { name: `Peer URL of ${other}` })).toBeFocused()
  await page.keyboard.press('Control+a')
  await page.keyboard.type('http://10.0.0.55:2380')
  await page.keyboard.press('Enter')
  await advanceTime(page, 1)
  await expect(membersPanel(page).getByText('peer URL http://10.0.0.55:2380')).toBeVisible()
  await expect(membersPanel(page).getByRole('status')).toContainText('updated in cluster')
  await pressButton(page, new RegExp(`^Make ${other} leader$`))
  await expect.poll(async () => (await readLeaders(page))[0]?.name).toBe(other)
  await tabTo(page, /^Strict check$/)
  await page.keyboard.press('Space')
  await expect(clusterSummary(page)).toContainText(
    'Rule off: “reject membership changes that risk quorum loss”',
  )
})

test('by pointer: a member’s action row opens its server log, and a log line seeks to its time', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#${RUN.replace('panel=members', 'panel=keys')}`)
  const leader = await waitForLeader(page)
  await locateMemberButton(page, leader).click()
  await chooseFromMenu(page, 'Other actions', 'Server log')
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
  await openByKeyboard(page, site)
  const leader = await waitForLeader(page)
  await tabTo(page, /^Server logs$/)
  await page.keyboard.press('Enter')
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

    test('the Members panel and the server logs pass the visual checks', async ({ page, site }) => {
      await page.goto(
        `${site}#v=1&seed=7&members=3&play=0&motion=reduced&t=7s&panel=members&select=member:n1&theme=${theme}&lang=${lang}`,
      )
      const tab = page.getByRole('tabpanel')
      await expect(tab.getByRole('row')).toHaveCount(5)
      expect.soft(await findVisualProblems(page, touch)).toEqual([])
      await tab
        .getByRole('button', { name: lang === 'zh' ? '服务器日志' : 'Server logs' })
        .first()
        .click()
      await expect(tab.getByRole('listitem').first()).toBeAttached()
      expect.soft(await findVisualProblems(page, touch), 'server logs').toEqual([])
      expect.soft(await axeViolations(page)).toEqual([])
    })
  })

forEachInputDevice(2, ({ press }) => {
  test('adding first shows a visible error, and removing first allows the replacement', async ({
    page,
    site,
  }) => {
    const act = async (name: string, within = membersPanel(page)): Promise<void> => {
      await press(within.getByRole('button', { name, exact: true }))
      await advanceTime(page, 1)
    }
    await page.goto(`${site}#${RUN}`)
    await expect(plan(page, /Add n4 first: allowed/)).toBeAttached()
    const dead = await findFollower(page)
    await press(locateMemberButton(page, dead))
    await act('Crash', page.getByRole('toolbar', { name: /^Actions/ }))
    await act('Add n4')
    await expect(membersPanel(page).getByRole('status')).toHaveText('Error: etcdserver: unhealthy cluster')
    await expect(membersPanel(page).getByRole('status')).toBeInViewport()
    await expect(membersPanel(page)).toContainText(
      `refuses to add n4. ${dead} has not been connected to it for 5 s`,
    )
    await act(`Remove ${dead}`, plan(page, new RegExp(`Remove ${dead} first: allowed`)))
    await expect(plan(page, /Add n4 first: allowed/)).toBeAttached()
    await act('Add n4')
    await act('Start n4')
    await expectCatchUp(page, 'n4')
  })
})
