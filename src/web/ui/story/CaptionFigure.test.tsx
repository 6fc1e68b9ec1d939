import { expect, test } from 'vitest'

import type { HighlightTarget } from '../../../story/highlight-target.ts'
import type { RichTextPart } from '../../../i18n/text-part.ts'
import { createTestMemberView, createTestWorld } from '../../../../tests/support/worlds.ts'
import { buildCaptionFigureData, type CaptionFigureData } from './CaptionFigure.tsx'

const RUNS = [{ index: 1, term: 2 }]
const LEADER = createTestMemberView('n2', {
  runs: RUNS,
  last: { term: 2, index: 9 },
  durable: 9,
  role: 'leader',
  term: 2,
})
const world = createTestWorld([
  createTestMemberView('n1', { runs: RUNS, last: { term: 2, index: 9 }, durable: 8 }),
  LEADER,
  createTestMemberView('n3', { runs: RUNS, last: { term: 2, index: 9 }, durable: 9 }),
  createTestMemberView('n4', { runs: RUNS, last: { term: 2, index: 8 }, durable: 8, status: 'down' }),
  createTestMemberView('n5', { runs: RUNS, last: { term: 2, index: 8 }, durable: 8 }),
])

const write: RichTextPart = { kind: 'write', index: 9, term: 2, text: 'color=red', strong: false }
const figure = (
  text: readonly RichTextPart[],
  highlighted: readonly HighlightTarget[] = [],
  placeholders: readonly string[] = [],
) => buildCaptionFigureData({ text, highlighted, placeholders }, world)
const pips = (of: CaptionFigureData | null): string =>
  of?.kind === 'counts'
    ? (of.counts[0]?.pips ?? []).map(({ name, state }) => `${name} ${state}`).join(', ')
    : ''

test('a write in a caption shows which members have stored it and which the leader has counted', () => {
  const counted = figure([write])
  expect(pips(counted)).toBe('n1 missing, n2 acked, n3 stored, n4 down, n5 missing')
  expect(counted).toMatchObject({ counts: [{ of: 'disks', quorum: 3 }] })
})

test('two highlighted log ends are compared', () => {
  const ends = ['n1', 'n5'].map((member) => ({ kind: 'log-end', member }) as const)
  expect(figure([], ends)).toEqual({
    kind: 'ends',
    ends: [
      { name: 'n1', at: { index: 9, term: 2 } },
      { name: 'n5', at: { index: 8, term: 2 } },
    ],
  })
})

test('a caption that counts running members shows them, and one without a count has no figure', () => {
  expect(pips(figure([], [], ['voters', 'how many are up']))).toBe(
    'n1 acked, n2 acked, n3 acked, n4 down, n5 acked',
  )
  expect(figure([], [], ['leader'])).toBeNull()
})
