import {
  crashLeader,
  locatePlaybackControls,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
  chooseMemberAction,
  chooseFromMenu,
} from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('the played part survives seeking backward, and undoing a later action leaves the playhead in place', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const timeline = page.getByRole('slider', { name: 'Timeline' })
  const now = async (): Promise<number> => Number(await timeline.getAttribute('aria-valuenow'))
  const first = await test.step('a leader is elected and crashed', () => crashLeader(page))
  const seen = await now()
  const crashSymbol = page.locator('[data-symbol=cross]')
  await expect(crashSymbol).toBeVisible()

  await timeline.press('Home')
  await expect.poll(now).toBe(0)
  await expect
    .poll(async () => Number(await timeline.getAttribute('aria-valuemax')))
    .toBeGreaterThanOrEqual(seen)
  await expect(locateMemberButton(page, first)).not.toHaveAccessibleName(/down/)
  await expect(crashSymbol).toBeVisible()

  await page.evaluate(`etcdscope.seek('0.5s')`)
  await expect.poll(now).toBe(500)
  await page.getByRole('button', { name: 'Undo', exact: true }).first().click()
  await expect.poll(() => page.evaluate('etcdscope.recording().inputs.length')).toBe(0)
  await expect.poll(now).toBe(500)
})

test('both Redo shortcuts bring back an undone action, and a text field keeps its own Undo', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&t=3s`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  await page.evaluate(`etcdscope.act('crash n1')`)
  for (const redo of ['Control+Shift+z', 'Control+y']) {
    await page.keyboard.press('Control+z')
    await expect(locateMemberButton(page, 'n1')).not.toHaveAccessibleName(/down/)
    await page.keyboard.press(redo)
    await expect(locateMemberButton(page, 'n1')).toHaveAccessibleName(/down/)
  }
  await chooseFromMenu(page, 'More actions', 'Custom request…')
  const field = page.getByRole('form', { name: /you/ }).getByLabel('Key')
  const before = await field.inputValue()
  await field.press('x')
  await expect(field).toHaveValue(/x/)
  await field.press('ControlOrMeta+z')
  await expect(field).toHaveValue(before)
  await expect(locateMemberButton(page, 'n1')).toHaveAccessibleName(/down/)
})

test('playback runs until there is a leader and then pauses, and a member campaigns on request', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&t=0.4s&play=0&speed=1&set.preVote=false`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const until = async (what: string): Promise<void> => {
    await page.keyboard.press('j')
    await page.getByRole('group', { name: 'Run until' }).getByRole('button', { name: what }).click()
  }
  await until('a leader is elected')
  const first = await waitForLeader(page)
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  const other = first === 'n2' ? 'n3' : 'n2'
  await chooseMemberAction(page, other, 'Campaign')
  await until('all members catch up')
  await expect(locateMemberButton(page, other)).toHaveAccessibleName(/term [3-9]/)
})

test('Step and Step back move by the chosen unit', async ({ page, site }) => {
  await page.goto(`${site}#v=1&seed=7&t=3s&play=0`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const position = (): Promise<string> => page.evaluate('etcdscope.state().at')
  const reached = new Set<string>()
  for (const unit of ['caption', 'event', 'message']) {
    await page.getByRole('button', { name: /^Speed: / }).click()
    await page.getByRole('combobox', { name: 'Step size' }).selectOption(unit)
    await page.keyboard.press('Escape')
    for (const [name, direction] of [
      ['Step', 1],
      ['Step back', -1],
    ] as const) {
      await page.evaluate(`etcdscope.seek('3s').then(() => etcdscope.step(${direction}, '${unit}'))`)
      const expected = await position()
      await page.evaluate(`etcdscope.seek('3s')`)
      await locatePlaybackControls(page).getByRole('button', { name, exact: true }).click()
      await expect.poll(position, `${name} by ${unit}`).toBe(expected)
      reached.add(expected)
    }
  }
  // Check that the units lead to different positions here, or the test would prove nothing.
  expect(reached.size).toBeGreaterThanOrEqual(4)
})

test('the timeline’s keys and pointer move backward and forward within the played range', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&t=30s&play=0`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const seconds = (): Promise<number> => page.evaluate('parseFloat(etcdscope.state().at)')
  const timeline = page.getByRole('slider', { name: 'Timeline' })
  const KEYS = {
    Home: -1,
    PageUp: 1,
    ArrowRight: 1,
    ArrowUp: 1,
    ArrowLeft: -1,
    ArrowDown: -1,
    PageDown: -1,
    End: 1,
  }
  for (const [key, direction] of Object.entries(KEYS)) {
    const before = await seconds()
    await timeline.press(key)
    await expect.poll(async () => Math.sign((await seconds()) - before), key).toBe(direction)
  }
  await expect.poll(seconds).toBe(30)
  // A key ends its own drag, so the pointer does not move the playhead afterward.
  await timeline.hover()
  await timeline.press('PageDown')
  await expect.poll(seconds).toBeLessThan(30)
  expect(await seconds()).toBeGreaterThan(20)
  const { width, height } = (await timeline.boundingBox())!
  await timeline.click({ position: { x: width - 2, y: height / 2 } })
  await expect.poll(seconds).toBeCloseTo(30, 1)
})

test('the track marks an election and a crash, and is red while there is no quorum', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&members=3&set.workload=0&t=3s`)
  await waitForLeader(page)
  const red = locatePlaybackControls(page).locator('svg > path[stroke="var(--bad)"]')
  const symbols = () =>
    page.locator('[data-symbol]').evaluateAll((all) => all.map((one) => one.dataset.symbol))
  for (const line of ['crash n1', 'wait 1s']) await page.evaluate(`etcdscope.act('${line}')`)
  await expect.poll(symbols).toEqual(expect.arrayContaining(['crown', 'cross']))
  await expect(red).toHaveCount(0)
  await page.evaluate(`etcdscope.act('crash n2')`)
  await expect(red).toHaveCount(1)
  await page.keyboard.press('Control+z')
  await expect(red).toHaveCount(0)
})
