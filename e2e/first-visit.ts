import type { Page } from '@playwright/test'

import { turnTo, type Look } from './picture-page.ts'

/** What a newcomer does: presses the sentence's button (`on`) or a server, or writes a word of his own. */
type Act = 'on' | { readonly server: string } | { readonly word: string }

/** Ways through the first visit. Each still is named by the sentence that it has (`src/web/i18n/en/opening.ts`). */
export const WAYS: Readonly<Record<string, readonly Act[]>> = {
  opening: Array.from({ length: 9 }, () => 'on'),
  'opening-astray': [
    { word: 'mmmmmmmmmmmmmm' },
    { server: 'n1' },
    { server: 'n2' },
    { word: '面包和黄油' },
    { server: 'n4' },
    'on',
  ],
}

/** A laptop, a telephone, a small window, a small telephone, and one on its side. */
export const FIRST_SCREENS: readonly Pick<Look, 'width' | 'height' | 'touch'>[] = [
  { width: 1440, height: 900, touch: false },
  { width: 390, height: 844, touch: true },
  { width: 1024, height: 700, touch: false },
  { width: 320, height: 568, touch: true },
  { width: 844, height: 390, touch: true },
]

/** Goes one way without motion, where only a press leads on, and stops at each picture. Yields its name. */
export async function* firstVisit(
  page: Page,
  site: string,
  way: readonly Act[],
  look: Look,
): AsyncGenerator<string> {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto(site)
  await page.waitForSelector('html[data-etcdscope=ready] body:not(:has(#poster))')
  await turnTo(page, look)
  const strip = page.locator('section[data-opening]')
  const sentence = async (): Promise<string> => (await strip.getAttribute('data-opening')) ?? ''
  yield await sentence()
  for (const act of way) {
    const before = await sentence()
    if (before === 'whole') return
    if (act !== 'on' && 'word' in act) await strip.getByRole('textbox').fill(act.word)
    if (act !== 'on' && 'server' in act) await page.locator(`[data-member=${act.server}]`).click()
    else await strip.getByRole('button').click()
    await page.waitForSelector(`section[data-opening]:not([data-opening=${before}], [aria-busy=true])`)
    await page.mouse.move(0, 0)
    yield await sentence()
  }
}
