/** The gestures of free play: power buttons, the drawn partition and Ask for votes. */
import type { Page } from '@playwright/test'

import { expect, test } from './site.ts'
import {
  actAndSkip,
  drawPartition,
  findPartitionLine,
  forEachInputDevice,
  readLastInput,
  waitForLeader,
  locateButton,
  countInputs,
  swipe,
} from './user-actions.ts'

const PAUSED = '#v=1&play=0&motion=reduced'
const expectStatus = (page: Page, status: string) =>
  expect.poll(() => page.evaluate(() => window.etcdscope!.drawn().status)).toBe(status)

for (const [row, view] of ['cluster', 'logs', 'wal', 'db', 'revisions'].entries())
  forEachInputDevice(row, ({ press }) => {
    test(`in the ${view} view, three power buttons lose the quorum, and one restores it`, async ({
      page,
      site,
    }) => {
      await page.goto(`${site}${PAUSED}&view=${view}`)
      await expectStatus(page, 'healthy')
      for (const name of ['n1', 'n2', 'n4']) await press(locateButton(page, `Crash ${name}`))
      await expectStatus(page, 'no-quorum')
      await press(locateButton(page, 'Restart n2'))
      await expectStatus(page, 'healthy')
      if (view !== 'db') return

      await test.step('a tab leads out of a view that is under More', async () => {
        const tab = page.getByRole('tab', { name: 'Cluster' })
        await press(tab)
        await expect(tab).toHaveAttribute('aria-selected', 'true')
      })
    })
  })

test('on a phone, a member’s card does not cover a menu', async ({ page, site }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(site + PAUSED)
  await locateButton(page, 'Crash n1').click()
  await page.getByRole('button', { name: /^n2, / }).click()
  await expect(locateButton(page, 'More faults')).toBeVisible()
  await locateButton(page, 'More actions').press('Enter')
  await page.getByRole('menuitem', { name: /^Undo/ }).click()
  await expect(locateButton(page, 'Crash n1')).toBeAttached()
})

test('a drawn line shows its sides, partitions on release, and heals on a click', async ({ page, site }) => {
  await page.goto(site + PAUSED)
  const leader = await waitForLeader(page)
  const before = await countInputs(page)
  const [from, to] = await findPartitionLine(page, [leader])
  await page.mouse.move(from.x, from.y)
  await page.mouse.down()
  await page.mouse.move(to.x, to.y, { steps: 4 })
  await expect(
    page.getByText(`The leader, ${leader}, would be on the side that cannot commit.`),
  ).toBeVisible()
  await expect(page.getByTestId('stage').locator('svg').getByText('no majority')).toBeVisible()
  await page.keyboard.press('Escape')
  await page.mouse.up()
  expect(await countInputs(page)).toBe(before)

  await drawPartition(page, ['n1', 'n2'])
  await expectStatus(page, 'split')
  expect(await readLastInput(page)).toEqual({
    kind: 'partition',
    groups: [
      ['n3', 'n4', 'n5'],
      ['n1', 'n2'],
    ],
  })
  await locateButton(page, 'Heal the partition').click()
  await expectStatus(page, 'healthy')
  await locateButton(page, 'Undo').click()
  await expectStatus(page, 'split')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a vertical swipe partitions the playground, but is left to the browser in an embed', async ({
    page,
    site,
  }) => {
    await page.goto(site + PAUSED)
    await waitForLeader(page)
    await swipe(page, await findPartitionLine(page, ['n4', 'n5']), 8)
    await expectStatus(page, 'split')

    await page.goto('about:blank')
    await page.goto(`${site}${PAUSED}&t=4s&embed=stage&controls=full`)
    await waitForLeader(page)
    const before = await countInputs(page)
    await swipe(page, await findPartitionLine(page, ['n4', 'n5']), 8)
    await swipe(page, await findPartitionLine(page, ['n1']), 8)
    await expect.poll(() => readLastInput(page)).toMatchObject({ groups: [expect.anything(), ['n1']] })
    expect(await countInputs(page)).toBe(before + 1)
  })
})

forEachInputDevice(0, ({ press }) => {
  test('a member that has missed a write asks for votes, and is rejected', async ({ page, site }) => {
    await page.goto(site + PAUSED)
    await waitForLeader(page)
    await actAndSkip(page, () => press(locateButton(page, 'Crash n5')), 0.2)
    await actAndSkip(page, () => press(locateButton(page, 'Write a key')), 0.3)
    await expect(
      page
        .getByTestId('stage')
        .locator('svg')
        .getByText(/^1 (entry )?behind$/),
    ).toBeVisible()
    await press(page.getByRole('button', { name: /^Crash n\d: can n\d be elected/ }))
    await expect
      .poll(() =>
        page.evaluate(() => window.etcdscope!.drawn().marks.find(({ kind }) => kind === 'callout')?.text),
      )
      .toMatch(/No: pre-vote rejected$/)
  })
})

test('after a replay of an early row, Back to now scrolls the list to its newest', async ({ page, site }) => {
  await page.goto(site + PAUSED)
  await waitForLeader(page)
  await page.evaluate(async () => {
    for (let i = 0; i < 12; i++)
      for (const line of ['crash n1', 'wait 200ms', 'restart n1', 'wait 200ms'])
        await window.etcdscope!.act(line)
  })
  const rows = page.locator('[data-row]')
  await expect(rows.first()).not.toBeInViewport()
  await rows.first().click()
  await locateButton(page, 'Replay').click()
  await expect(rows.last()).not.toBeInViewport()
  await locateButton(page, 'Back to now').click()
  await expect(rows.last()).toBeInViewport()
})
