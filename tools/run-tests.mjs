import assert from 'node:assert/strict'

import { runStage } from './run-stage.mjs'

/**
 * Runs the stages of `npm test`, `npm run test:all` or `npm run check`, and adds up their results. Every stage runs even
 * if an earlier one failed. The last line is `N passed, N failed`.
 */

const [suite, ...extra] = process.argv.slice(2)

/** All reporters print a failure in full. Those of `all` also print the time of each file, which shows the slow ones. */
const REPORTERS =
  suite === 'all' ? { vitest: 'default', playwright: 'list' } : { vitest: 'minimal', playwright: 'dot' }

const vitest = (...projects) =>
  `vitest run --allowOnly=false --reporter=${REPORTERS.vitest} --reporter=json ${projects.map((name) => `--project=${name}`).join(' ')}`
const playwright = (project) =>
  `playwright test --forbid-only --reporter=${REPORTERS.playwright},json --project=${project}`

const STAGES = {
  types: 'tsc --checkers 1',
  unit: vitest('unit'),
  build: 'vite build --logLevel warn',
  smoke: playwright('smoke'),
  // The rest of `npm run types`: the engine without the types of the DOM and Node, and the JavaScript files.
  'more-types': 'tsc --checkers 1 -p tsconfig.engine.json && tsc --checkers 1 -p tsconfig.scripts.json',
  lint: 'oxlint -c oxlint.config.js --deny-warnings .',
  format: 'oxfmt --check .',
  layers: 'node tools/layers.mjs',
  unused: 'knip --no-progress',
  conventions: vitest('conventions'),
  // In one run, the long files of one kind overlap with the short files of another.
  integration: vitest('drawing', 'project', 'simulation'),
  component: vitest('component'),
  conformance: vitest('conformance', 'conformance-realtime'),
  e2e: playwright('e2e'),
  webdriver: vitest('webdriver'),
  // After `build`, the site's static files are rendered on request. This builds them too, and checks the site's size.
  release: 'npm run --silent release',
}
const STATIC_CHECKS = ['more-types', 'lint', 'format', 'layers', 'unused']

/**
 * A suite is a list of phases. A phase is a list of sequences of stages, and its sequences run side by side. That saves
 * time because the builds, `types` and the static checks leave a core idle, and `smoke` often waits for the page.
 */
const SUITES = {
  test: [[['types'], ['unit'], ['build', 'smoke']]],
  check: [[['conventions', 'types'], STATIC_CHECKS]],
  all: [
    [
      ['unit', 'component'],
      ['release', 'smoke'],
    ],
    [['integration'], ['conventions', 'types', ...STATIC_CHECKS]],
    // Each kind of browser test keeps two cores busy by itself, and real servers need a quiet machine.
    [['e2e', 'webdriver', 'conformance']],
  ],
}
assert.deepEqual(
  [...SUITES.all.flat(2), 'build'].toSorted(),
  Object.keys(STAGES).toSorted(),
  '`all` must run every stage except `build`, which is part of `release`',
)

if (!Object.hasOwn(SUITES, suite) || extra.length > 0) {
  console.error('To run some tests only, use `npx vitest run PATH` or `npx playwright test PATH`.')
  process.exit(2)
}

// Ctrl-C also reaches the running stages. Wait for their reports, and start no others.
let isInterrupted = false
process.once('SIGINT', () => (isInterrupted = true))

const results = []
for (const phase of SUITES[suite]) results.push(...(await Promise.all(phase.map(runInOrder))).flat())
if (isInterrupted) process.exit(130)

// A CI log may keep only its end, so the failures are repeated there.
const failed = results.filter(({ failures }) => failures.length > 0)
for (const { stage, tail } of failed) console.log(`\nThe output of ${stage} ended with:\n${tail.join('\n')}`)
for (const failure of failed.flatMap(({ failures }) => failures)) console.log(`\nFAILED ${failure}`)
console.log()
for (const result of results)
  console.log(`${result.stage.padEnd(12)}${String(result.seconds).padStart(5)} s   ${formatCounts([result])}`)
console.log(`${'total'.padEnd(12)}${process.uptime().toFixed(0).padStart(5)} s   (some stages overlap)\n`)
if (suite !== 'all') console.log('`npm run test:all` runs the remaining tests and checks.')
console.log(formatCounts(results))
process.exitCode = failed.length > 0 ? 1 : 0

async function runInOrder(stages) {
  const results = []
  for (const stage of stages) {
    if (isInterrupted) break
    const started = Date.now()
    const print = (line) => console.log(`[${stage}] ${line}`)
    print(STAGES[stage])
    const result = await runStage(STAGES[stage], { print, failOnSkip: Boolean(process.env.CI) })
    results.push({ ...result, stage, seconds: Math.round((Date.now() - started) / 1000) })
  }
  return results
}

function formatCounts(results) {
  const passed = results.reduce((sum, result) => sum + result.passed, 0)
  const failed = results.flatMap(({ failures }) => failures).length
  const skipped = results.flatMap((result) => result.skipped).length
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
}
