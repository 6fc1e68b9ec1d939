import { expect, test } from 'vitest'

import { LANGS, type Lang } from '../../base/lang.ts'
import { lab, page, playground } from '../../../tests/support/story-text.ts'
import { readGuide } from '../read-guide.ts'
import { createStoryFigure, findKeyStep, listPrebuiltFiles } from './figures.ts'
import { decodePrebuiltFile } from '../../web/session/story/prebuilt-story.ts'

const textOf = (name: string, lang: Lang = 'en') => readGuide(lang).cards.get(name)!.text
const figureOf = (name: string, lang: Lang = 'en') => createStoryFigure(name, textOf(name, lang), lang)

test.each(LANGS)('a story has a still with alt text and no unfilled placeholders (%s)', (lang) => {
  const { path, draw } = figureOf('two-replicas', lang).still
  expect(path).toBe(`stills/${lang}/two-replicas.svg`)
  expect(draw().alt).toMatch(lang === 'en' ? /^An etcd cluster/ : /[一-鿿]/)
  expect(draw().svg.replace(/<style>.*<\/style>/, '')).not.toMatch(/\{\w+\}|undefined/)
})

test('every color in a still has a dark theme override', () => {
  const svg = figureOf('two-replicas').still.draw().svg
  const [, rules = ''] = /<style>(.*)<\/style>/.exec(svg) ?? []
  const [light = '', dark = ''] = rules.split('@media(prefers-color-scheme:dark)')
  const used = light.match(/\.\w+\{(?:fill|stroke):#/g) ?? []
  expect(used.length).toBeGreaterThan(5)
  expect(used.filter((rule) => !dark.includes(rule))).toEqual([])
  // No color is an attribute, and there is no background.
  expect(svg).not.toMatch(/ (fill|stroke)="#|<rect/)
})

test.each([
  ['rejected-vote', 'No: pre-vote rejected'],
  ['commit', 'a majority: committed'],
  ['election', '4 votes'],
  ['catch-up', '20 is gone'],
] as const)('the still of the %s demo shows its point in both layouts', (id, point) => {
  const { draw, drawPreview } = figureOf(`demo-${id}`).still
  const [wide = 0, both] = [drawPreview(), draw()].map(({ svg }) => svg.split(`>${point}`).length - 1)
  expect(wide).toBeGreaterThan(0)
  expect(both).toBeGreaterThan(wide)
  expect(draw().alt).toContain(draw().caption)
})

test('the key moment is the last step in the story’s main view that is not a question', () => {
  const story = figureOf('two-replicas').play()
  const step = (view: string, answers: readonly unknown[] = []) => ({ sideView: { view }, answers })
  const steps = [step('stage'), step('wal'), step('wal'), step('wal', [{}]), step('log')]
  expect(findKeyStep({ ...story, steps } as unknown as typeof story)).toBe(2)
})

test.each([
  ['two-leaders.bin', ['two-leaders']],
  ['demos.bin', ['demo-commit', 'demo-snapshot']],
])('%s decodes to the text and the played story of %j, unless it is damaged', (file, names) => {
  const figures = names.map((name) => figureOf(name))
  const [path, render] = listPrebuiltFiles(figures, 'en')[0]!
  expect(path).toBe(`stories/en/${file}`)
  expect(decodePrebuiltFile(render() as Uint8Array)).toStrictEqual(
    new Map(figures.map(({ name, play }) => [name, { text: textOf(name), story: play() }])),
  )
  for (const damaged of ['', '<!doctype html>']) expect(decodePrebuiltFile(Buffer.from(damaged))).toBeNull()
})

test.each([
  [
    ['etcdctl member remove $n5'],
    /^Title\. Step 1\. An etcd cluster of 4: n3 leads in term 2\. n5 has been removed\./,
  ],
  [['crash n5', 'restart n5'], /n5 is down/],
  [
    [
      'partition n5 | n1 n2 n3 n4',
      'etcdctl put city bern',
      'etcdctl --endpoints=n5 get city --consistency=s',
      'heal',
    ],
    /Step 3\..*A partition separates [^.]+\.$/,
  ],
  [
    ['show db n1\netcdctl defrag --cluster'],
    /1\. The db file of n1 is \d+ kB, with \d of its \d pages free\.$/,
  ],
  [['show sequence\netcdctl put tea hot'], /sequence diagram.*MsgApp/],
])('the still of the plain story %j is described as %s', (steps, alt) => {
  const text = page(...steps.flatMap((line, i) => [(i === 0 ? playground : lab)(line), `Step ${i + 1}.`]))
  expect(createStoryFigure('own', text, 'en').still.draw().alt).toMatch(alt)
})

test('a still also holds the picture that its story starts with, which leaves out the ending', () => {
  const [ending = '', opening = ''] = figureOf('demo-election').still.draw().svg.split('<g id="o"')
  expect([ending.includes('>down<'), opening.includes('>down<')]).toEqual([true, false])
  expect(opening).toContain('term 2<')
  const references = Array.from(opening.matchAll(/href="#(\w+)"/g), ([, id]) => id)
  expect(references.filter((id) => !ending.includes(` id="${id}"`))).toEqual([])
})
