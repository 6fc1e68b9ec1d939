import type { Page } from '@playwright/test'

import { readGuide } from '../src/node/cli/our-pages.ts'
import { loadGlossary } from '../src/web/i18n/story-texts.ts'
import { filesOf } from '../src/node/prerender/guide-files.ts'

/** The tests' build has no plain pages and posters: this serves the English ones of one story, as the whole build writes them. */
export async function servePlainPages(page: Page, site: string, story: string): Promise<void> {
  const languages = [{ guide: readGuide('en'), glossary: await loadGlossary('en') }]
  const palettes = { paper: () => '#fff', night: () => '#000' }
  for (const { path, text } of filesOf(story, { languages, palettes, site: null }))
    await page.route(site + path, (route) =>
      route.fulfill({
        body: text,
        contentType: path.endsWith('.svg') ? 'image/svg+xml' : 'text/javascript; charset=utf-8',
      }),
    )
}
