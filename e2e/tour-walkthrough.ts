import type { Page } from '@playwright/test'

import { applyDisplaySettings, type DisplaySettings } from './visual-page.ts'

/** The words with which to walk through the tour: the suggested one, and the widest that fit. */
export const TOUR_WALKTHROUGHS: Readonly<Record<string, string>> = {
  tour: 'bread',
  'tour-long-word': 'mmmmmmmmmmmmmm',
  'tour-chinese-word': '面包和黄油',
}

/** Viewports for the tour: a laptop, a phone, a small window, a small phone, and a phone in landscape. */
export const TOUR_VIEWPORTS: readonly Pick<DisplaySettings, 'width' | 'height' | 'touch'>[] = [
  { width: 1440, height: 900, touch: false },
  { width: 390, height: 844, touch: true },
  { width: 1024, height: 700, touch: false },
  { width: 320, height: 568, touch: true },
  { width: 844, height: 390, touch: true },
]

/** Writes `word` in the tour, and yields the key of each step's caption once it is shown. Reduced motion makes each step wait. */
export async function* walkTour(
  page: Page,
  site: string,
  word: string,
  display: DisplaySettings,
): AsyncGenerator<string> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await page.waitForSelector('html[data-etcdscope=ready] body:not(:has(#poster))')
  await applyDisplaySettings(page, display)
  for (let step = ''; ;) {
    const strip = page.locator(`[data-tour-step]:not([data-tour-step="${step}"]):has([data-player=resting])`)
    step = (await strip.getAttribute('data-tour-step')) ?? ''
    await page.mouse.move(0, 0)
    yield step
    if (step === 'tour-end') return
    const submit = page.locator('[data-tour-step] [type=submit]')
    if (step === 'tour-intro') await page.getByRole('textbox').fill(word)
    await ((await submit.count()) > 0 ? submit : page.locator('[aria-keyshortcuts=ArrowRight]')).click({
      force: true,
    })
  }
}
