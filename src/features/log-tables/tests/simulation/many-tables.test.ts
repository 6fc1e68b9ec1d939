import { expect, test } from 'vitest'

import { Rng } from '../../../../base/rng.ts'
import { decideLogTable, findLogViolation } from '../../model/decide.ts'
import { predictElections, predictRepair } from '../../../../model/raft-logs/elections.ts'
import { electionScript } from '../../model/scripts.ts'
import {
  compareLogs,
  logAfterAppend,
  formatLogTable,
  type LogTable,
} from '../../../../model/raft-logs/table.ts'
import { eventsOfKind, playLabScript } from '../../../../../tests/support/play.ts'
import { mutateOneCell, readLogsFromDisks, simulateLogTable, toLogTable } from '../raft-logs.ts'
import { fuzzSeeds } from '../../../../../tests/support/seeds.ts'
import { decideAndReplay, readFixture } from '../replay-table.ts'
import { IS_NIGHTLY_SCALE } from '../../../../../tests/support/scale.ts'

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
  const isWrong = (table: typeof logs): boolean =>
    decideLogTable(toLogTable(table)).possible !== possible.has(keyOf(table))
  expect(tables.filter(isWrong).map(keyOf)).toEqual([])
  // Replaying a history costs much more than finding it.
  for (const table of tables.filter((_, i) => IS_NIGHTLY_SCALE || i % 23 === 0))
    decideAndReplay(toLogTable(table))
})

test('tables from simulated histories are never called impossible, and 95% of them and their mutations are decided', () => {
  const tables = fuzzSeeds(25).map(simulateLogTable)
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
  for (const seed of fuzzSeeds(30)) {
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
  const seeds = fuzzSeeds(80)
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
})
