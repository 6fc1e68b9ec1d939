import { chromium, type Locator, type Page } from '@playwright/test'
import { existsSync, readFileSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

import { measureLayoutShift } from '../e2e/layout-shift.ts'
import { BROWSER_ARGS, findBrowser } from '../tools/find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'
import { loadSite } from '../tools/build/prerendered-site.mjs'
import { formatSnippet, playgroundAttributes, type EmbedAttribute } from '../src/embed/snippet.ts'
import type { BenchResult } from './engine.ts'
import { measureMainThread } from './page.ts'

const DIST = fileURLToPath(new URL('../dist/', import.meta.url))
const SCENES = ['leader-election', 'two-leaders', 'write-path']
const FIGURES: Readonly<Record<string, readonly EmbedAttribute[]>> = {
  'election story': [['scene', 'leader-election']],
  'WAL story': [['scene', 'wal-rotation']],
  playground: playgroundAttributes('cluster'),
  'WAL playground': playgroundAttributes('wal'),
}
const TEXT = `<p>${'Some words. '.repeat(30)}</p>`
const HEAD = '<!doctype html><html lang="en"><title>Docs</title>'

/**
 * Measures what embedded figures cost a host page before and after a press, and while they are off screen.
 */
export async function run(): Promise<BenchResult[]> {
  const { renderFile } = await loadSite(DIST)
  const requested = new Set<string>()
  const site = await serveStaticFiles({
    root: DIST,
    headers: { 'cache-control': 'max-age=600' },
    onRequest: (path) => requested.add(path),
    render: renderFile,
  })
  const folder = await mkdtemp(join(tmpdir(), 'etcdscope-docs-'))
  const docs = await serveStaticFiles({ root: folder })
  /** Waits for loading to settle, then returns the size in kB of the files requested since the last `requested.clear()`. */
  const downloadedKb = async (page: Page): Promise<number> => {
    await page.waitForTimeout(3000)
    return [...requested].reduce((sum, path) => sum + transferSize(path, renderFile), 0) / 1000
  }
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  /** Writes a page with these figures, and returns a blank tab with an empty cache that is tall enough to show them all. */
  const prepare = async (figures: readonly (readonly EmbedAttribute[])[]): Promise<Page> => {
    const snippets = figures.map((attributes) => formatSnippet('html', { site: site.url, attributes }))
    await writeFile(
      join(folder, 'index.html'),
      HEAD + TEXT + snippets.join(TEXT).replace(/(?<=<script[^]*)<script.*/g, '') + TEXT,
    )
    requested.clear()
    return browser.newPage({ viewport: { width: 720, height: 200 + 700 * figures.length } })
  }
  try {
    const results: BenchResult[] = []
    for (const [name, attributes] of Object.entries(FIGURES)) {
      const page = await prepare([attributes])
      await page.goto(docs.url)
      results.push({
        name: `${name}: before the first press`,
        value: await downloadedKb(page),
        unit: 'kB gz',
        max: 15,
      })
      await playFigure(page.locator('etcd-scope'))
      results.push({ name: `${name}: played`, value: await downloadedKb(page), unit: 'kB gz', max: 640 })
      await page.close()
    }

    const page = await prepare(SCENES.map((scene) => [['scene', scene]]))
    await page.goto(docs.url)
    const first = await downloadedKb(page)
    await playAllFigures(page)
    const played = await downloadedKb(page)
    requested.clear()
    await page.reload()
    await startAllEmbeds(page)
    const again = await downloadedKb(page)
    const idle = await measureTaskMs(page)
    await page.close()
    const late = await browser.newPage({ viewport: { width: 720, height: 900 } })
    const shift = await measureLayoutShift(late, docs.url, () => late.getByRole('button').first().waitFor())
    await late.close()

    return [
      ...results,
      { name: 'three embeds: layout shift with a late script', value: shift * 1000, unit: '/ 1000', max: 20 },
      { name: 'three embeds: first view', value: first, unit: 'kB gz', max: 15 },
      { name: 'three embeds: all of them played', value: played, unit: 'kB gz', max: 640 },
      { name: 'three embeds: all played at the next visit', value: again, unit: 'kB gz' },
      { name: 'three embeds: main thread while idle', value: idle, unit: 'ms / s', max: 20 },
      ...(await measureArticle(await browser.newPage(), `${site.url}guide/en/how-etcd-works.html`)),
    ]
  } finally {
    await browser.close()
    await Promise.all([site.close(), docs.close(), rm(folder, { recursive: true })])
  }
}

/** Plays every figure of the article, scrolls away from all of them, and then returns to a running playground. */
async function measureArticle(page: Page, url: string): Promise<BenchResult[]> {
  const shift = await measureLayoutShift(page, url, () => page.locator('etcd-scope button').first().waitFor())
  await playAllFigures(page)
  const name = `article with ${await page.locator('etcd-scope').count()} figures`
  await page.evaluate(
    `document.body.style.paddingBottom = '200vh'; scrollTo({ top: 1e7, behavior: 'instant' })`,
  )
  // A clip first plays on to its next caption.
  await page.waitForTimeout(10_000)
  const playground = page.locator('etcd-scope[playground]').first()
  const readMs = () =>
    playground.evaluate(
      async (element: HTMLElementTagNameMap['etcd-scope']) => parseFloat((await element.state()).at) * 1000,
    )
  const left = await readMs()
  const task = await measureTaskMs(page)
  const away = await readMs()
  await playground.scrollIntoViewIfNeeded()
  await page.waitForTimeout(2000)
  return [
    { name: `${name}: layout shift with a late script`, value: shift * 1000, unit: '/ 1000', max: 20 },
    { name: `${name}: main thread, all off screen`, value: task, unit: 'ms / s', max: 1 },
    {
      name: 'running playground: advances while off screen',
      value: away - left,
      unit: 'simulated ms',
      max: 0,
    },
    {
      name: 'running playground: advances once it is back',
      value: (await readMs()) - away,
      unit: 'simulated ms',
      min: 1,
    },
  ]
}

/** Returns the CPU time that the main thread spends on tasks, in ms per second. */
async function measureTaskMs(page: Page): Promise<number> {
  const cdp = await page.context().newCDPSession(page)
  await cdp.send('Performance.enable', { timeDomain: 'threadTicks' })
  return (await measureMainThread(page, cdp)).task
}

/** Presses a figure's cover, and then a story's Next button. A clip and a playground start to move by themselves. */
async function playFigure(figure: Locator): Promise<void> {
  await figure.getByRole('button', { name: 'Try it live' }).click()
  await figure.locator('iframe[data-ready]:not([data-new])').waitFor()
  const isStory = await figure.evaluate((element) => !element.matches('[until], [playground]'))
  if (isStory) await figure.frameLocator('iframe').getByRole('button', { name: /^Next/ }).click()
}

async function playAllFigures(page: Page): Promise<void> {
  for (const figure of await page.locator('etcd-scope').all()) await playFigure(figure)
}

async function startAllEmbeds(page: Page): Promise<void> {
  const ready = `[...document.querySelectorAll('etcd-scope')].map((element) => element.ready())`
  await page.evaluate(`Promise.all(${ready}).then(() => undefined)`)
}

/** Returns the gzipped size of a file of the site in bytes. Fonts are already compressed and count as they are. */
function transferSize(path: string, renderFile: (path: string) => string | null): number {
  const file = join(DIST, path.endsWith('/') ? `${path}index.html` : path)
  const body = existsSync(file) ? readFileSync(file) : renderFile(path.slice(1))
  if (body === null) return 0
  return file.endsWith('.woff2') ? body.length : gzipSync(body, { level: 9 }).length
}
