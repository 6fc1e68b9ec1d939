import { expect, test } from 'vitest'

import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { selectedKeyText } from '../../../session/chosen-key.ts'
import { hitTestInside } from './inside-selection.ts'

const BOX = { x: 0, y: 0, width: 10, height: 10 }
const SEGMENT: DrawnItem = { id: '', kind: 'wal-segment', member: 'n1', text: '0.wal', box: BOX }
const FILE = { kind: 'file', member: 'n1', path: 'member/wal/0.wal', offset: null }
const entry = { index: 9, term: 2 }

test.each<[Partial<DrawnItem>, object]>([
  [
    { kind: 'wal-record', entry, record: { segment: '0.wal', offset: 64 } },
    { ...FILE, offset: 64 },
  ],
  [
    { kind: 'revision', entry, revision: 5 },
    { kind: 'entry', member: 'n1', ...entry, revision: 5 },
  ],
  [
    { kind: 'key', text: 'é' },
    { kind: 'key', key: '\xc3\xa9' },
  ],
  [{ kind: 'key', text: 'long…#0123abcd' }, FILE],
  [{ kind: 'key', box: { ...BOX, x: 8 } }, FILE],
])('a click on a segment under %j selects %j', (top, selection) => {
  expect(
    hitTestInside({ x: 5, y: 5 }, [
      { ...SEGMENT, path: FILE.path },
      { ...SEGMENT, ...top },
    ]),
  ).toEqual(selection)
})

test('a selected key has a text only if it is valid UTF-8', () => {
  expect(['\xc3\xa9', '\xff'].map((key) => selectedKeyText({ kind: 'key', key }))).toEqual(['é', null])
})
