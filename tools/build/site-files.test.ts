import { transformSync } from 'esbuild'
import { gzipSync } from 'node:zlib'
import { beforeAll, expect, test } from 'vitest'

import { buildElementStyleSheet } from '../../src/embed/style-sheet.ts'
import { loadPrerenderedSite, type PrerenderedSite } from '../../src/node/prerender/site-files.ts'
import { bundleElementScript } from './classic-scripts.ts'

let site: PrerenderedSite
beforeAll(async () => {
  site = await loadPrerenderedSite('font.woff2')
})

test.each([
  ['guide/guide.css', 'font.woff2'],
  ['guide/zh/faq.html', '<html lang="zh-CN">'],
  ['guide/en/gallery.html', 'npx --no-install etcdscope embed DIR lesson-votes'],
  ['stills/en/lesson-rotation-and-snapshots.svg', '.wal'],
  ['stills/zh/playground-wal.svg', '.wal'],
  ['stories/en/demo-election.json', 'It wins term '],
])('a server can render %s on request', (path, text) => {
  expect(site.renderFile(path)).toContain(text)
})

test.each(['stills/en/lesson-rotation-and-snapshots-99.svg', 'guide/fr/faq.html', 'guide/en/nothing.html'])(
  '%s does not exist',
  (path) => {
    expect(site.renderFile(path)).toBeNull()
  },
)

test('the element script is ASCII, so it works in a page of any encoding', async () => {
  expect(await bundleElementScript()).not.toMatch(/\P{ASCII}/u)
})

test('the browsers of 2021 can parse the element script, and so show its stills', async () => {
  const script = await bundleElementScript()
  const compile = (...target: string[]): string => transformSync(script, { target }).code
  expect(compile('chrome91', 'firefox90', 'safari15')).toBe(compile('esnext'))
})

test('a page with a WAL figure, a revisions figure and a playground loads at most 20 kB before one of them runs', async () => {
  const stills = ['lesson-rotation-and-snapshots', 'lesson-revisions', 'playground-cluster'].map((name) =>
    String(site.renderFile(`stills/en/${name}.svg`)),
  )
  const texts = [await bundleElementScript(), buildElementStyleSheet(), ...stills]
  expect(texts.reduce((sum, text) => sum + gzipSync(text).length, 0)).toBeLessThanOrEqual(20_000)
})
