import { expect, test } from 'vitest'

import { partsToPlainText } from '../../i18n/text-part.ts'
import type { TraceEvent, TraceEventData } from '../../../model/events/trace.ts'
import { captionsForEvents } from './event-caption.ts'

const event = (id: number, at: number, facts: TraceEventData): TraceEvent => ({
  id,
  at,
  seq: 0,
  cause: -1,
  ...facts,
})
const commit = (index: number, stored = ['n1', 'n2', 'n3']): TraceEventData => ({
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
const last = (lang: 'en' | 'zh'): string =>
  partsToPlainText(captionsForEvents(events, lang).at(-1)?.parts ?? [])

test('a routine commit gets a short caption that lists and counts the members that stored the entry', () => {
  expect(last('en')).toBe('n1 and n3 stored 22: 3 of 5, committed.')
  expect(last('zh')).toBe('n1 和 n3 也存下了条目 22。一共 5 台，已有 3 台，所以提交了。')
})

test('the first commit after an idle period gets the full caption', () => {
  expect(partsToPlainText(captionsForEvents(events, 'en')[0]?.parts ?? [])).toContain('knows that a majority')
})

test('a leader with a slow disk is not listed among the members that stored the entry', () => {
  const others = [event(0, 0, commit(21)), event(1, 30, commit(22, ['n1', 'n3', 'n5']))]
  expect(partsToPlainText(captionsForEvents(others, 'en').at(-1)?.parts ?? [])).toBe(
    'n1, n3 and n5 stored 22: 3 of 5, committed.',
  )
})
