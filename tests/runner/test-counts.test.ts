import { expect, test } from 'vitest'

import {
  formatTestSummaryLine,
  countPlaywrightResults,
  countVitestResults,
  exitCodeForTestCounts,
  listFailedTests,
  sumTestCounts,
} from './test-counts.mjs'

const file = (name: string, status: string, ...statuses: readonly string[]) => ({
  name,
  status,
  assertionResults: statuses.map((one) => ({ status: one })),
})

test('a skipped test is counted, and fails the run in CI only', () => {
  const counts = sumTestCounts([
    countVitestResults({ testResults: [file('a.test.ts', 'passed', 'passed', 'skipped', 'todo')] }),
    countPlaywrightResults({ stats: { expected: 2, unexpected: 0, flaky: 0, skipped: 1 } }),
  ])
  expect(formatTestSummaryLine(counts)).toBe('3 passed, 0 failed, 3 skipped')
  expect([exitCodeForTestCounts(counts, false), exitCodeForTestCounts(counts, true)]).toEqual([0, 1])
})

test('only upstream’s Raft scripts may be absent in CI', () => {
  const upstream = file('/repo/tests/conformance/upstream-raft.test.ts', 'passed', 'skipped')
  const counts = countVitestResults({ testResults: [upstream, file('a.test.ts', 'passed', 'passed')] })
  expect(counts).toEqual({ passed: 1, failed: 0, skipped: 0, notRun: 1 })
  expect(exitCodeForTestCounts(counts, true)).toBe(0)
})

test('a file that fails to load, a flaky test and an empty run all fail', () => {
  expect(countVitestResults({ testResults: [file('a.test.ts', 'failed')] }).failed).toBe(1)
  expect(countPlaywrightResults({ stats: { expected: 1, unexpected: 0, flaky: 1, skipped: 0 } }).failed).toBe(
    1,
  )
  expect(exitCodeForTestCounts(sumTestCounts([]), false)).toBe(1)
})

test('failed tests are listed by name, from both kinds of report', () => {
  const assertionResults = [
    { status: 'passed', fullName: 'adds' },
    { status: 'failed', fullName: 'divides' },
  ]
  const testResults = [{ name: 'a.test.ts', status: 'failed', assertionResults }, file('b.test.ts', 'failed')]
  expect(listFailedTests({ testResults })).toEqual(['a.test.ts › divides', 'b.test.ts'])
  const specs = [true, false].map((ok) => ({ ok, file: 'c.spec.ts', title: ok ? 'opens' : 'closes' }))
  expect(listFailedTests({ suites: [{ suites: [{ specs }] }] })).toEqual(['c.spec.ts › closes'])
  const tests = [{ results: [{ errors: [{ message: 'Timed out\n\nat close()' }] }] }]
  expect(listFailedTests({ specs: [{ ...specs[1], tests }] })).toEqual([
    'c.spec.ts › closes\n    Timed out\n    at close()',
  ])
})
