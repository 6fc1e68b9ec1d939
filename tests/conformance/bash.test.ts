import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

import { SHELL_TEST_CASES } from '../support/shell-scripts.ts'
import { installBinaryOrSkip } from './install.ts'
import { systemBinary } from './programs.ts'

// `src/sim/shell/shell.test.ts` checks the simulated shell against the same outputs.
test.for(SHELL_TEST_CASES)('bash prints the recorded output: %s', async ([script, output], context) => {
  await installBinaryOrSkip(context, systemBinary('bash'))
  expect(spawnSync('bash', ['--norc', '-c', script], { encoding: 'utf8' }).stdout).toBe(output)
})
