import { expect, test } from 'vitest'

import type { HighlightTarget } from '../../../model/story/highlight-target.ts'
import { fillCaptionTemplate } from '../../i18n/caption-template.ts'
import { markGlossaryTerms } from '../../i18n/mark-glossary-terms.ts'
import { glossaryEntries as en } from '../../i18n/en/glossary.ts'
import { glossaryEntries as zh } from '../../i18n/zh/glossary.ts'
import type { MemberView } from '../../../model/protocol/view/world.ts'
import { createTestMemberView, createTestWorld } from '../../../../tests/support/worlds.ts'
import { stageLayersForCaption } from './layers-for-caption.ts'

const WORD = { key: 'color', value: 'red', unconfirmed: false }
const lists = (over: Partial<MemberView> = {}) =>
  ['n1', 'n2', 'n3'].map((name) => createTestMemberView(name, { list: { items: [WORD], more: 0 }, ...over }))

function layersFor(
  text: string,
  lit: readonly HighlightTarget[] = [],
  members = lists(),
  lang: 'en' | 'zh' = 'en',
) {
  const caption = fillCaptionTemplate(text, { n1: { kind: 'member', member: 'n1' } }, lang)
  const marked = markGlossaryTerms(caption, lang === 'en' ? en : zh, lang)
  return stageLayersForCaption({ highlights: lit, layers: null }, marked, {
    world: createTestWorld(members),
    flights: [],
  }).layers
}

test('the layers that a story sets take precedence', () => {
  const moment = { world: createTestWorld(lists()), flights: [] }
  expect(stageLayersForCaption({ highlights: [], layers: ['timer'] }, [], moment).layers).toEqual(['timer'])
})

test('the stage gets the layers that its caption needs, in both languages', () => {
  expect(layersFor('Color is red.')).toEqual(['list', 'value', 'client'])
  expect(layersFor('{n1} fails.')).toEqual(['list', 'value', 'client', 'name', 'crown'])
  expect(layersFor('Nobody gets two votes.')).toContain('votes')
  expect(layersFor('没人得到两票。', [], lists(), 'zh')).toContain('votes')
})

test('members show names instead of empty key lists if nothing was written', () => {
  const empty = lists({ list: { items: [], more: 0 } })
  expect(layersFor('{n1} fails.', [], empty)).not.toContain('list')
  expect(layersFor('A cable breaks.', [], empty)).toContain('list')
})

test('a write that is not applied yet is shown in the logs', () => {
  const runs = [{ index: 1, term: 2 }]
  const lit: HighlightTarget = { kind: 'entry', member: 'n1', index: 9, term: 2 }
  expect(layersFor('Red.', [lit], lists({ runs, applied: 9 }))).not.toContain('log')
  expect(layersFor('Red.', [lit], lists({ runs, applied: 8 }))).toContain('log')
  // Another write was applied at its index.
  expect(layersFor('Red.', [{ ...lit, term: 1 }], lists({ runs, applied: 9 }))).toContain('log')
})
