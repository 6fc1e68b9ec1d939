import AxeBuilder from '@axe-core/playwright'

import { findBuiltFont, loadSite } from '../tools/build/prerendered-site.mjs'
import { serveStaticFiles } from '../tools/serve.mjs'
import { DIST_DIR, expect, test } from './site.ts'

/** The policy that `docs/embed.md` names. */
const STRICT_CSP =
  "default-src 'none'; script-src 'self'; worker-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; frame-src 'self'"

test('under a strict CSP, the gallery copies a snippet and plays a figure that loads only what it shows', async ({
  page,
}) => {
  const { renderFile } = await loadSite(`../${findBuiltFont(DIST_DIR)}`)
  const requested: string[] = []
  const violations: string[] = []
  const site = await serveStaticFiles({
    root: DIST_DIR,
    headers: { 'content-security-policy': STRICT_CSP },
    onRequest: (path) => requested.push(path),
    // Leave out the posters, because rendering one plays its story.
    render: (path) => Promise.resolve(path.endsWith('.svg') ? null : renderFile(path)),
  })
  page.on(
    'console',
    (message) => message.text().includes('Content Security Policy') && violations.push(message.text()),
  )
  await page.addInitScript(() => {
    navigator.clipboard.writeText = (text) => Promise.resolve(void (document.body.dataset.copied = text))
  })
  await page.goto(`${site.url}guide/en/gallery.html`)
  const figure = page.getByRole('article').filter({ hasText: 'scene="wal-rotation"' })
  await page.getByRole('radio', { name: 'HTML' }).press('ArrowRight')
  await expect(figure.locator('pre:visible')).toHaveText('{{< etcdscope scene="wal-rotation" />}}')
  await figure.getByRole('button', { name: 'Copy' }).click()
  await expect(page.locator('body')).toHaveAttribute('data-copied', '{{< etcdscope scene="wal-rotation" />}}')

  const open = figure.getByRole('button', { name: /^Try it/ })
  await open.press('Enter')
  const frame = page.getByRole('dialog').frameLocator('iframe')
  const first = (await frame.locator('[data-story=here] [data-caption]').textContent()) ?? ''
  await frame.getByRole('button', { name: /^Next/ }).click()
  await expect(frame.locator('[data-story=here] [data-caption]')).not.toHaveText(first)
  expect(requested).toContain('/guide/en/wal-rotation-played.js')
  expect(requested.filter((path) => /MainLayout|painter|handle-guide-request/.test(path))).toEqual([])
  await page.getByRole('button', { name: 'Close' }).click()
  await expect(page.locator('etcd-scope')).toHaveCount(0)
  await expect(open).toBeFocused()
  expect(violations).toEqual([])
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([])
  await site.close()
})
