import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    include: ['tests/features/*.test.ts'],
    // In a full run, a build gets only the CPU time that the other stages leave idle.
    testTimeout: 90 * 60_000,
    // A cleanup hook deletes a copy of node_modules while those stages keep the machine busy.
    hookTimeout: 30 * 60_000,
  },
})
