import type { Page } from '@playwright/test'

import type { DrawnMark, Etcdscope } from '../src/embed/api.d.ts'
import { IS_NIGHTLY_SCALE } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import {
  forEachInputDevice,
  locateLogsTable,
  locateMemberButton,
  locateMemberButtons,
  tabTo,
  locateMemberCard,
  tap,
  locateButton,
  swipe,
  tapPoint,
} from './user-actions.ts'

declare const etcdscope: Etcdscope

/** Five members, whose logs end at index 18. */
const RUN = '#v=1&seed=12&members=5&t=8s&play=0&motion=reduced'
const LOGS = `${RUN}&view=logs`
/** Logs of several hundred entries, of which only the first is compacted. */
const LONG_LOGS =
  '#v=1&seed=7&members=3&set.workload=100&set.snapshotCount=10000&t=6s&play=0&motion=reduced&view=logs'

const card = (page: Page, index: number) => page.getByRole('region', { name: `Entry ${index}`, exact: true })
const centerOf = ({ box: [x, y, width, height] }: DrawnMark) => [x + width / 2, y + height / 2] as const

async function open(page: Page, url: string): Promise<void> {
  await page.goto(url)
  await expect(locateLogsTable(page)).toBeAttached()
}

function listMarks(page: Page, kind: string, member = 'n1'): Promise<readonly DrawnMark[]> {
  return page.evaluate(
    (wanted) =>
      etcdscope.drawn().marks.filter((mark) => mark.kind === wanted.kind && mark.member === wanted.member),
    { kind, member },
  )
}

async function listIndexes(page: Page): Promise<readonly number[]> {
  return (await listMarks(page, 'entry')).map(({ index = 0 }) => index)
}

const lastDrawnIndex = async (page: Page) => Math.max(...(await listIndexes(page)))

test('the view switch is one line of whole words, clear of the other controls, at every width', async ({
  page,
  site,
}) => {
  await open(page, site + LOGS)
  const widths = [1366, 900, 640, 390, 360, 320]
  for (const lang of ['en', 'zh'] as const)
    // The Chinese words are shorter, so CI checks them only where a layout is narrowest.
    for (const width of lang === 'en' || IS_NIGHTLY_SCALE ? widths : [900, 320]) {
      await page.setViewportSize({ width, height: 760 })
      await page.evaluate((one) => etcdscope.show({ lang: one }), lang)
      await waitForQuiet(page)
      const boxes = await page
        .locator('main :is([role=tab], [aria-haspopup=menu], [aria-pressed][title])')
        .evaluateAll((controls) =>
          controls.map((control) => {
            const { left, right, top, bottom } = control.getBoundingClientRect()
            return { left, right, top, bottom, isCut: control.scrollWidth > control.clientWidth }
          }),
        )
      expect(boxes).toHaveLength(7)
      // The notation button comes last. On a narrow screen, it is below the switch.
      const line = boxes[6]!.top >= boxes[0]!.bottom ? boxes.slice(0, 6) : boxes
      const misplaced = line.filter(
        (box, i) => box.isCut || box.top !== line[0]!.top || box.right > (line[i + 1]?.left ?? width) + 0.5,
      )
      expect(misplaced, `${width} px, ${lang}`).toEqual([])
    }
})

test('the picture follows the controls and the selection', async ({ page, site }) => {
  await open(page, site + LOGS)

  await test.step('drawn() reports the stage, and each entry’s member, index and term', async () => {
    const { x, y, width, height } = (await page.getByTestId('stage').boundingBox())!
    expect(await page.evaluate(() => etcdscope.drawn().stage)).toEqual([x, y, width, height])
    expect(await listMarks(page, 'entry', 'n2')).toContainEqual(
      expect.objectContaining({ index: 18, term: 2 }),
    )
    expect(await listMarks(page, 'fold')).toEqual([
      expect.objectContaining({ first: 1, last: Math.min(...(await listIndexes(page))) - 1 }),
    ])
  })

  await test.step('Older scrolls back until the logs start', async () => {
    const oldest = Math.min(...(await listIndexes(page)))
    await locateButton(page, 'Older').click()
    await expect.poll(() => listIndexes(page)).toContain(oldest - 1)
    await page.evaluate(() => etcdscope.show({ select: 'entry:n1:2' }))
    await expect(locateButton(page, 'Older')).toHaveCount(0)
  })

  await test.step('the leader’s state explains its progress for a follower', async () => {
    await page.evaluate(() => etcdscope.show({ select: 'member:n3:state' }))
    await locateButton(page, 'Why? Progress of n1').click()
    await expect(page.getByRole('article')).toContainText('n1')
  })
})

forEachInputDevice(0, ({ name, press }) => {
  test('a selected entry opens its card, which leads to a why-card', async ({ page, site }) => {
    await open(page, site + LOGS)
    const cell = (await listMarks(page, 'entry', 'n2')).find(({ index }) => index === 17)!
    if (name === 'by keyboard') {
      await tabTo(page, /^n1, index 18, term 2, pet=dog/)
      for (const key of ['ArrowLeft', 'ArrowDown', 'Enter']) await page.keyboard.press(key)
    } else if (name === 'by touch') await tapPoint(page, ...centerOf(cell))
    else await page.mouse.click(...centerOf(cell))
    await expect(page).toHaveURL(/t=8\.000s.*select=entry:n2:17/)
    await expect(card(page, 17)).toContainText(/term 2.*size=XL.*Committed/)
    expect(await axeViolations(page)).toEqual([])
    await press(card(page, 17).getByRole('button', { name: 'Why?' }))
    await expect(page.getByRole('article')).toContainText('17')
  })
})

test('in the ring, a click on an entry selects its member first, and then the entry', async ({
  page,
  site,
}) => {
  await page.goto(site + RUN)
  await expect(locateMemberButtons(page)).toHaveCount(5)
  const point = centerOf((await listMarks(page, 'entry')).find(({ index }) => index === 17)!)
  await page.mouse.click(...point)
  await expect(locateMemberButton(page, 'n1')).toHaveAttribute('aria-pressed', 'true')
  await page.mouse.click(...point)
  await expect(card(page, 17)).toContainText('size=XL')
})

test('a long log scrolls by wheel, fold and keyboard, and its table stays small', async ({ page, site }) => {
  await open(page, site + LONG_LOGS)
  const newest = await lastDrawnIndex(page)
  expect(newest).toBeGreaterThan(200)
  await expect(locateButton(page, 'Newest')).toHaveCount(0)
  await page.mouse.move(...centerOf((await listMarks(page, 'entry'))[0]!))
  await page.mouse.wheel(0, -800)
  await expect.poll(() => lastDrawnIndex(page)).toBeLessThan(newest - 10)
  const [fold] = await listMarks(page, 'fold')
  await page.mouse.click(...centerOf(fold!))
  await expect.poll(() => lastDrawnIndex(page)).toBe(fold!.last)
  await locateButton(page, 'Newest').click()
  await expect.poll(() => lastDrawnIndex(page)).toBe(newest)

  const focused = locateLogsTable(page).locator(':focus')
  await expect(locateLogsTable(page).locator('[tabindex="0"]')).toHaveCount(1)
  await tabTo(page, /^n\d, index \d/)
  await page.keyboard.press('Home')
  await expect(focused).toHaveAttribute('data-index', '2')
  for (let i = 0; i < 30; i++) await page.keyboard.press('ArrowRight')
  await expect(focused).toHaveAttribute('data-index', '32')
  expect(await locateLogsTable(page).getByRole('columnheader').count()).toBeLessThan(40)
  await page.keyboard.press('End')
  await expect.poll(() => lastDrawnIndex(page)).toBe(newest)
  await expect(locateButton(page, 'Newest')).toHaveCount(0)
  await expect(focused).toHaveCount(1)
})

test('the cells of the table take the keyboard focus', async ({ page, site }) => {
  await open(page, site + LOGS)

  await test.step('Tab leads from the view switch to a cell and its card, and Escape leads back', async () => {
    await page.getByRole('tab', { name: 'Logs' }).focus()
    await tabTo(page, /^n1, follower/, 3)
    await tabTo(page, /^n1, index 18/, 20)
    await page.keyboard.press('Enter')
    await expect(card(page, 18)).toBeVisible()
    await tabTo(page, /^Why\?/, 2)
    await page.keyboard.press('Enter')
    await expect(page.getByRole('article')).toBeFocused()
    await page.keyboard.press('Escape')
    const cell = page.getByRole('button', { name: /^n1, index 18/ })
    await expect(cell).toBeFocused()
    await tabTo(page, /^Why\?/, 2)
    await page.keyboard.press('Escape')
    await expect(card(page, 18)).toHaveCount(0)
    await expect(cell).toBeFocused()
  })

  await test.step('playback waits while a cell has the focus', async () => {
    await page.evaluate(() => etcdscope.play(1))
    await page.keyboard.press('ArrowLeft')
    await expect(locateLogsTable(page).locator(':focus')).toHaveAttribute('data-index', '17')
    expect(await page.evaluate(() => etcdscope.state().at)).toMatch(/^8\.000/)
    await page.keyboard.press('Tab')
    await expect(locateLogsTable(page).getByRole('columnheader', { name: 'Index 19' })).toBeAttached()
  })
})

test('the controls fit beside the logs on a laptop screen', async ({ page, site }) => {
  await page.setViewportSize({ width: 1366, height: 768 })
  await open(page, site + LOGS)

  await test.step('a member’s card leaves its log visible, and the stage keeps its size', async () => {
    const stage = await page.getByTestId('stage').boundingBox()
    for (const member of ['n1', 'n3', 'n5']) {
      await locateMemberButton(page, member).click()
      const { x } = (await locateMemberCard(page, member).boundingBox())!
      const [left, , cellWidth] = (await listMarks(page, 'entry', member)).at(-1)!.box
      expect(x, member).toBeGreaterThanOrEqual(left + cellWidth)
      expect(await page.getByTestId('stage').boundingBox()).toEqual(stage)
      await page.keyboard.press('Escape')
    }
  })
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('Newest stays above the rows, and an entry’s card below the playback controls', async ({
    page,
    site,
  }) => {
    await open(page, `${site}${LOGS}&select=entry:n1:6`)
    await tap(locateButton(page, 'Older'))
    const newest = (await locateButton(page, 'Newest').boundingBox())!
    expect(newest.y + newest.height).toBeLessThanOrEqual((await listMarks(page, 'entry'))[0]!.box[1])
    const play = (await locateButton(page, 'Play').boundingBox())!
    expect((await card(page, 6).boundingBox())!.y).toBeGreaterThanOrEqual(play.y + play.height)
  })

  test('a sideways swipe scrolls a long log', async ({ page, site }) => {
    await open(page, site + LONG_LOGS)
    const newest = await lastDrawnIndex(page)
    const [x, y] = centerOf((await listMarks(page, 'entry'))[0]!)
    await swipe(
      page,
      [
        { x, y },
        { x: x + 200, y },
      ],
      4,
    )
    await expect.poll(() => lastDrawnIndex(page)).toBeLessThan(newest - 2)
    await tap(locateButton(page, 'Newest'))
    await expect.poll(() => lastDrawnIndex(page)).toBe(newest)
  })
})
