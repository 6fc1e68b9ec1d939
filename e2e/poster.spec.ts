import type { Page } from '@playwright/test'

import { holdHttpRequests } from './hold-requests.ts'
import { serveSite, STRICT_CSP } from './servers.ts'
import { expect, test } from './site.ts'

const PAGE_SCRIPT = '**/assets/page-*.js'

/** Returns each SVG text under `parent` with its box in whole pixels. */
function labelsIn(page: Page, parent: string): Promise<string[]> {
  return page.locator(`${parent} svg text`).evaluateAll((labels) =>
    labels.map((label) => {
      const { x, y, width, height } = label.getBoundingClientRect()
      return [label.textContent, ...[x, y, width, height].map(Math.round)].join(' ')
    }),
  )
}

test.describe('on a first visit', () => {
  test.use({ visits: 'first' })

  for (const [width, height, locale, text] of [
    [1440, 900, 'en-US', 'The cluster is starting.'],
    [390, 844, 'zh-CN', '集群正在启动。'],
  ] as const)
    test.describe(locale, () => {
      test.use({ locale, viewport: { width, height } })

      test('a poster without controls shows the cluster exactly where the live page then draws it', async ({
        page,
      }) => {
        const site = await serveSite({ headers: { 'content-security-policy': STRICT_CSP } })
        const release = await holdHttpRequests(page, PAGE_SCRIPT)
        await page.goto(site.url, { waitUntil: 'commit' })
        await expect(page.locator('#poster svg text')).toHaveCount(5)
        await expect(page.locator('#poster')).toContainText(text)
        await expect(page.locator('a, button, input')).toHaveCount(0)
        await page.evaluate(() => Promise.all([...document.fonts].map((font) => font.load())))
        // The poster does without the web font, in which the live labels are measured.
        await page.locator('#poster svg').evaluate(({ style }) => (style.fontFamily = 'var(--ui)'))
        const before = await labelsIn(page, '#poster')
        release()
        await expect(page.locator('#poster')).toHaveCount(0)
        // The stage is a canvas during playback. Paused, it is SVG, whose text can be measured.
        await page.evaluate('etcdscope.pause()')
        const isName = (label: string): boolean => /^n\d /.test(label)
        await expect
          .poll(async () => (await labelsIn(page, '[data-testid=stage]')).filter(isName).toSorted())
          .toEqual(before.toSorted())
        await expect(page.locator('[data-tour-step]')).toBeVisible()
        await site.close()
      })

      test('the cluster moves before its controls have loaded, takes a press, and stays in place', async ({
        page,
        site,
      }) => {
        const release = await holdHttpRequests(page, /controls-[\w-]+\.js$/)
        await page.goto(site, { waitUntil: 'commit' })
        const canvas = page.getByTestId('stage').locator('canvas')
        await expect(canvas).toBeVisible()
        const box = await canvas.boundingBox()
        // As shortcuts, these keys would open the console and crash the leader.
        await page.keyboard.type('/put k 1 x')
        await page.getByRole('button', { name: 'n2' }).and(page.locator('[data-power]')).click()
        await expect(page.locator('#loading-notice')).toBeVisible()
        release()
        await expect(page.locator('#poster')).toHaveCount(0)
        expect(await page.evaluate('etcdscope.recording()')).toHaveProperty(
          'inputs',
          expect.arrayContaining([
            expect.objectContaining({ input: expect.objectContaining({ kind: 'crash', member: 'n2' }) }),
          ]),
        )
        expect(await canvas.boundingBox()).toEqual(box)
      })
    })
})

test('a returning visitor sees no poster', async ({ page, site }) => {
  await holdHttpRequests(page, PAGE_SCRIPT)
  await page.goto(site, { waitUntil: 'commit' })
  await expect(page.locator('.starting')).toBeVisible()
  await expect(page.locator('#poster')).toHaveCount(0)
})
