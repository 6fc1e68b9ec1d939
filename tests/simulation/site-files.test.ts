import { posix } from 'node:path'
import { beforeAll, expect, test } from 'vitest'

import { loadPrerenderedSite, type PrerenderedSite } from '../../src/node/prerender/site-files.ts'
import { readGuide } from '../../src/node/read-guide.ts'

let site: PrerenderedSite
let pages: readonly { readonly path: string; readonly text: string }[]
beforeAll(async () => {
  site = await loadPrerenderedSite('font.woff2')
  pages = site.paths
    .filter((path) => path.endsWith('.html'))
    .map((path) => ({ path, text: String(site.renderFile(path)) }))
}, 600_000)

const findAll = (pattern: RegExp) =>
  pages.flatMap(({ text }) => [...text.matchAll(pattern)].map(([, found = '']) => found))

test('every page and still that a static page refers to exists', () => {
  const targets = pages.flatMap(({ path, text }) =>
    (text.match(/(?<=<(?:a href|img src)=")[\w./-]+\.(?:html|svg)(?=")/g) ?? []).map((to) =>
      posix.join(path, '..', to),
    ),
  )
  expect(targets).toContain('stills/zh/article-election.svg')
  expect(targets.filter((to) => !site.paths.includes(to))).toEqual([])
})

test('every link to a story leads to one, and link checkers skip it', () => {
  const stories = findAll(/href="[./]+#((?:scene|lesson|exercise)=[\w-]+)/g).map((key) =>
    key.replace('scene=', '').replace('=', '-'),
  )
  expect(stories).not.toEqual([])
  expect(stories.filter((name) => !readGuide('en').cards.has(name))).toEqual([])
  expect(findAll(/(?<!data-proofer-ignore )href="([^"]+)#(?:scene|lesson|page|lang)=/g)).toEqual([])
})

test('every figure of an article has a still with alt text', () => {
  const contents = findAll(/<etcd-scope [^>]*>(.*?)<\/etcd-scope>/g)
  expect(contents).not.toEqual([])
  expect(contents.filter((content) => !/^<img src="[^"]+" alt="[^"]{10,}"/.test(content))).toEqual([])
})
