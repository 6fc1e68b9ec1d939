/** Runs the real test runners on small suites, in a path with a space. A stage that goes wrong must never count as passed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'

import { runStage } from '../../tools/run-stage.mjs'

const folder = mkdtempSync(join(tmpdir(), 'etcdscope stage '))
const PLAYWRIGHT = JSON.stringify(createRequire(import.meta.url).resolve('@playwright/test'))
const FILES = {
  'mixed.test.js': `test('passes', () => {})
    describe('group', () => test('fails', () => expect('tea').toBe('milk')))
    test.skip('skips', () => {})`,
  'unloadable.test.js': `throw new Error('cannot load')`,
  'crash.test.js': `test('crashes', () => process.kill(process.pid, 'SIGKILL'))`,
  'unhandled.test.js': `test('passes', () => new Promise((resolve) => {
    Promise.reject(new Error('unhandled'))
    setTimeout(resolve)
  }))`,
  'mixed.spec.js': `const { test, expect } = require(${PLAYWRIGHT})
    test('passes', () => {})
    test.describe('group', () => test('fails', () => expect('tea').toBe('milk')))
    test.skip('skips', () => {})`,
}

beforeAll(() => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text)
  // The report's path has the space too.
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder)
})
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const run = (command: string, failOnSkip = true) => runStage(command, { print: () => {}, failOnSkip })
const vitest = (filters: string) => `vitest run ${filters} --root "${folder}" --globals --reporter=json`
const matching = (...patterns: RegExp[]): unknown[] =>
  patterns.map((pattern): unknown => expect.stringMatching(pattern))

test('Vitest: failed, skipped and crashed tests and a file that cannot be loaded are failures', async () => {
  const { passed, failures } = await run(vitest('mixed.test unloadable crash'))
  expect(passed).toBe(1)
  expect(failures.toSorted()).toEqual(
    matching(
      /crash\.test\.js › crashes/,
      /mixed\.test\.js › group › fails\n.*'tea' to be 'milk'/,
      /mixed\.test\.js › skips was skipped/,
      /unloadable\.test\.js\ncannot load/,
    ),
  )
})

test('Playwright: a failed test is a failure, and outside CI a skipped one is only listed', async () => {
  const command = `playwright test mixed.spec --config "${folder}" --output "${join(folder, 'out')}" --reporter=json`
  expect(await run(command, false)).toMatchObject({
    passed: 1,
    failures: matching(/^mixed\.spec\.js › group › fails\n[^]*Received: "tea"/),
    skipped: ['mixed.spec.js › skips'],
  })
})

test('a runner that fails although its tests pass is a failure', async () => {
  expect(await run(vitest('unhandled'))).toMatchObject({ passed: 1, failures: matching(/ended with 1$/) })
})

test('a runner that succeeds without a report is a failure', async () => {
  expect(await run('vitest --version')).toMatchObject({ passed: 0, failures: matching(/no readable report/) })
})

test('any other command counts as one test', async () => {
  expect(await run('npm --version')).toMatchObject({ passed: 1, failures: [] })
  expect(await run('node -e "console.log(7); process.exitCode = 3"')).toMatchObject({
    passed: 0,
    failures: matching(/ended with 3$/),
    tail: matching(/7/),
  })
})
