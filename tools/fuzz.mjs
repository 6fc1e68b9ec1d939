import { execFileSync, spawnSync } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { parseArgs } from 'node:util'

/**
 * Runs the randomized tests on fresh seeds: `npm run fuzz -- [--seed N] [--scale N] [FILTER…]`.
 *
 * `--scale` multiplies the number of cases. A test is randomized if its file imports fast-check or `tests/support/seeds.ts`.
 */
const { values, positionals: filters } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: 'string', default: String(randomInt(100_000, 2 ** 30)) },
    scale: { type: 'string', default: '1' },
  },
})
const { seed, scale } = values
if (![seed, scale].every((text) => /^[1-9]\d*$/.test(text))) {
  console.error('--seed and --scale must be positive integers.')
  process.exit(2)
}

const pattern = "from '(fast-check|.*/seeds\\.ts)'"
const pathspecs = ['*.test.ts', '*.test.tsx', ':!*tests/conformance/*']
const all = execFileSync('git', ['grep', '--untracked', '-lE', pattern, '--', ...pathspecs], {
  encoding: 'utf8',
})
  .trim()
  .split('\n')
const files = all.filter((file) => filters.length === 0 || filters.some((part) => file.includes(part)))
if (files.length === 0) {
  console.error(`No randomized test file matches "${filters.join(' ')}". They are:\n${all.join('\n')}`)
  process.exit(2)
}

console.log(`Fuzzing ${files.length} test files with --seed ${seed} --scale ${scale}`)
const { status } = spawnSync(
  process.execPath,
  ['node_modules/vitest/vitest.mjs', 'run', '--testTimeout=0', ...files],
  { stdio: 'inherit', env: { ...process.env, FUZZ_SEED: seed, TEST_SCALE: scale } },
)
if (status !== 0) {
  console.error(`To reproduce a failure: npm run fuzz -- --seed ${seed} --scale ${scale} FILE`)
  process.exitCode = 1
}
