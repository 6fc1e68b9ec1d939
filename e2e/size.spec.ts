import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'

import { type Lang, LANGS } from '../src/base/lang.ts'
import { DIST_DIR, serveSite } from './servers.ts'
import { expect, test } from './site.ts'

/**
 * Gzipped size, in kB (1000 bytes), of every file that a first visit requests until the tour's first write is in all
 * logs: the HTML, scripts, workers, styles, fonts and images. A file counts once, however often it is requested.
 */
const RECORDED_KB: Readonly<Record<Lang, number>> = { en: 591, zh: 596 }
const ALLOWED_GROWTH = 1.05

test.use({ visits: 'first' })

for (const lang of LANGS)
  test.describe(`in ${lang}`, () => {
    test.use({ locale: lang })

    test('a first visit loads one language, and at most 5% more than the recorded size', async ({ page }) => {
      const requested = new Set<string>()
      const site = await serveSite({ onRequest: (path) => requested.add(path.slice(1) || 'index.html') })
      await page.goto(site.url)
      await page.locator('[data-tour-step=write]').waitFor()
      await page.keyboard.press('n')
      await expect(page.locator('[data-tour-step=crash]')).toBeVisible({ timeout: 0 })
      await page.waitForLoadState('networkidle')
      await site.close()

      const files = [...requested]
        .map((path) => ({
          path,
          kB: gzipSync(readFileSync(join(DIST_DIR, path)), { level: 9 }).length / 1000,
        }))
        .sort((a, b) => b.kB - a.kB)
      const total = files.reduce((sum, { kB }) => sum + kB, 0)
      const message = [
        `A first visit loads ${total.toFixed(1)} kB gzipped, and the recorded size is ${RECORDED_KB[lang]} kB.`,
        ...files.map(({ path, kB }) => `${kB.toFixed(1).padStart(7)} kB  ${path}`),
        'If the growth is intended, raise RECORDED_KB in a commit that says why. Do not work around this test.',
      ].join('\n')
      expect(total, message).toBeLessThanOrEqual(RECORDED_KB[lang] * ALLOWED_GROWTH)
      const languageFiles = [...requested].filter((path) => path.startsWith('assets/lang/'))
      expect(languageFiles).toEqual([expect.stringContaining(`/${lang}-startup-`)])
    })
  })
