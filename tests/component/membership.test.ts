/** Membership changes from the action bar and the members' cards, and the server log. */
import { within } from '@testing-library/dom'
import { expect, test } from 'vitest'

import { openPage, type Page } from '../support/page/open-page.ts'
import {
  advanceTime,
  chooseMemberAction,
  clickButton,
  clickPowerButton,
  getMemberButton,
  readClusterStatus,
  readInputs,
  readMemberInRole,
  readMembers,
  runLine,
} from '../support/page/user-actions.ts'

/** After 6 s the members have been connected long enough for etcd to accept a membership change. */
const RUN = '#seed=7&members=3&t=6s&motion=reduced&set.workload=2'

/** Returns the cluster summary in Details: voters, quorum and failure tolerance. */
const getSummary = (page: Page) => page.getByRole('list', { name: 'Cluster status' })

/** Gives an action a second to take effect. */
async function complete(page: Page, action: Promise<unknown>): Promise<void> {
  await action
  await advanceTime(page, 1)
}

/** Asserts that the workload's writes succeed, by checking that the revision rises. */
async function expectWritesSucceed(page: Page): Promise<void> {
  const readRevision = () => Math.max(...page.api.state().members.map(({ revision }) => revision))
  const before = readRevision()
  await advanceTime(page, 3)
  expect(readRevision()).toBeGreaterThan(before + 1)
}

/** Asserts that the named member votes, and that all running members catch up with the leader's current log. */
async function expectCatchUp(page: Page, name: string): Promise<void> {
  await advanceTime(page, 1)
  expect(getMemberButton(page, name)).toHaveAccessibleName(/, (follower|leader), /)
  const { log } = readMemberInRole(page, 'leader')
  await advanceTime(page, 1)
  for (const member of readMembers(page).filter(({ role }) => !['down', 'removed'].includes(role)))
    expect(member.commit, member.name).toBeGreaterThanOrEqual(log)
}

test('adding before removing a dead member is rejected, and the other order keeps writes succeeding', async () => {
  const page = await openPage(RUN)
  const dead = readMemberInRole(page, 'follower').name
  await complete(page, clickPowerButton(page, dead))
  await complete(page, clickButton(page, 'Add member'))
  expect(readInputs(page).at(-1)).toMatchObject({ request: { verb: 'member-add' } })
  expect(readMembers(page)).toHaveLength(3)
  await expectWritesSucceed(page)
  await complete(page, chooseMemberAction(page, dead, 'Remove'))
  expect(readClusterStatus(page)).toBe('2 of 2 up, 2 needed')
  await expectWritesSucceed(page)
  await complete(page, clickButton(page, 'Add member'))
  await expectCatchUp(page, 'n4')
  expect(readClusterStatus(page)).toBe('3 of 3 up, 2 needed')
  await expectWritesSucceed(page)
})

test('without the strict check, adding before removing loses the quorum', async () => {
  const page = await openPage(`${RUN}&panel=console&set.rulesOff=strict-reconfig-check`)
  await complete(page, clickPowerButton(page, readMemberInRole(page, 'follower').name))
  expect(getSummary(page)).toHaveTextContent('Rule off: “reject membership changes that risk quorum loss”')
  await runLine(page, 'etcdctl member add n4 --peer-urls=http://127.0.0.1:42380')
  expect(getSummary(page)).toHaveTextContent('A change cost the majority')
  expect(getSummary(page)).toHaveTextContent('4 voters, quorum 3, no majority')
  await advanceTime(page, 3)
  expect(readMembers(page).map(({ role }) => role)).not.toContain('leader')
})

test('changing several members at once uses a joint configuration that needs two majorities', async () => {
  const page = await openPage(`${RUN}&panel=console`)
  const removed = readMemberInRole(page, 'follower').name
  const voters = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((name) => name !== removed)
  await complete(page, runLine(page, `reconfigure ${voters.join(' ')} --explicit`))
  expect(getSummary(page)).toHaveTextContent('joint: majority of 4 and of 3')
  await complete(page, clickPowerButton(page, 'n4'))
  await complete(page, clickPowerButton(page, 'n5'))
  await expectWritesSucceed(page)
  await complete(page, runLine(page, 'reconfigure leave'))
  expect(getSummary(page)).toHaveTextContent('4 voters, quorum 3, can lose 1')
  await expectCatchUp(page, 'n5')
})

test('the status pill names the member list that it counts by while members disagree', async () => {
  const page = await openPage('#seed=7&set.workload=0&t=8s&motion=reduced')
  const leader = readMemberInRole(page, 'leader').name
  const [isolated = '', removed = ''] = ['n1', 'n2', 'n3'].filter((name) => name !== leader)
  await chooseMemberAction(page, isolated, 'Isolate')
  expect(page.queryByRole('region', { name: /^Actions: / })).toBeNull()
  await chooseMemberAction(page, removed, 'Remove')
  await advanceTime(page, 3)
  expect(readClusterStatus(page)).toContain('Split: 3 of 4 connected, 3 needed')
  expect(readClusterStatus(page)).toContain(`by ${leader}’s member list`)
  await clickButton(page, 'Heal')
  expect(page.getByRole('button', { name: 'Partition' })).toBeVisible()
  await advanceTime(page, 3)
  expect(readClusterStatus(page)).toBe('4 of 4 up, 3 needed')
})

test('by pointer: a member’s card opens its server log, and a log line seeks to its time', async () => {
  const page = await openPage(RUN)
  const leader = readMemberInRole(page, 'leader').name
  const findLines = (pattern: RegExp, name = `Server log of ${leader}`) =>
    within(page.getByRole('list', { name }))
      .getAllByRole('listitem')
      .filter(({ textContent }) => pattern.test(textContent))
  await chooseMemberAction(page, leader, 'Server log', 'Raft state and storage')
  expect(findLines(/published/)).toHaveLength(1)
  await clickButton(page, /^Go to/, findLines(/became leader at term 2$/)[0])
  // At that moment no later lines exist, and the first entry of the term is not yet committed.
  expect(findLines(/published/)).toHaveLength(0)
  expect(getMemberButton(page, leader)).toHaveAccessibleName(/leader, term 2/)
  await page.user.selectOptions(page.getByRole('combobox', { name: /of/ }), 'all members')
  expect(findLines(/cast MsgVote for/, 'Server logs')).not.toHaveLength(0)
})

test('one click adds a member, and a dead member’s card replaces it in one action', async () => {
  const page = await openPage('', { reducedMotion: true })
  await complete(page, clickButton(page, 'Add member'))
  expect(getMemberButton(page, 'n6')).toHaveAccessibleName(/follower/)
  // etcd refuses to reconfigure until the new member has been connected for five seconds.
  for (const line of ['wait 5s', 'crash n1']) await runLine(page, line)
  await complete(page, chooseMemberAction(page, 'n1', 'Replace'))
  expect(getMemberButton(page, 'n7')).toHaveAccessibleName(/follower/)
  expect(readMembers(page)).toHaveLength(6)
})

test('when etcd refuses a member because another is down, two more clicks replace it', async () => {
  const page = await openPage('#seed=7&members=3&t=6s&motion=reduced')
  const dead = readMemberInRole(page, 'follower').name
  await runLine(page, `crash ${dead}`)
  await clickButton(page, 'Add member')
  await advanceTime(page, 0.2)
  await clickButton(page, `Remove ${dead}`)
  expect(page.queryByRole('button', { name: `Remove ${dead}` })).toBeNull()
  await complete(page, clickButton(page, 'Add member'))
  expect(getMemberButton(page, 'n4')).toHaveAccessibleName(/follower/)
})

test.each([
  ['members=3', 'n2 is down, and with 4 voters, 3 must be up.'],
  ['members=5', 'n6 joins the cluster.'],
  ['members=5&release=3.5.2', 'n2 is down, and this release needs every voter up.'],
])('with %s and a member down, Add member follows the rule of the run’s release', async (hash, text) => {
  const page = await openPage(`#${hash}`)
  await advanceTime(page, 1)
  await clickButton(page, 'Crash n2')
  await advanceTime(page, 3)
  await clickButton(page, 'Add member')
  await page.runUntil(() => /refuses|joins/.test(page.api.drawn().caption))
  expect(page.api.drawn().caption).toContain(text)
})

test.each([
  ['members=3', /must be a majority/, /every voter has been connected/],
  ['members=3&release=3.5.2', /every voter has been connected/, /must be a majority/],
])('with %s, the why-card of a refused member states only that release’s rule', async (hash, own, other) => {
  const page = await openPage(`#${hash}`)
  await advanceTime(page, 1)
  await clickButton(page, 'Crash n2')
  await advanceTime(page, 3)
  await clickButton(page, 'Add member')
  await page.runUntil(() => page.api.drawn().caption.includes('refuses'))
  await clickButton(page, 'Why?')
  expect(page.queryByText(own)).not.toBeNull()
  expect(page.queryByText(other)).toBeNull()
})
