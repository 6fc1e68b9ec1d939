import type { Page } from '@playwright/test'

import { expect, test } from './site.ts'

async function openHostPage(page: Page, site: string, html: string): Promise<void> {
  const body = `<!doctype html><html lang="en"><script src="etcd-scope.js" defer></script>${html}`
  await page.route(`${site}host.html`, (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(`${site}host.html`)
}

test('a cover has the caption and the alt text of its step or playground', async ({ page, site }) => {
  await openHostPage(
    page,
    site,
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
    site,
    allowNotFound,
  }) => {
    allowNotFound(/wal-rotation-3\.svg$/)
    await page.route('**/wal-rotation-3.svg', (route) => route.fulfill({ status: 404 }))
    await openHostPage(page, site, `<etcd-scope scene="wal-rotation" step="3">${child}</etcd-scope>`)
    await expect(page.locator('iframe').contentFrame().locator('[data-caption]')).toContainText('snapshot')
    await expect(page.locator('etcd-scope img')).toHaveCount(0)
  })

test('an embed plays its story itself if the site lacks the played copy', async ({
  page,
  site,
  allowNotFound,
}) => {
  allowNotFound(/-played\.txt$/)
  await page.route('**/*-played.txt', (route) => route.fulfill({ status: 404 }))
  await openHostPage(page, site, '<etcd-scope scene="wal-rotation" step="3" load="now"></etcd-scope>')
  await expect(page.locator('iframe').contentFrame().locator('[data-story=here]')).toContainText('snapshot')
})
