import { expect, test } from 'vitest'

import { findMissingSubjects, findUnshownStatements, listWrittenKeys } from './caption-subjects.ts'

const MARKS = [
  { kind: 'member', member: 'n1', text: 'n1 leader' },
  { kind: 'entry', member: 'n1', text: '12 color=red' },
  { kind: 'client', text: 'client c1\nmember add n4\nok · revision 3' },
  { kind: 'wal-segment', text: '0000000000000001-0000000000000021.wal' },
]

test('a caption passes if everything that it names is drawn', () => {
  const text = 'n1 has color at entry 12, in 1-21.wal. c1 sees revision 3.'
  expect(findMissingSubjects(text, ['color', 'size'], MARKS)).toEqual([])
})

test('each kind of missing subject is reported, in both languages', () => {
  const text =
    'n4 tells c2 about size: entry 3, 条目 1, revision 4, 修订号 5, 0000000000000002-0000000000000031.wal'
  expect(findMissingSubjects(text, ['color', 'size'], MARKS)).toEqual([
    'n4',
    'c2',
    'entry 3',
    '条目 1',
    'revision 4',
    '修订号 5',
    '0000000000000002-0000000000000031.wal',
    'size',
  ])
})

test('keys are found in puts and in transactions', () => {
  expect(listWrittenKeys("etcdctl put color red\nprintf '\\nput job/1 mine\\n' | etcdctl txn")).toEqual([
    'color',
    'job/1',
  ])
})

test('a member that is said to have a value must be drawn with it, and a chart must exist', () => {
  const page = 'etcdctl put color red'
  expect(findUnshownStatements('n1 has red, and n2 has crashed.', page, MARKS)).toEqual([])
  expect(
    findUnshownStatements('n1 and n3 have color=red. 只有 n2 有 red。See the chart.', page, MARKS),
  ).toEqual(['n3 has red', 'n2 has red', 'chart'])
})
