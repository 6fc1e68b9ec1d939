import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from 'vitest'

import { playBuiltInStory } from '../../../tests/play-story.ts'
import { readGuide } from '../cli/read-guide.ts'
import { loadGlossary } from '../../web/i18n/story-texts.ts'
import {
  prerenderStoryFiles,
  prerenderGuideIndexFiles,
  listPrerenderedStories,
  type PrerenderedFile,
  type PrerenderOptions,
} from './guide-files.ts'
import { buildHexPalettes } from './palette.ts'
import { staticStoryBaseName } from './story-pages.ts'
import { loadTranslations } from '../../web/i18n/texts.ts'

const css = readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8')
let options: PrerenderOptions
let files: readonly PrerenderedFile[]
let lists: readonly PrerenderedFile[]

beforeAll(async () => {
  await loadTranslations('zh')
  const languages = [
    { guide: readGuide('en'), glossary: await loadGlossary('en') },
    { guide: readGuide('zh'), glossary: await loadGlossary('zh') },
  ]
  options = { languages, palettes: buildHexPalettes(css), site: 'https://example.org/' }
  files = prerenderStoryFiles('two-replicas', options)
  lists = prerenderGuideIndexFiles(options)
})

const fileAt = (path: string): string => [...files, ...lists].find((file) => file.path === path)?.text ?? ''

test('a scene gets a page and a poster per step in both languages, with no unfilled placeholders', () => {
  expect(files.map(({ path }) => path)).toEqual(
    ['en', 'zh'].flatMap((lang) =>
      [
        '.html',
        '.js',
        '-played.js',
        ...playBuiltInStory('two-replicas').steps.map((_, i) => `-at-${i + 1}.js`),
        ...playBuiltInStory('two-replicas').steps.map((_, i) => `-${i + 1}.svg`),
      ].map((end) => `guide/${lang}/two-replicas${end}`),
    ),
  )
  expect(fileAt('guide/en/two-replicas.html')).toContain('Two servers store the same data')
  expect(fileAt('guide/zh/two-replicas.html')).toMatch(/<html lang="zh-CN">[^]*<h1>[一-鿿]/)
  expect(
    files.filter(({ text }) =>
      /\{\w+\}(?![^<]*<\/style>)|undefined/.test(text.replace(/<style>.*<\/style>|<pre>[^]*<\/pre>/, '')),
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

test('page names are unique, and every link between pages resolves', () => {
  const names = [...listPrerenderedStories(readGuide('en')).map(staticStoryBaseName), 'index', 'gallery']
  expect(new Set(names).size).toBe(names.length)
  const pages = [...files, ...lists].filter(({ path }) => path.endsWith('.html'))
  const links = pages.flatMap(({ text }) =>
    [...text.matchAll(/href="(?:\.\.\/\w\w\/)?([\w-]+)\.html"/g)].map(([, to = '']) => to),
  )
  expect(pages.flatMap(({ text }) => text.match(/(?<!data-proofer-ignore )href="[^"]*#/g) ?? [])).toEqual([])
  expect(new Set(links).size).toBe(names.length)
  expect(links.filter((to) => !names.some((name) => name === to))).toEqual([])
  expect(fileAt('sitemap.xml').match(/<loc>/g)).toHaveLength(2 * names.length + 1)
})
