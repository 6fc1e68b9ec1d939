import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { readGuide } from '../node/read-guide.ts'
import { GLOSSARY_TERMS, KUBERNETES_HOMONYMS, type GlossaryTermId } from '../story/guide/terms.ts'
import { glossaryEntries as en } from './en/glossary.ts'
import { markGlossaryTerms } from './mark-glossary-terms.ts'
import { codeTextPart, partsToPlainText, plainTextParts } from './text-part.ts'
import { glossaryEntries as zh } from './zh/glossary.ts'
import { LANGS } from '../base/lang.ts'

const IDS = Object.keys(GLOSSARY_TERMS) as readonly GlossaryTermId[]

test.each([
  ['en', 'The leader needs votes. A leader with a longer log asks.', ['leader', 'vote', 'log']],
  ['en', 'A pre-vote is no `vote`, and a blog is no catalogue.', ['pre-vote']],
  ['zh', '预投票先问一声，领导者再投票。', ['pre-vote', 'leader', 'vote']],
  ['zh', '投票成员都有日志。', ['voter', 'log']],
  ['zh', '还剩两张票，一张门票。', []],
] as const)('%s: each glossary term in “%s” is marked once', (lang, text, expected) => {
  const parts = text
    .split('`')
    .flatMap((piece, i) => (i % 2 === 0 ? plainTextParts(piece) : codeTextPart(piece)))
  const marked = markGlossaryTerms(parts, lang === 'en' ? en : zh, lang)
  expect(marked.flatMap(({ about }) => about ?? [])).toEqual(expected)
  expect(partsToPlainText(marked)).toBe(partsToPlainText(parts))
})

test('neither a skipped term nor the text of a citation is marked', () => {
  const citation = plainTextParts(' quorum').map((part) => ({ ...part, href: 'https://kubernetes.io/' }))
  const parts = [...plainTextParts('You apply a Lease at a revision.'), ...citation]
  const marked = markGlossaryTerms(parts, en, 'en', KUBERNETES_HOMONYMS)
  expect(marked.flatMap(({ about }) => about ?? [])).toEqual(['revision'])
})

test('every glossary term appears in a scene, lesson or why-card in both languages, or is linked from a panel', () => {
  const source = (folder: string): readonly string[] => {
    const path = fileURLToPath(new URL(folder, import.meta.url))
    return readdirSync(path, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.tsx?$/.test(file))
      .map((file) => readFileSync(path + file, 'utf8'))
  }
  const corpus = JSON.stringify([
    [...readGuide('en').cards.values(), ...readGuide('zh').cards.values()],
    LANGS.flatMap((lang) =>
      ['why-cards', 'facts'].map((file) =>
        readFileSync(new URL(`./${lang}/${file}.ts`, import.meta.url), 'utf8'),
      ),
    ),
  ]).toLowerCase()
  const panelSource = source('../web/ui/panels/').join()
  const unusedTerms = (terms: typeof en): readonly GlossaryTermId[] =>
    IDS.filter(
      (id) =>
        !terms[id].forms.some((form) => corpus.includes(form.toLowerCase())) &&
        !panelSource.includes(`about="${id}"`),
    )
  expect([unusedTerms(en), unusedTerms(zh)]).toEqual([[], []])
})
