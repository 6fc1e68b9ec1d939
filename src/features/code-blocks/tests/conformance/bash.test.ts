import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

import { SHELL_TEST_CASES } from '../shell-scripts.ts'
import { installBinaryOrSkip } from '../../../../../tests/conformance/install.ts'
import { systemBinary } from '../../../../../tests/conformance/programs.ts'

// `src/features/code-blocks/worker/shell/shell.test.ts` checks the simulated shell against the same outputs.
test.for(SHELL_TEST_CASES)('bash prints the recorded output: %s', async ([script, output], context) => {
  await installBinaryOrSkip(context, systemBinary('bash'))
  expect(spawnSync('bash', ['--norc', '-c', script], { encoding: 'utf8' }).stdout).toBe(output)
})
