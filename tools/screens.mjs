import { chromium } from '@playwright/test'
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { register } from 'tsx/esm/api'
import { build } from 'vite'

import { BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serve } from './serve.mjs'

/**
 * Fixed moments × sizes × themes × languages of the built page, into `screens/`, and one contact sheet of them.
 * The ways through a first visit and a calm embed are among them. `--only election,opening,embed` takes some,
 * `--quick` only one look of each size, `--no-build` the dist there is.
 * `--readme` draws the README's picture instead.
 */
register()
const { MOMENTS } = await import('../e2e/moments.ts')
const { firstVisit, WAYS, FIRST_SCREENS } = await import('../e2e/first-visit.ts')
const { addressOf } = await import('../e2e/moment-address.ts')
const { openPicturePage, showMoment, turnTo } = await import('../e2e/picture-page.ts')
const { values } = parseArgs({
  options: {
    only: { type: 'string' },
    quick: { type: 'boolean' },
    readme: { type: 'boolean' },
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
const EMBEDDED = [
  { width: 320, height: 280, touch: true },
  { width: 640, height: 427, touch: false },
]
/** A few words and a wall, as an article would show them. */
const IN_AN_ARTICLE = {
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
/** @type {Pick<import('../e2e/picture-page.ts').Look, 'theme' | 'lang'>[]} */
const LOOKS = [
  { theme: 'night', lang: 'en' },
  { theme: 'paper', lang: 'zh' },
  { theme: 'paper', lang: 'en' },
  { theme: 'night', lang: 'zh' },
]

if (!values['no-build'] || !existsSync(`${root}dist/index.html`)) await build({ root, logLevel: 'warn' })
const wanted = values.only?.split(',')
const isWanted = (name) => wanted === undefined || wanted.includes(name)
const site = await serve({ root: `${root}dist` })
const executablePath = await findBrowser(console.log)
const browser = await chromium.launch({
  executablePath,
  args: [...BROWSER_ARGS, '--force-color-profile=srgb'],
})
const shots = []
if (values.readme) await readmePicture()
else await allPictures()
await browser.close()
await site.close()

async function allPictures() {
  rmSync(out, { recursive: true, force: true })
  mkdirSync(out, { recursive: true })
  for (const moment of MOMENTS) await pictureMoment(moment, SIZES)
  await pictureMoment(IN_AN_ARTICLE, EMBEDDED, '&embed=stage+narration&controls=play')
  for (const [name, way] of Object.entries(WAYS).filter(([name]) => isWanted(name))) {
    const page = await openPicturePage(browser)
    let place = 0
    for await (const sentence of firstVisit(page, site.url, way, { ...SIZES[0], ...LOOKS[0] }))
      await shoot(page, `${name}-${place++}-${sentence}`, FIRST_SCREENS)
    await page.context().close()
  }
  await sheet()
  console.log(`${shots.length} pictures and contact.png are in screens/`)
}

async function pictureMoment(moment, sizes, more = '') {
  if (!isWanted(moment.name)) return
  const page = await openPicturePage(browser)
  await showMoment(page, site.url, moment, await addressOf(moment), { ...sizes[0], ...LOOKS[0] }, more)
  await shoot(page, moment.name, sizes)
  await page.context().close()
}

/** What the page shows now, in each size and look. */
async function shoot(page, name, sizes) {
  for (const [i, size] of sizes.entries())
    for (const look of values.quick ? [LOOKS[i % LOOKS.length]] : LOOKS) {
      await turnTo(page, { ...size, ...look })
      const file = `${name}-${size.width}-${look.theme}-${look.lang}.png`
      await page.screenshot({ path: `${out}${file}` })
      shots.push({ file, ...size })
    }
  console.log(name)
}

/** A divided network: two members lead, one of them in vain, and both logs are on the page. */
async function readmePicture() {
  const moment = MOMENTS.find(({ name }) => name === (values.only ?? 'partition'))
  const page = await openPicturePage(browser)
  if (moment === undefined) throw new Error(`there is no moment ${values.only}`)
  /** @type {import('../e2e/picture-page.ts').Look} */
  const look = { width: 1440, height: 900, touch: false, theme: 'paper', lang: 'en' }
  await showMoment(page, site.url, moment, await addressOf(moment), look)
  await page.screenshot({ path: `${root}docs/picture.png` })
  console.log('docs/picture.png is drawn')
}

/** Every picture at a third of its size, with its name under it. */
async function sheet() {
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
