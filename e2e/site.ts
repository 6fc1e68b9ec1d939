import { test as base, expect, type Page } from '@playwright/test'
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { serveStaticFiles } from '../tools/serve.mjs'

export const DIST_DIR = fileURLToPath(new URL('../dist/', import.meta.url))

/**
 * Playwright `test` with the project's fixtures. `site` is the URL of the built page, served for this test only.
 * `visits` selects a first visit or a returning user, who starts with full detail. Any uncaught page error fails the
 * test.
 */
export const test = base.extend<{
  site: string
  quiet: undefined
  visits: 'first' | 'again'
  known: undefined
}>({
  visits: ['again', { option: true }],
  known: [
    async ({ context, visits }, use) => {
      if (visits === 'again') await context.addInitScript(RETURNING_VISITOR_SCRIPT)
      await use(undefined)
    },
    { auto: true },
  ],
  site: async ({}, use) => {
    const served = await serveStaticFiles({ root: DIST_DIR })
    await use(served.url)
    await served.close()
  },
  quiet: [
    async ({ page }, use) => {
      const errors: string[] = []
      page.on('pageerror', (error) => errors.push(error.message))
      await use(undefined)
      expect(errors).toEqual([])
    },
    { auto: true },
  ],
})

/** Init script that marks the user as a returning visitor, unless a preference is already stored. */
const RETURNING_VISITOR_SCRIPT = `try { localStorage.setItem('etcdscope.shows', localStorage.getItem('etcdscope.shows') ?? 'all') } catch {}`

export { expect }

/**
 * Serves `html` as a third-party host page on its own origin, with the built site under `etcdscope/`. If `html` is a
 * function, it receives that origin.
 */
export async function serveEmbedHostPage(
  html: string | ((origin: string) => string),
  headers: Readonly<Record<string, string>> = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'etcdscope-docs-'))
  await symlink(DIST_DIR, join(folder, 'etcdscope'), 'junction')
  const { url, close } = await serveStaticFiles({ root: folder, headers })
  const text = typeof html === 'string' ? html : html(new URL(url).origin)
  await writeFile(join(folder, 'index.html'), text)
  return { url, folder, close: () => Promise.all([close(), rm(folder, { recursive: true })]) }
}

/** Waits for a leader to appear on the page, and returns its name. */
export async function readLeaderName(page: Page): Promise<string> {
  const button = page.getByRole('button', { name: /^n\d, leader/ }).first()
  await expect(button).toBeVisible()
  const name = (await button.getAttribute('aria-label')) ?? ''
  return name.slice(0, name.indexOf(','))
}

/** Returns the trace hash of the run up to the playhead, from `window.etcdscope`. */
export function readTraceHash(page: Page): Promise<string> {
  return page.evaluate(() => {
    const api = (window as unknown as { etcdscope: { traceHash(): string } }).etcdscope
    return api.traceHash()
  })
}
