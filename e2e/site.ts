import { test as base, expect, type Page } from '@playwright/test'
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { serve } from '../tools/serve.mjs'

export const DIST = fileURLToPath(new URL('../dist/', import.meta.url))

/**
 * `site`: address of the built page, served for this test alone. Any page error fails the test. `visits`: whether it is a reader's first
 * visit; whoever comes again sees everything at once.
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
      if (visits === 'again') await context.addInitScript(rememberAll)
      await use(undefined)
    },
    { auto: true },
  ],
  site: async ({}, use) => {
    const served = await serve({ root: DIST })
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

/** In the page. */
const rememberAll = `try { localStorage.setItem('etcdscope.shows', localStorage.getItem('etcdscope.shows') ?? 'all') } catch {}`

export { expect }

/** Somebody's page, on an origin of its own, which `html` may name. The built page lies beside it, in `etcdscope/`. */
export async function docsOf(
  html: string | ((origin: string) => string),
  headers: Readonly<Record<string, string>> = {},
) {
  const folder = await mkdtemp(join(tmpdir(), 'etcdscope-docs-'))
  await symlink(DIST, join(folder, 'etcdscope'), 'junction')
  const { url, close } = await serve({ root: folder, headers })
  const text = typeof html === 'string' ? html : html(new URL(url).origin)
  await writeFile(join(folder, 'index.html'), text)
  return { url, folder, close: () => Promise.all([close(), rm(folder, { recursive: true })]) }
}

/** The member that the page shows as leader, by name. */
export async function leaderOf(page: Page): Promise<string> {
  const button = page.getByRole('button', { name: /^n\d, leader/ }).first()
  await expect(button).toBeVisible()
  const name = (await button.getAttribute('aria-label')) ?? ''
  return name.slice(0, name.indexOf(','))
}

/** The running hash of the run up to the playhead, as the page's API tells it. */
export function traceHashOf(page: Page): Promise<string> {
  return page.evaluate(() => {
    const api = (window as unknown as { etcdscope: { traceHash(): string } }).etcdscope
    return api.traceHash()
  })
}
