import { chromium, expect as expectPage } from '@playwright/test'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

import { serveStaticFiles } from '../../src/node/static-files.ts'
import { compressTextForUrl } from '../../src/model/recording/text-link.ts'
import { MANIFEST_PATH, readManifest } from '../../tools/embed/owned-folder.ts'
import { BROWSER_ARGS, findBrowser } from '../../tools/find-browser.mjs'
import { listFilesRecursively } from '../../tools/release/list-files.mjs'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const OWN_STORY = '# An outage\n\n```lab\nwait 2s\ncrash leader\n```\n\nOur leader is gone.\n'
const site = mkdtempSync(join(tmpdir(), 'etcdscope-embed-'))
afterAll(() => rmSync(site, { recursive: true }))

/** Runs the command from the author's site, as `npm --prefix` lets them. */
const embed = (...args: readonly string[]) =>
  spawnSync('npm', ['--prefix', ROOT, 'run', '-s', 'embed', '--', ...args], { cwd: site, encoding: 'utf8' })

test.each([
  [[], 'Name the folder'],
  [['out', '--lang', 'fr'], '--lang is en or zh'],
  [['out', 'two-leadres'], 'did you mean "two-leaders"?'],
  [['out', 'story.md'], 'story.md, line 4'],
  [['out', `${ROOT}tests/fixtures/own-runbook/false-ok.md`], 'line 12: this command fails'],
])('%j is refused with one sentence', (args, sentence) => {
  writeFileSync(join(site, 'story.md'), OWN_STORY.replace('wait 2s', 'wiat 2s'))
  const { status, stderr } = embed(...args)
  expect([status, stderr.trim().split('\n')]).toEqual([2, [expect.stringContaining(sentence)]])
  expect(readdirSync(site)).not.toContain('out')
})

describe('with one language, a built-in story and the author’s own', () => {
  const folder = join(site, 'static/etcdscope')
  let printed = ''
  beforeAll(() => {
    writeFileSync(join(site, 'outage.md'), OWN_STORY)
    const { status, stdout, stderr } = embed('static/etcdscope', '--lang', 'en', 'votes', 'outage.md')
    expect(status, stderr).toBe(0)
    printed = stdout
  })

  test('it leaves out the app, whose script would start in a figure that imported it', () => {
    expect(listFilesRecursively(folder).filter((file) => /^assets\/(page|app-controls)-/.test(file))).toEqual(
      [],
    )
  })

  test('it writes at most 100 files and 5 MB, with the licenses and without a page to index', () => {
    const files = listFilesRecursively(folder)
    expect(files.length).toBeLessThanOrEqual(100)
    // The next run would refuse to replace a file that it does not know.
    expect([MANIFEST_PATH, ...readManifest(folder)].toSorted()).toEqual(files.toSorted())
    expect(files.reduce((sum, file) => sum + statSync(join(folder, file)).size, 0)).toBeLessThanOrEqual(
      5_000_000,
    )
    expect(files.filter((file) => file.endsWith('.html'))).toEqual(['embed.html'])
    const frame = readFileSync(join(folder, 'embed.html'), 'utf8')
    expect(readFileSync(join(folder, 'embed.htm'), 'utf8')).toBe(frame)
    expect([frame.includes('noindex'), frame.includes('data-app')]).toEqual([true, false])
    // The page, each worker and a font.
    for (const name of ['react-dom', 'marked', 'svg-path-bbox', '@fontsource-variable/inter'])
      expect(readFileSync(join(folder, 'licences.txt'), 'utf8')).toMatch(new RegExp(`^${name} \\d`, 'm'))
  })

  test('its snippets play on a Chinese page, in English, and so does a linked story', async (context) => {
    const figures = printed.match(/^<etcd-scope .* alt="[^"]{20,}".*/gm) ?? []
    expect(figures).toHaveLength(5 + 14 + 2)
    expect(printed).toMatch(/Your figures:\s+.*"votes".*\s+.*"outage".*\s+Wrote/)
    const shown = [
      ...figures.filter((figure) => /"(election|votes|outage)"/.test(figure)),
      '<etcd-scope demo="wal-rotation"></etcd-scope>',
      `<etcd-scope href="#story=${compressTextForUrl(OWN_STORY)}"></etcd-scope>`,
    ]
    const head = printed.match(/^<(link|script) .*/gm) ?? []
    writeFileSync(
      join(site, 'static/index.html'),
      `<!doctype html><html lang="zh-CN">${[...head, ...shown].join('')}`,
    )
    const server = await serveStaticFiles({ root: join(site, 'static') })
    context.onTestFinished(server.close)
    const browser = await chromium.launch({ executablePath: await findBrowser(), args: [...BROWSER_ARGS] })
    context.onTestFinished(() => browser.close())
    const page = await browser.newPage({ locale: 'zh-CN', reducedMotion: 'reduce' })
    const failures: string[] = []
    page.on('pageerror', ({ message }) => failures.push(message))
    page.on(
      'response',
      (response) =>
        response.status() === 404 && response.url().includes('/etcdscope/') && failures.push(response.url()),
    )
    await page.goto(server.url)

    const captions = [/leader/, /[a-z]{4}/, /Our leader is gone/, /WAL|segment/, /Our leader is gone/]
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
  })
})
