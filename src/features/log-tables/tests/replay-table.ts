import { readFileSync } from 'node:fs'
import { expect } from 'vitest'

import { decideLogTable } from '../model/decide.ts'
import { historyScript } from '../model/scripts.ts'
import type { LogTable } from '../../../model/raft-logs/table.ts'
import { playLabScript } from '../../../../tests/support/play.ts'
import { readLogsFromDisks } from './raft-logs.ts'

export const readFixture = (name: string): string =>
  readFileSync(new URL(`../../../../tests/fixtures/raft-logs/${name}`, import.meta.url), 'utf8')

/** Decides a table. If it is possible, checks that its script ends in exactly these logs without breaking an invariant. */
export function decideAndReplay(table: LogTable): boolean | null {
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
