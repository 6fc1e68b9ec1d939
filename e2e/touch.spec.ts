import {
  advanceTime,
  countLogEntries,
  readLeaders,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
  openSharedLink,
} from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

/** Tests the main user flow on a phone, with taps only. */
test('the main flow works by touch: election, crash, writes, partition, truncation of an uncommitted write, undo, rewind and share', async ({
  page,
  site,
}) => {
  const tapButton = (name: string): Promise<void> =>
    page.getByRole('button', { name, exact: true }).first().tap()
  const tapMenuItem = async (menu: string, name: string): Promise<void> => {
    await tapButton(menu)
    await page.getByRole('menuitem', { name, exact: true }).tap()
  }
  const write = async (key: string, value: string, to?: string): Promise<void> => {
    const form = page.getByRole('form', { name: /you/ })
    if (!(await form.isVisible())) await tapButton('Edit the request')
    await form.getByLabel('Key').fill(key)
    await form.getByLabel('Value').fill(value)
    if (to !== undefined) await form.getByLabel('To').selectOption(to)
    await form.getByRole('button', { name: /send/i }).tap()
    await advanceTime(page, 0.5)
  }

  await page.goto(`${site}#v=1&seed=12&set.workload=0&t=3s&panel=keys&motion=reduced`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const first = await waitForLeader(page)

  await test.step('the user crashes the leader, and a new one is elected', async () => {
    await locateMemberButton(page, first).tap()
    await tapButton('Crash')
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, down/)
  })
  await advanceTime(page, 3)
  const second = await waitForLeader(page, [first])

  await test.step('a write reaches every running member, and the crashed member after it restarts', async () => {
    await write('tea', 'green')
    await expect.poll(() => countLogEntries(page, 'tea=green')).toBe(4)
    await locateMemberButton(page, first).tap()
    await tapButton('Restart')
    await advanceTime(page, 2)
    await expect.poll(() => countLogEntries(page, 'tea=green')).toBe(5)
  })

  await test.step('a partition leaves the leader with one other member, so its write stays uncommitted', async () => {
    await tapMenuItem('More actions', 'Partition')
    await locateMemberButton(page, second).tap()
    await locateMemberButton(page, first).tap()
    await tapButton('Apply')
    await write('stuck', 'here', second)
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBeGreaterThan(0)
    await advanceTime(page, 3)
    await waitForLeader(page, [first, second])
  })
  const third = await waitForLeader(page, [first, second])

  await test.step('the majority accepts writes, and the uncommitted entry is truncated after healing', async () => {
    await write('shape', 'round', third)
    await expect.poll(() => countLogEntries(page, 'shape=round')).toBe(3)
    await tapMenuItem('More actions', 'Heal')
    await advanceTime(page, 3)
    await expect.poll(() => countLogEntries(page, 'shape=round')).toBe(5)
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBe(0)
    await expect.poll(async () => (await readLeaders(page)).length).toBe(1)
  })

  await test.step('undo restores the partition', async () => {
    await tapMenuItem('More actions', 'Undo')
    await expect.poll(() => countLogEntries(page, 'stuck=here')).toBeGreaterThan(0)
  })

  await test.step('tapping the timeline seeks to before the write', async () => {
    const timeline = page.getByRole('slider', { name: 'Timeline' })
    const box = (await timeline.boundingBox())!
    await timeline.tap({ position: { x: box.width * 0.2, y: box.height / 2 } })
    await expect.poll(() => countLogEntries(page, 'tea=green')).toBe(0)
    await tapButton('Play')
    await page.getByRole('button', { name: 'Pause', exact: true }).last().tap()
  })

  await test.step('the shared link opens the same moment in another page', async () => {
    await tapMenuItem('More', 'Copy link')
    await openSharedLink(page)
  })
})

test('the panel sheet is resized with its handle, and keeps its height after a reload', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&play=0&panel=keys`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const handle = page.getByRole('separator', { name: 'Panel height' })
  const before = Number(await handle.getAttribute('aria-valuenow'))
  await handle.press('ArrowUp')
  await handle.press('ArrowUp')
  await expect(handle).toHaveAttribute('aria-valuenow', String(before + 32))
  await page.reload()
  await expect(handle).toHaveAttribute('aria-valuenow', String(before + 32))
  const { x, y, width, height } = (await handle.boundingBox())!
  await page.mouse.move(x + width / 2, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2, y + height / 2 + 20)
  await expect(handle).toHaveAttribute('aria-valuenow', String(before + 12))
  await page.mouse.up()
  await page.reload()
  await expect(handle).toHaveAttribute('aria-valuenow', String(before + 12))
})
