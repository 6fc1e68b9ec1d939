import type { Page } from '@playwright/test'

import { findBuiltFont, loadSite } from '../tools/build/prerendered-site.mjs'
import { serveStaticFiles } from '../tools/serve.mjs'
import { DIST_DIR, expect, test as base } from './site.ts'

/** `root` is the URL of a site that renders its guide on request, as `npm start` does. */
const test = base.extend<object, { root: string }>({
  root: [
    async ({}, use) => {
      const site = await loadSite(`../${findBuiltFont(DIST_DIR)}`)
      const render = (path: string) => Promise.resolve(site.renderFile(path))
      const { url, close } = await serveStaticFiles({ root: DIST_DIR, render })
      await use(url)
      await close()
    },
    { scope: 'worker' },
  ],
})

async function openHostPage(page: Page, root: string, html: string): Promise<void> {
  const body = `<!doctype html><html lang="en"><script src="etcd-scope.js" defer></script>${html}`
  await page.route(`${root}host.html`, (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(`${root}host.html`)
}

test('a cover has the caption and the alt text of its step or playground', async ({ page, root }) => {
  await openHostPage(
    page,
    root,
    '<etcd-scope scene="wal-rotation" step="2"></etcd-scope><etcd-scope playground view="revisions"></etcd-scope>',
  )
  const [story, playground] = [page.locator('etcd-scope').first(), page.locator('etcd-scope').last()]
  await expect(story.getByRole('img')).toHaveAttribute('alt', /2 segments: .*\.wal and .*\.wal/)
  await expect(playground.getByRole('img')).toHaveAttribute('alt', /Revision 5 sets/)
  await expect(playground.locator('figcaption')).toContainText('Every write adds a revision.')
  expect(page.frames()).toHaveLength(1)
})

for (const child of ['', '<img src="guide/en/wal-rotation-3.svg" alt="A WAL.">'])
  test(`a figure whose ${child === '' ? 'own' : 'inline'} poster is missing loads without a press`, async ({
    page,
    root,
  }) => {
    await page.route('**/wal-rotation-3.svg', (route) => route.fulfill({ status: 404 }))
    await openHostPage(page, root, `<etcd-scope scene="wal-rotation" step="3">${child}</etcd-scope>`)
    await expect(page.locator('iframe').contentFrame().locator('[data-caption]')).toContainText('snapshot')
    await expect(page.locator('etcd-scope img')).toHaveCount(0)
  })
