import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { createInterface } from 'node:readline'
import { stripVTControlCharacters } from 'node:util'

/** @typedef {{ name: string, status: 'passed' | 'failed' | 'skipped', errors: string[] }} TestOutcome */

/** Lines to keep from the end of a stage's output. They have a linter's findings, or the diff that Vitest's report omits. */
const TAIL_LINES = 40

/** By program: how to make a test runner write its JSON report to a file, and how to list the tests in that report. */
const RUNNERS = {
  vitest: { reportTo: (file) => ({ flags: ` --outputFile.json="${file}"` }), listTests: listVitestTests },
  playwright: {
    reportTo: (file) => ({ env: { PLAYWRIGHT_JSON_OUTPUT_FILE: file } }),
    listTests: listPlaywrightTests,
  },
}

/**
 * Runs a command line, and counts its tests. A command other than a test runner counts as one test, and a test runner must
 * have its `json` reporter on. The stage also fails if the command does, if it leaves no report, or if no test passes.
 *
 * The command runs in a shell, because on Windows npm and the programs that it installs are `.cmd` files. It must be valid
 * in both sh and cmd.
 *
 * @param {string} command
 * @param {{ print: (line: string) => void, failOnSkip: boolean }} options
 */
export async function runStage(command, { print, failOnSkip }) {
  const runner = RUNNERS[command.split(' ')[0]]
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-report-'))
  const report = join(folder, 'report.json')
  const { flags = '', env = {} } = runner?.reportTo(report) ?? {}
  const child = spawn(command + flags, {
    env: { ...process.env, PLAYWRIGHT_LIST_PRINT_FAILURES_INLINE: '1', ...env },
    shell: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  /** @type {string[]} */
  const output = []
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => {
      output.push(line)
      print(line)
    })
  const [exitCode, signal] = await once(child, 'close')

  /** @type {TestOutcome[]} */
  const tests = runner === undefined ? [] : readReport(report, runner, command)
  rmSync(folder, { recursive: true })
  const withStatus = (status) => tests.filter((test) => test.status === status)
  const passed = runner === undefined ? Number(exitCode === 0) : withStatus('passed').length
  const failures = withStatus('failed').map(({ name, errors }) => [name, ...summarize(errors)].join('\n'))
  const skipped = withStatus('skipped').map(({ name }) => name)
  if (failures.length === 0 && exitCode !== 0) failures.push(`${command} ended with ${signal ?? exitCode}`)
  if (failOnSkip) failures.push(...skipped.splice(0).map((name) => `${name} was skipped`))
  if (failures.length === 0 && passed === 0) failures.push(`${command} ran no test`)
  return { passed, failures, skipped, tail: output.slice(-TAIL_LINES) }
}

/** Lists a report's tests. A missing or incomplete report counts as one failed test. */
function readReport(file, runner, command) {
  try {
    return runner.listTests(JSON.parse(readFileSync(file, 'utf8')))
  } catch (error) {
    return [{ name: `${command} left no readable report`, status: 'failed', errors: [error.message] }]
  }
}

/** Any other status is a failure. That includes `pending`, which the tests of a crashed worker keep. */
const VITEST_STATUSES = { passed: 'passed', skipped: 'skipped', todo: 'skipped' }

/** @param {import('vitest/node').JsonTestResults} report */
function listVitestTests({ testResults }) {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative('.', name)
    const tests = assertionResults.map((test) => ({
      name: [file, ...test.ancestorTitles, test.title].join(' › '),
      status: VITEST_STATUSES[test.status] ?? 'failed',
      errors: test.failureMessages ?? [],
    }))
    // A file also fails if it cannot be loaded, or if one of its hooks throws.
    const failedByItself = status === 'failed' && !tests.some((test) => test.status === 'failed')
    return failedByItself ? [...tests, { name: file, status, errors: [message] }] : tests
  })
}

/** Any other status is a failure, `flaky` included. */
const PLAYWRIGHT_STATUSES = { expected: 'passed', skipped: 'skipped' }

/** @param {import('@playwright/test/reporter').JSONReport} report */
function listPlaywrightTests({ suites, errors }) {
  /** @type {(suite: import('@playwright/test/reporter').JSONReportSuite, parents: string[]) => TestOutcome[]} */
  const listSuite = ({ title, specs, suites }, parents) => [
    ...specs.flatMap((spec) =>
      spec.tests.map(({ status, results }) => ({
        name: [...parents, title, spec.title].join(' › '),
        status: PLAYWRIGHT_STATUSES[status] ?? 'failed',
        errors: results.flatMap(({ errors }) => errors.map(({ message }) => message)),
      })),
    ),
    ...(suites ?? []).flatMap((suite) => listSuite(suite, [...parents, title])),
  ]
  return [
    ...suites.flatMap((suite) => listSuite(suite, [])),
    ...errors.map(({ stack, message }) => ({
      name: 'Playwright, outside any test',
      status: 'failed',
      errors: [stack ?? message],
    })),
  ]
}

/** Returns the first lines of a test's errors, and the first stack frames after them, which say which assertion failed. */
function summarize(errors) {
  const lines = stripVTControlCharacters(errors.join('\n'))
    .split('\n')
    .filter((line) => line !== '' && !/^\s*at .*node_modules/.test(line))
  const frames = lines.splice(15).filter((line) => /^\s*at /.test(line))
  return [...lines, ...frames.slice(0, 3)]
}
