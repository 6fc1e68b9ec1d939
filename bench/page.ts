import { chromium, type Browser, type CDPSession, type Page } from '@playwright/test'
import { fileURLToPath } from 'node:url'

import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import type { BenchResult } from './engine.ts'

const SECONDS = 5
/**
 * Sampling time under CPU throttling. It is longer because the frame rate then depends on what happens in each second
 * of the run.
 */
const THROTTLED_SECONDS = 15
/** Sampling time for the tour, which covers its write. */
const TOUR_SECONDS = 6
const BUSY_CLUSTER_HASH = 'seed=3&members=9&set.latencyMs=520&set.electionMs=5000&set.workload=13'

interface MainThreadLoad {
  /** Main-thread CPU time in ms per second, excluding other processes and the frame-counting probe. */
  readonly task: number
  readonly script: number
  readonly layouts: number
  /**
   * Frames per second, counted in a separate pass because the `requestAnimationFrame` probe alone costs 29 ms of task
   * time per second in an empty page.
   */
  readonly frames: number
}

/** Measures the startup time and rendering cost of the built page on its default run, in a browser without a GPU. */
export async function run(): Promise<BenchResult[]> {
  const site = await serveStaticFiles({ root: fileURLToPath(new URL('../dist/', import.meta.url)) })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const start = await measureStartup(browser, site.url)
    const slow = await measureStartup(browser, site.url, 6)
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
    const cdp = await page.context().newCDPSession(page)
    const reference = await measureBrowserCpu(
      browser,
      page,
      `data:text/html,${encodeURIComponent(MOVING_DOTS)}`,
    )
    const playground = await measureBrowserCpu(browser, page, `${site.url}#v=1`, { hasTraffic: true })
    await page.evaluate('localStorage.clear()')
    await page.goto('about:blank')
    await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
    await page.goto(site.url)
    await page.getByRole('button', { name: 'Write a key' }).click()
    const tour = await measureMainThread(page, cdp, TOUR_SECONDS)
    await page.goto('about:blank')
    await page.goto(site.url)
    await page.getByRole('button', { name: 'Skip the tour' }).click()
    await page
      .getByRole('button', { name: /^n1, .*commit/ })
      .first()
      .waitFor()
    await playWithTraffic(page)
    await page.waitForTimeout(10_000)
    const running = await measureMainThread(page, cdp, THROTTLED_SECONDS)
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })
    const throttled = await measureFps(page, THROTTLED_SECONDS)
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 })
    await page.keyboard.press('i')
    await page.waitForTimeout(3000)
    const inside = await measureMainThread(page, cdp, THROTTLED_SECONDS)
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 4 })
    const insideThrottled = await measureFps(page, THROTTLED_SECONDS)
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: 1 })
    await page.keyboard.press('i')
    await page.getByRole('contentinfo').getByRole('button', { name: 'Pause', exact: true }).click()
    await page.mouse.move(1, 1)
    await page.waitForTimeout(1500)
    const paints = await countPaints(page)
    const crowd = await measureBusyCluster(page, cdp, site.url)
    return [
      { name: 'page, first visit: first paint', value: start.paint, unit: 'ms', max: 400 },
      { name: 'page, first visit: until the user can write', value: start.ready, unit: 'ms', max: 1400 },
      {
        name: 'page, first visit at 6x CPU throttle: first picture',
        value: slow.paint,
        unit: 'ms',
        max: 1000,
      },
      { name: 'page, first visit at 6x CPU throttle: layout shift', value: slow.shift, unit: '', max: 0.02 },
      { name: 'page, background traffic: whole browser', value: playground, unit: 'CPU ms / s' },
      {
        name: 'page, background traffic: whole browser',
        value: playground / reference,
        unit: '× two moving dots',
        max: 3.4,
      },
      { name: 'page, tour: main thread', value: tour.task, unit: 'task ms / s' },
      { name: 'page, 5 members running: main thread', value: running.task, unit: 'task ms / s' },
      { name: 'page, 5 members running: script', value: running.script, unit: 'script ms / s' },
      { name: 'page, 5 members running', value: running.frames, unit: 'frames / s', min: 55 },
      { name: 'page, 5 members running: layouts', value: running.layouts, unit: 'layouts / s' },
      { name: 'page at 4x CPU throttle', value: throttled, unit: 'frames / s', min: 41 },
      {
        name: 'page, inside view: main thread',
        value: inside.task / running.task,
        unit: '× cluster view',
        max: 1.3,
      },
      { name: 'page, inside view at 4x CPU throttle', value: insideThrottled, unit: 'frames / s', min: 37 },
      { name: 'page, paused: paints in 5 s', value: paints, unit: 'paints', max: 0 },
      {
        name: `page, 9 members, ${crowd.messages} messages in flight`,
        value: crowd.load.task / crowd.load.frames,
        unit: 'task ms / frame',
        max: 17,
      },
    ]
  } finally {
    await browser.close()
    await site.close()
  }
}

/** The least that an animated stage can cost: a canvas of its size, on which two dots move in every frame. */
const MOVING_DOTS = `<canvas width=1256 height=680></canvas><script>
const ctx = document.querySelector('canvas').getContext('2d', { alpha: false })
requestAnimationFrame(function paint(ms) {
  ctx.fillStyle = 'hsl(' + (ms % 360) + ' 50% 50%)'
  for (const [x, y] of [[300, 100], [900, 550]]) ctx.fillRect(x + (ms / 20) % 50, y, 8, 8)
  requestAnimationFrame(paint)
})</script>`

/** Turns on background traffic, without which the default run is idle, skips `skipSeconds` of it, and plays. */
export async function playWithTraffic(page: Page, skipSeconds = 0): Promise<void> {
  await page.evaluate(`etcdscope.act('traffic')`)
  if (skipSeconds > 0) await page.evaluate(`etcdscope.act('wait ${skipSeconds}s')`)
  await page.evaluate('etcdscope.play()')
}

/** Returns the CPU ms per second of all the browser's processes and workers, over ten seconds after a page has settled. */
async function measureBrowserCpu(
  browser: Browser,
  page: Page,
  url: string,
  { hasTraffic = false } = {},
): Promise<number> {
  const cdp = await browser.newBrowserCDPSession()
  const cpuSeconds = async (): Promise<number> =>
    (await cdp.send('SystemInfo.getProcessInfo')).processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
  await page.goto(url)
  if (hasTraffic) {
    await page.waitForFunction('window.etcdscope?.ready().then(() => true)')
    await playWithTraffic(page)
  }
  await page.waitForTimeout(SECONDS * 1000)
  const before = await cpuSeconds()
  const wall = await seconds(() => page.waitForTimeout(2 * SECONDS * 1000))
  return (1000 * ((await cpuSeconds()) - before)) / wall
}

/**
 * First-visit timings in ms since the first byte, plus the layout shift. `ready` is when the live page has replaced the
 * poster.
 */
interface StartupTimings {
  readonly paint: number
  readonly ready: number
  readonly shift: number
}

/** Returns the median timings of five first visits, each with an empty cache. */
async function measureStartup(browser: Browser, site: string, cpuSlowdown = 1): Promise<StartupTimings> {
  const visits: StartupTimings[] = []
  for (let i = 0; i < 5; i++) {
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
    const page = await context.newPage()
    const cdp = await context.newCDPSession(page)
    await cdp.send('Emulation.setCPUThrottlingRate', { rate: cpuSlowdown })
    await page.addInitScript(STARTUP_PROBE)
    await page.goto(site)
    await page.waitForFunction('window.readyAt !== undefined')
    visits.push(
      await page.evaluate<StartupTimings>(`(() => {
        const byte = performance.getEntriesByType('navigation')[0].responseStart
        const paint = performance.getEntriesByName('first-contentful-paint')[0].startTime
        return { paint: paint - byte, ready: readyAt - byte, shift: shifted }
      })()`),
    )
    await context.close()
  }
  const middle = (name: keyof StartupTimings): number => median(visits.map((one) => one[name]))
  return { paint: middle('paint'), ready: middle('ready'), shift: middle('shift') }
}

/** Init script that records when the tour's first button becomes usable, and the cumulative layout shift up to then. */
const STARTUP_PROBE = `window.shifted = 0
new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (shifted += value))).observe({ type: 'layout-shift', buffered: true })
requestAnimationFrame(function look(now) {
  const ready = document.querySelector('#root [data-tour-step]') !== null && document.getElementById('poster') === null
  if (ready) window.readyAt = now
  else requestAnimationFrame(look)
})`

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] ?? 0
}

/** Measures the main-thread load with nine members on slow links, where hundreds of messages are in flight at once. */
async function measureBusyCluster(
  page: Page,
  cdp: CDPSession,
  site: string,
): Promise<{ messages: number; load: MainThreadLoad }> {
  await page.goto(`${site}#v=1&${BUSY_CLUSTER_HASH}`)
  await page.waitForFunction(`etcdscope.ready().then(() => true)`)
  await page.evaluate(`etcdscope.act('wait 12s').then(() => etcdscope.play(0.2))`)
  await page.waitForTimeout(2000)
  const messages = await page.evaluate<number>('etcdscope.state().inFlight.length')
  return { messages, load: await measureMainThread(page, cdp) }
}

/** Samples the page's main-thread time and layout count for `duration` seconds, then its frame rate for five. */
export async function measureMainThread(
  page: Page,
  cdp: CDPSession,
  duration = SECONDS,
): Promise<MainThreadLoad> {
  const before = await metrics(cdp)
  const wall = await seconds(() => page.waitForTimeout(duration * 1000))
  const after = await metrics(cdp)
  const ratePerSecond = (name: string): number => ((after.get(name) ?? 0) - (before.get(name) ?? 0)) / wall
  return {
    task: ratePerSecond('TaskDuration') * 1000,
    script: ratePerSecond('ScriptDuration') * 1000,
    layouts: ratePerSecond('LayoutCount'),
    frames: await measureFps(page, SECONDS),
  }
}

/** Returns the average frames per second over `durationSeconds`. */
export async function measureFps(page: Page, durationSeconds: number): Promise<number> {
  let frames = 0
  const counted = await seconds(async () => {
    frames = await page.evaluate<number>(countFrames(durationSeconds * 1000))
  })
  return frames / counted
}

async function seconds(work: () => Promise<void>): Promise<number> {
  const started = process.hrtime.bigint()
  await work()
  return Number(process.hrtime.bigint() - started) / 1e9
}

async function metrics(cdp: CDPSession): Promise<ReadonlyMap<string, number>> {
  const response = await cdp.send('Performance.getMetrics')
  return new Map(response.metrics.map(({ name, value }) => [name, value]))
}

/**
 * Returns a script that counts animation frames for `ms`. It is a string so that the compiler cannot inject helpers
 * that the page lacks.
 */
const countFrames = (ms: number): string => `new Promise((done) => {
  let frames = 0
  const end = performance.now() + ${ms}
  requestAnimationFrame(function next(now) {
    frames++
    if (now < end) requestAnimationFrame(next)
    else done(frames)
  })
})`

/** Counts the renderer's `Paint` trace events over five seconds. */
async function countPaints(page: Page): Promise<number> {
  const cdp = await page.context().browser()?.newBrowserCDPSession()
  if (cdp === undefined) throw new Error('a page has its browser')
  let paints = 0
  cdp.on('Tracing.dataCollected', ({ value }: { value: readonly object[] }) => {
    paints += value.filter((event) => 'name' in event && event.name === 'Paint').length
  })
  await cdp.send('Tracing.start', { transferMode: 'ReportEvents', categories: 'devtools.timeline' })
  await page.waitForTimeout(SECONDS * 1000)
  const done = new Promise<void>((resolve) => cdp.once('Tracing.tracingComplete', () => resolve()))
  await cdp.send('Tracing.end')
  await done
  return paints
}
