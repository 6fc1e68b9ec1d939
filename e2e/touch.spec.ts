import {
  advanceTime,
  readLastInput,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
  locatePowerButton,
  tap,
} from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

/** Tests that taps alone send each input of the main user flow. The smoke suite checks what the cluster then does. */
test('the main flow works by touch: crash, write, partition, heal, undo, rewind and share', async ({
  page,
  site,
}) => {
  const tapButton = (name: string): Promise<void> =>
    tap(page.getByRole('button', { name, exact: true }).first())
  const tapMenuItem = async (menu: string, name: string): Promise<void> => {
    await tapButton(menu)
    await tap(page.getByRole('menuitem', { name, exact: true }))
  }
  const expectLastInput = (input: Record<string, unknown>) =>
    expect.poll(() => readLastInput(page)).toMatchObject(input)

  await page.goto(`${site}#v=1&seed=12&set.workload=0&t=3s&motion=reduced`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const first = await waitForLeader(page)

  await test.step('the user crashes the leader, and a new one is elected', async () => {
    await tap(locatePowerButton(page, first))
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, down/)
  })
  await advanceTime(page, 3)
  const second = await waitForLeader(page, [first])

  await test.step('the crashed member restarts, and the form sends it a write', async () => {
    await tap(locatePowerButton(page, first))
    await expectLastInput({ kind: 'restart', member: first })
    await tapMenuItem('More actions', 'Custom request…')
    const form = page.getByRole('form', { name: /you/ })
    await form.getByLabel('Key').fill('tea')
    await form.getByLabel('Value').fill('green')
    await form.getByLabel('To').selectOption(first)
    await tap(form.getByRole('button', { name: /send/i }))
    await expectLastInput({ request: { verb: 'put', key: 'tea', value: 'green' }, to: [first] })
  })

  await test.step('a partition is made and healed, and undo restores it', async () => {
    const partition = { kind: 'partition', groups: expect.arrayContaining([[second, first]]) }
    await tapButton('Partition')
    await tap(locateMemberButton(page, first))
    await tapButton('Switch sides')
    await expectLastInput(partition)
    await tapButton('Heal')
    await expectLastInput({ kind: 'heal' })
    await tapMenuItem('More actions', 'Undo')
    await expectLastInput(partition)
  })

  await test.step('tapping the timeline seeks to before the crash', async () => {
    const timeline = page.getByRole('slider', { name: 'Timeline' })
    const box = (await timeline.boundingBox())!
    await tap(timeline, { position: { x: box.width * 0.1, y: box.height / 2 } })
    await expect.poll(() => page.evaluate('parseFloat(etcdscope.state().at)')).toBeLessThan(3)
    await tapButton('Play')
    await tap(page.getByRole('button', { name: 'Pause', exact: true }).last())
  })

  await test.step('the menu copies a link to this moment', async () => {
    await tapMenuItem('More', 'Copy link')
    await expect(page.getByRole('status').filter({ hasText: 'Link copied' })).toBeVisible()
    expect(await page.evaluate('navigator.clipboard.readText()')).toBe(
      await page.evaluate('etcdscope.link()'),
    )
  })
})

test('the panel sheet is resized with its handle, and keeps its height after a reload', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&play=0&panel=server-log`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const handle = page.getByRole('separator', { name: 'Panel height' })
  await handle.press('Home')
  const before = Number(await handle.getAttribute('aria-valuemin'))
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
