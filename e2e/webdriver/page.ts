import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import type { WebDriver, WebElement } from 'selenium-webdriver'
import { vi } from 'vitest'

import { loadSite } from '../../tools/build/prerendered-site.mjs'
import { serveStaticFiles } from '../../src/node/static-files.ts'
import type { RunningBrowser } from './browsers.ts'

const DIST_DIR = fileURLToPath(new URL('../../dist/', import.meta.url))
const TIMEOUT_MS = 60_000

/** Collects the uncaught errors of a page and its frames. WebKit's driver has no way to report them. */
const ERROR_COLLECTOR = `<script>
  top.uncaughtErrors ??= []
  addEventListener('error', ({ message }) => top.uncaughtErrors.push(message))
  addEventListener('unhandledrejection', ({ reason }) => top.uncaughtErrors.push(String(reason)))
</script>`

/** Renders posters on request, as `npm start` does, because `vite build` alone leaves out `guide/`. */
const guide = await loadSite(DIST_DIR)

/** A browser tab that shows the built site. Each `open` serves it on a new origin, so its storage starts empty. */
export class Page {
  private readonly browser: RunningBrowser
  private readonly problems: string[] = []
  private stopServing: (() => Promise<void>) | null = null
  readonly driver: WebDriver

  constructor(browser: RunningBrowser) {
    this.browser = browser
    this.driver = browser.driver
  }

  /** Opens the app with a URL hash, and waits until it is ready. */
  async open(hash: string): Promise<void> {
    await this.driver.get(`${await this.serve('', {})}etcdscope/${hash}`)
    await this.find('html[data-etcdscope=ready]')
  }

  /** Opens a page of another site that loads `etcd-scope.js` and contains `body`. `files` are the texts beside it, by name. */
  async openHostPage(body: string, files: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.driver.get(await this.serve(body, files))
  }

  /** Leaves the site. Returns the uncaught errors and the 404s since the page was created. */
  async close(): Promise<readonly string[]> {
    if (this.stopServing === null) return this.problems
    try {
      await this.driver.switchTo().defaultContent()
      this.problems.push(...(await this.driver.executeScript<string[]>('return uncaughtErrors')))
      await this.driver.get('about:blank')
    } finally {
      await this.stopServing()
      this.stopServing = null
    }
    return this.problems
  }

  /** Runs `script` in the page and awaits its result. It cannot use variables of the test. */
  evaluate<A extends unknown[], R>(script: (...args: A) => R, ...args: A): Promise<Awaited<R>> {
    return this.driver.executeScript<Awaited<R>>(script, ...args)
  }

  /** Waits for a visible element that matches the CSS `selector`, and whose label or text matches `name`. A string is a pattern for all of it. */
  find(selector: string, name: string | RegExp = /^/): Promise<WebElement> {
    const pattern = typeof name === 'string' ? `^${name}$` : name.source
    return vi.waitFor(async () => {
      const element = await this.driver.executeScript<WebElement | null>(findVisible, selector, pattern)
      if (element === null) throw new Error(`No visible ${selector} matches /${pattern}/`)
      return element
    }, TIMEOUT_MS)
  }

  /** Clicks an element as in `find`. Retries while it is covered, disabled or being replaced. */
  async click(selector: string, name?: string | RegExp): Promise<void> {
    await vi.waitFor(
      async () => (await this.find(`:is(${selector}):not(:disabled)`, name)).click(),
      TIMEOUT_MS,
    )
  }

  /** Returns the rendered text of the first element that matches `selector`, or '' if there is none. */
  text(selector: string): Promise<string> {
    return this.evaluate((wanted) => document.querySelector<HTMLElement>(wanted)?.innerText ?? '', selector)
  }

  /** Returns a PNG of the viewport, once the fonts have loaded and a few frames have passed. */
  async screenshot(): Promise<Buffer> {
    await this.evaluate(async () => {
      await document.fonts.ready
      for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame)
    })
    return this.browser.screenshot()
  }

  /** Serves a host page with `body` at `/`, and the built site at `/etcdscope/`. Returns the former's URL. */
  private async serve(body: string, files: Readonly<Record<string, string>>): Promise<string> {
    await this.close()
    const root = mkdtempSync(join(tmpdir(), 'etcdscope-site-'))
    const site = join(root, 'etcdscope')
    mkdirSync(site)
    for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
    for (const file of readdirSync(DIST_DIR)) {
      const [from, to] = [join(DIST_DIR, file), join(site, file)]
      if (!file.endsWith('.html')) symlinkSync(from, to)
      else
        writeFileSync(to, readFileSync(from, 'utf8').replace(/<meta charset[^>]*>/, `$&${ERROR_COLLECTOR}`))
    }
    writeFileSync(
      join(root, 'index.html'),
      `<!doctype html><html lang="en"><title>Docs</title><link rel="icon" href="data:,">${ERROR_COLLECTOR}
      <link rel="stylesheet" href="etcdscope/etcd-scope.css"><script src="etcdscope/etcd-scope.js" defer></script>
      <style>body { width: 900px; margin: auto }</style>${body}`,
    )
    const render = (path: string) => {
      const text = guide.renderFile(path.replace(/^etcdscope\//, ''))
      if (text === null) this.problems.push(`404: /${path}`)
      return text
    }
    const { url, close } = await serveStaticFiles({ root, render })
    this.stopServing = () => close().then(() => rmSync(root, { recursive: true }))
    return url
  }
}

/** Runs in the browser, so it must be self-contained. Also searches the shadow root of an `<etcd-scope>`. */
function findVisible(selector: string, pattern: string): Element | null {
  const roots = [document, document.querySelector('etcd-scope')?.shadowRoot]
  const found = roots
    .flatMap((root) => [...(root?.querySelectorAll(selector) ?? [])])
    .filter((element) => element.checkVisibility({ visibilityProperty: true }))
    .find((element) => new RegExp(pattern).test(element.ariaLabel ?? element.textContent.trim()))
  return found ?? null
}
