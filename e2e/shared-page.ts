import { test as base, type Browser, type Page } from '@playwright/test'

import { serve } from '../tools/serve.mjs'
import { openPicturePage } from './picture-page.ts'
import { DIST, expect } from './site.ts'

export { expect }

/** Pages that stay open from test to test, for tests that only change the address. This saves loading the site for each of them. */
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
    const page = await openPicturePage(this.browser)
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

/** An uncaught error in a shared page fails the test that is running. */
export const sharedPageTest = base.extend<{ shared: SharedPages }, { sharedPages: SharedPages }>({
  sharedPages: [
    async ({ browser }, use) => {
      const served = await serve({ root: DIST })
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
