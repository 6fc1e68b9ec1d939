import { findBrowser } from '../tools/find-browser.mjs'

/** Playwright's global setup: finds or installs Chromium. Each worker then reads its path in `playwright.config.ts`. */
export default async function findChromium(): Promise<void> {
  process.env.CHROMIUM_PATH = await findBrowser(console.log)
}
