import { type Browser, expect as expectSoon, type FrameLocator, type Page } from '@playwright/test'
import {
  appendFileSync,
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
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inflateSync } from 'node:zlib'
import { afterAll, describe, test, type TestContext } from 'vitest'

import { serveStaticFiles } from '../../src/node/static-files.ts'
import { chromiumBinary } from './chromium.ts'
import {
  BINARY_CACHE_DIR,
  lowerProcessPriority,
  installBinaryOrSkip,
  type ExternalBinary,
  runAtLowPriority,
} from './install.ts'
import { hugoBinary, mkdocsBinary, npmInstallSpec, recentHugoBinary } from './programs.ts'
import { readReadmeRecipe, type ReadmeRecipe } from './readme-recipe.ts'

/**
 * Builds documentation sites and opens them in a browser: with the package that `npm run release` makes, as
 * `docs/embed.md` describes, and with the commands and snippets in `README.md`.
 */

lowerProcessPriority()
// Vitest sets it to "test", which would make Vite and the generators build for development.
delete process.env.NODE_ENV

interface Site {
  readonly name: string
  /** The site generator, unless it is a dependency in the site's `package.json`. */
  readonly program?: ExternalBinary<string>
  readonly args: readonly string[]
  readonly out: string
  /** Where the generator expects static files, if it cannot read them from the package. */
  readonly assets?: string
  /** Set if the home page embeds three clusters, in two languages. Otherwise `docs/` does, in English. */
  readonly embeds?: { chinese: string; feed?: string; darken: (page: Page) => Promise<void> }
}

const SITES: readonly Site[] = [
  {
    name: 'Docusaurus',
    args: ['docusaurus', 'build'],
    out: 'build',
    embeds: {
      chinese: 'zh-Hans/',
      feed: 'blog/rss.xml',
      darken: async (page) => {
        const mode = page.getByRole('button', { name: /dark and light mode/ })
        while ((await page.locator('html').getAttribute('data-theme')) !== 'dark') await mode.click()
      },
    },
  },
  {
    name: 'VitePress',
    assets: 'public',
    args: ['vitepress', 'build'],
    out: '.vitepress/dist',
    embeds: {
      chinese: 'zh/',
      darken: (page) => page.getByRole('switch').first().click(),
    },
  },
  {
    name: 'Hugo',
    program: hugoBinary,
    args: ['--quiet'],
    out: 'public',
    embeds: {
      chinese: 'zh/',
      feed: 'index.xml',
      darken: (page) => page.emulateMedia({ colorScheme: 'dark' }),
    },
  },
  {
    name: 'Docsy',
    program: recentHugoBinary,
    args: ['--quiet', '--minify'],
    out: 'public',
  },
]

const root = fileURLToPath(new URL('../..', import.meta.url))
const expect = expectSoon.configure({ timeout: 120_000 })
const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup()
})

const browser = chromiumBinary((launched) => cleanups.push(() => launched.close()))

let released: Promise<unknown> | undefined

/** Runs `npm run release` once, and returns the file name of its package. */
async function release(): Promise<string> {
  await (released ??= runAtLowPriority('npm', ['run', '-s', 'release'], { cwd: root }))
  return readdirSync(`${root}release`).find((name) => name.endsWith('.tgz'))!
}

/** The sites are built side by side, but a site's own tests run in order, because they all wait for its build. */
const IN_ORDER = { concurrent: false }

describe.concurrent.each(SITES.map((site) => [site.name, site] as const))('%s', (_, site) => {
  let built: Promise<{ url: string; folder: string }> | undefined
  /** Builds the site on first use, and opens a blank browser page. */
  const open = async (context: TestContext): Promise<{ url: string; folder: string; page: Page }> => {
    const fixture = join(root, 'tests/fixtures/sites', site.name.toLowerCase())
    const manifest = join(fixture, 'package.json')
    const packages = existsSync(manifest)
      ? await installBinaryOrSkip(context, npmInstallSpec(site.name, manifest))
      : null
    const generator = site.program === undefined ? 'npx' : await installBinaryOrSkip(context, site.program)
    const launched = await installBinaryOrSkip(context, browser)
    const { url, folder } = await (built ??= buildSite(site, fixture, packages, generator))
    return { url, folder, page: await openOfflinePage(context, launched, url) }
  }
  const { embeds } = site

  if (embeds === undefined) {
    test('shows three embeds', IN_ORDER, async (context) => {
      const { url, page } = await open(context)
      await page.goto(`${url}docs/`)
      await startEmbeds(page)
    })
    return
  }
  const { chinese, feed, darken } = embeds

  test('shows three embeds that follow the site’s dark mode', IN_ORDER, async (context) => {
    const { url, page } = await open(context)
    await page.goto(url)
    const frames = await startEmbeds(page)
    for (const frame of frames) {
      await expect(frame.locator('html')).toHaveAttribute('data-theme', 'light')
      await expect(frame.locator('[data-member]')).toHaveCount(5)
    }
    await darken(page)
    for (const frame of frames) await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark')
  })

  test(
    'shows the embeds in Chinese on its Chinese page, without overflowing a phone',
    IN_ORDER,
    async (context) => {
      const { url, page } = await open(context)
      await page.setViewportSize({ width: 390, height: 844 })
      await page.goto(url + chinese)
      for (const frame of await startEmbeds(page))
        await expect(frame.locator('[data-caption]')).toContainText(/[一-鿿]/)
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390)
    },
  )

  test('includes the posters when printed', IN_ORDER, async (context) => {
    const { url, page } = await open(context)
    await page.goto(url)
    await startEmbeds(page)
    const printed = extractFillColors(await page.pdf())
    for (const scene of ['leader-election', 'two-leaders', 'write-path']) {
      const poster = readFileSync(`${root}dist/guide/en/${scene}-1.svg`, 'utf8')
      const [wideLayout = ''] = poster.split('<g id="n"')
      const [lightTheme = ''] = poster.split('@media')
      const used = [...wideLayout.matchAll(/ class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' '))
      const drawn = [...lightTheme.matchAll(/\.(\w+)\{fill:(#\w{6})\}/g)]
        .filter(([, name = '']) => used.includes(name))
        .map(([, , color = '']) => color)
      expect(drawn).not.toEqual([])
      expect([...new Set(drawn)].filter((color) => !printed.has(color))).toEqual([])
    }
  })

  if (feed !== undefined)
    test('includes the poster and the caption in its feed', IN_ORDER, async (context) => {
      const text = readFileSync(join((await open(context)).folder, feed), 'utf8')
      expect(text).toContain('https://docs.example/etcdscope/guide/en/two-leaders-1.svg')
      expect(text).toMatch(/The network is cut in two|A partition separates|An etcd cluster of 5/)
    })
})

describe.concurrent('the README’s steps work in a new site', () => {
  test.for([hugoBinary, recentHugoBinary])('$name', async (program, context) => {
    const hugo = await installBinaryOrSkip(context, program)
    const cwd = createSiteFolder()
    await runAtLowPriority(hugo, ['new', 'site', '.'], { cwd })
    // A new site has no theme.
    writeFileSync(join(cwd, 'layouts/index.html'), '<!doctype html><html lang="en">{{ .Content }}')
    const { spans } = await followReadme('Hugo', cwd)
    writeFileSync(join(cwd, 'content/_index.md'), `---\ntitle: Docs\n---\n${spans.join('\n\n')}`)
    await runAtLowPriority(hugo, [], { cwd })
    await expectReadmeFigures(context, join(cwd, 'public'))
  })

  test('MkDocs', async (context) => {
    const mkdocs = await installBinaryOrSkip(context, mkdocsBinary)
    const cwd = createSiteFolder()
    await runAtLowPriority(mkdocs, ['new', '.'], { cwd })
    const { html } = await followReadme('MkDocs', cwd)
    appendFileSync(join(cwd, 'docs/index.md'), `\n${html}`)
    await runAtLowPriority(mkdocs, ['build', '--strict'], { cwd })
    await expectReadmeFigures(context, join(cwd, 'site'))
  })

  test('VitePress', async (context) => {
    const manifest = join(root, 'tests/fixtures/sites/vitepress/package.json')
    const packages = await installBinaryOrSkip(context, npmInstallSpec('VitePress', manifest))
    const cwd = createSiteFolder()
    await runAtLowPriority('cp', ['-al', join(packages, 'node_modules'), cwd])
    const { html, spans } = await followReadme('VitePress', cwd)
    mkdirSync(join(cwd, '.vitepress'))
    writeFileSync(join(cwd, '.vitepress/config.mts'), `export default { ${spans.join(', ')} }`)
    writeFileSync(join(cwd, 'index.md'), `# Docs\n\n${html.replace(/.*\n/, '')}`)
    await runAtLowPriority(join(cwd, 'node_modules/.bin/vitepress'), ['build'], { cwd })
    await expectReadmeFigures(context, join(cwd, '.vitepress/dist'))
  })
})

/** Runs the README's commands for a generator on the site in `folder`, and returns the snippets to paste. */
async function followReadme(generator: string, folder: string): Promise<ReadmeRecipe> {
  const recipe = readReadmeRecipe(generator)
  // The tests already run on `npm ci`, and the release runs `npm run build`.
  expect(recipe.build).toBe('npm ci && npm run build')
  await release()
  await runAtLowPriority('sh', ['-c', recipe.copy.replaceAll('../my-site', '"$SITE"')], {
    cwd: root,
    env: { SITE: folder },
  })
  return recipe
}

/** Serves a built site, and checks that its home page has the README's three figures, each with a poster, and that they start. */
async function expectReadmeFigures(context: TestContext, folder: string): Promise<void> {
  const served = await serveStaticFiles({ root: folder })
  cleanups.push(() => served.close())
  const page = await openOfflinePage(context, await installBinaryOrSkip(context, browser), served.url)
  await page.goto(served.url)
  await expect(page.locator('etcd-scope')).toHaveCount(3)
  for (const [i, subject] of ['wal-segment', 'revision', 'member'].entries()) {
    const figure = page.locator('etcd-scope').nth(i)
    await figure.scrollIntoViewIfNeeded()
    await expect(figure).toHaveCSS('height', '600px')
    await expect(figure.locator('img')).not.toHaveJSProperty('naturalWidth', 0)
    await figure.getByRole('button').click()
    const drawnKinds = `document.querySelectorAll('etcd-scope')[${i}].drawn().then(({ marks }) => marks.map(({ kind }) => kind))`
    await expect.poll(() => page.evaluate(drawnKinds)).toContain(subject)
  }
}

/** Opens a blank browser page that can load only from `url`. */
async function openOfflinePage(context: TestContext, launched: Browser, url: string): Promise<Page> {
  const page = await launched.newPage({ colorScheme: 'light', locale: 'en-US' })
  context.onTestFinished(() => page.close())
  page.setDefaultTimeout(120_000)
  await page.route(
    (requestUrl) => !requestUrl.href.startsWith(url),
    (route) => route.abort(),
  )
  return page
}

/** Creates a temporary folder on the cache's file system, so that cached packages can be hard-linked into it. */
function createSiteFolder(): string {
  mkdirSync(BINARY_CACHE_DIR, { recursive: true })
  const folder = mkdtempSync(join(BINARY_CACHE_DIR, 'site-'))
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Builds a copy of `fixture` and serves it. `packages` is the cached folder with its npm dependencies. */
async function buildSite(
  site: Site,
  fixture: string,
  packages: string | null,
  generator: string,
): Promise<{ url: string; folder: string }> {
  const packed = await release()
  const cwd = createSiteFolder()
  cpSync(fixture, cwd, { recursive: true })
  if (packages === null) writeFileSync(join(cwd, 'package.json'), '{}')
  else {
    await runAtLowPriority('cp', ['-al', join(packages, 'node_modules'), cwd])
    cpSync(join(packages, 'package-lock.json'), join(cwd, 'package-lock.json'))
    // npm would otherwise overwrite the cached copy through the hard link.
    rmSync(join(cwd, 'node_modules/.package-lock.json'))
  }
  await runAtLowPriority(
    'npm',
    ['install', '--no-audit', '--no-fund', '--prefer-offline', `${root}release/${packed}`],
    {
      cwd,
    },
  )
  if (site.assets !== undefined)
    cpSync(join(cwd, 'node_modules/etcdscope/static'), join(cwd, site.assets), { recursive: true })
  await runAtLowPriority(generator, site.args, { cwd })
  const folder = join(cwd, site.out)
  const served = await serveStaticFiles({ root: folder })
  cleanups.push(() => served.close())
  return { url: served.url, folder }
}

/** Starts every embed on the page and returns their frames. */
async function startEmbeds(page: Page): Promise<FrameLocator[]> {
  const frames: FrameLocator[] = []
  for (const element of await page.locator('etcd-scope').all()) {
    // The cover shows its caption before the embed is started.
    await expect(element).toContainText(/\p{L}.*[.。？?]/u)
    await element.getByRole('button').click()
    const frame = element.locator('iframe').contentFrame()
    await expect(frame.locator('[data-caption]')).toBeVisible()
    frames.push(frame)
  }
  expect(frames).toHaveLength(3)
  return frames
}

/** Returns the fill colors of a PDF's shapes, as `#rrggbb`. */
function extractFillColors(pdf: Buffer): Set<string> {
  const text = pdf.toString('latin1')
  const found = new Set<string>()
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
