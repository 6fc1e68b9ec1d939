import { readFile } from 'node:fs/promises'

import type { Page } from '@playwright/test'

import { axeViolations } from './axe.ts'
import { expect, test } from './site.ts'
import { chooseFromMenu, tapPoint } from './user-actions.ts'

/** The default run just after a burst of background writes. */
const AFTER_WRITE = '#v=1&t=3.4s&play=0'

function readMarks(page: Page, kind: string) {
  return page.evaluate(
    (wanted) => window.etcdscope!.drawn().marks.filter((mark) => mark.kind === wanted),
    kind,
  )
}

/** Waits for the diagram, and returns the middle of the last client request's arrow. */
async function findRequest(page: Page): Promise<{ x: number; y: number }> {
  const find = async () => (await readMarks(page, 'message')).findLast(({ text }) => text?.startsWith('put'))
  await expect.poll(find).toBeDefined()
  const [x, y, width, height] = (await find())?.box ?? [0, 0, 0, 0]
  return { x: x + width / 2, y: y + height / 2 }
}

test('the tab shows the past, opens an arrow, unfolds heartbeats and keeps playing', async ({
  page,
  site,
}) => {
  await page.goto(site + AFTER_WRITE)
  await chooseFromMenu(page, 'More views', 'Sequence')
  const { x, y } = await findRequest(page)
  await expect(page).toHaveURL(/view=sequence/)
  await page.mouse.click(x, y)
  await expect(page.getByTestId('sequence')).toContainText('app → n1')
  expect(await axeViolations(page)).toEqual([])
  await page.keyboard.press('Escape')
  const readNames = async () => (await readMarks(page, 'message')).map(({ text }) => text)
  expect(await readNames()).not.toContain('heartbeat')
  await page.getByTestId('sequence').getByRole('button', { name: 'Heartbeats' }).click()
  await expect.poll(readNames).toContain('heartbeat')
  const readLastId = async () => (await readMarks(page, 'message')).at(-1)?.id
  const before = await readLastId()
  await page.evaluate(() => window.etcdscope!.play())
  await expect.poll(readLastId).not.toBe(before)
})

test('a stretch can be chosen by mouse or keyboard', async ({ page, site }) => {
  await page.goto(`${site}${AFTER_WRITE}&view=sequence`)
  const { x, y } = await findRequest(page)
  const keys = page.getByText('Up and Down open a message')
  await expect(keys).toBeHidden()
  await page.mouse.move(x, y)
  await page.mouse.down()
  await page.mouse.move(x + 80, y, { steps: 3 })
  await page.mouse.up()
  await expect(page.locator('[data-mark=stretch]')).toHaveCount(1)
  await page.getByRole('application', { name: 'Sequence diagram' }).press('Escape')
  await expect(page.locator('[data-mark=stretch]')).toHaveCount(0)
  for (const key of ['ArrowDown', 'Shift+ArrowDown', '+', 'ArrowLeft']) await page.keyboard.press(key)
  await expect(page).toHaveURL(/select=msg/)
  await expect(page.locator('[data-mark=stretch]')).toHaveCount(1)
  await expect(keys).toBeVisible()
})

test('an exported image shows only the chosen stretch', async ({ page, site }) => {
  await page.goto(`${site}${AFTER_WRITE}&view=sequence`)
  const { x, y } = await findRequest(page)
  await expect(page.getByTestId('sequence')).toContainText('commit 17')
  await page.mouse.move(x - 40, y)
  await page.mouse.down()
  await page.mouse.move(x + 320, y, { steps: 3 })
  await page.mouse.up()
  await page.getByTestId('sequence').getByRole('button', { name: 'Export' }).click()
  await expect(page.getByRole('button', { name: 'Selected stretch' })).toHaveAttribute('aria-pressed', 'true')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save SVG' }).click()
  const svg = await readFile(await (await download).path(), 'utf8')
  expect(svg).toContain('commit 19')
  expect(svg).not.toContain('commit 17')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true })

  test('a tap opens an arrow', async ({ page, site }) => {
    await page.goto(`${site}#v=1&t=3.22s&play=0&view=sequence`)
    const { x, y } = await findRequest(page)
    await tapPoint(page, x + 8, y)
    await expect(page.getByTestId('sequence').getByRole('button', { name: 'Close' })).toBeVisible()
  })
})
