import { defineConfig } from '@playwright/test'
import { availableParallelism } from 'node:os'

import { BROWSER_ARGS } from './tools/find-browser.mjs'

const SMOKE_FILES = 'e2e/smoke/*.spec.ts'
const executablePath = process.env.CHROMIUM_PATH
/** Most pages live for a few seconds, too briefly to repay optimizing their code, so only the hottest functions are optimized. */
const V8_FLAGS =
  '--invocation-count-for-maglev=4000 --invocation-count-for-turbofan=60000 --min-semi-space-size=32'

/** Only ends a step that hangs. On a busy machine, opening a recorded story takes over 30 s. */
const STEP_TIMEOUT_MS = 90_000

/** Tests the site in `dist/` in Chromium, so build first. */
export default defineConfig({
  projects: [
    { name: 'smoke', testMatch: SMOKE_FILES },
    { name: 'e2e', testMatch: '**/*.spec.ts', testIgnore: SMOKE_FILES },
  ],
  outputDir: 'test-results',
  globalSetup: ['./e2e/find-chromium.ts', './e2e/guide-server.ts'],
  // A test spends part of its time waiting for the cluster, so it takes more workers than cores to keep them busy.
  workers: Math.min(8, Math.ceil(1.5 * availableParallelism())),
  fullyParallel: true,
  timeout: 4 * STEP_TIMEOUT_MS,
  expect: { timeout: STEP_TIMEOUT_MS },
  reporter: 'list',
  use: {
    // A worker keeps its page between tests and resets its storage, which saves starting a renderer process each time.
    reuseContext: true,
    actionTimeout: STEP_TIMEOUT_MS,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [
        ...BROWSER_ARGS,
        '--force-color-profile=srgb',
        '--font-render-hinting=none',
        `--js-flags=${V8_FLAGS}`,
      ],
    },
  },
})
