import type { Page } from '@playwright/test'

import { applyDisplaySettings, type DisplaySettings } from './visual-page.ts'

/** A user action in the tour: press the step's button (`on`), click a server, or enter a custom value. */
type TourAction = 'on' | { readonly server: string } | { readonly word: string }

/** Action sequences that walk through the tour. Each screenshot is named after the message key of its tour step. */
export const TOUR_WALKTHROUGHS: Readonly<Record<string, readonly TourAction[]>> = {
  opening: Array.from({ length: 13 }, () => 'on'),
  'opening-astray': [
    { word: 'mmmmmmmmmmmmmm' },
    { server: 'n1' },
    { server: 'n2' },
    { word: '面包和黄油' },
    { server: 'n4' },
    'on',
  ],
}

/** Viewports for the tour: a laptop, a phone, a small window, a small phone, and a phone in landscape. */
export const TOUR_VIEWPORTS: readonly Pick<DisplaySettings, 'width' | 'height' | 'touch'>[] = [
  { width: 1440, height: 900, touch: false },
  { width: 390, height: 844, touch: true },
  { width: 1024, height: 700, touch: false },
  { width: 320, height: 568, touch: true },
  { width: 844, height: 390, touch: true },
]

/**
 * Performs `actions` in the tour and yields the id of each tour step once it is shown. Uses reduced motion, so that
 * steps never auto-advance.
 */
export async function* walkTour(
  page: Page,
  site: string,
  actions: readonly TourAction[],
  display: DisplaySettings,
): AsyncGenerator<string> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await page.waitForSelector('html[data-etcdscope=ready] body:not(:has(#poster))')
  await applyDisplaySettings(page, display)
  const strip = page.locator('section[data-tour]')
  const currentStepId = async (): Promise<string> => (await strip.getAttribute('data-tour')) ?? ''
  yield await currentStepId()
  for (const action of actions) {
    const before = await currentStepId()
    if (before === 'whole') return
    if (action !== 'on' && 'word' in action) await strip.getByRole('textbox').fill(action.word)
    if (action !== 'on' && 'server' in action) await page.locator(`[data-member=${action.server}]`).click()
    else await strip.getByRole('button').click()
    await page.waitForSelector(`section[data-tour]:not([data-tour=${before}], [aria-busy=true])`)
    await page.mouse.move(0, 0)
    yield await currentStepId()
  }
}
