import { chromium, expect as expectPage } from '@playwright/test'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { expect, test, type TestContext } from 'vitest'

import { BROWSER_ARGS, findBrowser } from '../../tools/find-browser.mjs'
import { scratchDir } from '../conformance/scratch.ts'
import { copyCheckout } from '../support/copy-checkout.ts'

/**
 * Checks that the core does not depend on any feature, by deleting them all in a copy of the repository. The import
 * rules check that features do not depend on each other.
 */

const root = fileURLToPath(new URL('../..', import.meta.url))
const entries = readdirSync(join(root, 'src/features'), { withFileTypes: true })
const FEATURES = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name)
const REGISTRIES = entries.map(({ name }) => name).filter((name) => name.endsWith('.ts'))

/** Copies the working tree without the folders and registry lines of the features, and returns the copy's path. */
function copyWithoutFeatures(context: TestContext): string {
  const copy = scratchDir(context)
  copyCheckout(copy)
  for (const name of FEATURES) rmSync(join(copy, 'src/features', name), { recursive: true })
  for (const registry of REGISTRIES) {
    const path = join(copy, 'src/features', registry)
    const lines = readFileSync(path, 'utf8').split('\n')
    writeFileSync(
      path,
      lines.filter((line) => !FEATURES.some((name) => line.includes(`./${name}/`))).join('\n'),
    )
  }
  return copy
}

/** Vitest sets NODE_ENV to "test", which would make Vite write a development build. */
const env = { ...process.env, NODE_ENV: undefined }

/** Builds and serves the site as `npm start` does, until the test ends. Returns its URL. */
async function startSite(context: TestContext, cwd: string): Promise<string> {
  const args = ['tools/start.mjs', '--port', '0']
  const child = spawn(process.execPath, args, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] })
  context.onTestFinished(() => void child.kill())
  for await (const line of createInterface(child.stdout)) {
    const [url] = /http:\S+/.exec(line) ?? []
    if (url !== undefined) return url
  }
  throw new Error('The site did not start.')
}

/** Runs a shell command that must succeed, and returns its standard output. */
async function run(command: string, cwd: string): Promise<string> {
  const child = spawn(command, { cwd, env, shell: true })
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  expect(child.exitCode, `${command}\n${stdout}${stderr}`).toBe(0)
  return stdout
}

test('without any feature, the site builds, and the CLI, the playground and a lesson work', async (context) => {
  expect(FEATURES).not.toEqual([])
  const executablePath = await findBrowser()
  const copy = copyWithoutFeatures(context)
  await run('npm run --silent types', copy)
  expect(await run('node bin/etcdscope.js run --until 3s', copy)).toContain('leader')

  const site = await startSite(context, copy)
  for (const file of [
    'guide/en/how-etcd-works.html',
    'guide/en/gallery.html',
    'stills/en/playground-wal.svg',
    'stills/en/demo-election.svg',
  ]) {
    // The server blocks while it renders, so it could close an idle connection just as it is reused.
    const { status } = await fetch(`${site}${file}`, { headers: { connection: 'close' } })
    expect(status, file).toBe(200)
  }
  const browser = await chromium.launch({ executablePath, args: [...BROWSER_ARGS] })
  context.onTestFinished(() => browser.close())
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' })
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  const timeout = 5 * 60_000
  page.setDefaultTimeout(timeout)
  const eventually = expectPage.configure({ timeout })

  await page.goto(`${site}#page=playground`)
  const links = page.getByRole('navigation', { name: 'Pages' }).getByRole('link')
  await eventually(links).toHaveText(['Playground', 'Learn', 'Teach'])
  await eventually(page.getByRole('button', { name: /^n\d, leader, term 2/ })).toBeAttached()
  await page.keyboard.press('k')
  await page.evaluate('etcdscope.play(1)')
  await eventually(page.getByRole('button', { name: /^n\d, leader, term [3-9]/ })).toBeAttached()

  await page.goto(`${site}#lesson=heartbeats`)
  await eventually(page.locator('[data-story=here]')).toBeVisible()
  await page.locator('[aria-keyshortcuts=ArrowRight]').click()
  await eventually(page).toHaveURL(/step=2/)
  await eventually(page.locator('[data-story=here]')).toBeVisible()
  expect(errors).toEqual([])
})
