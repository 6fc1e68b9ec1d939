/** Browser zoom, emulated by dividing the window's size. */
import type { Page } from '@playwright/test'

import type { EtcdScopeElement } from '../src/embed/api.d.ts'
import { expectLive, openHostPage } from './host-page.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'

test.use({ contextOptions: { reducedMotion: 'reduce' } })

const ZOOMS = [1, 1.1, 1.25, 1.5, 1.75, 2]
/** In screen pixels, because a window's size is rounded to whole CSS pixels. */
const ROUNDING = 1

/** Asserts that a member never gets smaller on screen. `measure` returns its width in CSS pixels. */
async function expectGrowth(page: Page, width: number, height: number, measure: () => Promise<number>) {
  const sizes: number[] = []
  for (const zoom of ZOOMS) {
    await page.setViewportSize({ width: Math.round(width / zoom), height: Math.round(height / zoom) })
    await waitForQuiet(page)
    sizes.push(Math.round((await measure()) * zoom))
  }
  const falls = sizes.filter((size, i) => size < Math.max(...sizes.slice(0, i)) - ROUNDING)
  expect(falls, `${width}×${height}: ${sizes.join(', ')}`).toEqual([])
  expect(sizes.at(-1)).toBeGreaterThan(1.25 * sizes[0]!)
}

test('zooming in never makes a member smaller, and keeps the actions and the caption in view', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#play=0`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  const measure = async () => {
    await expect(page.getByRole('button', { name: 'Write a key' })).toBeInViewport({ ratio: 1 })
    await expect(page.locator('[data-narration]')).toBeInViewport({ ratio: 1 })
    return page.evaluate(() => window.etcdscope!.drawn().marks.find(({ kind }) => kind === 'member')!.box[2])
  }
  await expectGrowth(page, 1920, 950, measure)
  await expectGrowth(page, 1366, 768, measure)
  await expectGrowth(page, 1366, 650, measure)
  await page.mouse.move(200, 200)
  await page.mouse.wheel(0, 1000)
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeInViewport({ ratio: 1 })
})

test('in a zoomed window, a story’s Next stays in view', async ({ page, site }) => {
  await page.setViewportSize({ width: 1093, height: 520 })
  await page.goto(`${site}#scene=two-replicas`)
  await expect(page.getByRole('button', { name: /^Next/ })).toBeInViewport({ ratio: 1 })
})

test('zooming in never makes a figure’s member smaller', async ({ page, site }) => {
  await openHostPage(page, site, '<etcd-scope playground></etcd-scope>')
  const figure = page.locator('etcd-scope')
  await expectLive(figure)
  await expectGrowth(page, 1366, 650, () =>
    figure.evaluate(
      async (element: EtcdScopeElement) =>
        (await element.drawn()).marks.find(({ kind }) => kind === 'member')!.box[2],
    ),
  )
})

test.describe('on a phone in landscape', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: { width: 844, height: 390 } })
  test('the stage and a figure fit the window', async ({ page, site }) => {
    await page.goto(`${site}#play=0`)
    await expect(page.getByRole('main')).toBeInViewport({ ratio: 1 })
    await openHostPage(page, site, '<etcd-scope playground></etcd-scope>')
    await expect(page.locator('etcd-scope')).toBeInViewport({ ratio: 1 })
  })
})
