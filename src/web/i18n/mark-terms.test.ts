import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { ourStory } from '../../../tests/played.ts'
import { readGuide } from '../../node/cli/our-pages.ts'
import { pageName } from '../../model/story/source.ts'
import { TERMS, type TermId } from '../../model/story/terms.ts'
import { terms as en } from './en/terms.ts'
import { guideSentence } from './guide-sentence.ts'
import { markTerms } from './mark-terms.ts'
import { plain } from './part.ts'
import { terms as zh } from './zh/terms.ts'

const IDS = Object.keys(TERMS) as readonly TermId[]

test.each([
  ['en', 'The leader needs votes. A leader with a longer log asks.', ['leader', 'vote', 'log']],
  ['en', 'A pre-vote is no `vote`, and a blog is no catalogue.', ['pre-vote']],
  ['zh', '预投票先问一声，领导者再投票。', ['pre-vote', 'leader', 'vote']],
  ['zh', '投票成员都有日志。', ['voter', 'log']],
  ['zh', '还剩两张票，一张门票。', []],
] as const)('%s: “%s” names its terms once', (lang, text, expected) => {
  const parts = guideSentence(text, {}, lang)
  const marked = markTerms(parts, lang === 'en' ? en : zh, lang)
  expect(marked.flatMap(({ about }) => about ?? [])).toEqual(expected)
  expect(plain(marked)).toBe(plain(parts))
})

test('every term stands in a scene, a lesson or a why-card, in both languages, or beside the thing itself in a lens', () => {
  const source = (folder: string): readonly string[] => {
    const path = fileURLToPath(new URL(folder, import.meta.url))
    return readdirSync(path, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.tsx?$/.test(file))
      .map((file) => readFileSync(path + file, 'utf8'))
  }
  const said = JSON.stringify([
    [...readGuide('en').cards.values(), ...readGuide('zh').cards.values()],
    source('./explain/'),
  ]).toLowerCase()
  const lenses = source('../ui/panels/').join()
  const unsaid = (terms: typeof en): readonly TermId[] =>
    IDS.filter(
      (id) =>
        !terms[id].forms.some((form) => said.includes(form.toLowerCase())) &&
        !lenses.includes(`about="${id}"`),
    )
  expect([unsaid(en), unsaid(zh)]).toEqual([[], []])
})

test('what a term leads to is there', () => {
  const lost = IDS.filter((id) => {
    const place = TERMS[id]
    return place !== null && ourStory(pageName(place.source)).stops[place.step] === undefined
  })
  expect(lost).toEqual([])
})
