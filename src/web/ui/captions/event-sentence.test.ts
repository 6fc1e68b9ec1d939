import { expect, test } from 'vitest'

import { plain } from '../../i18n/part.ts'
import type { TraceEvent, TraceFacts } from '../../../model/events/trace.ts'
import { sentenceOf } from './event-sentence.ts'

const event = (id: number, at: number, facts: TraceFacts): TraceEvent => ({
  id,
  at,
  seq: 0,
  cause: -1,
  ...facts,
})
const commit = (index: number, stored = ['n1', 'n2', 'n3']): TraceFacts => ({
  kind: 'committed',
  member: 'n2',
  from: index,
  to: index,
  term: 2,
  leads: true,
  runs: [{ index, term: 2 }],
  stored,
  voters: 5,
})
const events: readonly TraceEvent[] = [event(0, 0, commit(21)), event(1, 30, commit(22))]
const last = (lang: 'en' | 'zh'): string => plain(sentenceOf(events, lang).at(-1)?.parts ?? [])

test('a commit that is nothing new is folded: who stored it, and how many that makes', () => {
  expect(last('en')).toBe('n1 and n3 stored 22: 3 of 5, committed.')
  expect(last('zh')).toBe('n1 和 n3 也存下了条目 22。一共 5 台，已有 3 台，所以提交了。')
})

test('the first commit after a calm keeps its whole sentence', () => {
  expect(plain(sentenceOf(events, 'en')[0]?.parts ?? [])).toContain('knows that a majority')
})

test('a leader whose own disk is slow is not counted among those that stored the entry', () => {
  const others = [event(0, 0, commit(21)), event(1, 30, commit(22, ['n1', 'n3', 'n5']))]
  expect(plain(sentenceOf(others, 'en').at(-1)?.parts ?? [])).toBe(
    'n1, n3 and n5 stored 22: 3 of 5, committed.',
  )
})
