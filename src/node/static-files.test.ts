import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test } from 'vitest'

import { serveStaticFiles, type StaticFileOptions } from './static-files.ts'

const root = fileURLToPath(new URL('../../public', import.meta.url))

async function serve(options: Partial<StaticFileOptions>, port?: number): Promise<string> {
  const { url, close } = await serveStaticFiles({ root, ...options }, port)
  onTestFinished(close)
  return url
}

test('serves files and rendered text under the prefix, and nothing outside the folder', async () => {
  const render = (path: string) => (path === 'guide/a.html' ? 'rendered' : null)
  const url = await serve({ prefix: '/docs/', headers: { 'x-test': 'yes' }, render })
  for (const [path, status, type] of [
    ['favicon.svg', 200, 'image/svg+xml'],
    ['guide/a.html?b', 200, 'text/html; charset=utf-8'],
    ['../favicon.svg', 404, null],
    ['..%5cpackage.json', 404, null],
    ['..%2fpackage.json', 404, null],
    ['%E0%A4', 404, null],
  ] as const) {
    const { status: got, headers } = await fetch(url + path)
    expect([got, headers.get('content-type'), headers.get('x-test')], path).toEqual([status, type, 'yes'])
  }
})

test('an invalid range does not stop the server', async () => {
  const response = await fetch(`${await serve({})}favicon.svg`, { headers: { range: 'bytes=5-2' } })
  expect(response.status).toBe(200)
})

test('uses a later port if the one asked for is taken', async () => {
  const taken = Number(new URL(await serve({})).port)
  expect(Number(new URL(await serve({}, taken)).port)).toBeGreaterThan(taken)
})
