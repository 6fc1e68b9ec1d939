import { chromium, type Browser } from '@playwright/test'
import { fileURLToPath } from 'node:url'

import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import type { BenchResult } from './engine.ts'
import { measureFps, playWithTraffic } from './page.ts'
import { CLOSE_UPS } from '../src/model/view.ts'

const SAMPLE_SECONDS = 15

/** Measures the frame rate of each close-up with the CPU slowed four times, while ten writes and what they cause play. */
export async function run(): Promise<BenchResult[]> {
  const site = await serveStaticFiles({ root: fileURLToPath(new URL('../dist/', import.meta.url)) })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const results: BenchResult[] = []
    for (const focus of CLOSE_UPS) {
      const value = await measureCloseUp(browser, `${site.url}#t=5s&play=0&view=${focus}`)
      results.push({ name: `page, ${focus} close-up at 4x CPU throttle`, value, unit: 'frames / s', min: 25 })
    }
    return results
  } finally {
    await browser.close()
    await site.close()
  }
}

async function measureCloseUp(browser: Browser, url: string): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
  const cdp = await page.context().newCDPSession(page)
  await page.goto(url)
  await page.waitForSelector('html[data-etcdscope=ready]')
  await playWithTraffic(page, 20)
  await page.waitForTimeout(2000)
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })
  for (let i = 0; i < 10; i++) await page.evaluate(`etcdscope.act('etcdctl put city v${i} &')`)
  await page.evaluate('etcdscope.play()')
  const fps = await measureFps(page, SAMPLE_SECONDS)
  await page.close()
  return fps
}
