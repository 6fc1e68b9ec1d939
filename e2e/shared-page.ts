import { test as base, type Browser, type Page } from '@playwright/test'

import { serveStaticFiles } from '../tools/serve.mjs'
import { openVisualTestPage } from './visual-page.ts'
import { DIST_DIR, expect } from './site.ts'

export { expect }

/** Pages that stay open between tests that only change the URL hash, to avoid loading the site for each test. */
class SharedPages {
  readonly errors: string[] = []
  private readonly pages = new Map<string, Page>()

  constructor(
    private readonly browser: Browser,
    readonly site: string,
  ) {}

  /** Returns the page for `key`, and opens it on first use. */
  async page(key: string): Promise<Page> {
    const known = this.pages.get(key)
    if (known !== undefined) return known
    const page = await openVisualTestPage(this.browser)
    page.on('pageerror', ({ message }) => this.errors.push(message))
    this.pages.set(key, page)
    return page
  }

  /** Closes all pages and forgets their errors. */
  async close(): Promise<void> {
    for (const page of this.pages.values()) await page.context().close()
    this.pages.clear()
    this.errors.length = 0
  }
}

/**
 * Playwright `test` with a `shared` fixture of reusable pages. An uncaught error in one of them fails the running test.
 */
export const sharedPageTest = base.extend<{ shared: SharedPages }, { sharedPages: SharedPages }>({
  sharedPages: [
    async ({ browser }, use) => {
      const served = await serveStaticFiles({ root: DIST_DIR })
      const pages = new SharedPages(browser, served.url)
      await use(pages)
      await pages.close()
      await served.close()
    },
    { scope: 'worker' },
  ],
  shared: async ({ sharedPages }, use) => {
    await use(sharedPages)
    expect(sharedPages.errors.splice(0)).toEqual([])
  },
})
