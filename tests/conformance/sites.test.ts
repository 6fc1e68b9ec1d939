import { type Browser, expect as expectSoon, type FrameLocator, type Page } from '@playwright/test'
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { inflateSync } from 'node:zlib'
import { afterAll, describe, test, type TestContext } from 'vitest'

import { serveStaticFiles } from '../../src/node/static-files.ts'
import { chromiumBinary } from './chromium.ts'
import { readEmbedRecipe, type EmbedRecipe } from './embed-recipe.ts'
import {
  BINARY_CACHE_DIR,
  lowerProcessPriority,
  installBinaryOrSkip,
  type ExternalBinary,
  runAtLowPriority,
} from './install.ts'
import { hugoBinary, mkdocsBinary, npmInstallSpec, recentHugoBinary, sphinxBinary } from './programs.ts'

/** Builds documentation sites as `docs/embed.md` describes, and opens them in a browser. */

lowerProcessPriority()
// Vitest sets it to "test", which would make Vite and the generators build for development.
delete process.env.NODE_ENV

interface Site {
  readonly name: string
  /** The site generator, unless it is a dependency in the site's `package.json`. */
  readonly program?: ExternalBinary<string>
  readonly args: readonly string[]
  readonly out: string
  /** The generator's name in `docs/embed.md`, if the site is named after its theme. */
  readonly generator?: string
  /** The URL path of the page that shows the author's own story. */
  readonly runbook: string
  /** Set if the home page embeds three clusters, in two languages. Otherwise `docs/` does, in English. */
  readonly embeds?: { chinese: string; feed?: string; darken: (page: Page) => Promise<void> }
}

const SITES: readonly Site[] = [
  {
    name: 'Docusaurus',
    args: ['docusaurus', 'build'],
    out: 'build',
    runbook: 'runbook/',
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
    args: ['vitepress', 'build'],
    out: '.vitepress/dist',
    runbook: 'runbook.html',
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
    runbook: 'runbook/',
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
    generator: 'Hugo',
    runbook: 'docs/runbook/',
  },
]

const BASE_PATH = '/my-docs/'
const PLAYGROUND = '<etcd-scope playground></etcd-scope>'
const root = fileURLToPath(new URL('../..', import.meta.url))
const expect = expectSoon.configure({ timeout: 120_000 })
const cleanups: (() => unknown)[] = []
afterAll(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup()
})

const browser = chromiumBinary((launched) => cleanups.push(() => launched.close()))

const SCENES = ['leader-election', 'two-leaders', 'write-path']
const embedded = new Map<string, Promise<string>>()

/** Runs `npm run embed` once for each list of options, and resolves to the folder that it wrote. */
function embed(options: readonly string[]): Promise<string> {
  const run = async (): Promise<string> => {
    const folder = createSiteFolder()
    await runAtLowPriority('npm', ['run', '-s', 'embed', '--', folder, ...options], { cwd: root })
    return folder
  }
  const folder = embedded.get(options.join(' ')) ?? run()
  embedded.set(options.join(' '), folder)
  return folder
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

  test('plays the author’s own story', IN_ORDER, async (context) => {
    const { url, page } = await open(context)
    await page.goto(url + site.runbook)
    await expectOwnStory(page, 'n1')
  })

  if (embeds === undefined) {
    test('shows three embeds', IN_ORDER, async (context) => {
      const { url, page } = await open(context)
      await page.goto(`${url}docs/`)
      await checkEachFigure(page)
    })
    return
  }
  const { chinese, feed, darken } = embeds

  test('shows three embeds that follow the site’s dark mode', IN_ORDER, async (context) => {
    const { url, page } = await open(context)
    await page.goto(url)
    await checkEachFigure(page, async (frame) => {
      await expect(frame.locator('html')).toHaveAttribute('data-theme', 'light')
      await expect(frame.locator('[data-member]')).toHaveCount(5)
    })
    await darken(page)
    await checkEachFigure(page, (frame) =>
      expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark'),
    )
  })

  test(
    'shows the embeds in Chinese on its Chinese page, without overflowing a phone',
    IN_ORDER,
    async (context) => {
      const { url, page } = await open(context)
      await page.setViewportSize({ width: 390, height: 844 })
      await page.goto(url + chinese)
      await checkEachFigure(page, (frame) =>
        expect(frame.locator('[data-narration]')).toContainText(/[一-鿿]/),
      )
      expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390)
    },
  )

  test('includes the stills when printed', IN_ORDER, async (context) => {
    const { url, folder, page } = await open(context)
    await page.goto(url)
    await checkEachFigure(page)
    const printed = extractFillColors(await page.pdf())
    for (const scene of SCENES) {
      const still = readFileSync(join(folder, `etcdscope/stills/en/${scene}.svg`), 'utf8')
      const [wideLayout = ''] = still.split('<g class="N"')
      const [lightTheme = ''] = still.split('@media')
      const used = [...wideLayout.matchAll(/ class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' '))
      const drawn = [...lightTheme.matchAll(/\.(\w+)\{fill:(#\w{6})\}/g)]
        .filter(([, name = '']) => used.includes(name))
        .map(([, , color = '']) => color)
      expect(drawn).not.toEqual([])
      expect([...new Set(drawn)].filter((color) => !printed.has(color))).toEqual([])
    }
  })

  if (feed !== undefined)
    test('includes the still and its alt text in its feed', IN_ORDER, async (context) => {
      const text = readFileSync(join((await open(context)).folder, feed), 'utf8')
      expect(text).toContain('https://docs.example/etcdscope/stills/en/two-leaders.svg')
      expect(text).toContain('An etcd cluster of 5')
    })
})

describe.concurrent('the steps work in a new site, under a base path and a strict policy', () => {
  test.for([hugoBinary, recentHugoBinary])('$name', async (program, context) => {
    const hugo = await installBinaryOrSkip(context, program)
    const cwd = createSiteFolder()
    await runAtLowPriority(hugo, ['new', 'site', '.'], { cwd })
    // A new site has no theme.
    writeFileSync(join(cwd, 'layouts/index.html'), '<!doctype html><html lang="en">{{ .Content }}')
    const { story, blocks, spans } = await followRecipe('Hugo', cwd)
    // The package has the same `hugo` folder as the checkout.
    mkdirSync(join(cwd, 'node_modules'))
    symlinkSync(root, join(cwd, 'node_modules/etcdscope'), 'junction')
    await runAtLowPriority('sh', ['-c', spans[0] ?? ''], { cwd })
    writeFileSync(join(cwd, 'content/_index.md'), `---\ntitle: Docs\n---\n${blocks.join('\n')}`)
    await checkEditing(context, join(cwd, story), join(cwd, 'public'), () =>
      runAtLowPriority(hugo, ['--baseURL', `https://docs.example${BASE_PATH}`], { cwd }),
    )
  })

  test('MkDocs', async (context) => {
    const mkdocs = await installBinaryOrSkip(context, mkdocsBinary)
    const cwd = createSiteFolder()
    await runAtLowPriority(mkdocs, ['new', '.'], { cwd })
    const { story, src, blocks } = await followRecipe('MkDocs', cwd)
    appendFileSync(join(cwd, 'mkdocs.yml'), blocks.join('\n'))
    appendFileSync(join(cwd, 'docs/index.md'), `\n<etcd-scope src="${src}"></etcd-scope>\n\n${PLAYGROUND}`)
    await checkEditing(context, join(cwd, story), join(cwd, 'site'), () =>
      runAtLowPriority(mkdocs, ['build', '--strict'], { cwd }),
    )
  })

  test('Sphinx', async (context) => {
    const sphinx = await installBinaryOrSkip(context, sphinxBinary)
    const cwd = createSiteFolder()
    const { story, blocks } = await followRecipe('Sphinx', cwd)
    const [config = '', directive = ''] = blocks
    writeFileSync(join(cwd, 'conf.py'), config)
    writeFileSync(join(cwd, 'index.rst'), `Docs\n====\n\n${directive}   ${PLAYGROUND}`)
    await checkEditing(context, join(cwd, story), join(cwd, '_build/html'), () =>
      runAtLowPriority(sphinx, ['--fail-on-warning', '.', '_build/html'], { cwd }),
    )
  })
})

/** Puts the player and an author's story where a generator wants them, in the site in `folder`. */
async function followRecipe(
  generator: string,
  folder: string,
  scenes: readonly string[] = [],
): Promise<EmbedRecipe> {
  const recipe = readEmbedRecipe(generator)
  cpSync(await embed(scenes), join(folder, recipe.player), { recursive: true })
  saveOwnStory(join(folder, recipe.story), 'n1')
  return recipe
}

function saveOwnStory(file: string, crashed: string): void {
  mkdirSync(dirname(file), { recursive: true })
  writeFileSync(file, `# An outage\n\n~~~lab playground\ncrash ${crashed}\n~~~\n\n**${crashed} dies.**\n`)
}

async function expectOwnStory(page: Page, crashed: string): Promise<void> {
  const figure = page.locator('etcd-scope[src]')
  await figure.scrollIntoViewIfNeeded()
  const frame = figure.locator('iframe').contentFrame()
  await expect(frame.locator('[data-narration]')).toContainText(`${crashed} dies.`)
  await expect(frame.locator(`[data-member=${crashed}]`)).toHaveAttribute('aria-label', /down/)
}

/**
 * Builds a site into `out`, and checks that its home page plays the author's story and a playground, and that an edit of
 * `storyFile` needs only the site's own build.
 */
async function checkEditing(
  context: TestContext,
  storyFile: string,
  out: string,
  build: () => Promise<unknown>,
): Promise<void> {
  await build()
  const headers = { 'content-security-policy': "default-src 'self'" }
  const served = await serveStaticFiles({ root: out, prefix: BASE_PATH, headers })
  cleanups.push(() => served.close())
  const page = await openOfflinePage(context, await installBinaryOrSkip(context, browser), served.url)
  await page.goto(served.url)
  await expectOwnStory(page, 'n1')

  const playground = page.locator('etcd-scope[playground]')
  await playground.scrollIntoViewIfNeeded()
  await expect(playground.locator('img')).not.toHaveJSProperty('naturalWidth', 0)
  await expect(playground.locator('iframe').contentFrame().locator('[data-member]')).toHaveCount(5)

  saveOwnStory(storyFile, 'n2')
  await build()
  await page.reload()
  await expectOwnStory(page, 'n2')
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
  const cwd = createSiteFolder()
  cpSync(fixture, cwd, { recursive: true })
  if (packages !== null) await runAtLowPriority('cp', ['-al', join(packages, 'node_modules'), cwd])
  await followRecipe(site.generator ?? site.name, cwd, SCENES)
  if (site.program !== undefined)
    cpSync(join(root, 'hugo/layouts'), join(cwd, 'layouts'), { recursive: true })
  await runAtLowPriority(generator, site.args, { cwd })
  const folder = join(cwd, site.out)
  const served = await serveStaticFiles({ root: folder })
  cleanups.push(() => served.close())
  return { url: served.url, folder }
}

/** Scrolls to each of the page's three figures, waits until it runs, and calls `check` with its frame. */
async function checkEachFigure(page: Page, check?: (frame: FrameLocator) => Promise<void>): Promise<void> {
  await expect(page.locator('etcd-scope')).toHaveCount(3)
  for (const element of await page.locator('etcd-scope').all()) {
    await element.scrollIntoViewIfNeeded()
    const frame = element.locator('iframe').contentFrame()
    await expect(frame.locator('[data-narration]')).toContainText(/\p{L}/u)
    await check?.(frame)
  }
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
