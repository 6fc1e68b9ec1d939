import { expect, test } from 'vitest'

import type { Lit } from '../../../model/story/lit.ts'
import { guideSentence } from '../../i18n/guide-sentence.ts'
import { markTerms } from '../../i18n/mark-terms.ts'
import { terms as en } from '../../i18n/en/terms.ts'
import { terms as zh } from '../../i18n/zh/terms.ts'
import type { MemberView } from '../../../model/protocol/view/world.ts'
import { aMember, aWorld } from '../../../../tests/support/worlds.ts'
import { shownFor } from './shown-for.ts'

const WORD = { key: 'color', value: 'red', pale: false }
const lists = (over: Partial<MemberView> = {}) =>
  ['n1', 'n2', 'n3'].map((name) => aMember(name, { list: { words: [WORD], more: 0 }, ...over }))

function signs(text: string, lit: readonly Lit[] = [], members = lists(), lang: 'en' | 'zh' = 'en') {
  const say = guideSentence(text, { n1: { kind: 'member', member: 'n1' } }, lang)
  const marked = markTerms(say, lang === 'en' ? en : zh, lang)
  return shownFor(lit, marked, { world: aWorld(members), flights: [] }).signs
}

test('a picture has the signs that its sentence needs, in either language', () => {
  expect(signs('Color is red.')).toEqual(['list', 'value', 'client'])
  expect(signs('{n1} fails.')).toEqual(['list', 'value', 'client', 'name', 'crown'])
  expect(signs('Nobody gets two votes.')).toContain('votes')
  expect(signs('没人得到两票。', [], lists(), 'zh')).toContain('votes')
})

test('servers on which nobody wrote have names instead of empty lists', () => {
  const empty = lists({ list: { words: [], more: 0 } })
  expect(signs('{n1} fails.', [], empty)).not.toContain('list')
  expect(signs('A cable breaks.', [], empty)).toContain('list')
})

test('a write that is in no list yet is shown in the logs', () => {
  const runs = [{ index: 1, term: 2 }]
  const lit: Lit = { kind: 'entry', member: 'n1', index: 9, term: 2 }
  expect(signs('Red.', [lit], lists({ runs, applied: 9 }))).not.toContain('log')
  expect(signs('Red.', [lit], lists({ runs, applied: 8 }))).toContain('log')
  // Another write has its place.
  expect(signs('Red.', [{ ...lit, term: 1 }], lists({ runs, applied: 9 }))).toContain('log')
})
