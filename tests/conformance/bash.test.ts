import { spawnSync } from 'node:child_process'
import { expect, test } from 'vitest'

import { SHELL_SCRIPTS } from '../support/shell-scripts.ts'
import { requireProgram } from './install.ts'
import { systemProgram } from './programs.ts'

// `src/sim/shell/shell.test.ts` checks the simulated shell against the same outputs.
test.for(SHELL_SCRIPTS)('bash prints the recorded output: %s', async ([script, output], context) => {
  await requireProgram(context, systemProgram('bash'))
  expect(spawnSync('bash', ['--norc', '-c', script], { encoding: 'utf8' }).stdout).toBe(output)
})
