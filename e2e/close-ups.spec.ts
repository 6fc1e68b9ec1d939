import type { Page } from '@playwright/test'

import type { Etcdscope } from '../src/embed/api.d.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { axeViolations } from './axe.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import { forEachInputDevice, readLastInput } from './user-actions.ts'
import { findGeometryProblems } from './visual-checks.ts'

declare const etcdscope: Etcdscope

/** The default run, paused, inside its leader. */
const INSIDE = '#v=1&motion=reduced&t=22s&view=inside'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first()
const drawnMarks = (page: Page) => page.evaluate(() => etcdscope.drawn().marks)
const drawnKinds = (page: Page) => expect.poll(async () => (await drawnMarks(page)).map(({ kind }) => kind))

async function openWal(page: Page, url: string): Promise<void> {
  await page.goto(url.replace('view=inside', 'view=wal'))
  await drawnKinds(page).toContain('wal-record')
}

forEachInputDevice(0, ({ press }) => {
  test('a part of the overview leads to its view, where a member shows its storage and then its card', async ({
    page,
    site,
  }) => {
    const member = page.locator('button[data-member=n2]')
    await page.goto(site + INSIDE)
    await press(button(page, 'Zoom into the WAL'))
    await expect(page).toHaveURL(/view=wal/)
    await drawnKinds(page).not.toContain('db-row')
    expect((await drawnMarks(page)).filter(({ kind }) => kind === 'member')).toHaveLength(5)
    expect(await axeViolations(page)).toEqual([])
    await press(member)
    await expect(member).toHaveAttribute('aria-current', 'true')
    expect((await drawnMarks(page)).map(({ text }) => text)).toContainEqual(expect.stringMatching(/^n2’s /))
    await press(button(page, 'Crash n1'))
    await expect.poll(() => readLastInput(page)).toEqual({ kind: 'crash', member: 'n1' })
    await press(member)
    await expect(member).toHaveAttribute('aria-pressed', 'true')
  })
})

test('the WAL close-up takes clicks, drags and keys', async ({ page, site }) => {
  await openWal(page, site + INSIDE)

  await test.step('selecting a record shows its type and its bytes', async () => {
    const card = page.getByRole('region', { name: 'WAL record' })
    const { box } = (await drawnMarks(page)).findLast(
      ({ kind, text }) => kind === 'wal-record' && text === '18',
    )!
    await page.mouse.click(box[0] + box[2] / 2, box[1] + box[3] / 2)
    await expect(card).toContainText(/Entry 18/i)
    await button(page, 'Record of entry 19').press('Enter')
    await expect(card).toContainText(/Entry 19/i)
    await expect(card).toContainText(/([\da-f]{2} ){7}/)
  })

  await test.step('the limit is dragged or stepped, and the next segment is cut there', async () => {
    const limit = page.getByRole('slider', { name: 'Size limit of a WAL segment' })
    // The record's card has resized the stage.
    await waitForQuiet(page)
    const { x, y, width, height } = (await limit.boundingBox())!
    const tray = (await drawnMarks(page)).findLast(({ kind }) => kind === 'wal-segment')!
    await page.mouse.move(x + width / 2, y + height / 2)
    await page.mouse.down()
    await page.mouse.move(x + width / 2 - tray.box[2] / 2, y + height / 2, { steps: 4 })
    await expect(page.getByText('limit 512 B')).toBeVisible()
    await page.mouse.up()
    await expect
      .poll(() => readLastInput(page))
      .toEqual({ kind: 'limit', setting: 'walSegmentBytes', value: 512 })
    await expect(limit).toHaveAttribute('aria-valuenow', '512')
    await limit.press('ArrowLeft')
    await expect(limit).toHaveAttribute('aria-valuenow', '448')
    await limit.click({ position: { x: 8, y: 22 } })
    await expect(limit).toHaveAttribute('aria-valuenow', '384')
    await button(page, 'Write 10').click()
    await expect
      .poll(async () => (await drawnMarks(page)).findLast(({ kind }) => kind === 'wal-segment')?.text)
      .toMatch(/^0+[4-9]-/)
  })
})

const CLOSE_UPS = [
  ['wal', 'wal-record'],
  ['revisions', 'revision'],
  ['db', 'db-page'],
] as const
/** Each language, with its name of the Logs tab. */
const LANGUAGES = [
  ['en', 'Logs'],
  ['zh', '日志'],
] as const

for (const [screen, { width, height }] of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
].entries())
  test(`each close-up is laid out well at ${width}x${height}`, async ({ page, site }) => {
    await page.setViewportSize({ width, height })
    await openWal(page, site + INSIDE)
    for (const [row, [focus, kind]] of CLOSE_UPS.entries())
      for (const [lang, logsTab] of rotateColumns(screen + row, LANGUAGES)) {
        await page.evaluate((view) => etcdscope.show(view), { view: focus, lang } as const)
        await expect(page.getByRole('tab', { name: logsTab })).toBeVisible()
        await expect(page).toHaveURL(new RegExp(`view=${focus}`))
        await drawnKinds(page).toContain(kind)
        await waitForQuiet(page)
        expect(await findGeometryProblems(page, false), `${focus}, ${lang}`).toEqual([])
      }
  })
