import {
  openPanel,
  locatePlaybackControls,
  locateMemberButton,
  waitForLeader,
  pausePlayback,
  putKey,
  chooseMemberAction,
  readLastInput,
  tap,
} from './user-actions.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

test('a jump pauses at its target and shows the caption for it', async ({ page, site }) => {
  await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&speed=1&play=0`)
  const leader = await waitForLeader(page)
  await page.keyboard.press('j')
  await page.evaluate('etcdscope.play()')
  await page.getByRole('button', { name: 'Previous election' }).click()
  await expect(locatePlaybackControls(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible()
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText(
    new RegExp(`${leader} is elected leader of term \\d`),
  )
})

test('playback waits while the user types a command, and resumes when it is sent', async ({ page, site }) => {
  await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&speed=1&play=0`)
  await waitForLeader(page)
  await page.keyboard.press('/')
  await expect(page.getByRole('textbox', { name: 'Command' })).toBeFocused()
  await page.evaluate('etcdscope.play()')
  await page.keyboard.type('put colour go')
  const pausedAt = await page.evaluate('etcdscope.state().at')
  await page.keyboard.type('ld', { delay: 100 })
  expect(await page.evaluate('etcdscope.state().at')).toBe(pausedAt)
  await page.keyboard.press('Enter')
  await expect(page.getByRole('tabpanel', { name: 'Console' })).toContainText('OK')
})

test('an isolated leader can be written to from its card, and undo reports what it removed', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&speed=1&play=0`)
  const leader = await waitForLeader(page)
  await locateMemberButton(page, leader).click()
  await page.getByRole('button', { name: 'Isolate', exact: true }).click()
  await chooseMemberAction(page, leader, 'Write…')
  await expect(page.getByRole('form', { name: /you/ }).getByLabel('To')).toHaveValue(leader)
  await putKey(page, 'fruit', 'mango')
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText(
    `Your write cannot commit. ${leader} does not know yet`,
  )
  expect(await readLastInput(page)).toMatchObject({ request: { key: 'fruit' }, to: [leader] })
  await page.keyboard.press('Escape')
  await page.keyboard.press('Control+z')
  await expect(page.getByRole('region', { name: 'Narration' })).toContainText(/Undone: .*put fruit mango/)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('the console’s buttons do not overlap while a command is pending', async ({ page, site }) => {
    // At this speed, the command cannot time out before the test pauses it.
    await page.goto(`${site}#v=1&seed=7&set.workload=0&t=3s&speed=0.01&play=0`)
    const leader = await waitForLeader(page)
    await tap(locateMemberButton(page, leader))
    await tap(page.getByRole('button', { name: 'Isolate', exact: true }))
    await openPanel(page, 'Console')
    await page.getByRole('textbox').fill('put fruit mango')
    await tap(page.getByRole('button', { name: 'Run', exact: true }))
    await expect(page.getByText(/^waiting, /)).toBeVisible()
    await pausePlayback(page)
    const stop = page.getByRole('button', { name: 'Ctrl-C', exact: true })
    await expect(stop).toBeInViewport()
    const keys = await stop.locator('xpath=..').getByRole('button').all()
    let right = -Infinity
    for (const key of keys) {
      const textBounds = await key.evaluate((button) => {
        const range = document.createRange()
        range.selectNodeContents(button)
        const { left, right } = range.getBoundingClientRect()
        return { left, right }
      })
      expect(textBounds.left).toBeGreaterThan(right)
      right = textBounds.right
    }
  })
})
