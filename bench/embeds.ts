import { chromium, type Browser, type Page } from '@playwright/test'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import { loadSite } from '../tools/build/prerendered-site.mjs'
import { PLAYGROUND_VIEWS, figureName, stillPath } from '../src/embed/frame-url.ts'
import { DEMO_HEIGHTS } from '../src/embed/heights.ts'
import {
  formatElement,
  formatHeadTags,
  playgroundAttributes,
  type EmbedAttribute,
} from '../src/embed/snippet.ts'
import type { BenchResult } from './engine.ts'

const DIST = fileURLToPath(new URL('../dist/', import.meta.url))
const SCENES = ['leader-election', 'two-leaders', 'write-path', 'wal-rotation']
const KINDS: readonly (readonly EmbedAttribute[])[] = [
  ...Object.keys(DEMO_HEIGHTS).map((id) => [['demo', id] as const]),
  ...PLAYGROUND_VIEWS.map(playgroundAttributes),
  ...SCENES.map((id) => [['scene', id] as const]),
]
const FIGURE_COUNT = 30
/** How long the reader watches each figure. */
const WATCH_MS = 1000
const IDLE_SECONDS = 10

/** Measures what a page of 30 figures costs: before any is near, while the reader scrolls through them and back, and after. */
export async function run(): Promise<BenchResult[]> {
  const { renderFile } = await loadSite(DIST)
  const requested = new Set<string>()
  const site = await serveStaticFiles({
    root: DIST,
    headers: { 'cache-control': 'max-age=600' },
    onRequest: (path) => requested.add(path),
    render: (path) => (path === 'docs.html' ? buildHostPage() : renderFile(path)),
  })
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } })
    await page.goto(`${site.url}docs.html`, { waitUntil: 'networkidle' })
    requested.delete('/docs.html')
    const firstView = [...requested].reduce((sum, path) => sum + measureGzipped(path, renderFile), 0)
    const { simulations, memoryMb } = await scrollThroughAndBack(browser, page)
    await page.evaluate(() => scrollTo(0, 0))
    // A story first plays on to its next caption.
    await page.waitForTimeout(15_000)
    const before = await measureRenderers(browser)
    await page.waitForTimeout(IDLE_SECONDS * 1000)
    const idleMs = ((await measureRenderers(browser)).cpuMs - before.cpuMs) / IDLE_SECONDS
    const name = `${FIGURE_COUNT} figures`
    return [
      { name: `${name}, all far below the fold: loaded`, value: firstView / 1000, unit: 'kB gz', max: 20 },
      {
        name: `${name}, scrolled through and back: most alive`,
        value: simulations,
        unit: 'simulations',
        max: 3,
      },
      {
        name: `${name}, scrolled through and back: peak renderer memory`,
        value: memoryMb,
        unit: 'MB',
        max: 350,
      },
      { name: `${name}, all out of view: renderer memory`, value: before.memoryMb, unit: 'MB', max: 350 },
      { name: `${name}, all out of view: renderer CPU`, value: idleMs, unit: 'ms / s', max: 2 },
    ]
  } finally {
    await browser.close()
    await site.close()
  }
}

function buildHostPage(): string {
  const figures = Array.from({ length: FIGURE_COUNT }, (_, i) => {
    const attributes = KINDS[i % KINDS.length] ?? []
    const name = figureName((wanted) => new Map(attributes).get(wanted) ?? null) ?? ''
    const element = formatElement({
      site: '/',
      attributes,
      still: { path: stillPath('en', name), alt: name },
    })
    return `${element}<p>${'Some words. '.repeat(60)}</p>`
  })
  return `<!doctype html><html lang="en"><title>Docs</title>${formatHeadTags('/')}
    <body style="width:688px;margin:5000px auto">${figures.join('')}`
}

/** Watches each figure run, down the page and up again. Returns the peaks. */
async function scrollThroughAndBack(browser: Browser, page: Page) {
  const peak = { simulations: 0, memoryMb: 0 }
  const figures = await page.locator('etcd-scope').all()
  for (const figure of [...figures, ...figures.toReversed()]) {
    await figure.evaluate((element) => element.scrollIntoView({ block: 'center' }))
    await figure.locator('iframe:not([inert])').waitFor()
    await page.waitForTimeout(WATCH_MS)
    const simulations = page.workers().filter((worker) => worker.url().includes('worker-main')).length
    peak.simulations = Math.max(peak.simulations, simulations)
    peak.memoryMb = Math.max(peak.memoryMb, (await measureRenderers(browser)).memoryMb)
  }
  return peak
}

/** Returns the CPU time of all renderer processes, and the resident memory of the largest, which is the page's. Needs Linux. */
async function measureRenderers(browser: Browser): Promise<{ cpuMs: number; memoryMb: number }> {
  const cdp = await browser.newBrowserCDPSession()
  const { processInfo } = await cdp.send('SystemInfo.getProcessInfo')
  await cdp.detach()
  const renderers = processInfo.filter(({ type }) => type === 'renderer')
  const readMb = (pid: number): number =>
    Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024
  return {
    cpuMs: renderers.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0),
    memoryMb: Math.max(...renderers.map(({ id }) => readMb(id))),
  }
}

/** Returns the gzipped size of a file of the site in bytes. */
function measureGzipped(path: string, renderFile: (path: string) => string | Uint8Array | null): number {
  const file = join(DIST, path)
  const body = existsSync(file) ? readFileSync(file) : renderFile(path.slice(1))
  return body === null ? 0 : gzipSync(body, { level: 9 }).length
}
