import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

import unit from '../../vite.config.ts'

const { setupFiles = [], execArgv = [], server = {} } = unit.test ?? {}

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    include: ['tests/conformance/*.test.ts', 'src/features/*/tests/conformance/*.test.ts'],
    setupFiles: [setupFiles, 'tests/conformance/setup.ts'].flat(),
    execArgv,
    server,
    // With an empty cache, a test also waits for the programs it needs to be built.
    testTimeout: 45 * 60_000,
    hookTimeout: 45 * 60_000,
    // All files start at once: most wait for real servers, and the others run at a lower priority.
    maxWorkers: 16,
    maxConcurrency: 4,
  },
})
