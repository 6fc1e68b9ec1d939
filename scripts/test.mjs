import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

import { findBrowser } from './find-browser.mjs'
import { nearTests } from './near-tests.mjs'
import { cpuSecondsOf, runFor, say } from './stage.mjs'

/**
 * The whole suite. Every stage runs, whatever failed before it; each adds its counts; the last line is their sum.
 * `node scripts/test.mjs unit e2e` runs the named stages only, `check` those that a commit should have seen.
 */
const root = fileURLToPath(new URL('..', import.meta.url))
const scratch = mkdtempSync(join(tmpdir(), 'etcdscope-test-'))
const bin = (name) => join(root, 'node_modules', '.bin', name)

/** Too dear for the eight minutes of `npm test`. */
const ONLY_LONG = [
  'tests/support/why-fuzz/why-fuzz.test.ts',
  'src/engine/sim/backend-life.test.ts',
  'src/engine/sim/power-cut.test.ts',
  'src/engine/sim/faults/disk-faults.test.ts',
  'src/ui/opening/telling.test.ts',
  'src/worker/lens/disk.test.ts',
  'tests/pacing-view.test.ts',
  'tests/replay-in-lab.test.ts',
  'tests/signs.test.ts',
  'tests/stops.test.ts',
]

const STAGES = {
  build: check(bin('vite'), ['build', '--logLevel', 'warn']),
  size: check(process.execPath, ['scripts/size.mjs']),
  types: check(bin('tsgo'), ['--noEmit', '-p', 'tsconfig.json']),
  'types-engine': check(bin('tsgo'), ['--noEmit', '-p', 'tsconfig.engine.json']),
  'types-scripts': check(bin('tsgo'), ['--noEmit', '-p', 'tsconfig.scripts.json']),
  layers: check(process.execPath, ['scripts/layers.mjs']),
  format: check(bin('oxfmt'), ['--check', '.']),
  lint: check(bin('oxlint'), ['-c', 'oxlint.config.js', '--deny-warnings', '.']),
  /** `npm run test:etcd` with the etcd on the path alone and fewer random requests. */
  etcd: counted(['scripts/test-etcd.mjs'], {
    SEQUENCES: '80',
    LINES: '30',
    SCRIPTS: '25',
    ETCD_BUILDS: '/none',
  }),
  unit: (stage) =>
    unit(
      stage,
      ONLY_LONG.map((file) => `--exclude=${file}`),
    ),
  /** Every file, and random tests play many more cases: `npm run test:long`. */
  long: (stage) => unit(stage, [], { LONG: '1' }),
  near,
  e2e: (stage) => e2e(stage, ['--grep-invert', '@long']),
  /** One story in a browser. */
  story: (stage) => e2e(stage, ['guide', '--grep', 'a lesson by keyboard']),
  /** Everything that a browser can be asked, also what takes too long for every change: `npm run test:browsers`. */
  browsers: (stage) => e2e(stage, [], { EVERY_LOOK: '1' }),
  /** The core story in Firefox and WebKit. Node 20 has its WebSocket behind a flag. */
  'other-browsers': counted(['--experimental-websocket', 'scripts/other-browsers.mjs']),
}
const STATIC = ['types', 'types-engine', 'types-scripts', 'layers', 'format', 'lint']
/** Rows run side by side. Browsers and real servers wait a good part of their time, so that three rows keep two cores busy. */
const ALL = [['build', 'size', 'e2e', ...STATIC], ['unit'], ['etcd']]
const CHECK = [
  ['build', 'story', 'layers', 'format', 'lint'],
  ['types', 'types-engine', 'types-scripts', 'near'],
]
/** So many test files of a change take about a minute beside the other stages. */
const MOST_NEAR = 12
/** Sees every change, in two seconds. */
const HOUSE_RULES = 'tests/tidy.test.ts'

const asked = process.argv.slice(2)
const isCheck = asked.length === 1 && asked[0] === 'check'
const wanted = isCheck ? [] : asked
const rows = isCheck ? CHECK : wanted.length > 0 ? [wanted] : ALL
const unknown = wanted.find((name) => !Object.hasOwn(STAGES, name))
if (unknown !== undefined) {
  console.error(`There is no stage "${unknown}": ${Object.keys(STAGES).join(', ')}`)
  process.exit(2)
}

const began = Date.now()
const results = []
/** Tests with how long they took, in milliseconds. */
const durations = []
await Promise.all(rows.map(runInTurn))
rmSync(scratch, { recursive: true, force: true })
report()

async function runInTurn(names) {
  for (const name of names) {
    const started = Date.now()
    const { passed, failed } = await STAGES[name](name)
    results.push({ name, passed, failed, seconds: (Date.now() - started) / 1000, cpu: cpuSecondsOf(name) })
    say(name, `${passed} passed, ${failed} failed`)
  }
}

function report() {
  console.log('\nthe dearest tests')
  for (const { name, ms } of durations.sort((a, b) => b.ms - a.ms).slice(0, 5))
    console.log(`${(ms / 1000).toFixed(1).padStart(7)} s  ${name}`)
  console.log('\nstage           wall       CPU  passed  failed')
  for (const { name, passed, failed, seconds, cpu } of results)
    console.log(row(name, seconds, cpu, passed, failed))
  const sum = (key) => results.reduce((total, result) => total + result[key], 0)
  const [passed, failed] = [sum('passed'), sum('failed')]
  console.log(row('all', (Date.now() - began) / 1000, sum('cpu'), passed, failed))
  console.log(`\n${passed} passed, ${failed} failed`)
  process.exitCode = failed > 0 || passed === 0 ? 1 : 0
}

function row(name, seconds, cpu, passed, failed) {
  const time = (value) => (value === null ? '?' : `${value.toFixed(1)} s`).padStart(10)
  return `${name.padEnd(12)}${time(seconds)}${time(cpu)}${String(passed).padStart(8)}${String(failed).padStart(8)}`
}

function check(command, args) {
  return async (stage) => {
    const { code } = await runFor(stage, command, args, { cwd: root })
    return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 }
  }
}

async function unit(stage, more = [], env = {}) {
  const file = join(scratch, 'vitest.json')
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`]
  const { code } = await runFor(stage, bin('vitest'), ['run', ...reporters, ...more], { cwd: root, env })
  const result = read(file)
  if (result === null) return { passed: 0, failed: 1 }
  for (const { assertionResults } of result.testResults)
    for (const { title, duration } of assertionResults) durations.push({ name: title, ms: duration ?? 0 })
  const broken = result.testResults.filter(
    (file) => file.status === 'failed' && file.assertionResults.length === 0,
  )
  const failures = result.numFailedTests + broken.length
  return { passed: result.numPassedTests, failed: failures === 0 && code !== 0 ? 1 : failures }
}

/** The unit tests nearest to what differs from the last commit. */
async function near(stage) {
  const git = (...args) =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\n').filter(Boolean)
  const fresh = git('ls-files', '--others', '--exclude-standard')
  const changed = [...git('diff', '--name-only', '--relative', '--diff-filter=d', 'HEAD'), ...fresh]
  const files = [...git('ls-files'), ...fresh].filter((file) => existsSync(join(root, file)))
  const tests = nearTests(root, files, changed)
  const counts = await unit(stage, [HOUSE_RULES, ...tests.slice(0, MOST_NEAR)])
  const left = tests.length - MOST_NEAR
  if (left > 0)
    say(stage, `these were the ${MOST_NEAR} nearest test files; ${left} more may see this change: npm test`)
  return counts
}

async function e2e(stage, more, env = {}) {
  const file = join(scratch, 'playwright.json')
  let browser
  try {
    browser = await findBrowser((line) => say(stage, line))
  } catch (error) {
    say(stage, error.message)
    return { passed: 0, failed: 1 }
  }
  const { code } = await runFor(stage, bin('playwright'), ['test', '--reporter=list,json', ...more], {
    cwd: root,
    env: { ...env, CHROMIUM_PATH: browser, PLAYWRIGHT_JSON_OUTPUT_NAME: file },
  })
  const result = read(file)
  if (result === null) return { passed: 0, failed: 1 }
  for (const suite of result.suites) collect(suite)
  const failures = result.stats.unexpected + result.stats.flaky
  return { passed: result.stats.expected, failed: failures === 0 && code !== 0 ? 1 : failures }
}

function collect({ specs = [], suites = [] }) {
  for (const { title, tests } of specs)
    for (const { results: runs } of tests)
      for (const { duration } of runs) durations.push({ name: title, ms: duration })
  for (const suite of suites) collect(suite)
}

/** A script whose last line counts, also when what it needs is not to be had. */
function counted(args, env = {}) {
  return async (stage) => {
    const { code, output } = await runFor(stage, process.execPath, args, { cwd: root, env })
    const counts = /(\d+) passed, (\d+) failed\s*$/.exec(output)
    if (counts === null) return { passed: 0, failed: 1 }
    return { passed: Number(counts[1]), failed: Number(counts[2]) || (code === 0 ? 0 : 1) }
  }
}

function read(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'))
  } catch {
    return null
  }
}
