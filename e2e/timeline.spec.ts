import { locateMemberButton, locateMemberButtons, chooseFromMenu } from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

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
