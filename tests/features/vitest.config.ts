import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  // In a full run, a build gets only the CPU time that the other stages leave idle.
  test: { include: ['tests/features/*.test.ts'], testTimeout: 90 * 60_000, maxConcurrency: 2 },
})
