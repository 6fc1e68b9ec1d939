import {
  advance,
  deck,
  entries,
  everywhere,
  factsOf,
  leadersOf,
  member,
  members,
  newLeader,
  opensElsewhere,
  pause,
  put,
  setSpeed,
} from './hands.ts'
import { expect, test } from './site.ts'

/**
 * The visitor's story of the README, by pointer on visible things and by keyboard; the API only moves the clock,
 * and reads the trace hash at the end.
 */
test('a visitor sees an election, kills the leader, writes, partitions, heals, undoes, goes back, and shares', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#seed=12&set.workload=0`)

  await test.step('a leader is elected before their eyes', async () => {
    await expect(members(page)).toHaveCount(5)
    await expect(page.getByRole('button', { name: /^n\d, candidate/ }).first()).toBeVisible()
    await newLeader(page)
  })
  const first = await newLeader(page)
  // Act at fixed times. A leader that crashes right after its election leaves members that cannot serve clients yet.
  await pause(page)
  await page.evaluate(`etcdscope.seek('3s')`)

  await test.step('they click the leader and crash it; another one is elected', async () => {
    await member(page, first).click()
    await page.getByRole('button', { name: 'Crash', exact: true }).first().click()
    await expect(member(page, first)).toHaveAccessibleName(/, down/)
    await setSpeed(page, '1×')
    await deck(page).getByRole('button', { name: 'Play', exact: true }).click()
    await newLeader(page, [first])
  })
  const second = await newLeader(page, [first])
  // Both elections were watched in real time. From here on the test moves the clock.
  await pause(page)
  await page.evaluate(`etcdscope.seek('7s')`)

  await test.step('a write reaches every running member', async () => {
    await put(page, 'colour', 'blue')
    await advance(page, 1)
    await expect.poll(() => entries(page, 'colour=blue').count()).toBe(4)
    const highest = Math.max(...(await factsOf(page)).map(({ log }) => log).filter(Number.isFinite))
    await everywhere(page, highest)
  })

  await test.step('the crashed member comes back and catches up', async () => {
    await member(page, first).click()
    await page.getByRole('button', { name: 'Restart', exact: true }).first().click()
    await expect(member(page, first)).toHaveAccessibleName(/follower/)
    await advance(page, 2)
    await expect.poll(() => entries(page, 'colour=blue').count()).toBe(5)
  })

  await test.step('a partition leaves the leader with one other member', async () => {
    await page.getByRole('button', { name: 'Partition', exact: true }).click()
    await member(page, second).click()
    await member(page, first).click()
    await page.keyboard.press('Enter')
    await expect(page.getByText(/partition/i).first()).toBeVisible()
    await put(page, 'stuck', 'here', second)
    await advance(page, 3)
    await expect(entries(page, 'stuck=here').first()).toBeVisible()
    await newLeader(page, [first, second])
  })
  const third = await newLeader(page, [first, second])

  await test.step('the majority takes a write that the minority never sees', async () => {
    await put(page, 'shape', 'round', third)
    await advance(page, 1)
    await expect.poll(() => entries(page, 'shape=round').count()).toBe(3)
  })

  await test.step('after healing the stuck entry is struck from every log, and the feed says so', async () => {
    await page.getByRole('button', { name: 'All events' }).click()
    await page.getByRole('button', { name: 'Heal', exact: true }).first().click()
    await advance(page, 2)
    const feed = page.getByRole('region', { name: 'Events' })
    await expect(feed.getByText(/ strikes /).first()).toBeAttached()
    await page.getByRole('button', { name: 'All events' }).click()
    await expect.poll(() => entries(page, 'shape=round').count()).toBe(5)
    await expect(entries(page, 'stuck=here')).toHaveCount(0)
    await expect.poll(async () => (await leadersOf(page)).length).toBe(1)
  })

  await test.step('undo takes the healing back: the wall stands again', async () => {
    await page.getByRole('button', { name: 'Undo', exact: true }).first().click()
    await expect(page.getByRole('button', { name: 'Heal', exact: true }).first()).toBeEnabled()
    await expect(entries(page, 'stuck=here').first()).toBeVisible()
  })

  await test.step('they go back on the tape, to before the write', async () => {
    const tape = page.getByRole('slider', { name: 'Time tape' })
    const box = (await tape.boundingBox())!
    // Its upper row is the whole run; below it stand the last seconds.
    await page.mouse.click(box.x + box.width * 0.05, box.y + 24)
    await expect(entries(page, 'colour=blue')).toHaveCount(0)
  })

  await test.step('their link opens on the same moment elsewhere', async () => {
    await page.getByRole('button', { name: 'Share' }).click()
    const other = await opensElsewhere(page)
    expect(await factsOf(other)).toEqual(await factsOf(page))
  })
})
