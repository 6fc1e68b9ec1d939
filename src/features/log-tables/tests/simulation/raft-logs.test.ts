import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { LANGS } from '../../../../base/lang.ts'
import { Rng } from '../../../../base/rng.ts'
import { decideLogTable, findLogViolation, formatVerdict } from '../../model/decide.ts'
import { listSafeEntries, predictElections, predictRepair } from '../../../../model/raft-logs/elections.ts'
import { memberNamesOf } from '../../../../model/raft-logs/members.ts'
import { FIGURE_7, FIGURE_8 } from '../../model/presets.ts'
import { electionScript, historyScript } from '../../model/scripts.ts'
import {
  compareLogs,
  logAfterAppend,
  formatLogTable,
  formatLogTableError,
  parseLogTable,
  type LogTable,
} from '../../../../model/raft-logs/table.ts'
import { defaultAppClusterConfig } from '../../../../model/recording/config.ts'
import { getDisabledSafetyRules } from '../../../../model/recording/disabled-rules.ts'
import { configToSetLines } from '../../../../../tests/support/fuzz/lab-steps.ts'
import { applyClusterSetting, validateClusterConfig } from '../../../../model/recording/settings.ts'
import { parseLabScriptHeader } from '../../../../model/script/script-header.ts'
import { MINOR_VERSIONS } from '../../../../model/releases/releases.ts'
import { eventsOfKind, playLabScript } from '../../../../../tests/support/play.ts'
import { mutateOneCell, readLogsFromDisks, simulateLogTable, toLogTable } from '../raft-logs.ts'
import { fuzzSeeds } from '../../../../../tests/support/seeds.ts'
import { tableScript } from '../../../../model/raft-logs/table-script.ts'

const readFixture = (name: string): string =>
  readFileSync(new URL(`../../../../../tests/fixtures/raft-logs/${name}`, import.meta.url), 'utf8')

function parse(text: string): LogTable {
  const table = parseLogTable(text)
  if (!table.ok) throw new Error(formatLogTableError(table.error))
  return table.value
}

/** Decides a table. If it is possible, checks that its script ends in exactly these logs without breaking an invariant. */
function decideAndReplay(table: LogTable): boolean | null {
  const verdict = decideLogTable(table)
  if (verdict.possible !== true) return verdict.possible
  const script = historyScript(table, verdict.history)
  const { sim, results, violations } = playLabScript(script)
  const failed = results.filter(({ line, exit }) => exit !== 0 && !line.startsWith('etcdctl'))
  expect({ logs: readLogsFromDisks(sim), failed, violations }, script).toEqual({
    logs: table.map(({ terms }) => terms),
    failed: [],
    violations: [],
  })
  expect(sim.members.map(({ status }) => status === 'down')).toEqual(table.map(({ isDown }) => isDown))
  return true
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

test('every table of three servers with up to three entries and four terms agrees with the oracle', () => {
  const possible = new Set(readFixture('possible-three-servers.txt').replace(/#.*/g, '').trim().split(/\s+/))
  // Logs with falling terms are covered below.
  const logs: (readonly number[])[] = [[]]
  for (const log of logs)
    for (let term = log.at(-1) ?? 1; term <= 4 && log.length < 3; term++) logs.push([...log, term])
  const tables = logs.flatMap((a, i) =>
    logs.slice(i).flatMap((b, j) => logs.slice(i + j).map((c) => [a, b, c])),
  )
  const keyOf = (table: typeof logs): string =>
    table
      .map((log) => log.join(''))
      .sort()
      .join('|')
  expect(tables.filter((table) => possible.has(keyOf(table)))).toHaveLength(possible.size)
  for (const table of tables)
    expect(decideAndReplay(toLogTable(table)), keyOf(table)).toBe(possible.has(keyOf(table)))
})

test('tables from simulated histories are never called impossible, and 95% of them and their mutations are decided', () => {
  const tables = fuzzSeeds(200).map(simulateLogTable)
  const answers = tables.map(decideAndReplay)
  expect(tables.filter((_, i) => answers[i] === false).map((table) => formatLogTable(table))).toEqual([])
  const rng = Rng.fromSeed(1)
  const mutated = tables.flatMap((table) => [1, 2, 3].map(() => decideAndReplay(mutateOneCell(table, rng))))
  for (const all of [answers, mutated])
    expect(all.filter((answer) => answer === null).length).toBeLessThanOrEqual(0.05 * all.length)
  // The sample must be worth deciding.
  expect(
    tables.filter((table) => new Set(table.map(({ terms }) => terms.join())).size > 2).length,
  ).toBeGreaterThan(tables.length / 2)
  expect(new Set(mutated)).toContain(false)
})

test('no history of twelve terms is called impossible, although most of its entries are overwritten', () => {
  for (const seed of fuzzSeeds(150)) {
    const rng = Rng.fromSeed(seed)
    let logs: readonly (readonly number[])[] = Array.from({ length: rng.between(3, 5) }, () => [])
    for (let term = 1; term <= 12; term++) {
      const able = [...logs.keys()].filter(
        (i) => 2 * logs.filter((other) => compareLogs(logs[i]!, other) >= 0).length > logs.length,
      )
      const leader = able[rng.below(able.length)]!
      const own = [...logs[leader]!, ...Array.from({ length: rng.below(3) }, () => term)]
      const receive = (log: readonly number[]) =>
        rng.chance(1, 3) ? logAfterAppend(log, own.slice(0, rng.below(own.length + 1))) : log
      logs = logs.map((log, i) => (i === leader ? own : receive(log)))
    }
    expect(decideAndReplay(toLogTable(logs)), formatLogTable(toLogTable(logs))).not.toBe(false)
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

/** Returns a table of 1 to 9 servers whose logs are mostly related. It need not be possible. */
function randomTable(rng: Rng): LogTable {
  const logs: (readonly number[])[] = []
  for (let count = rng.between(1, 9); count > 0; count--) {
    const log = (logs[rng.below(logs.length + 1)] ?? []).slice(0, rng.below(8))
    for (let more = rng.below(5); more > 0; more--)
      log.push(rng.chance(1, 30) ? 1 : (log.at(-1) ?? 1) + rng.below(3))
    logs.push(log)
  }
  return toLogTable(logs).map((row) => ({
    ...row,
    isDown: rng.chance(1, 6),
    ...(rng.chance(1, 8) && { currentTerm: Math.max(0, ...row.terms) + rng.below(6) }),
  }))
}

test('for random tables, the engine plays each predicted election, and then the predicted repair', () => {
  let repairs = 0
  const seeds = fuzzSeeds(1000)
  for (const seed of seeds) {
    const table = randomTable(Rng.fromSeed(seed))
    for (const { candidate, term, votes, wins } of predictElections(table)) {
      const script = electionScript(table, candidate)
      const { sim } = playLabScript(script, seed)
      const granted = eventsOfKind(sim, 'vote').flatMap((vote) => (vote.granted ? vote.member : []))
      const won = eventsOfKind(sim, 'election').filter(({ result }) => result === 'won')
      expect(
        {
          votes: [...new Set([candidate, ...granted])].sort(),
          won: won.map((one) => [one.member, one.term]),
        },
        script,
      ).toEqual({
        votes: votes.flatMap(({ voter, isGranted }) => (isGranted ? voter : [])),
        won: wins ? [[candidate, term]] : [],
      })
      if (!wins || findLogViolation(table) !== null || table.some((row) => row.currentTerm !== undefined))
        continue
      const own = table.find(({ name }) => name === candidate)?.terms ?? []
      expect(readLogsFromDisks(sim), script).toEqual(
        table.map(({ terms, isDown }) => (isDown ? terms : [...own, term])),
      )
      const lost = predictRepair(table, candidate).filter(
        ({ loses }, i) => loses > 0 && table[i]?.isDown === false,
      )
      expect(
        eventsOfKind(sim, 'truncated')
          .map(({ member }) => member)
          .sort(),
        script,
      ).toEqual(lost.map(({ name }) => name))
      repairs++
    }
  }
  expect(repairs).toBeGreaterThan(seeds.length / 10)
}, 300_000)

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
  const page = readFileSync(new URL(`../../../../../guide/${lang}/raftscope.md`, import.meta.url), 'utf8')
  for (const seed of fuzzSeeds(5)) {
    const { sim, violations } = playLabScript(/```text\n([^`]*)```/.exec(page)?.[1] ?? '', seed)
    expect(eventsOfKind(sim, 'truncated')).toMatchObject([{ member: 'n1' }])
    expect(sim.members.map(({ server }) => server?.kv.rev)).toEqual([2, 2, 2, 2, 2])
    expect(violations).toEqual([])
  }
})
