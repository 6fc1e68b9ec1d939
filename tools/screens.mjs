import { chromium } from '@playwright/test'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { build } from 'vite'

import { VISUAL_SCENARIOS } from '../e2e/visual-scenarios.ts'
import { walkTour, TOUR_VIEWPORTS } from '../e2e/tour-walkthrough.ts'
import { resolveVisualScenario } from '../e2e/resolve-scenario.ts'
import {
  openVisualTestPage,
  showVisualScenario,
  applyDisplaySettings,
  THEMES_AND_LANGS,
} from '../e2e/visual-page.ts'
import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serveStaticFiles } from '../src/node/static-files.ts'

/**
 * Takes screenshots of the built page for every fixed moment, size, theme and language, and writes them with a contact
 * sheet to `screens/`. They include the first-visit tour and a reduced-detail embed.
 *
 * `--only election,opening,embed` selects some, `--quick` takes one theme and language per size, and `--no-build` uses the
 * existing `dist/`.
 */
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    quick: { type: 'boolean' },
    'no-build': { type: 'boolean' },
  },
})
const root = fileURLToPath(new URL('..', import.meta.url))
const out = `${root}screens/`
const SIZES = [
  { width: 1440, height: 900, touch: false },
  { width: 1366, height: 768, touch: false },
  { width: 820, height: 1180, touch: true },
  { width: 390, height: 844, touch: true },
]
const EMBED_SIZES = [
  { width: 320, height: 280, touch: true },
  { width: 640, height: 427, touch: false },
]
/** A few keys and a partition, as an article would embed them. */
const ARTICLE_EMBED = {
  name: 'embed',
  run: 'seed=12&members=3&set.workload=0',
  lines: [
    'wait until leader',
    'etcdctl put milk 1',
    'etcdctl put eggs 1',
    'wait 1s',
    'partition n1 | n2 n3',
    'wait 3s',
  ],
  seeks: [],
}

if (!values['no-build'] || !existsSync(`${root}dist/index.html`)) await build({ root, logLevel: 'warn' })
const wanted = values.only?.split(',')
const isWanted = (name) => wanted === undefined || wanted.includes(name)
const site = await serveStaticFiles({ root: `${root}dist` })
const executablePath = await findBrowser(console.log)
const browser = await chromium.launch({
  executablePath,
  args: [...BROWSER_ARGS, '--force-color-profile=srgb'],
})
const shots = []
await captureAll()
await browser.close()
await site.close()

async function captureAll() {
  rmSync(out, { recursive: true, force: true })
  mkdirSync(out, { recursive: true })
  for (const moment of VISUAL_SCENARIOS) await captureMoment(moment, SIZES)
  await captureMoment(ARTICLE_EMBED, EMBED_SIZES, '&embed=stage+narration&controls=play')
  if (isWanted('tour')) {
    const page = await openVisualTestPage(browser)
    let index = 0
    for await (const step of walkTour(page, site.url, { ...SIZES[0], ...THEMES_AND_LANGS[0] }))
      await shoot(page, `tour-${index++}-${step}`, TOUR_VIEWPORTS, `[data-tour-step=${step}]`)
    await page.context().close()
  }
  await writeContactSheet()
  console.log(`${shots.length} pictures and contact.png are in screens/`)
}

async function captureMoment(moment, sizes, more = '') {
  if (!isWanted(moment.name)) return
  const page = await openVisualTestPage(browser)
  await showVisualScenario(
    page,
    site.url,
    moment,
    await resolveVisualScenario(moment),
    { ...sizes[0], ...THEMES_AND_LANGS[0] },
    more,
  )
  // The timeline follows a newly loaded run with a delay, during which the page is quiet.
  await page.waitForTimeout(1200)
  await shoot(page, moment.name, sizes)
  await page.context().close()
}

/** Takes screenshots of the current page in each size, theme and language. */
async function shoot(page, name, sizes, selector = 'html') {
  for (const [i, size] of sizes.entries())
    for (const look of values.quick ? [THEMES_AND_LANGS[i % THEMES_AND_LANGS.length]] : THEMES_AND_LANGS) {
      await applyDisplaySettings(page, { ...size, ...look })
      await page.waitForSelector(selector)
      const file = `${name}-${size.width}-${look.theme}-${look.lang}.png`
      await page.screenshot({ path: `${out}${file}` })
      shots.push({ file, ...size })
    }
  console.log(name)
}

/** Writes a contact sheet with every screenshot at a third of its size, captioned with its file name. */
async function writeContactSheet() {
  const figures = shots.map(
    ({ file, width }) =>
      `<figure><img src="${file}" width="${Math.round(width / 3)}" alt=""><figcaption>${file}</figcaption></figure>`,
  )
  const html = `<!doctype html><meta charset="utf-8"><title>etcdscope: screens</title><style>body{display:flex;flex-wrap:wrap;gap:12px;margin:12px;background:#888;font:12px sans-serif}figure{margin:0}img{display:block}</style>${figures.join('')}`
  writeFileSync(`${out}contact.html`, html)
  const page = await browser.newPage({ viewport: { width: 2000, height: 1000 } })
  await page.goto(new URL('screens/contact.html', `file://${root}`).href, { waitUntil: 'load' })
  await page.screenshot({ path: `${out}contact.png`, fullPage: true })
}
