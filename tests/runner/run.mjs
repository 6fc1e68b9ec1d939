import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { findBrowser } from '../../tools/find-browser.mjs'
import {
  formatTestSummaryLine,
  countPlaywrightResults,
  countVitestResults,
  exitCodeForTestCounts,
  listFailedTests,
  ZERO_TEST_COUNTS,
  sumTestCounts,
} from './test-counts.mjs'

/**
 * Runs a suite or a single stage: `node tests/runner/run.mjs NAME [ARGUMENT…]`. A stage passes further arguments, such as a file filter, to
 * Vitest or Playwright. Every stage runs even if an earlier one failed, and the last line adds up their counts.
 * The suite `all` runs at full scale, and everything else at the scale that `TEST_SCALE` sets (`tests/support/scale.ts`).
 *
 * Vitest and Playwright run on the same Node as this script. Everything that is started by name uses the Node on `PATH`.
 */
const root = fileURLToPath(new URL('../..', import.meta.url))
const reports = join(root, 'node_modules/.cache/test-reports')
const [name = '', ...extra] = process.argv.slice(2)

const STAGES = {
  types: () => command('npm', 'run', '--silent', 'types'),
  lint: () => command('oxlint', '-c', 'oxlint.config.js', '--deny-warnings', '.'),
  format: () => command('oxfmt', '--check', '.'),
  layers: () => command('node', 'tools/layers.mjs'),
  unused: () => command('knip', '--no-progress'),
  build: () => command('vite', 'build', '--logLevel', 'error'),
  conventions: () => vitest('conventions', 'tests/tidy.test.ts'),
  unit: () => vitest('unit'),
  e2e: playwright,
  features: () => vitest('features', '--config', 'tests/features/vitest.config.ts'),
  browsers: () => vitest('browsers', '--config', 'tests/browsers/vitest.config.ts'),
  conformance: () => vitest('conformance', '--config', 'tests/conformance/vitest.config.ts'),
}
const STATIC = ['types', 'lint', 'format', 'layers', 'unused', 'build']
const SUITES = {
  check: [...STATIC, 'conventions'],
  test: [...STATIC, 'unit', 'e2e'],
  all: [...STATIC, 'features', 'unit', 'e2e', 'browsers', 'conformance'],
}
/** The next stage does not wait for these. Their build runs at the lowest priority, so it uses the time that the others leave idle. */
const BACKGROUND_STAGES = ['features']

if (!Object.hasOwn(SUITES, name) && !Object.hasOwn(STAGES, name)) {
  console.error(`Name a suite or a stage: ${Object.keys({ ...SUITES, ...STAGES }).join(', ')}`)
  process.exit(2)
}
if (Object.hasOwn(SUITES, name) && extra.length > 0) {
  console.error('To run some tests only, name their stage: node tests/runner/run.mjs unit|e2e FILTER')
  process.exit(2)
}
mkdirSync(reports, { recursive: true })
process.env.PATH = join(root, 'node_modules/.bin') + delimiter + process.env.PATH

if (name === 'all') process.env.TEST_SCALE = '1'

const failedTests = []
const stages = SUITES[name] ?? [name]
const results = []
for (const stage of stages) {
  console.log(`\n=== ${stage} (stage ${results.length + 1} of ${stages.length}, ${formatElapsed()} elapsed)`)
  results.push(runStage(stage))
  if (!BACKGROUND_STAGES.includes(stage)) await results.at(-1)
}
const rows = await Promise.all(results)
console.log()
// CI keeps only the end of the log, so the failures are repeated there.
for (const test of failedTests) console.log(`FAILED ${test}`)
for (const { stage, counts, seconds } of rows)
  console.log(`${stage.padEnd(12)}${String(seconds).padStart(5)} s   ${formatTestSummaryLine(counts)}`)
console.log(`${formatElapsed()} in total, with TEST_SCALE=${process.env.TEST_SCALE ?? 'quick'}`)
const total = sumTestCounts(rows.map(({ counts }) => counts))
if (total.notRun > 0) console.log(`Not run: upstream's Raft scripts, which are not on this machine.`)
console.log(`\n${formatTestSummaryLine(total, name === 'all' || name === 'conformance')}`)
process.exitCode = exitCodeForTestCounts(total, Boolean(process.env.CI))

/** Returns the time since the runner started, as `m:ss`. */
function formatElapsed() {
  const seconds = Math.round(process.uptime())
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

async function runStage(stage) {
  const started = Date.now()
  return { stage, counts: await STAGES[stage](), seconds: Math.round((Date.now() - started) / 1000) }
}

/** Resolves to whether the program could be started and exited with code 0. */
function succeeds(program, args, env = {}) {
  const shell = process.platform === 'win32' && program !== process.execPath
  const child = spawn(program, args, { cwd: root, shell, env: { ...process.env, ...env }, stdio: 'inherit' })
  return new Promise((resolve) => {
    child.on('error', () => resolve(false)).on('exit', (code) => resolve(code === 0))
  })
}

async function command(program, ...args) {
  return { ...ZERO_TEST_COUNTS, [(await succeeds(program, args)) ? 'passed' : 'failed']: 1 }
}

function vitest(stage, ...args) {
  const flags = ['run', '--allowOnly=false', '--reporter=default', '--reporter=json', ...args, ...extra]
  return counted(stage, countVitestResults, (file) =>
    succeeds(process.execPath, ['node_modules/vitest/vitest.mjs', ...flags, `--outputFile.json=${file}`]),
  )
}

async function playwright() {
  const env = {}
  try {
    env.CHROMIUM_PATH = await findBrowser(console.log)
  } catch (error) {
    console.error(error.message)
    return { ...ZERO_TEST_COUNTS, failed: 1 }
  }
  const flags = ['test', '--forbid-only', '--reporter=line,json', ...extra]
  return counted('e2e', countPlaywrightResults, (file) =>
    succeeds(process.execPath, ['node_modules/@playwright/test/cli.js', ...flags], {
      ...env,
      PLAYWRIGHT_JSON_OUTPUT_NAME: file,
    }),
  )
}

/** Counts the JSON report that `run` writes. A runner that fails outside any test counts as one failure. */
async function counted(stage, count, run) {
  const file = join(reports, `${stage}.json`)
  rmSync(file, { force: true })
  const succeeded = await run(file)
  if (!existsSync(file)) return { ...ZERO_TEST_COUNTS, failed: 1 }
  const report = JSON.parse(readFileSync(file, 'utf8'))
  failedTests.push(...listFailedTests(report))
  const counts = count(report)
  return { ...counts, failed: Math.max(counts.failed, succeeded ? 0 : 1) }
}
