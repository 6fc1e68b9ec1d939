import { fileURLToPath } from 'node:url'
import { createServer } from 'vite'

import { expect, readLeaderName, test } from './site.ts'

test('the dev server runs a cluster that elects a leader, and renders the guide', async ({ page }) => {
  test.slow()
  const server = await createServer({
    root: fileURLToPath(new URL('..', import.meta.url)),
    // Use a separate cache, so that the test is repeatable and does not disturb a running `npm run dev`.
    cacheDir: test.info().outputPath('node_modules/.vite'),
    logLevel: 'error',
    server: { port: 0, watch: null },
  })
  try {
    await server.listen()
    await page.goto(`${server.resolvedUrls?.local[0]}#seed=1&members=3&t=5s&play=0`, { timeout: 0 })
    await page.waitForSelector('html[data-etcdscope=ready]', { timeout: 0 })
    expect(await readLeaderName(page)).toMatch(/^n[1-3]$/)
    for (const [path, type, text] of [
      ['etcd-scope.js', 'text/javascript', 'customElements.define'],
      ['guide/en/gallery.html', 'text/html', 'etcd-scope'],
      ['stills/en/leader-election.svg', 'image/svg+xml', '<svg'],
    ]) {
      const response = await page.request.get(`${server.resolvedUrls?.local[0]}${path}`, { timeout: 0 })
      expect(response.headers()['content-type'], path).toContain(type)
      expect(await response.text(), path).toContain(text)
    }
  } finally {
    await server.close()
  }
})
