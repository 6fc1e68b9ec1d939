import { expect, test } from 'vitest'

import { drawCloseUp, STAGES } from '../../../tests/support/close-up-drawing.ts'
import { samplePlayback } from '../../../tests/support/playback-samples.ts'
import { createTestRecording } from '../../../tests/support/runs.ts'
import type { ClientRequest } from '../../model/input/client-request.ts'
import type { InsideOptions } from '../shared/input.ts'
import { createEmphasis, type Emphasis } from '../../model/frames/emphasis.ts'
import { listDrawnItems } from '../graphics/mark.ts'
import type { CloseUp } from '../../model/view.ts'

const put = (key: string, value: string): ClientRequest => ({ verb: 'put', key, value })
/** These become entries 5 to 12 and revisions 2 to 8. Each large value fills a segment, and entry 7 triggers a snapshot. */
const REQUESTS: readonly ClientRequest[] = [
  ...[put('city', 'oslo'), put('pet', 'cat'), put('city', 'lima'), { verb: 'del', key: 'pet' } as const],
  ...[put('pet', 'dog'), put('big', 'x'.repeat(3000)), put('big', 'y'.repeat(3000))],
  { verb: 'compaction', revision: 4, physical: false },
]
const INPUTS = REQUESTS.map((request, i) => ({
  pos: { at: 2e6 + i * 2e5, seq: 0 },
  input: { kind: 'client', client: 'c1', request, to: ['n1'] } as const,
}))
const CONFIG = { snapshotCount: 6, snapshotCatchUpEntries: 2, walSegmentBytes: 1024, maxWals: 2 }
const [SAMPLE] = samplePlayback(createTestRecording(INPUTS, 1, 1, CONFIG), {
  from: 3_550_000,
  to: 3_550_001,
  stepMs: 1000,
  inside: 'n1',
  focus: 'revisions',
})

/** Returns the texts whose IDs match: of the items, or else of the text marks. */
function textsOf(
  view: CloseUp,
  id: RegExp,
  options: Partial<InsideOptions & { emphasis: Emphasis }> = {},
): string {
  const marks = drawCloseUp(SAMPLE!, view, {
    size: STAGES.desktop,
    isResting: true,
    ...options,
  })
  const items = listDrawnItems(marks).filter((item) => id.test(item.id))
  const texts = marks.flatMap((mark) => (mark.kind === 'text' && id.test(mark.id) ? mark : []))
  return (items.length > 0 ? items : texts).map(({ text }) => text).join(' | ')
}

test.each<[CloseUp, RegExp, string]>([
  ['inside', /^log:6:\d+:\d$/, '6 pet=cat'],
  ['inside', /^index:\d:0$/, '3 pet | 4 city | 5 pet | 6 pet | 7 big | 8 big'],
  ['inside', /^db:[4-6]:0$/, '4 city=lima | 5 del pet | 6 pet=dog'],
  ['inside', /^inside:(log|index|wal|db)$/, 'Raft log | Key index | WAL | db'],
  ['wal', /:entry:\d+:\d$/, '5 | 6 | 7 | 8 | 9 | 10 | 11 | 12'],
  ['wal', /^wal:(replay|flag:text|timer:state|db:label|memory:title)$/, 'a restart replays 5 entries'],
  ['wal', /^wal:flag$/, '7'],
  ['revisions', /^line:/, 'compacted at 4'],
  ['revisions', /^axis:\d$/, '3 | 4 | 5 | 6 | 7 | 8'],
  ['revisions', /^index:\d:0:version$/, 'deleted'],
  ['db', /^db:(size|free)$/, 'db file: 49 kB | 5 of 12 pages free'],
  ['db', /^db:(quota:label|root)$/, 'quota 2.1 GB: 44,000 times this file'],
])('after a snapshot and a compaction, the view %s labels %s with "%s"', (view, id, expected) => {
  expect(textsOf(view, id)).toBe(expected)
})

test.each([
  [4, 'pet=cat'],
  [5, 'pet: not found'],
  [6, 'pet=dog'],
])('a read line at revision %i finds "%s"', (revision, expected) => {
  expect(textsOf('revisions', /^note$/, { line: { kind: 'read', key: 'pet', revision } })).toContain(expected)
})

test('the revisions have the db’s rows, but in a bare figure only once one is selected', () => {
  const emphasis = { ...createEmphasis({}), isBare: true } as const
  const rows = '3 pet=cat | 4 city=lima | 5 del pet | 6 pet=dog'
  expect(textsOf('revisions', /^db:[2-6]:0$/)).toBe(rows)
  expect(textsOf('revisions', /^db:[2-6]:0$/, { emphasis })).toBe('')
  expect(textsOf('revisions', /^db:[2-6]:0$/, { emphasis, entry: 9 })).toBe(rows)
})

test('with the tree, the db’s leaves have their revisions and how full they are', () => {
  const emphasis = createEmphasis({ parts: ['db-tree'] })
  expect(textsOf('db', /^db:leaf:\d:(range|fill)$/, { emphasis })).toBe(
    'rev 3–5 | 3% of 4 KiB | rev 6–8 | 75% of 8 KiB',
  )
})

test('the history of a key that was created again has two generations', () => {
  expect(textsOf('revisions', /:generation:name$/, { key: 'pet' })).toBe('one generation | new generation')
})
