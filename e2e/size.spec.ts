import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

import { DIST_DIR, serveSite } from './servers.ts'
import { expect, test } from './site.ts'

/**
 * Gzipped size of the scripts, workers and styles that a first visit loads, in kB (1000 bytes).
 */
const RECORDED_KB = 732
const ALLOWED_GROWTH = 1.05

test.use({ visits: 'first' })

test('a first visit loads at most 5% more than the recorded size', async ({ page }) => {
  const requested = new Set<string>()
  const site = await serveSite({ onRequest: (path) => requested.add(path) })
  await page.goto(site.url)
  await expect(page.getByRole('region', { name: 'First steps' })).toBeVisible()
  await page.waitForLoadState('networkidle')
  await site.close()

  const files = [...requested]
    .filter((path) => /\.(js|css)$/.test(path))
    .map((path) => ({ path, kB: gzipSync(readFileSync(join(DIST_DIR, path)), { level: 9 }).length / 1000 }))
    .sort((a, b) => b.kB - a.kB)
  const total = files.reduce((sum, { kB }) => sum + kB, 0)
  const message = [
    `A first visit loads ${total.toFixed(1)} kB gzipped, and the recorded size is ${RECORDED_KB} kB.`,
    ...files.map(({ path, kB }) => `${kB.toFixed(1).padStart(7)} kB  ${path}`),
    'If the growth is intended, raise RECORDED_KB in a commit that says why. Do not work around this test.',
  ].join('\n')
  expect(total, message).toBeLessThanOrEqual(RECORDED_KB * ALLOWED_GROWTH)
})
