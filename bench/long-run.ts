import { chromium } from '@playwright/test'
import { fileURLToPath } from 'node:url'

import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import type { BenchResult } from './engine.ts'

const BUSY_RUN = 'set.workload=50&speed=100&set.autoCompactionRetention=1m&play=0'
const SAMPLES = 10
const PLAY_MS = 5000

/** Plays, then returns the ms from when a pause was due until the next frame, or infinity if the playhead moved on. */
const PLAY_THEN_PAUSE = `(async () => {
  const wait = (ms) => new Promise((done) => setTimeout(done, ms))
  const due = performance.now() + ${PLAY_MS}
  etcdscope.play()
  await wait(${PLAY_MS})
  etcdscope.pause()
  await new Promise(requestAnimationFrame)
  const late = performance.now() - due
  const { at } = etcdscope.state()
  await wait(300)
  return etcdscope.state().at === at ? late : Infinity
})()`

/** Measures how fast the built page plays a busy run at 100x, and how soon Pause takes effect. */
export async function run(): Promise<BenchResult[]> {
  const site = await serveStaticFiles({ root: fileURLToPath(new URL('../dist/', import.meta.url)) })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } })
    await page.goto(`${site.url}#${BUSY_RUN}`)
    await page.waitForFunction(`window.etcdscope?.ready().then(() => true)`)
    const delays: number[] = []
    for (let i = 0; i < SAMPLES; i++) delays.push(await page.evaluate<number>(PLAY_THEN_PAUSE))
    const simulatedMs = 1000 * (await page.evaluate<number>('parseFloat(etcdscope.state().at)'))
    return [
      { name: 'busy run: slowest pause', value: Math.max(...delays), unit: 'ms', max: 200 },
      { name: 'busy run: speed', value: simulatedMs / (SAMPLES * PLAY_MS), unit: '× real time' },
    ]
  } finally {
    await browser.close()
    await site.close()
  }
}
