import type { Page } from '@playwright/test'
import { readFile } from 'node:fs/promises'

import { serveStaticFiles } from '../tools/serve.mjs'
import { DIST_DIR, expect, test } from './site.ts'

const STRICT_CSP =
  "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'"

async function savePicture(page: Page, kind: 'SVG' | 'PNG'): Promise<{ name: string; bytes: Buffer }> {
  await page.getByRole('button', { name: 'More', exact: true }).click()
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('menuitem', { name: `Save image as ${kind}`, exact: true }).click(),
  ])
  return { name: download.suggestedFilename(), bytes: await readFile(await download.path()) }
}

test('the stage exports as an SVG with all its marks and as a PNG, under a strict CSP', async ({ page }) => {
  const site = await serveStaticFiles({ root: DIST_DIR, headers: { 'content-security-policy': STRICT_CSP } })
  await page.goto(`${site.url}#v=1&t=3s&play=0&select=member:n3`)
  await expect(page.getByRole('button', { name: /^n3, leader/ })).toBeVisible()

  const svg = await savePicture(page, 'SVG')
  expect(svg.name).toBe('etcdscope-3.000s.svg')
  const text = svg.bytes.toString('utf8')
  const ids = [...text.matchAll(/<(?:path|text) id="([^"]+)"/g)].map(([, id]) => id)
  expect(new Set(ids).size).toBe(ids.length)
  const staticMarkCount = await page.locator('main svg[aria-hidden=true] :is(path, text)').count()
  expect(ids.length).toBeGreaterThanOrEqual(
    staticMarkCount - (await page.locator('main button svg path').count()),
  )
  for (const name of ['n1', 'n2', 'n3', 'n4', 'n5']) expect(ids).toContain(`member:${name}`)
  expect(ids).toContain('member:n1:timer')
  expect(ids).toContain('selection')
  expect(text).not.toMatch(/oklch|var\(/)

  const png = await savePicture(page, 'PNG')
  expect(png.bytes.subarray(1, 4).toString('latin1')).toBe('PNG')
  const stage = await page.getByTestId('stage').boundingBox()
  expect(png.bytes.readUInt32BE(16)).toBe(Math.round(2 * (stage?.width ?? 0)))
  await site.close()
})
