import { chromium, expect as expectPage } from '@playwright/test'
import { execFileSync, execSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test, type TestContext } from 'vitest'

import { hashStory } from '../../src/embed/own-stills.ts'
import { EMBED_COMMAND } from '../../src/embed/snippet.ts'
import { ETCDSCOPE_VERSION } from '../../src/model/recording/recording.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { readOwnStills } from '../../src/node/embed/folder-stories.ts'
import { MANIFEST_PATH, readManifest } from '../../src/node/embed/owned-folder.ts'
import { serveStaticFiles } from '../../src/node/static-files.ts'
import { BROWSER_ARGS, findBrowser } from '../../tools/find-browser.mjs'
import { listFilesRecursively } from '../../src/node/list-files.mjs'
import { copyCheckout } from '../support/copy-checkout.ts'

/**
 * Packs the release's tarball, installs it in an author's site without a network, and runs its commands there. The sources
 * are a copy with CRLF line ends in a path with a space, and must give the same files as this checkout.
 */

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const TARBALL = `etcdscope-${ETCDSCOPE_VERSION}.tgz`
const OWN_STORY = '# An outage\n\n```lab\nwait 2s\ncrash leader\n```\n\nOur leader is gone.\n'
const site = mkdtempSync(join(tmpdir(), 'etcdscope-embed-'))
const installed = join(site, 'node_modules/etcdscope')
const checkout = mkdtempSync(join(tmpdir(), 'etcdscope on Windows '))
const options = {
  cwd: site,
  encoding: 'utf8',
  env: { ...process.env, npm_config_offline: 'true', npm_config_cache: join(site, 'npm-cache') },
} as const

beforeAll(() => {
  // Vite hashes the bytes of a CSS module into its class names, so those keep their line ends.
  const texts = /\.(md|tsx?|m?js|json|html)$|(?<!\.module)\.css$/
  for (const file of copyCheckout(checkout).filter((one) => texts.test(one))) {
    const path = join(checkout, file)
    writeFileSync(path, readFileSync(path, 'latin1').replaceAll('\n', '\r\n'), 'latin1')
  }
  // npm packs a git dependency in the same way, which also writes `package/`.
  execSync('npm pack --loglevel=error', { ...options, cwd: checkout })
  write('package.json', '{}')
  execSync(`npm pack --loglevel=error "${join(checkout, 'package')}"`, options)
  execSync(`npm install --save-dev ./${TARBALL}`, options)
})
afterAll(() => {
  for (const folder of [site, checkout]) rmSync(folder, { recursive: true })
})

const etcdscope = (...args: readonly string[]) =>
  spawnSync(join(site, 'node_modules/.bin/etcdscope'), args, options)
const read = (path: string): string => readFileSync(join(site, path), 'utf8')

function write(path: string, text: string): void {
  mkdirSync(dirname(join(site, path)), { recursive: true })
  writeFileSync(join(site, path), text)
}

/** Runs an `embed` that must succeed, and returns what it prints. */
function embed(...args: readonly string[]): string {
  const { status, stdout, stderr } = etcdscope('embed', ...args)
  expect(status, stderr).toBe(0)
  return stdout
}

/** Serves a folder until the test ends, and returns a browser tab for it, with its URL. */
async function serveToBrowser(root: string, context: TestContext) {
  const server = await serveStaticFiles({ root })
  context.onTestFinished(server.close)
  const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
  context.onTestFinished(() => browser.close())
  return { page: await browser.newPage({ locale: 'en-US', reducedMotion: 'reduce' }), url: server.url }
}

test('the package cannot be published, installs nothing else, and has the licenses of its command', () => {
  const manifest = JSON.parse(read('node_modules/etcdscope/package.json')) as object
  expect(manifest).toMatchObject({ private: true })
  expect(Object.keys(manifest).filter((key) => /scripts|dependencies/i.test(key))).toEqual([])
  for (const name of ['commander', 'marked'])
    expect(read('node_modules/etcdscope/licences.txt')).toMatch(new RegExp(`^${name} \\d`, 'm'))
})

test('a package from a git URL has the same command and shortcode, and says so if it was not built', () => {
  const folder = join(site, 'from-git')
  mkdirSync(folder)
  execFileSync('tar', ['xf', join(checkout, TARBALL), '--strip-components=1'], { cwd: folder })
  const run = () =>
    spawnSync(process.execPath, [join(folder, 'bin/etcdscope.js'), 'embed', 'git-site'], options)
  expect(run().status).toBe(0)
  embed('tarball-site')
  const files = listFilesRecursively(join(site, 'tarball-site'))
  expect(files.filter((file) => read(`git-site/${file}`) !== read(`tarball-site/${file}`))).toEqual([])
  expect(existsSync(join(folder, 'hugo/layouts/shortcodes/etcdscope.html'))).toBe(true)

  rmSync(join(folder, 'package'), { recursive: true })
  expect(run()).toMatchObject({ status: 1, stderr: expect.stringContaining('--ignore-scripts') as string })
})

test('story and embed expand a wildcard, as cmd and PowerShell do not', () => {
  for (const name of ['outage', 'story'])
    write(`many/${name}.md`, OWN_STORY.replace('gone', `gone (${name})`))
  expect(etcdscope('story', 'many/*.md').stdout).toMatch(/^ok +many.outage.md[^]*^ok +many.story.md/m)
  expect(embed('many/etcdscope', 'many/*.md')).toMatch(/still of many.outage.md[^]*still of many.story.md/)
})

test('no link in the package’s docs leaves it, and no command there fetches our name from npm', () => {
  const docs = listFilesRecursively(installed).filter((file) => file.endsWith('.md'))
  const links = docs.flatMap((file) =>
    [...readFileSync(join(installed, file), 'utf8').matchAll(/\]\(([^):#]+)[)#]/g)].map(([, to = '']) =>
      join(dirname(file), to),
    ),
  )
  expect(links).toEqual(expect.arrayContaining(['docs/stories.md', 'api.d.ts']))
  expect(links.filter((path) => !existsSync(join(installed, path)))).toEqual([])
  const byName = /(npx|npm (i|install|exec))( -D| --save-dev| -g| --yes| -y)* etcdscope(?!-)/
  expect(docs.filter((file) => byName.test(readFileSync(join(installed, file), 'utf8')))).toEqual([])
})

test('every command in the package’s README works, with its story', () => {
  const readme = read('node_modules/etcdscope/README.md')
  write('static/outage.md', /^````markdown\n([^]*?)^````/m.exec(readme)?.[1] ?? '')
  const commands = [
    ...(readme.match(/^npx .*/gm) ?? []),
    `${/`(npx --yes [^`]*)`/.exec(readme)?.[1]} --version`,
  ]
  expect(commands).toContain(`${EMBED_COMMAND} static/etcdscope`)
  for (const command of commands) execFileSync('sh', ['-c', command], options)
  expect(readdirSync(join(site, 'static/etcdscope/stills/own'))).toHaveLength(1)
  expect(readme.match(/etcdscope-[\d.]+tgz/g)?.filter((name) => name !== TARBALL)).toEqual([])
})

test('story exits with 1 for a broken file, and has the guide with its recordings', () => {
  write('story.md', OWN_STORY.replace('wait 2s', 'wiat 2s'))
  const { status, stdout } = etcdscope('story', 'story.md', 'kubernetes-secrets')
  expect([status, stdout]).toEqual([
    1,
    expect.stringMatching(/^BROKEN story.md[^]*line 4[^]*^ok +kubernetes/m),
  ])
})

test.each([
  [[], 'missing required argument'],
  [['out', 'two-leadres'], 'did you mean "two-leaders"?'],
  [['out', '--remove', 'two-leaders'], 'no story "two-leaders" to remove'],
  [['out', '*.none'], '*.none cannot be read'],
  [['out', 'story.md'], 'story.md, line 4'],
  [['out', `${ROOT}tests/fixtures/own-runbook/false-ok.md`], 'line 12: this command fails'],
])('embed %j is refused with one sentence', (args, sentence) => {
  write('story.md', OWN_STORY.replace('wait 2s', 'wiat 2s'))
  const { status, stderr } = etcdscope('embed', ...args)
  expect([status, stderr.trim().split('\n')]).toEqual([2, [expect.stringContaining(sentence)]])
  expect(readdirSync(site)).not.toContain('out')
})

test('a still follows its story and keeps its path, and an unchanged file is not written', () => {
  const stories = ['a/My outage.md', 'b/My outage.md', 'b/故障.txt']
  const texts = stories.map((_, i) => OWN_STORY.replace('gone', `gone (${i})`))
  for (const [i, path] of stories.entries()) write(path, texts[i] ?? '')
  const run = () =>
    [...embed('edits', ...stories, 'two-leaders').matchAll(/^Drew [^:\n]*: (.*)/gm)].map(([, path]) => path)
  const paths = run()
  expect(new Set(paths).size).toBe(3)
  const unchanged = join(site, 'edits', paths[0] ?? '')
  utimesSync(unchanged, 0, 0)

  texts[1] = OWN_STORY.replace('gone', 'down')
  write('b/My outage.md', texts[1])
  rmSync(join(site, 'edits', paths[2] ?? ''))
  expect(run()).toEqual(paths)
  expect(statSync(unchanged).mtimeMs).toBe(0)
  expect(read(`edits/${paths[2]}`)).toContain('gone (2)')
  expect(read(`edits/${paths[1]}`)).toContain('Our leader is down')
  const table = new Map(texts.map((text, i) => [hashStory(text), paths[i]]))
  expect(new Map(readOwnStills(join(site, 'edits')))).toEqual(table)
  expect(read('edits/etcd-scope.js')).not.toMatch(/[\u0080-\uffff]/)

  const before = readManifest(join(site, 'edits'))
  embed('edits')
  expect(readManifest(join(site, 'edits'))).toEqual(before)
  expect(new Map(readOwnStills(join(site, 'edits')))).toEqual(table)

  rmSync(join(site, 'a/My outage.md'))
  embed('edits', '--remove', 'two-leaders', '--remove', 'a/My outage.md')
  const gone = before.filter((path) => !existsSync(join(site, 'edits', path)))
  expect(gone).toEqual(before.filter((path) => path.includes('two-leaders') || path === paths[0]))
  expect(
    readOwnStills(join(site, 'edits'))
      .map(([, path]) => path)
      .toSorted(),
  ).toEqual(paths.slice(1).toSorted())
})

describe('an update of a site from an earlier release', () => {
  /** Copies a frozen site, with a stand-in for each file of its manifest that the sample leaves out. */
  function restoreSite(commit: string): string {
    cpSync(join(ROOT, 'tests/fixtures/released', commit, 'site'), join(site, commit), { recursive: true })
    const folder = `${commit}/etcdscope`
    for (const path of readManifest(join(site, folder)))
      if (!existsSync(join(site, folder, path))) write(`${folder}/${path}`, 'outdated')
    return folder
  }
  const listStills = (folder: string) =>
    readManifest(join(site, folder)).filter((path) => path.startsWith('stills/'))
  const listOutdated = (folder: string) =>
    listFilesRecursively(join(site, folder)).filter((path) => read(`${folder}/${path}`) === 'outdated')

  test('a3395b0f: built-in stories play, even deleted ones, and an own story keeps its still', async (context) => {
    const folder = restoreSite('a3395b0f')
    const [stills, own] = [listStills(folder), read(`${folder}/stills/en/my-story.svg`)]
    expect(embed(folder)).toContain('Kept your still stills/en/my-story.svg')
    expect(listStills(folder)).toEqual(expect.arrayContaining(stills))
    expect(listOutdated(folder)).toEqual([])
    expect(read(`${folder}/stills/en/my-story.svg`)).toBe(own)
    expect(etcdscope('embed', folder, '--remove', 'figure-7').stderr).toContain(
      'needed by a story that stays',
    )

    write(
      'a3395b0f/index.html',
      `${read('a3395b0f/index.html')}<etcd-scope scene="log-truncation"></etcd-scope>`,
    )
    const { page, url } = await serveToBrowser(join(site, 'a3395b0f'), context)
    await page.goto(url)
    const figure = page.locator('etcd-scope').first()
    await expectPage(figure.getByRole('status')).toContainText('its story was not found', {
      timeout: 300_000,
    })
    await expectPage(figure.locator('> img')).not.toHaveJSProperty('naturalWidth', 0)
    await page.evaluate(`document.querySelectorAll('etcd-scope')[1].ready()`)
  })

  test('41987584d: built-in stories are drawn again, and an own story keeps its still', () => {
    const folder = restoreSite('41987584d')
    write(`${folder}/etcd-scope.js`, read('41987584d/last-line-of-script.txt'))
    const stills = listStills(folder)
    embed(folder)
    expect(listStills(folder)).toEqual(expect.arrayContaining(stills))
    expect(listOutdated(folder)).toEqual([])
    expect(readOwnStills(join(site, folder))).toEqual([
      [hashStory(read('41987584d/my-story.md')), 'stills/own/my-story-d3f138cf.svg'],
    ])
  })
})

test('in a Hugo site, it prints the shortcode, and a command that installs it until that has run', () => {
  write('my hugo/hugo.toml', '')
  write('my hugo/static/stories/outage.md', OWN_STORY)
  const printed = embed('my hugo/static/etcdscope', 'my hugo/static/stories/outage.md')
  expect(printed).toContain('{{< etcdscope src="stories/outage.md" />}}')
  execFileSync('sh', ['-c', /cp -r .*/.exec(printed)?.[0] ?? 'false'], options)
  expect(embed('my hugo/static/etcdscope')).not.toContain('cp -r')
})

describe('the folder', () => {
  const folder = join(site, 'public/etcdscope')
  const stories = ['votes', 'outage.md']
  let printed = ''
  beforeAll(() => {
    write('outage.md', OWN_STORY)
    printed = embed('public/etcdscope', ...stories)
  })

  test('npm run embed in a checkout writes the same files', () => {
    execSync(`npm --prefix "${ROOT}." run -s embed -- public/other ${stories.join(' ')}`, options)
    const files = listFilesRecursively(folder)
    expect(listFilesRecursively(join(site, 'public/other'))).toEqual(files)
    expect(files.filter((file) => read(`public/other/${file}`) !== read(`public/etcdscope/${file}`))).toEqual(
      [],
    )
  })

  test('it leaves out the app, whose script would start in a figure that imported it', () => {
    expect(listFilesRecursively(folder).filter((file) => /^assets\/(page|app-controls)-/.test(file))).toEqual(
      [],
    )
  })

  test('it leaves out the worker’s code only for queries that a figure does not send', () => {
    const scripts = listFilesRecursively(folder).filter((file) => file.endsWith('.js'))
    const code = scripts.map((file) => readFileSync(join(folder, file), 'utf8')).join('\n')
    const loaders = [...code.matchAll(/"([a-z-]+)":async\(\)=>\(await import\(`\.\/(?:worker\/)?([^`]+)`/g)]
    const sent = loaders.filter(([, kind]) => code.includes(`kind:\`${kind}\``))
    const isInFolder = ([, , file]: RegExpExecArray): boolean => scripts.includes(`assets/worker/${file}`)
    expect(sent.map(([, kind]) => kind)).toEqual(expect.arrayContaining(['what-if', 'play-script']))
    expect(sent.filter((loader) => !isInFolder(loader)).map(([, kind]) => kind)).toEqual([])
    expect(loaders.filter((loader) => !isInFolder(loader)).map(([, kind]) => kind)).toContain('open-files')
  })

  test('it has at most 100 files besides those of named stories, and 5 MB, with the licenses and without a page to index', () => {
    const files = listFilesRecursively(folder)
    expect(files.filter((file) => !/votes|outage/.test(file)).length).toBeLessThanOrEqual(100)
    // The next run would refuse to replace a file that it does not know.
    expect([MANIFEST_PATH, ...readManifest(folder)].toSorted()).toEqual(files.toSorted())
    expect(files.reduce((sum, file) => sum + statSync(join(folder, file)).size, 0)).toBeLessThanOrEqual(
      5_000_000,
    )
    expect(files.filter((file) => file.endsWith('.html'))).toEqual(['embed.html', 'workers.html'])
    const frame = readFileSync(join(folder, 'embed.html'), 'utf8')
    expect(readFileSync(join(folder, 'embed.htm'), 'utf8')).toBe(frame)
    expect([frame.includes('noindex'), frame.includes('data-app')]).toEqual([true, false])
    // The page, each worker and a font.
    for (const name of ['react-dom', 'marked', 'svg-path-bbox', '@fontsource-variable/inter'])
      expect(readFileSync(join(folder, 'licences.txt'), 'utf8')).toMatch(new RegExp(`^${name} \\d`, 'm'))
  })

  test('with the printed tags, demos, a named story and a linked story play', async (context) => {
    expect(printed.match(/<etcd-scope .*/g)).toEqual(['<etcd-scope src="outage.md"></etcd-scope>'])
    const figures = [
      'demo="election"',
      'lesson="votes"',
      'demo="wal-rotation"',
      `href="#story=${compressTextForUrl(OWN_STORY)}"`,
    ].map((attribute) => `<etcd-scope ${attribute}></etcd-scope>`)
    const head = printed.replaceAll('FOLDER_URL', '/etcdscope').match(/<(link|script) .*/g) ?? []
    write('public/index.html', `<!doctype html><html lang="en">${[...head, ...figures].join('')}`)
    const { page, url } = await serveToBrowser(join(site, 'public'), context)
    const failures: string[] = []
    page.on('pageerror', ({ message }) => failures.push(message))
    page.on(
      'response',
      (response) =>
        response.status() === 404 && response.url().includes('/etcdscope/') && failures.push(response.url()),
    )
    const requested: string[] = []
    page.on('request', (request) => requested.push(request.url()))
    await page.goto(url)

    const captions = [/leader/, /[a-z]{4}/, /WAL|segment/, /Our leader is gone/]
    for (const [i, caption] of captions.entries()) {
      const figure = page.locator('etcd-scope').nth(i)
      await figure.scrollIntoViewIfNeeded()
      await page.evaluate(`document.querySelectorAll('etcd-scope')[${i}].ready()`)
      const frame = figure.locator('iframe').contentFrame()
      await expectPage(frame.locator('[data-narration]')).toContainText(caption, { timeout: 300_000 })
      await expectPage(frame.locator('html')).toHaveAttribute('lang', 'en')
      await expectPage(frame.getByRole('alert')).toHaveCount(0)
    }
    expect(failures).toEqual([])
    expect(requested).toContain(`${url}etcdscope/stories/en/lesson-votes.bin`)
    expect(requested.filter((one) => one.includes('-guide-'))).toEqual([])
  })
})
