import type { Locator, Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'
import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import { advanceTime, readDrawnTexts, swipe, tapPoint } from './user-actions.ts'

declare const etcdscope: Etcdscope

/** The default run, paused inside n2: city was oslo at revision 2 and lima at 4, pet cat at 3, and the newest is 8. */
const CLOSE_UP = '#v=1&motion=reduced&t=5.8s&view=revisions&select=member:n2'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()
const readLine = (page: Page) => page.getByRole('slider', { name: 'Revision to read' })
const compactionLine = (page: Page) => page.getByRole('slider', { name: 'Revision to compact at' })
const inputs = (page: Page) =>
  page.evaluate(() => etcdscope.recording().inputs.map((one) => (one as { input: unknown }).input))

function expectDrawn(page: Page, kind: string) {
  return expect.poll(() => readDrawnTexts(page, kind))
}

/** Drags a handle by a number of columns, with the mouse or a finger. */
async function drag(page: Page, handle: Locator, columns: number, isTouch: boolean): Promise<void> {
  const box = (await handle.boundingBox())!
  const column = (await page.getByRole('button', { name: /^Revision 5/ }).boundingBox())!
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  const to = x + columns * column.width
  expect(box.height).toBeGreaterThanOrEqual(44)
  if (isTouch)
    return swipe(
      page,
      [
        { x, y },
        { x: to, y },
      ],
      2,
    )
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(to, y, { steps: 4 })
  await page.mouse.up()
}

for (const isTouch of [false, true])
  test.describe(isTouch ? 'by touch' : 'by mouse', () => {
    if (isTouch) test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

    test('the read line previews the past, and the compaction line needs a confirmation', async ({
      page,
      site,
    }) => {
      // Only the first four of the default run's writes, so that the whole history fits a phone.
      await page.goto(`${site}${CLOSE_UP}&seed=12&set.workload=0`)
      await page.waitForSelector('html[data-etcdscope=ready]')
      await page.evaluate(async () => {
        for (const pair of ['city oslo', 'pet cat', 'city lima', 'size M'])
          await etcdscope.act(`etcdctl put ${pair}`)
      })
      await advanceTime(page, 0.1)
      await expect(readLine(page)).toHaveAttribute('aria-valuenow', '5')
      const before = await inputs(page)
      await drag(page, readLine(page), -2, isTouch)
      await expect(readLine(page)).toHaveAttribute('aria-valuenow', '3')
      await expectDrawn(page, 'label').toContain('city=oslo')
      await button(page, 'Cancel').click()
      await drag(page, compactionLine(page), 2, isTouch)
      await expectDrawn(page, 'line').toContain('compact at 4')
      expect(await inputs(page)).toEqual(before)
      expect(await axeViolations(page)).toEqual([])
      await button(page, 'Compact at 4').click()
      await expect.poll(async () => (await inputs(page)).at(-1)).toMatchObject({ request: { revision: 4 } })
      await advanceTime(page, 0.1)
      await expectDrawn(page, 'revision').not.toContain('oslo')
      await expectDrawn(page, 'revision').toContain('lima')
      await drag(page, readLine(page), -2, isTouch)
      await expectDrawn(page, 'label').toContain('etcdserver: mvcc: required revision has been compacted')
    })

    test('a selected revision shows its row and that row’s key', async ({ page, site }) => {
      await page.goto(site + CLOSE_UP)
      await page.getByRole('button', { name: /^Revision 7/ }).press('Enter')
      await expectDrawn(page, 'label').toContain('00 07 _ 00')
      await page.keyboard.press('Escape')
      const box = (await page.getByRole('button', { name: /^Revision 6/ }).boundingBox())!
      const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
      await (isTouch ? tapPoint(page, x, y) : page.mouse.click(x, y))
      await expectDrawn(page, 'label').toContain('00 06 _ 00')
      await expectDrawn(page, 'db-row').toContain('6 size=XL')
      expect(await page.getByRole('button', { name: /^Revision 6/ }).boundingBox()).toEqual(box)
    })
  })

test('a click on the read line reads from the opened member, and one on the compaction line discards old revisions', async ({
  page,
  site,
}) => {
  await page.goto(site + CLOSE_UP)
  await expectDrawn(page, 'revision').toContain('oslo')
  await readLine(page).click()
  await expect(readLine(page)).toBeFocused()
  await page.keyboard.press('Enter')
  await expect
    .poll(async () => (await inputs(page)).at(-1))
    .toMatchObject({ request: { verb: 'get', key: 'pet', revision: 6, serializable: true }, to: ['n2'] })
  await advanceTime(page, 0.1)
  await expectDrawn(page, 'label').toContain('pet=cat')
  await compactionLine(page).click()
  await compactionLine(page).press('Enter')
  await expect
    .poll(async () => (await inputs(page)).at(-1))
    .toMatchObject({ request: { verb: 'compaction' } })
  await advanceTime(page, 0.4)
  await expectDrawn(page, 'revision').not.toContain('oslo')
  await expectDrawn(page, 'revision').toContain('lima')
})

test('the buttons never cover the request’s row beside them, however wide the key is', async ({
  page,
  site,
}) => {
  await page.setViewportSize({ width: 1280, height: 800 })
  await page.goto(`${site}embed.html#playground=revisions&motion=reduced`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  await page.evaluate(() => etcdscope.act('etcdctl put WWWWWWW 1'))
  await advanceTime(page, 0.1)
  const first = button(page, 'Delete “WWWWWWW”')
  await expect(first).toBeVisible()
  const { marks } = await page.evaluate(() => etcdscope.drawn())
  const [x, y, width] = marks.find(({ kind }) => kind === 'client')!.box
  const box = (await first.boundingBox())!
  expect(Math.abs(box.y - y)).toBeLessThan(box.height)
  expect(box.x).toBeGreaterThanOrEqual(x + width - 1)
})
