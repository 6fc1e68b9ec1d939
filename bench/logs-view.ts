import { chromium, type Browser } from '@playwright/test'
import { fileURLToPath } from 'node:url'

import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import type { BenchResult } from './engine.ts'
import { measureMainThread, playWithTraffic } from './page.ts'

const SAMPLE_SECONDS = 10
const ROUNDS = 3

/** Compares the main-thread time of the Logs view with the ring's, while both play the same stretch of the default run. */
export async function run(): Promise<BenchResult[]> {
  const site = await serveStaticFiles({ root: fileURLToPath(new URL('../dist/', import.meta.url)) })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    // Other processes can only add time, so each view keeps its best round.
    let [ring, logs] = [Infinity, Infinity]
    for (let round = 0; round < ROUNDS; round++) {
      ring = Math.min(ring, await measureView(browser, `${site.url}#t=8s&play=0&view=cluster`))
      logs = Math.min(logs, await measureView(browser, `${site.url}#t=8s&play=0&view=logs`))
    }
    return [
      { name: 'page, cluster view: main thread', value: ring, unit: 'task ms / s' },
      { name: 'page, Logs view: main thread', value: logs, unit: 'task ms / s' },
      {
        name: 'page, Logs view: main thread, relative',
        value: (100 * logs) / ring,
        unit: '% of cluster view',
        max: 200,
      },
    ]
  } finally {
    await browser.close()
    await site.close()
  }
}

/** Returns the main-thread time of a playing page, in milliseconds per second. */
async function measureView(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  await page.goto(url)
  await page.waitForSelector('html[data-etcdscope=ready]')
  await playWithTraffic(page)
  await page.waitForTimeout(3000)
  const { task } = await measureMainThread(page, cdp, SAMPLE_SECONDS)
  await page.close()
  return task
}
