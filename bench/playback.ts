/** The cost of a page that plays. CPU time includes every process and worker of the browser. */
import type { Page } from '@playwright/test'
import { setTimeout as sleep } from 'node:timers/promises'

import { defined } from '../src/base/assert.ts'
import { RUN_INPUT } from './support/inputs.ts'
import { measureCpu, openRandomRun, openUrl, waitForIdleBrowser, withPage } from './support/pages.ts'
import type { Trial } from './support/trial.ts'

const SAMPLE_SECONDS = 3
const CLICK_INTERVAL_MS = 100
/** The clicks after a burst whose cost is measured. */
const MEASURED_CLICKS = 5

/** Records the longest time between two frames in `window.worstFrame`. */
const WATCH_FRAMES = `window.worstFrame = 0
requestAnimationFrame(function watch(_, last = performance.now()) {
  const now = performance.now()
  worstFrame = Math.max(worstFrame, now - last)
  requestAnimationFrame((time) => watch(time, now))
})`

export function run(trial: Trial): Promise<void> {
  const play = async (page: Page): Promise<void> => {
    await measureSteadyPlay(page, trial)
    await measureImpatientClicks(page, trial)
  }
  return withPage(trial, play, 'no-preference')
}

async function measureSteadyPlay(page: Page, trial: Trial): Promise<void> {
  const measure = trial.group('page', RUN_INPUT)
  const sampleCpu = async (): Promise<number> => {
    await sleep(1000)
    return (await measureCpu(trial.browser, () => sleep(1000 * SAMPLE_SECONDS))) / SAMPLE_SECONDS
  }
  await openRandomRun(page, trial)
  await page.evaluate('etcdscope.play()')
  await measure('Play at rest', sampleCpu, 'CPU ms/s')
  await page.evaluate(WATCH_FRAMES)
  await clickWrite(await aimAtWrite(page), 3, 1500)
  await measure('Worst animation frame around three writes', () => page.evaluate<number>('worstFrame'))
  await page.evaluate(`etcdscope.act('traffic').then(() => etcdscope.play(100))`)
  const readSeconds = () => page.evaluate<number>('parseFloat(etcdscope.state().at)')
  const start = await readSeconds()
  await sleep(1000 * SAMPLE_SECONDS)
  await measure('Speed at 100×', async () => ((await readSeconds()) - start) / SAMPLE_SECONDS, '× real time')
}

async function measureImpatientClicks(page: Page, { browser, site, scale, group }: Trial): Promise<void> {
  const measure = group('page', '30 clicks, 10 per second')
  const readRevision = () => page.evaluate<number>('etcdscope.state().revision')
  await openUrl(page, `${site}#tour=0&play=1`)
  const [click, start] = [await aimAtWrite(page), await readRevision()]
  await clickWrite(click, 30 * scale)
  await measure('Writes that commit during the clicking', async () => (await readRevision()) - start, 'count')
  // While the page is paused, all of its work is the click's.
  await page.evaluate('etcdscope.pause()')
  await waitForIdleBrowser(browser)
  const clickMore = async (): Promise<void> => {
    for (let i = 0; i < MEASURED_CLICKS; i++) await click().then(() => waitForIdleBrowser(browser))
  }
  const take = async () => (await measureCpu(browser, clickMore, 'renderer')) / MEASURED_CLICKS
  await measure('One more click', take, 'CPU ms')
}

/** Returns a function that clicks *Write a key*. A locator's own click would query the page each time. */
async function aimAtWrite(page: Page): Promise<() => Promise<void>> {
  const box = defined(await page.getByRole('button', { name: 'Write a key' }).boundingBox(), 'it is shown')
  return () => page.mouse.click(box.x + box.width / 2, box.y + box.height / 2)
}

async function clickWrite(click: () => Promise<void>, count: number, intervalMs = CLICK_INTERVAL_MS) {
  for (let i = 0; i < count; i++) await Promise.all([click(), sleep(intervalMs)])
}
