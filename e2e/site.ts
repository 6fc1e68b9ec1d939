import { test as base, expect, type BrowserContext, type Page } from '@playwright/test'

import { keepNoticesOpen } from './brief-state.ts'
import { addLag } from './lag.ts'
import { trackActivity } from './quiet-page.ts'
import { serveSite } from './servers.ts'
import { openVisualTestPage } from './visual-page.ts'

export { expect }

interface TestFixtures {
  /** Selects a first visit, or a returning user, who starts with full detail. */
  visits: 'first' | 'again'
  /** Lets the URLs that match a pattern respond with 404 in this test. */
  allowNotFound: (pattern: RegExp) => void
}

interface WorkerFixtures {
  /** The URL of the built site. */
  site: string
  /** The uncaught errors and the URLs that responded with an error status such as 404, in any page, since the last test ended. */
  failures: { readonly errors: string[]; readonly notFound: string[] }
  sharedPages: SharedPages
}

/** Resizable pages that stay open between tests that only change the URL hash, so that the site loads once. */
interface SharedPages {
  /** Returns the page for `key`, and opens it on first use. */
  get(key: string): Promise<Page>
  closeAll(): Promise<void>
}

/** Playwright's `test` with the project's fixtures. An uncaught error or a 404 in any page fails the test. */
export const test = base.extend<TestFixtures, WorkerFixtures>({
  visits: ['again', { option: true }],
  context: async ({ context, visits }, use) => {
    if (visits === 'again') await context.addInitScript(RETURNING_VISITOR_SCRIPT)
    await context.addInitScript(keepNoticesOpen)
    await trackActivity(context)
    if (process.env.TEST_LAG_MS) await addLag(context, Number(process.env.TEST_LAG_MS))
    await use(context)
    // The context is reused, and a page that still plays would slow down the next test.
    const [first, ...others] = context.pages()
    await Promise.all(others.map((page) => page.close()))
    await first?.goto('about:blank')
    // Playwright would resume a stopped clock without waiting, and its script could then leak into the next test.
    if (await first?.evaluate(() => '__pwClock' in window)) await context.clock.resume()
  },
  allowNotFound: [
    async ({ failures }, use) => {
      const allowed: RegExp[] = []
      await use((pattern) => allowed.push(pattern))
      const notFound = failures.notFound.splice(0).filter((url) => !allowed.some((one) => one.test(url)))
      expect({ errors: failures.errors.splice(0), notFound }).toEqual({ errors: [], notFound: [] })
    },
    { auto: true },
  ],
  failures: [
    async ({ browser }, use) => {
      const failures: WorkerFixtures['failures'] = { errors: [], notFound: [] }
      browser.on('context', (context: BrowserContext) => {
        context.on('weberror', (error) => failures.errors.push(error.error().message))
        context.on('response', (response) => {
          if (response.status() >= 400) failures.notFound.push(response.url())
        })
      })
      await use(failures)
    },
    { scope: 'worker' },
  ],
  site: [
    async ({}, use) => {
      const served = await serveSite()
      await use(served.url)
      await served.close()
    },
    { scope: 'worker' },
  ],
  sharedPages: [
    async ({ browser }, use) => {
      const pages = new Map<string, Page>()
      await use({
        async get(key) {
          const page = pages.get(key) ?? (await openVisualTestPage(browser))
          pages.set(key, page)
          return page
        },
        async closeAll() {
          for (const page of pages.values()) await page.context().close()
          pages.clear()
        },
      })
    },
    { scope: 'worker' },
  ],
})

/** Init script that marks the user as a returning visitor, unless a preference is already stored. */
const RETURNING_VISITOR_SCRIPT = `try { localStorage.setItem('etcdscope.shows', localStorage.getItem('etcdscope.shows') ?? 'all') } catch {}`

/** Waits for a leader to appear on the page, and returns its name. */
export async function readLeaderName(page: Page): Promise<string> {
  const button = page.getByRole('button', { name: /^n\d, leader/ }).first()
  await expect(button).toBeVisible()
  const name = (await button.getAttribute('aria-label')) ?? ''
  return name.slice(0, name.indexOf(','))
}

/** Returns the trace hash of the run up to the playhead, from `window.etcdscope`. */
export function readTraceHash(page: Page): Promise<string> {
  return page.evaluate(() => window.etcdscope!.traceHash())
}
