import { expect, test } from 'vitest'

import { formatSummaryLine, countPlaywright, countVitest, exitCodeOf, sumCounts } from './test-counts.mjs'

const file = (name: string, status: string, ...statuses: readonly string[]) => ({
  name,
  status,
  assertionResults: statuses.map((one) => ({ status: one })),
})

test('a skipped test is counted, and fails the run in CI only', () => {
  const counts = sumCounts([
    countVitest({ testResults: [file('a.test.ts', 'passed', 'passed', 'skipped', 'todo')] }),
    countPlaywright({ stats: { expected: 2, unexpected: 0, flaky: 0, skipped: 1 } }),
  ])
  expect(formatSummaryLine(counts)).toBe('3 passed, 0 failed, 3 skipped')
  expect([exitCodeOf(counts, false), exitCodeOf(counts, true)]).toEqual([0, 1])
})

test('only upstream’s Raft scripts may be absent in CI', () => {
  const upstream = file('/repo/tests/conformance/upstream-raft.test.ts', 'passed', 'skipped')
  const counts = countVitest({ testResults: [upstream, file('a.test.ts', 'passed', 'passed')] })
  expect(counts).toEqual({ passed: 1, failed: 0, skipped: 0, notRun: 1 })
  expect(exitCodeOf(counts, true)).toBe(0)
})

test('a file that fails to load, a flaky test and an empty run all fail', () => {
  expect(countVitest({ testResults: [file('a.test.ts', 'failed')] }).failed).toBe(1)
  expect(countPlaywright({ stats: { expected: 1, unexpected: 0, flaky: 1, skipped: 0 } }).failed).toBe(1)
  expect(exitCodeOf(sumCounts([]), false)).toBe(1)
})
