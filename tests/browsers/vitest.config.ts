import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  root: fileURLToPath(new URL('../..', import.meta.url)),
  test: {
    include: ['tests/browsers/*.test.ts'],
    testTimeout: 180_000,
    // On a clean machine, a browser's first test also waits for it to be installed.
    hookTimeout: 30 * 60_000,
    expect: { poll: { timeout: 60_000, interval: 100 } },
  },
})
