import { chromium, expect as expectSoon } from '@playwright/test'
import { execFileSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { parseArgs } from 'node:util'
import { inflateSync } from 'node:zlib'
import { register } from 'tsx/esm/api'

import { aptInstall, BROWSER_ARGS, findBrowser } from './find-browser.mjs'
import { serve } from './serve.mjs'

register()
const { DOCS_PAGES } = await import('../tests/docs-pages.ts')
const { markdownOf, runPage } = await import('../e2e/docs-pages.ts')
const ONE_PAGE = ['dev-guide/interacting_v3']

/**
 * Sites of other people, made as `docs/embed.md` says: an election, a partition and a write stand in their text, and the blocks of
 * pages of etcd's documentation run (`ETCD_WEBSITE` may name a checkout of it, whose pages are then taken as they are). They are built in a
 * temporary folder with packages of their own, which takes some minutes. Ends with `N passed, N failed`.
 * With `-- FOLDER` they are built there and stay, with a picture of each page that was looked at; the packages are installed once.
 * `--released` takes the package that lies in `release/`; `--only Docsy` one site.
 */
const SITES = [
  {
    name: 'Docusaurus',
    blocks: { pages: ONE_PAGE, folder: 'docs', under: '' },
    build: ['npx', 'docusaurus', 'build'],
    out: 'build',
    chinese: 'zh-Hans/',
    feed: 'blog/rss.xml',
    darken: async (page) => {
      const mode = page.getByRole('button', { name: /dark and light mode/ })
      while ((await page.locator('html').getAttribute('data-theme')) !== 'dark') await mode.click()
    },
  },
  {
    name: 'VitePress',
    assets: 'public',
    blocks: { pages: ONE_PAGE, folder: '', under: '', ending: '.html' },
    build: ['npx', 'vitepress', 'build'],
    out: '.vitepress/dist',
    chinese: 'zh/',
    feed: null,
    darken: (page) => page.getByRole('switch').first().click(),
  },
  {
    name: 'Hugo',
    build: ['hugo', '--quiet'],
    out: 'public',
    chinese: 'zh/',
    feed: 'index.xml',
    darken: (page) => page.emulateMedia({ colorScheme: 'dark' }),
  },
  {
    name: 'Docsy',
    blocks: { pages: Object.keys(DOCS_PAGES), folder: 'content/docs', under: 'docs/', least: 94 },
    build: ['hugo', '--quiet', '--minify'],
    out: 'public',
  },
  {
    name: 'MkDocs',
    assets: 'docs',
    blocks: { pages: ONE_PAGE, folder: 'docs', under: '' },
    build: ['mkdocs', 'build', '--quiet'],
    out: 'site',
  },
]

const FED = 'its feed has the picture and the text'
const CHECKS = {
  'three clusters stand in the text, and go dark with it': async ({ site, page, url }) => {
    await page.goto(url)
    const frames = await clusters(page)
    for (const frame of frames) {
      await expect(frame.locator('html')).toHaveAttribute('data-theme', 'paper')
      await expect(frame.locator('[data-member]')).toHaveCount(5)
    }
    await site.darken(page)
    for (const frame of frames) await expect(frame.locator('html')).toHaveAttribute('data-theme', 'night')
  },
  'on a phone the Chinese page has them in Chinese, no wider than the screen': async ({
    site,
    page,
    url,
  }) => {
    await page.setViewportSize({ width: 390, height: 844 })
    await page.goto(url + site.chinese)
    for (const frame of await clusters(page))
      await expect(frame.locator('[data-said]')).toContainText(/[一-鿿]/)
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390)
  },
  'on paper there are their pictures': async ({ site, page, url }) => {
    await page.goto(url)
    await clusters(page)
    const printed = coloursOf(await page.pdf({ path: kept && join(kept, `${site.name}.pdf`) }))
    for (const scene of ['first-election', 'two-leaders', 'write-path']) {
      const poster = readFileSync(`${root}dist/guide/en/${scene}-1.svg`, 'utf8')
      const drawn = [...poster.matchAll(/ fill="(#\w{6})"/g)].map(([, colour]) => colour)
      expect([...new Set(drawn)].filter((colour) => !printed.has(colour))).toEqual([])
    }
  },
  [FED]: ({ site, folder }) => {
    const feed = readFileSync(join(folder, site.feed), 'utf8')
    expect(feed).toContain('https://docs.example/etcdscope/guide/en/two-leaders-1.svg')
    expect(feed).toMatch(/The network is cut in two|A partition separates|An etcd cluster of 5/)
  },
}

const root = fileURLToPath(new URL('..', import.meta.url))
const expect = expectSoon.configure({ timeout: 30_000 })
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { released: { type: 'boolean' }, only: { type: 'string', multiple: true } },
})
const kept = positionals[0] && resolve(positionals[0])
const work = kept ?? mkdtempSync(join(tmpdir(), 'etcdscope-sites-'))
let [passed, failed] = [0, 0]
if (!values.released) run(root, ['npm', 'run', '-s', 'release'])
const packed = `${root}release/${readdirSync(`${root}release`).find((name) => name.endsWith('.tgz'))}`
const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
for (const site of SITES) if (values.only?.includes(site.name) ?? true) await testSite(site)
await browser.close()
if (!kept) rmSync(work, { recursive: true, force: true })
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed > 0 ? 1 : 0

async function testSite(site) {
  const own = join(work, site.name)
  cpSync(`${root}tests/fixtures/sites/${site.name.toLowerCase()}`, own, { recursive: true })
  const [maker] = site.build
  if (maker !== 'npx' && !has(maker) && !aptInstall([maker]))
    return console.log(`${site.name}: skipped, for want of ${maker}`)
  if (!existsSync(join(own, 'package.json'))) writeFileSync(join(own, 'package.json'), '{}')
  // A maker's cache takes a package of the same version for the same files.
  for (const stale of ['etcdscope', '.cache'])
    rmSync(join(own, 'node_modules', stale), { recursive: true, force: true })
  run(own, ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline', packed])
  if (site.assets)
    cpSync(join(own, 'node_modules/etcdscope/static'), join(own, site.assets), { recursive: true })
  const pages = site.blocks?.pages ?? []
  const fileOf = (name) => name.replaceAll('/', '-')
  for (const name of pages) {
    mkdirSync(join(own, site.blocks.folder), { recursive: true })
    writeFileSync(
      join(own, site.blocks.folder, `${fileOf(name)}.md`),
      markdownOf(name, process.env.ETCD_WEBSITE),
    )
  }
  run(own, site.build)
  const folder = join(own, site.out)
  const served = await serve({ root: folder })
  const blocks = { 'as captured': 0, 'run, with nothing captured': 0, 'without a button': 0, otherwise: 0 }
  for (const name of pages) {
    const page = await browser.newPage()
    await page.route(
      (url) => !url.href.startsWith(served.url),
      (route) => route.abort(),
    )
    await page.goto(`${served.url}${site.blocks.under}${fileOf(name)}${site.blocks.ending ?? '/'}`)
    const ran = await runPage(page, name)
    for (const { outcome } of ran) blocks[outcome]++
    const wrong = ran.filter(({ difference }) => difference !== '')
    for (const { number, difference } of wrong)
      console.log(`${site.name}: not so: ${name}, block ${number}: ${difference}`)
    if (wrong.length > 0) failed++
    else passed++
    if (kept && ONE_PAGE.includes(name))
      await page.screenshot({ path: join(kept, `${site.name} blocks.png`) })
    await page.close()
  }
  if (pages.length > 0)
    console.log(
      `${site.name}: blocks ${Object.entries(blocks)
        .map(([outcome, count]) => `${outcome} ${count}`)
        .join(', ')}`,
    )
  if (blocks['as captured'] < (site.blocks?.least ?? 0)) {
    failed++
    console.log(`${site.name}: not so: ${site.blocks.least} blocks answer as captured`)
  }
  for (const [what, check] of Object.entries(site.darken ? CHECKS : {})) {
    if (what === FED && site.feed === null) continue
    const page = await browser.newPage({ colorScheme: 'light', locale: 'en-US' })
    try {
      await check({ site, page, url: served.url, folder })
      passed++
      console.log(`${site.name}: ${what}`)
    } catch (error) {
      failed++
      console.log(`${site.name}: not so: ${what}\n${error.message}`)
    }
    await page.evaluate('scrollTo(0, 0)')
    if (kept && what !== FED)
      await page.screenshot({ path: join(kept, `${site.name} ${what}.png`), fullPage: true })
    await page.close()
  }
  await served.close()
}

/** Every cluster of the page, once somebody wanted to play with it. */
async function clusters(page) {
  const frames = []
  for (const element of await page.locator('etcd-scope').all()) {
    // Its picture and its sentence are there before.
    await expect(element).toContainText(/\p{L}.*[.。？?]/u)
    await element.getByRole('button').click()
    const frame = element.locator('iframe').contentFrame()
    await expect(frame.locator('[data-said]')).toBeVisible()
    frames.push(frame)
  }
  expect(frames).toHaveLength(3)
  return frames
}

/** What a PDF fills its shapes with, as `#rrggbb`. */
function coloursOf(pdf) {
  const text = pdf.toString('latin1')
  const found = new Set()
  for (const { index, 0: begins } of text.matchAll(/stream\r?\n/g)) {
    const packed = pdf.subarray(index + begins.length, text.indexOf('endstream', index))
    if (packed[0] !== 0x78) continue
    for (const [, ...channels] of inflateSync(packed)
      .toString('latin1')
      .matchAll(/([\d.]+) ([\d.]+) ([\d.]+) rg\b/g)) {
      const bytes = channels.map((part) =>
        Math.round(Number(part) * 255)
          .toString(16)
          .padStart(2, '0'),
      )
      found.add(`#${bytes.join('')}`)
    }
  }
  return found
}

function has(command) {
  try {
    execFileSync(command, ['--help'], { stdio: 'ignore' })
    return true
  } catch {
    return false
  }
}

function run(folder, [command, ...args]) {
  const shell = process.platform === 'win32'
  execFileSync(command, args, { cwd: folder, stdio: ['ignore', 'ignore', 'inherit'], shell })
}
