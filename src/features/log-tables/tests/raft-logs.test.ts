import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { LANGS } from '../../../base/lang.ts'
import { decideLogTable, formatVerdict } from '../model/decide.ts'
import { listSafeEntries, predictElections } from '../../../model/raft-logs/elections.ts'
import {
  memberNamesOf,
  formatLogTable,
  formatLogTableError,
  parseLogTable,
  type LogTable,
} from '../../../model/raft-logs/table.ts'
import { FIGURE_7, FIGURE_8 } from '../web/table-edits.ts'
import { defaultAppClusterConfig, getDisabledSafetyRules } from '../../../model/recording/config.ts'
import { configToSetLines } from '../../../../tests/support/fuzz/lab-steps.ts'
import { applyClusterSetting, validateClusterConfig } from '../../../model/recording/settings.ts'
import { parseLabScriptHeader } from '../../../story/script/script-header.ts'
import { MINOR_VERSIONS } from '../../../model/releases/releases.ts'
import { eventsOfKind, playLabScript } from '../../../../tests/support/play.ts'
import { readLogsFromDisks } from './raft-logs.ts'
import { fuzzSeeds } from '../../../../tests/support/seeds.ts'
import { tableScript } from '../../../model/raft-logs/exercise.ts'
import { decideAndReplay, readFixture } from './replay-table.ts'

function parse(text: string): LogTable {
  const table = parseLogTable(text)
  if (!table.ok) throw new Error(formatLogTableError(table.error))
  return table.value
}

function summarizeElections(table: LogTable) {
  return Object.fromEntries(
    predictElections(table).map(({ candidate, votes, wins }) => [
      candidate,
      { votes: votes.filter(({ isGranted }) => isGranted).map(({ voter }) => voter), wins },
    ]),
  )
}

test('Figure 7 can happen; a, c and d can be elected; and nine entries are safe', () => {
  expect(parse(readFixture('figure-7.txt'))).toEqual(FIGURE_7)
  expect(decideAndReplay(FIGURE_7)).toBe(true)
  expect(predictElections(FIGURE_7).flatMap(({ candidate, wins }) => (wins ? candidate : []))).toEqual([
    'a',
    'c',
    'd',
  ])
  expect(listSafeEntries(FIGURE_7)).toHaveLength(9)
})

test('in Figure 8, an entry on a majority is not safe', () => {
  expect(decideAndReplay(FIGURE_8)).toBe(true)
  expect(listSafeEntries(FIGURE_8)).toEqual([1])
})

test('an entry is not safe if one leader can make room for another that lacks it', () => {
  // Only a and b can win now. But a can truncate b to "1 1", and c then gets the vote of b.
  expect(listSafeEntries(parse('a: 1 1 4; b: 1 3; c: 2'))).toEqual([])
})

test('the blackboard logs can happen, and the sixty tables have their known answers', () => {
  expect(decideAndReplay(parse(readFixture('blackboard.txt')))).toBe(true)
  const cases = JSON.parse(readFixture('three-servers.json')) as {
    table: string
    elections: unknown
    possible: boolean
  }[]
  for (const { table, elections, possible } of cases) {
    expect(summarizeElections(parse(table)), table).toEqual(elections)
    expect(decideAndReplay(parse(table)), table).toBe(possible)
  }
})

test.each([
  'a: 1 3 3',
  'a: 2 2; b: 2',
  'a:; b:; c (down):',
  'a: 1 40; b: 1; c: 1 7 7',
  '1: 1 2; c1: 1; s1 (down): 1 3; follower: 1; leader: 1',
  'a: 1 1 2 2 5; b: 1 1 3; c: 1 1 2; d: 1; e: 1 1 4 4; f: 1 1 2 2; g:; h: 1 1; i: 1 1 2 2 5 9',
])('the history of "%s" replays', (text) => {
  expect(decideAndReplay(parse(text))).toBe(true)
})

test.each([
  ['a: 1 2 1; b: 1', 'a has term 1 at index 3, after term 2'],
  ['a: 1 3; b: 2 3', 'Log Matching: a and b both have term 3 at index 2'],
  ['a: 1 2; b: 2', 'Election Safety: term 2'],
  ['a: 3 3; b: 4 4; c: 2', 'Election restriction'],
  [formatLogTable(FIGURE_7, '; ').replace('b: 1 1 1 4', 'b: 1 1 1 9'), 'the leader of term 9 cannot'],
])('"%s" is impossible: %s', (text, reason) => {
  expect(formatVerdict(decideLogTable(parse(text)))).toContain(reason)
})

test('a cluster starts with exactly the table’s logs, terms and commit indexes', () => {
  const table = parse('a (commit 2): 1 1 3; b (term 7): 1 1; c (down): 1 1 2 2; d:')
  const { sim, out } = playLabScript(
    `${tableScript(table)}wait 10ms\nrestart c\netcdctl get x --consistency=s --endpoints=127.0.0.1:2379`,
  )
  const states = sim.members.map(({ name, server }) => [
    name,
    server?.node.currentTerm,
    server?.node.committed,
  ])
  expect(states).toEqual([
    ['a', 3, 2],
    ['b', 7, 0],
    ['c', 3, 0],
    ['d', 3, 0],
  ])
  expect(readLogsFromDisks(sim)).toEqual(table.map(({ terms }) => terms))
  expect(out.at(-1)).toBe('x\nt1\n')
})

test.each(MINOR_VERSIONS)(
  'as in the paper, %s has only clients’ entries, through restarts, snapshots and a new member',
  (release) => {
    const header = `set release=${release}\nset paper=true\n`
    const first = playLabScript(`${header}wait until leader\nwait 12s\netcdctl put k v\nwait 1s`)
    expect(readLogsFromDisks(first.sim)).toEqual([[1], [1], [1]])
    expect(getDisabledSafetyRules(first.sim.config)).toEqual([])
    const script = [
      'set snapshotCount=3',
      'set snapshotCatchUpEntries=1',
      'wait until leader',
      'crash n3',
      'wait until leader',
      ...[1, 2, 3, 4, 5, 6].map((n) => `etcdctl put k ${n}`),
      ...[
        'restart n3',
        'crash n1',
        'restart n1',
        'wait until leader',
        'etcdctl put k 7',
        'wait until healthy',
      ],
      ...['etcdctl member add n4 --peer-urls=http://10.0.0.4:2380', 'start n4', 'wait until healthy'],
      ...['crash n4', 'restart n4', 'wait until leader', 'etcdctl put k 8', 'wait 1s'],
    ]
    const { sim, results, violations } = playLabScript(header + script.join('\n'))
    expect([...results.filter(({ exit }) => exit !== 0), ...violations]).toEqual([])
    expect(sim.members.map(({ server }) => [server?.membership.voters.length, server?.kv.rev])).toEqual(
      [1, 2, 3, 4].map(() => [4, 9]),
    )
  },
)

test('as in the paper, a stale candidate with a fast clock cannot hold off the other timers', () => {
  for (const seed of fuzzSeeds(5)) {
    const { sim } = playLabScript('set logs="a: 1; b: 1 1; c: 1 1"\nclock a 250%\nwait 10s', seed)
    const elections = eventsOfKind(sim, 'election').map(({ member, result }) => `${member} ${result}`)
    expect(elections.join()).toMatch(/^[bc] won(,[bc] won)*$/)
  }
})

test('a table survives its text forms and the `set` lines of its config', () => {
  const table = parse('leader (down, term 9, commit 1): 1 1 4\n\n  2nd : 1,1  # a comment\nc1:')
  for (const separator of ['\n', '; ', ';'] as const)
    expect(parse(formatLogTable(table, separator))).toEqual(table)
  expect(parse('a (Crashed): 1')).toEqual(parse('a (down): 1'))
  expect(memberNamesOf(table)).toEqual(['leader', 's2nd', 'sc1'])
  const base = defaultAppClusterConfig(5)
  const config = applyClusterSetting(base, 'logs', formatLogTable(table))
  if (!config.ok) throw new Error(config.error)
  expect(validateClusterConfig(config.value)).toBeNull()
  expect(parseLabScriptHeader(configToSetLines(config.value, base).join('\n'), base)).toMatchObject({
    value: { config: config.value },
  })
  expect(validateClusterConfig({ ...config.value, initialCluster: base.initialCluster })).toContain(
    'logs decides the members',
  )
})

test.each([
  ['', 'The table is empty'],
  ['a: 1\nb 1 2', 'Row 2 needs a name and a colon'],
  ['a b: 1', 'Row 1 starts with "a b"'],
  ['a: 1\n\na: 2', 'Row 2 (a) has the same name'],
  ['a: 1 x', 'Row 1 (a) has "x"'],
  ['a: 0', 'Row 1 (a) has "0"'],
  ['a: -1', 'Row 1 (a) has "-1"'],
  [`a: ${'1 '.repeat(51)}`, 'Row 1 (a) has more than 50 entries'],
  ['a (asleep): 1', 'Row 1 (a) has the option "asleep"'],
  ['a (term 1): 2', 'Row 1 (a) has an entry of term 2'],
  ['a (commit 2): 1', 'Row 1 (a) cannot have a commit index above 1'],
  ['a:;b:;c:;d:;e:;f:;g:;h:;i:;j:', 'Row 10 (j) is one too many'],
])('the malformed table %j gets one sentence that names the row', (text, sentence) => {
  const table = parseLogTable(text)
  expect(table.ok ? '' : formatLogTableError(table.error)).toContain(sentence)
})

test.each(LANGS)('the RaftScope worksheet in %s overwrites the old leader’s entry', (lang) => {
  const page = readFileSync(new URL(`../../../../guide/${lang}/raftscope.md`, import.meta.url), 'utf8')
  for (const seed of fuzzSeeds(5)) {
    const { sim, violations } = playLabScript(/```text\n([^`]*)```/.exec(page)?.[1] ?? '', seed)
    expect(eventsOfKind(sim, 'truncated')).toMatchObject([{ member: 'n1' }])
    expect(sim.members.map(({ server }) => server?.kv.rev)).toEqual([2, 2, 2, 2, 2])
    expect(violations).toEqual([])
  }
})
