import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from 'vitest'

import { playBuiltInStory } from '../../../tests/support/play-story.ts'
import { readGuide } from '../read-guide.ts'
import {
  prerenderStoryFiles,
  prerenderArticleFiles,
  type PrerenderedFile,
  type PrerenderOptions,
} from './guide-files.ts'
import { buildHexPalettes } from './palette.ts'

const css = readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8')
let options: PrerenderOptions
let files: readonly PrerenderedFile[]

beforeAll(() => {
  options = { guides: [readGuide('en'), readGuide('zh')], palettes: buildHexPalettes(css) }
  files = prerenderStoryFiles('two-replicas', options)
})

const fileAt = (path: string): string => files.find((file) => file.path === path)?.text ?? ''

test('a scene gets captions and a poster per step in both languages, with no unfilled placeholders', () => {
  expect(files.map(({ path }) => path)).toEqual(
    ['en', 'zh'].flatMap((lang) =>
      [
        '.js',
        '-played.txt',
        ...playBuiltInStory('two-replicas').steps.map((_, i) => `-at-${i + 1}.json`),
        ...playBuiltInStory('two-replicas').steps.map((_, i) => `-${i + 1}.svg`),
      ].map((end) => `guide/${lang}/two-replicas${end}`),
    ),
  )
  expect(fileAt('guide/en/two-replicas.js')).toContain('Two servers store the same data')
  expect(fileAt('guide/zh/two-replicas.js')).toMatch(/"captions":\["[一-鿿]/)
  expect(
    files.filter(({ text }) =>
      /\{\w+\}(?![^<]*<\/style>)|undefined/.test(text.replace(/<style>.*<\/style>/, '')),
    ),
  ).toEqual([])
})

test('every color in a poster has a dark theme override', () => {
  const svg = fileAt('guide/en/two-replicas-1.svg')
  const [, rules = ''] = /<style>(.*)<\/style>/.exec(svg) ?? []
  const [light = '', dark = ''] = rules.split('@media(prefers-color-scheme:dark)')
  const used = light.match(/\.\w+\{(?:fill|stroke):#/g) ?? []
  expect(used.length).toBeGreaterThan(5)
  expect(used.filter((rule) => !dark.includes(rule))).toEqual([])
  // Only the background has its color as an attribute.
  expect(svg.match(/<\w+(?=[^>]* (?:fill|stroke)="#)/g)).toEqual(['<rect'])
  expect(dark).toContain('rect{fill:#')
})

test('every link in an article leads to another article or to a story', () => {
  const pages = options.guides.flatMap(prerenderArticleFiles)
  const paths = pages.map(({ path }) => path)
  const hrefs = (pattern: RegExp) =>
    pages.flatMap(({ text }) => [...text.matchAll(pattern)].map(([, to = '']) => to))
  const articles = hrefs(/href="(?:\.\.\/\w\w\/)?([\w-]+\.html)"/g)
  const stories = hrefs(/href="[./]+#((?:scene|lesson|exercise)=[\w-]+)/g).map((key) =>
    key.replace('scene=', '').replace('=', '-'),
  )
  expect([articles.length > 0, stories.length > 0]).toEqual([true, true])
  expect(articles.filter((to) => !paths.includes(`guide/en/${to}`))).toEqual([])
  expect(stories.filter((name) => !readGuide('en').cards.has(name))).toEqual([])
  expect(hrefs(/(?<!data-proofer-ignore )href="([^"]+)#(?:scene|lesson|page|lang)=/g)).toEqual([])
})
