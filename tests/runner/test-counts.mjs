/** @typedef {{ passed: number, failed: number, skipped: number, notRun: number }} Counts */

/** @type {Counts} */
export const ZERO_TEST_COUNTS = { passed: 0, failed: 0, skipped: 0, notRun: 0 }

/** The only tests that may be absent in CI: they read upstream's Raft scripts in place. */
const UPSTREAM_RAFT = /tests\/conformance\/upstream-raft\.test\.ts$/

/**
 * Counts a report of Vitest's JSON reporter. A file that fails to load counts as one failure.
 * @returns {Counts}
 */
export function countVitestResults({ testResults }) {
  const counts = { ...ZERO_TEST_COUNTS }
  for (const { name, status: fileStatus, assertionResults } of testResults) {
    const statuses = assertionResults.map(({ status }) => status)
    if (fileStatus === 'failed' && !statuses.includes('failed')) counts.failed++
    for (const status of statuses)
      if (status === 'passed' || status === 'failed') counts[status]++
      else counts[UPSTREAM_RAFT.test(name) ? 'notRun' : 'skipped']++
  }
  return counts
}

/**
 * Counts a report of Playwright's JSON reporter. A test that passes only on a retry has failed.
 * @returns {Counts}
 */
export function countPlaywrightResults({ stats: { expected, unexpected, flaky, skipped } }) {
  return { ...ZERO_TEST_COUNTS, passed: expected, failed: unexpected + flaky, skipped }
}

/**
 * Returns `file › title` for each failed test in a report of Vitest's or Playwright's JSON reporter, followed by the
 * start of its error, because a CI log may keep only its last lines.
 *
 * @param {{ testResults?: any[], suites?: any[], specs?: any[] }} report
 * @returns {string[]}
 */
export function listFailedTests({ testResults = [], suites = [], specs = [] }) {
  return [
    ...testResults.flatMap(({ name, status, assertionResults }) => {
      const failed = assertionResults.filter((one) => one.status === 'failed')
      return failed.length === 0 && status === 'failed'
        ? [name]
        : failed.map((one) => `${name} › ${one.fullName}${excerpt(one.failureMessages?.[0])}`)
    }),
    ...specs
      .filter(({ ok }) => !ok)
      .map(
        ({ file, title, tests }) => `${file} › ${title}${excerpt(tests?.[0].results[0]?.errors[0]?.message)}`,
      ),
    ...suites.flatMap(listFailedTests),
  ]
}

/** @param {string} [error] */
function excerpt(error = '') {
  const lines = error
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+at .*(node_modules|node:)/.test(line))
  return lines
    .slice(0, 10)
    .map((line) => `\n    ${line.slice(0, 200)}`)
    .join('')
}

/** @param {readonly Counts[]} all */
export function sumTestCounts(all) {
  const total = { ...ZERO_TEST_COUNTS }
  for (const counts of all) for (const key of Object.keys(total)) total[key] += counts[key]
  return total
}

/** `N passed, N failed`, followed by `, N skipped` if any test was skipped or `alwaysSkips` is set. */
export function formatTestSummaryLine({ passed, failed, skipped }, alwaysSkips = false) {
  return `${passed} passed, ${failed} failed${skipped > 0 || alwaysSkips ? `, ${skipped} skipped` : ''}`
}

/** 1 if a test failed or none passed. In CI a skipped test fails the run too. */
export function exitCodeForTestCounts({ passed, failed, skipped }, isCi) {
  return failed > 0 || passed === 0 || (isCi && skipped > 0) ? 1 : 0
}
