import { expect, type Page } from '@playwright/test'
import { readFile } from 'node:fs/promises'

/**
 * Exports the stage as SVG with the page's header menu, and returns the differences between the file's marks and those
 * on screen. `selection` is the page's selection as a link writes it, such as `entry:n4:20`.
 */
export async function findSvgExportProblems(page: Page, selection = ''): Promise<readonly string[]> {
  // The member that holds a selected entry or file has the same outline as a member under the pointer.
  const outlinedMembers = /^(entry|file):/.test(selection) ? 1 : 0
  const listMarks = async (): Promise<readonly string[]> => {
    // An earlier click may have left the pointer on a member, and its hover outline is not part of the picture.
    await page.mouse.move(0, 0)
    await expect(page.locator('main [data-mark="hover"]')).toHaveCount(outlinedMembers)
    return page.evaluate(() =>
      [...document.querySelectorAll('main [data-mark]')].map((mark) => mark.getAttribute('data-mark') ?? ''),
    )
  }
  const before = await listMarks()
  const text = await downloadSvg(page)
  const all = [...text.matchAll(/<(?:path|text) id="([^"]+)"/g)].map(([, id]) => id ?? '')
  // Where the page lists what happened, the file draws the requests itself.
  const isListed = (await page.locator('[data-activity-rows], [data-strip]').count()) > 0
  const ids = all.filter((id) => !isListed || !/^(client:|requests$)/.test(id))
  // On a busy machine, the last marks may arrive from the worker while the dialog opens.
  const onScreen = String(ids) === String(before) ? before : await listMarks()
  const saved = new Set(ids)
  return [
    ...onScreen.filter((id) => !saved.has(id)).map((id) => `the file lacks ${id}`),
    ...(saved.size === ids.length ? [] : ['two marks in the file have the same id']),
    ...ids.filter((id) => !onScreen.includes(id)).map((id) => `the screen lacks ${id}`),
    ...(ids.length === onScreen.length
      ? []
      : [`the file holds ${ids.length} marks, the screen ${onScreen.length}`]),
    ...(/oklch|var\(/.test(text)
      ? ['the file uses a color syntax that some SVG viewers do not support']
      : []),
  ]
}

async function downloadSvg(page: Page): Promise<string> {
  await page.getByRole('button', { name: /^(More|更多)$/ }).click()
  await page.getByRole('menuitem', { name: /^(Export|导出)…$/ }).click()
  await page.getByRole('checkbox', { name: /^(Use the picture on screen|使用当前画面)$/ }).check()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'SVG' }).click(),
  ])
  expect(download.suggestedFilename()).toMatch(/\.svg$/)
  await page.keyboard.press('Escape')
  await expect(page.locator('dialog[open]')).toHaveCount(0)
  return readFile(await download.path(), 'utf8')
}
