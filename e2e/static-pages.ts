import type { Page } from '@playwright/test'

import { readGuide } from '../src/node/cli/read-guide.ts'
import { loadGlossary } from '../src/web/i18n/story-texts.ts'
import { prerenderStoryFiles } from '../src/node/prerender/guide-files.ts'

/** Serves the English static pages and posters of one story, which the full build writes but the test build omits. */
export async function serveStaticStoryPages(page: Page, site: string, story: string): Promise<void> {
  const languages = [{ guide: readGuide('en'), glossary: await loadGlossary('en') }]
  const palettes = { light: () => '#fff', dark: () => '#000' }
  for (const { path, text } of prerenderStoryFiles(story, { languages, palettes, site: null }))
    await page.route(site + path, (route) =>
      route.fulfill({
        body: text,
        contentType: path.endsWith('.svg') ? 'image/svg+xml' : 'text/javascript; charset=utf-8',
      }),
    )
}
