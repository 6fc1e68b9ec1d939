import { gzipSync } from 'node:zlib'
import { beforeAll, expect, test } from 'vitest'

import { bundleElementScript } from '../../../tools/build/standalone-scripts.ts'
import { loadPrerenderedSite, type PrerenderedSite } from './site-files.ts'

let site: PrerenderedSite
beforeAll(async () => {
  site = await loadPrerenderedSite('font.woff2')
})

test.each([
  ['guide/guide.css', 'font.woff2'],
  ['guide/zh/faq.html', '<html lang="zh-CN">'],
  ['guide/en/how-etcd-works.html', '<etcd-scope'],
  ['guide/en/wal-rotation-2.svg', '.wal'],
  ['guide/en/wal-rotation-at-2.json', '"caption":'],
  ['guide/zh/playground-wal.js', '.wal'],
])('a server can render %s on request', (path, text) => {
  expect(site.renderFile(path)).toContain(text)
})

test.each(['guide/en/wal-rotation-99.svg', 'guide/fr/faq.html', 'guide/en/nothing.html'])(
  '%s does not exist',
  (path) => {
    expect(site.renderFile(path)).toBeNull()
  },
)

test('the element script is ASCII, so it works in a page of any encoding', async () => {
  expect(await bundleElementScript()).not.toMatch(/\P{ASCII}/u)
})

test('a page with a WAL figure, a revisions figure and a playground loads at most 15 kB before the first press', async () => {
  const files = ['wal-rotation', 'revisions', 'playground-cluster'].flatMap((name) => [
    `${name}-1.svg`,
    `${name}.js`,
  ])
  const texts = [await bundleElementScript(), ...files.map((file) => site.renderFile(`guide/en/${file}`)!)]
  expect(texts.reduce((sum, text) => sum + gzipSync(text).length, 0)).toBeLessThanOrEqual(15_000)
})
