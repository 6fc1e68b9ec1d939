import {
  chooseFromMenu,
  advanceTime,
  crashLeader,
  locatePlaybackControls,
  locateMemberButton,
  locateMemberButtons,
  waitForLeader,
} from './user-actions.ts'
import { expect, test, readTraceHash } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('an abandoned branch can be restored from its lane, its button or the keyboard, and the current run becomes a branch', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&set.workload=0&panel=members`)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const first = await test.step('elect a leader and crash it', () => crashLeader(page))
  const crashed = await readTraceHash(page)
  const open = page.getByRole('button', { name: /^\d old branch(es)?$/ })
  const rows = page.getByRole('button', { name: /^Restore: old branch from 00:0\d\.\d{3}/ })
  await expect(open).toHaveCount(0)

  const paused =
    await test.step('a different action at an earlier time turns the first run into a branch', async () => {
      await page.getByRole('button', { name: new RegExp(`^Go to t\\d ${first} elected, `) }).click()
      await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, leader/)
      await locateMemberButton(page, first).click()
      await page.getByRole('button', { name: 'Pause', exact: true }).last().click()
      await expect(locateMemberButton(page, first)).toHaveAccessibleName(/paused/)
      await expect(open).toHaveAccessibleName('1 old branch')
      await expect(open).toHaveAccessibleDescription(/^Runs that you left/)
      return readTraceHash(page)
    })

  await test.step('the keyboard restores the branch at the point of divergence, and the current run becomes a branch', async () => {
    await open.focus()
    await page.keyboard.press('Enter')
    await expect(rows).toHaveAccessibleName(new RegExp(`: crash ${first} … t\\d n\\d elected, played to 00:`))
    await page.keyboard.press('Tab')
    await expect(rows).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(locateMemberButton(page, first)).not.toHaveAccessibleName(/paused/)
    // The branch list has closed, so Space toggles playback again.
    await page.keyboard.press('Space')
    await expect(
      locatePlaybackControls(page).getByRole('button', { name: 'Pause', exact: true }),
    ).toBeFocused()
    await page.keyboard.press('Space')
    await expect(
      locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true }),
    ).toBeFocused()
    await expect(rows).toHaveCount(0)
    await locatePlaybackControls(page).getByRole('button', { name: 'Go to end' }).click()
    await expect.poll(() => readTraceHash(page)).toBe(crashed)
    await expect(open).toHaveAccessibleName('1 old branch')
  })

  await test.step('clicking a lane restores the other branch at the clicked time', async () => {
    const lane = page.locator('g', { has: page.locator('title', { hasText: `pause ${first}` }) }).last()
    await lane
      .locator('rect')
      .last()
      .click({ position: { x: 1, y: 1 } })
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/paused/)
    await expect.poll(() => readTraceHash(page)).toBe(paused)
  })

  await test.step('undo also creates a branch', async () => {
    await page.getByRole('button', { name: /^Undo/ }).last().click()
    await expect(open).toHaveAccessibleName('2 old branches')
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, leader/)
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('an abandoned branch can be restored from the timeline menu', async ({ page, site }) => {
    await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&play=0`)
    const first = await waitForLeader(page)
    await locateMemberButton(page, first).tap()
    await page.getByRole('button', { name: 'Crash', exact: true }).first().tap()
    await advanceTime(page, 3)
    await waitForLeader(page, [first])
    await chooseFromMenu(page, 'More actions', 'Undo')
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, leader/)
    await page.getByRole('button', { name: 'Jump to' }).tap()
    await page.getByRole('button', { name: new RegExp(`^Restore: old branch .*crash ${first}`) }).tap()
    await expect(locateMemberButton(page, first)).toHaveAccessibleName(/, down/)
  })
})
