import type { Page } from '@playwright/test'

import { TOUR_STEPS } from '../src/web/session/tour.ts'
import { drawPartition } from './user-actions.ts'
import { applyDisplaySettings, type DisplaySettings } from './visual-page.ts'

/** Viewports for the tour: a laptop, a phone, a small window, a small phone, and a phone in landscape. */
export const TOUR_VIEWPORTS: readonly Pick<DisplaySettings, 'width' | 'height' | 'touch'>[] = [
  { width: 1440, height: 900, touch: false },
  { width: 390, height: 844, touch: true },
  { width: 1024, height: 700, touch: false },
  { width: 320, height: 568, touch: true },
  { width: 844, height: 390, touch: true },
]

const GESTURES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  write: (page) => page.locator('[aria-keyshortcuts=n]').click(),
  crash: (page) => page.locator('[data-power=leader]').click(),
  restart: (page) => page.locator('[data-power=down]').click(),
  partition: (page) => drawPartition(page, ['n3']),
  heal: (page) => page.locator('[data-heal]').click(),
}

/** Does what the tour asks, and yields each step once it is shown, with playback paused. Every walk shows the same moments. */
export async function* walkTour(page: Page, site: string, display: DisplaySettings): AsyncGenerator<string> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await page.waitForSelector('html[data-etcdscope=ready] body:not(:has(#poster))')
  await applyDisplaySettings(page, display)
  for (const step of TOUR_STEPS) {
    await page.locator(`[data-tour-step=${step}]`).waitFor()
    await page.mouse.move(0, 0)
    yield step
    // The caller may have changed the screen, and the gestures are made for this one.
    await applyDisplaySettings(page, display)
    const gesture = GESTURES[step]
    if (gesture === undefined) continue
    const seconds = await page.evaluate(() => Number.parseFloat(window.etcdscope!.state().at))
    await gesture(page)
    // In the tour, an action starts playback even with reduced motion.
    await page.evaluate(`etcdscope.pause(), etcdscope.seek('${(seconds + 3).toFixed(3)}s')`)
  }
}
