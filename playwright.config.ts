import { defineConfig, type PlaywrightTestConfig } from '@playwright/test'

import { BROWSER_ARGS } from './tools/find-browser.mjs'

const executablePath = process.env.CHROMIUM_PATH

/** Per-browser options. Each browser needs different settings to give the tests clipboard access. */
const BROWSERS: Readonly<Record<string, PlaywrightTestConfig['use']>> = {
  chromium: {
    browserName: 'chromium',
    permissions: ['clipboard-read', 'clipboard-write'],
    launchOptions: {
      ...(executablePath === undefined ? {} : { executablePath }),
      args: [...BROWSER_ARGS, '--force-color-profile=srgb', '--font-render-hinting=none'],
    },
  },
  firefox: {
    browserName: 'firefox',
    launchOptions: { firefoxUserPrefs: { 'dom.events.testing.asyncClipboard': true } },
  },
  webkit: { browserName: 'webkit', permissions: ['clipboard-read'] },
}

const browser = BROWSERS[process.env.E2E_BROWSER ?? 'chromium']
if (browser === undefined) throw new Error(`E2E_BROWSER must be one of ${Object.keys(BROWSERS).join(', ')}`)

/** Tests the site in `dist/`, so build first. `E2E_BROWSER` selects Firefox or WebKit instead of Chromium. */
export default defineConfig({
  testDir: 'e2e',
  outputDir: 'test-results',
  // A test spends part of its time waiting for the cluster, so three workers keep two cores busy.
  workers: 3,
  fullyParallel: true,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: 'list',
  use: { actionTimeout: 30_000, viewport: { width: 1440, height: 900 }, locale: 'en-US', ...browser },
})
