import type { Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import {
  advanceTime,
  chooseFromMenu,
  locateMemberButton,
  locateMemberButtons,
  locatePageLink,
  openPanel,
  readLastInput,
  waitForLeader,
  locatePowerButton,
  locateMemberCard,
  waitForIdle,
  locateButton,
} from './user-actions.ts'

/** Tests the frame around the stage: the header and its pages, the tabs, Details, the status pill and the action bar. */

// With reduced motion, acting does not resume playback, so the tests move the clock themselves.
test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1440, height: 900 } })

const RUN = '#seed=7&set.workload=0&t=8s'

const bar = (page: Page) => page.getByRole('region', { name: 'Cluster actions' })
const quorum = (page: Page) => page.getByRole('status', { name: 'Cluster status' })
const stageBox = (page: Page) => page.getByTestId('stage').boundingBox()

test('the header has seven controls, each page has a URL, and Back returns to the user’s run', async ({
  page,
  site,
}) => {
  await page.goto(site + RUN)
  await expect(locatePageLink(page, 'Playground')).toHaveAttribute('aria-current', 'page')
  await expect(page.getByRole('banner').locator('a, button')).toHaveCount(7)
  await locatePowerButton(page, 'n2').click()
  await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
  for (const name of ['Learn', 'Teach'] as const) {
    await locatePageLink(page, name).click()
    await expect(page).toHaveURL(new RegExp(`#page=${name.toLowerCase()}$`))
    await expect(page.getByRole('main').getByRole('heading', { level: 2 })).toBeVisible()
    await expect(page.getByTestId('stage')).toHaveCount(0)
  }
  expect(await axeViolations(page)).toEqual([])
  await page.goBack()
  await expect(locatePageLink(page, 'Learn')).toHaveAttribute('aria-current', 'page')
  await page.goForward()
  await expect(locatePageLink(page, 'Teach')).toHaveAttribute('aria-current', 'page')
  await page.getByRole('link', { name: 'etcdscope' }).click()
  await expect(locateMemberButton(page, 'n2')).toHaveAccessibleName(/, down/)
})

/** Screen sizes, each with the least height of its stage. */
const DESKTOPS = [
  [1366, 768, 520],
  [1440, 900, 640],
] as const
const PHONE = [390, 844, 0.55 * 844] as const

/** Calls `declare` in a test group for the phone and for the desktop screen that `row` chooses. */
function forEachScreen(row: number, declare: (leastHeight: number) => void): void {
  for (const [width, height, least] of [...rotateColumns(row, DESKTOPS), PHONE])
    test.describe(`at ${width}×${height}`, () => {
      test.use({ viewport: { width, height }, hasTouch: width < 900, isMobile: width < 900 })
      declare(least)
    })
}

forEachScreen(0, (least) => {
  test('the stage is tall, and writing, crashing and adding a member never resize it', async ({
    page,
    site,
  }) => {
    await page.goto(site + RUN)
    const leader = await waitForLeader(page)
    const before = await stageBox(page)
    expect(before?.height).toBeGreaterThanOrEqual(least)
    for (const name of ['Write a key', 'Read', 'Add member', 'Partition'])
      await expect(locateButton(page, name)).toBeInViewport({ ratio: 1 })
    await expect(quorum(page)).toHaveText('5 of 5 up, 3 needed')

    await locateButton(page, 'Write a key').click()
    await expect.poll(() => readLastInput(page)).toMatchObject({ request: { verb: 'put' }, to: [leader] })
    await locateButton(page, 'Add member').click()
    await expect.poll(() => readLastInput(page)).toMatchObject({ kind: 'start' })
    await advanceTime(page, 3)
    await expect(quorum(page)).toHaveText('6 of 6 up, 4 needed')
    await locatePowerButton(page, leader).click()
    await expect(quorum(page)).toContainText('5 of 6 up, 4 needed')
    await locatePowerButton(page, leader).click()
    await expect(quorum(page)).toContainText('6 of 6 up')
    await locateMemberButton(page, 'n1').click()
    await expect(locateMemberCard(page, 'n1')).toBeInViewport({ ratio: 1 })
    expect(await stageBox(page)).toEqual(before)
    await page.keyboard.press('Escape')
    await chooseFromMenu(page, 'More actions', 'Custom request…')
    const key = page.getByRole('textbox', { name: 'Key' })
    await expect(key).toHaveValue(/\w/)
    expect(await stageBox(page)).toEqual(before)
    // A request that was typed but not sent survives closing the form.
    await key.fill('draft')
    await page.keyboard.press('Escape')
    await locateButton(page, 'Write a key').click()
    await expect.poll(() => readLastInput(page)).toMatchObject({ request: { verb: 'put' } })
    await chooseFromMenu(page, 'More actions', 'Custom request…')
    await expect(key).toHaveValue('draft')
  })
})

forEachScreen(1, (least) => {
  test('Details are closed at first and part of the URL, and their tabs never resize the stage', async ({
    page,
    site,
  }) => {
    await page.goto(site + RUN)
    await expect(page.getByRole('tabpanel')).toHaveCount(0)
    await waitForQuiet(page)
    expect((await stageBox(page))?.height).toBeGreaterThanOrEqual(least)
    const panels = page.getByRole('complementary').filter({ has: page.getByRole('tabpanel') })
    await expect(page.getByRole('tab')).toHaveText(['Cluster', 'Logs', 'Inside', 'WAL', 'Revisions'])
    await openPanel(page, 'Server log')
    await expect(page).toHaveURL(/panel=server-log/)
    await expect(panels.getByRole('tab')).toHaveText(['Console', 'Disk', 'Server log'])
    const before = await stageBox(page)
    for (const tab of await panels.getByRole('tab').all()) {
      await tab.click()
      await expect(tab).toHaveAttribute('aria-selected', 'true')
      expect(await stageBox(page)).toEqual(before)
    }
    await page.reload()
    await expect(panels.getByRole('tab', { selected: true })).toHaveText('Server log')
    await locateButton(page, 'Close Details').click()
    await expect(page).not.toHaveURL(/panel=/)
  })
})

test('every view has the same actions, and at most 31 controls besides the members’ own and the rows', async ({
  page,
  site,
}) => {
  await page.goto(site + '#motion=full&play=0&t=8s')
  for (const view of ['Cluster', 'Logs', 'Inside', 'WAL', 'Revisions']) {
    await page.getByRole('tab', { name: view }).click()
    await waitForIdle(page)
    await expect(bar(page).getByRole('button')).toHaveText([
      'Add member',
      'Partition',
      'Undo',
      'Reset',
      '',
      'Read',
      'Write a key',
    ])
    await expect(quorum(page)).toBeVisible()
  }
  await page.getByRole('tab', { name: 'Cluster' }).click()
  await waitForIdle(page)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const names = await page.locator('a, button, input, select, [role=slider]').evaluateAll((controls) =>
    controls
      // Skip links are clipped until they have the focus, and the stage's groups hold the members and the messages.
      .filter((one) => one.checkVisibility() && getComputedStyle(one).clipPath === 'none')
      .filter((one) => one.closest('[data-testid=stage] [role=group], [data-row]') === null)
      .map((one) => one.ariaLabel ?? one.textContent),
  )
  expect(names).toContain('Write a key')
  expect(names.length, names.join(', ')).toBeLessThanOrEqual(31)
})

for (const lang of ['en', 'zh'])
  test(`the actions stay in one row on small phones (${lang})`, async ({ page, site }) => {
    await page.goto(`${site}#motion=reduced&lang=${lang}`)
    await expect(page.locator('button[data-member=n1]')).toBeVisible()
    // A partition, and then a selection, change the labels.
    for (const key of ['Escape', 'p', '4'])
      for (const width of [320, 360]) {
        await page.setViewportSize({ width, height: 740 })
        if (width === 320) await page.keyboard.press(key)
        const listMisfits = () =>
          page.locator('#actions button').evaluateAll((buttons) =>
            buttons.flatMap((one) => {
              const { right, height } = one.getBoundingClientRect()
              return right > innerWidth || height > 44 || one.scrollWidth > one.clientWidth
                ? one.textContent
                : []
            }),
          )
        await expect.poll(listMisfits).toEqual([])
        expect((await page.locator('#actions').boundingBox())?.height).toBe(44)
      }
  })
