import { defineConfig } from '@playwright/test'

import { BROWSER_ARGS } from './tools/find-browser.mjs'

const executablePath = process.env.CHROMIUM_PATH

/** Tests the site in `dist/` in Chromium, so build first. */
export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  // A test spends part of its time waiting for the cluster, so three workers keep two cores busy.
  workers: 3,
  fullyParallel: true,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: 'list',
  use: {
    actionTimeout: 30_000,
    viewport: { width: 1440, height: 900 },
    locale: 'en-US',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [...BROWSER_ARGS, '--force-color-profile=srgb', '--font-render-hinting=none'],
    },
  },
})
