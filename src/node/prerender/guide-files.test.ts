import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from 'vitest'

import { ourStory } from '../../../tests/played.ts'
import { readGuide } from '../cli/our-pages.ts'
import { loadGlossary } from '../../web/i18n/story-texts.ts'
import { loadTexts } from '../../web/i18n/texts.ts'
import { filesOf, listFiles, pagedIn, type GuideFile, type HowWritten } from './guide-files.ts'
import { palettesOf } from './palette.ts'
import { fileName } from './story-pages.ts'

const css = readFileSync(new URL('../../web/app/tokens.css', import.meta.url), 'utf8')
let how: HowWritten
let files: readonly GuideFile[]
let lists: readonly GuideFile[]

beforeAll(async () => {
  await loadTexts('zh')
  const languages = [
    { guide: readGuide('en'), glossary: await loadGlossary('en') },
    { guide: readGuide('zh'), glossary: await loadGlossary('zh') },
  ]
  how = { languages, palettes: palettesOf(css), site: 'https://example.org/' }
  files = filesOf('two-copies', how)
  lists = listFiles(how)
})

const fileAt = (path: string): string => [...files, ...lists].find((file) => file.path === path)?.text ?? ''

test('a scene has a page and a picture of each step in both languages, filled by its run', () => {
  expect(files.map(({ path }) => path)).toEqual(
    ['en', 'zh'].flatMap((lang) =>
      [
        '.html',
        '.js',
        ...ourStory('two-copies').stops.map((_, i) => `-at-${i + 1}.js`),
        ...ourStory('two-copies').stops.flatMap((_, i) => [`-${i + 1}.svg`, `-${i + 1}-all.svg`]),
      ].map((end) => `guide/${lang}/two-copies${end}`),
    ),
  )
  expect(fileAt('guide/en/two-copies.html')).toContain('Two servers store the same data')
  expect(fileAt('guide/zh/two-copies.html')).toMatch(/<html lang="zh-CN">[^]*<h1>[一-鿿]/)
  expect(
    files.filter(({ text }) =>
      /\{\w+\}(?![^<]*<\/style>)|undefined/.test(text.replace(/<style>.*<\/style>|<pre>[^]*<\/pre>/, '')),
    ),
  ).toEqual([])
})

test('a picture wears only colours that it has for the night, too', () => {
  const svg = fileAt('guide/en/two-copies-1-all.svg')
  const [, rules = ''] = /<style>(.*)<\/style>/.exec(svg) ?? []
  const used = new Set(
    [...svg.replace(rules, '').matchAll(/(?:fill|stroke)="(#\w+)"/g)].map(([, hex = '']) => hex),
  )
  expect(used.size).toBeGreaterThan(5)
  expect([...used].filter((hex) => !rules.includes(`[fill="${hex}"]`))).toEqual([])
})

test('no two stories share a page, and every link between pages leads to one', () => {
  const names = [...pagedIn(readGuide('en')).map(fileName), 'index']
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

test('a bug has a card: both releases in one picture, and the words of the shelf', () => {
  const card = filesOf('bug-lone-write', { ...how, languages: how.languages.slice(0, 1) })
  const [picture, words] = ['svg', 'js'].map(
    (end) => card.find(({ path }) => path === `guide/en/bug-lone-write-card.${end}`)?.text,
  )
  expect(picture).toMatch(/>etcd 3\.5\.4<[^]*>etcd 3\.5\.5</)
  expect(picture).toContain('>still waits<')
  expect(words).toMatch(/Saved, said the only server.*3\.5\.0 to 3\.5\.4.*14370/)
})
