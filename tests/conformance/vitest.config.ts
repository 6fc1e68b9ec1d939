import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

import unit from '../../vite.config.ts'

const { setupFiles = [], execArgv = [], server = {} } = unit.test ?? {}

/** These simulate a cluster in real time, which fails if the other files leave them only a few percent of a core. */
const REAL_TIME = 'src/features/*/tests/conformance/*.realtime.test.ts'

const defineGroup = (groupOrder: number, name: string, include: string[], exclude: string[]) => ({
  test: {
    name,
    root: fileURLToPath(new URL('../..', import.meta.url)),
    include,
    exclude,
    sequence: { groupOrder },
    setupFiles: [setupFiles, 'tests/conformance/setup.ts'].flat(),
    execArgv,
    server,
    // With an empty cache, a test also waits for the programs it needs to be built.
    testTimeout: 45 * 60_000,
    hookTimeout: 45 * 60_000,
    // The first group's files start at once: most wait for real servers, and the others run at a lower priority.
    maxWorkers: groupOrder === 0 ? 16 : 2,
    maxConcurrency: 4,
  },
})

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    projects: [
      defineGroup(
        0,
        'concurrent',
        ['tests/conformance/*.test.ts', 'src/features/*/tests/conformance/*.test.ts'],
        [REAL_TIME],
      ),
      defineGroup(1, 'realtime', [REAL_TIME], []),
    ],
  },
})
