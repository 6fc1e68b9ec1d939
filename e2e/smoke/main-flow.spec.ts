import {
  chooseFromMenu,
  advanceTime,
  locatePlaybackControls,
  countLogEntries,
  waitForCommitOnAll,
  readMemberStatuses,
  readLeaders,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
  openSharedLink,
  pausePlayback,
  putKey,
  selectPlaybackSpeed,
  locatePowerButton,
  chooseMemberAction,
} from '../user-actions.ts'
import { watchForElement } from '../brief-state.ts'
import { expect, test } from '../site.ts'

/**
 * Tests the README's main user flow by pointer and keyboard. The API is used only to move the clock and to read the
 * final trace hash.
 */
test('a user watches an election, crashes the leader, writes, partitions, heals, undoes, rewinds and shares', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#seed=12&set.workload=0&panel=console&play=0`)

  await test.step('the first leader is elected on screen', async () => {
    await expect(locateMemberButtons(page)).toHaveCount(5)
    const waitForCandidate = await watchForElement(page.getByRole('main'), '[aria-label*=", candidate"]')
    await locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true }).click()
    await waitForCandidate()
    await waitForLeader(page)
  })
  const first = await waitForLeader(page)
  // Act at fixed times. A leader that crashes right after its election leaves members that cannot serve clients yet.
  await pausePlayback(page)
  await page.evaluate(`etcdscope.seek('3s')`)

  await test.step('the user crashes the leader, and a new one is elected', async () => {
    await locatePowerButton(page, first).click()
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, down/)
    await selectPlaybackSpeed(page, '1×')
    await page.getByRole('button', { name: 'Let it run' }).click()
    await waitForLeader(page, [first])
  })
  const second = await waitForLeader(page, [first])
  // Both elections were watched in real time. From here on the test moves the clock, and acting must not resume playback.
  await chooseFromMenu(page, 'More', 'Reduce motion')
  await pausePlayback(page)
  await page.evaluate(`etcdscope.seek('7s')`)

  await test.step('a write reaches every running member', async () => {
    await putKey(page, 'colour', 'blue')
    await advanceTime(page, 1)
    await expect.poll(() => countLogEntries(page, 'colour=blue')).toBe(4)
    const highest = Math.max(
      ...(await readMemberStatuses(page)).map(({ log }) => log).filter(Number.isFinite),
    )
    await waitForCommitOnAll(page, highest)
  })

  await test.step('the crashed member restarts and catches up', async () => {
    await locatePowerButton(page, first).click()
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/follower/)
    await advanceTime(page, 2)
    await expect.poll(() => countLogEntries(page, 'colour=blue')).toBe(5)
  })

  await test.step('a partition leaves the leader with one other member', async () => {
    await page.getByRole('button', { name: 'Partition', exact: true }).click()
    await chooseMemberAction(page, first, 'Switch sides')
    await expect(page.getByText(/partition/i).first()).toBeVisible()
    await putKey(page, 'stuck', 'here', second)
    await advanceTime(page, 3)
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBeGreaterThan(0)
    await waitForLeader(page, [first, second])
  })
  const third = await waitForLeader(page, [first, second])

  await test.step('the majority accepts a write that the minority does not receive', async () => {
    await putKey(page, 'shape', 'round', third)
    await advanceTime(page, 1)
    await expect.poll(() => countLogEntries(page, 'shape=round')).toBe(3)
  })

  await test.step('after healing, the uncommitted entry is truncated from every log, and the list reports it', async () => {
    await page.getByRole('button', { name: 'Heal', exact: true }).first().click()
    await advanceTime(page, 2)
    const list = page.getByRole('region', { name: 'What happened' })
    const isListed = await list.isVisible()
    if (!isListed) await page.getByRole('group', { name: 'What happened' }).getByRole('button').click()
    await expect(list.getByRole('button', { name: / truncates / }).first()).toBeAttached()
    if (!isListed) await page.getByRole('button', { name: 'Close the list' }).click()
    await expect.poll(() => countLogEntries(page, 'shape=round')).toBe(5)
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBe(0)
    await expect.poll(async () => (await readLeaders(page)).length).toBe(1)
  })

  await test.step('undoing the heal restores the partition', async () => {
    await page.getByRole('button', { name: 'Undo', exact: true }).first().click()
    await expect(page.getByRole('button', { name: 'Heal', exact: true }).first()).toBeEnabled()
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBeGreaterThan(0)
  })

  await test.step('clicking the timeline seeks to before the write', async () => {
    const timeline = page.getByRole('slider', { name: 'Timeline' })
    const box = (await timeline.boundingBox())!
    await page.mouse.click(box.x + box.width * 0.05, box.y + box.height / 2)
    await expect.poll(() => countLogEntries(page, 'colour=blue')).toBe(0)
  })

  await test.step('the shared link opens the same moment in another page', async () => {
    await chooseFromMenu(page, 'Share', 'Copy link')
    const other = await openSharedLink(page)
    expect(await readMemberStatuses(other)).toEqual(await readMemberStatuses(page))
  })
})
