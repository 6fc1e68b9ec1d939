import { execFileSync, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'

import {
  formatTestSummaryLine,
  countVitestResults,
  exitCodeForTestCounts,
  sumTestCounts,
} from './test-counts.mjs'

/**
 * Runs the randomized unit tests on fresh seeds.
 *
 *     npm run fuzz -- [--seed N] [--scale N] [--out RESULT.json] [FILTER…]
 *     npm run fuzz -- --merge RESULT.json…
 *
 * `--scale` multiplies the number of cases. A test is randomized if its file imports fast-check or `tests/support/seeds.ts`.
 */
const root = fileURLToPath(new URL('../..', import.meta.url))
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(100_000, 2 ** 30)) },
    scale: { type: 'string', default: '1' },
    out: { type: 'string' },
    merge: { type: 'boolean' },
  },
})
if (![values.seed, values.scale].every((text) => /^[1-9]\d*$/.test(text))) {
  console.error('--seed and --scale must be positive integers.')
  process.exit(2)
}

const results = values.merge ? positionals.map(readJson) : [explore(values.seed, values.scale, positionals)]
if (values.out !== undefined) writeFileSync(values.out, JSON.stringify(results[0]))
for (const { seed, scale, counts, failures } of results) {
  console.log(`seed ${seed}, scale ${scale}: ${formatTestSummaryLine(counts)}`)
  for (const { file, title } of failures)
    console.log(`  ${title}\n    npm run fuzz -- --seed ${seed} --scale ${scale} ${file}`)
}
const total = sumTestCounts(results.map(({ counts }) => counts))
console.log(formatTestSummaryLine(total))
process.exitCode = exitCodeForTestCounts(total, true)

function explore(seed, scale, filters) {
  const pattern = "from '(fast-check|.*/seeds\\.ts)'"
  const pathspecs = ['*.test.ts', '*.test.tsx', ':!*tests/conformance/*']
  const all = execFileSync('git', ['grep', '-lE', pattern, '--', ...pathspecs], {
    cwd: root,
    encoding: 'utf8',
  })
    .split('\n')
    .filter((file) => file !== '')
  const files = all.filter((file) => filters.length === 0 || filters.some((part) => file.includes(part)))
  if (files.length === 0) {
    console.error(`No randomized test file matches "${filters.join(' ')}". They are:\n${all.join('\n')}`)
    process.exit(2)
  }
  console.log(`Fuzzing ${files.length} test files with --seed ${seed} --scale ${scale}`)
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-fuzz-'))
  const output = join(folder, 'vitest.json')
  const flags = ['--testTimeout=0', '--reporter=default', '--reporter=json', `--outputFile.json=${output}`]
  const { status } = spawnSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'run', ...flags, ...files],
    {
      cwd: root,
      stdio: 'inherit',
      env: { ...process.env, FUZZ_SEED: seed, TEST_SCALE: scale },
    },
  )
  const report = existsSync(output) ? readJson(output) : { testResults: [] }
  rmSync(folder, { recursive: true })
  const counts = countVitestResults(report)
  if (status !== 0 && counts.failed === 0) counts.failed = 1
  const failures = report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter((test) => test.status !== 'passed')
      .map(({ fullName }) => ({ file: relative(root, name), title: fullName })),
  )
  return { seed, scale, counts, failures }
}

function readJson(path) {
  return JSON.parse(readFileSync(path, 'utf8'))
}
