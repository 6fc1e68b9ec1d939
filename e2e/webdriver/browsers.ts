import { spawn, spawnSync, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Capabilities, WebDriver } from 'selenium-webdriver'
import { Executor, HttpClient } from 'selenium-webdriver/http'
import sharp, { type Region } from 'sharp'
import { vi } from 'vitest'

import { aptInstall } from '../../tools/find-browser.mjs'
import { reserveTestPorts } from '../../tests/support/ports.ts'
import { runExclusively, type ExternalBinary } from '../../tests/conformance/install.ts'
import { installCondaProgram } from '../../tests/conformance/programs.ts'

/** The size of the page in CSS pixels, as in the Chromium tests. */
const VIEWPORT = { width: 1440, height: 900 }
const DISPLAY = { width: 1600, height: 1200 }

export interface InstalledBrowser {
  /** The WebDriver server's program, which must accept `--host` and `--port`. */
  readonly server: string
  readonly capabilities: object
}

export const FIREFOX: ExternalBinary<InstalledBrowser> = {
  name: 'Firefox',
  remedy: 'install micromamba, and run the tests as root on Debian 12',
  async get() {
    await requireDebianPackages(['firefox-esr', 'xvfb'])
    // Without DNS, Firefox's background services cannot reach the network.
    const options = { binary: '/usr/bin/firefox-esr', prefs: { 'network.dns.disabled': true } }
    return {
      // Debian 12 has no geckodriver.
      server: await installCondaProgram('geckodriver', '0.37.1'),
      capabilities: { 'moz:firefoxOptions': options },
    }
  },
}

export const WEBKIT: ExternalBinary<InstalledBrowser> = {
  name: 'WebKit',
  remedy: 'run the tests as root on Debian 12',
  async get() {
    const codecs = ['gstreamer1.0-plugins-base', 'gstreamer1.0-plugins-good']
    await requireDebianPackages(['webkit2gtk-driver', 'xvfb', ...codecs])
    // The driver starts WebKitGTK's MiniBrowser by default.
    return { server: 'WebKitWebDriver', capabilities: {} }
  },
}

/** Installs the packages unless all are present. Throws if that is not possible. */
function requireDebianPackages(packages: string[]): Promise<void> {
  const install = (): void => {
    if (!aptInstall(packages)) throw new Error(`cannot apt-get install ${packages.join(' ')}`)
  }
  const isInstalled = (name: string): boolean =>
    spawnSync('dpkg', ['--status', name], { encoding: 'utf8' }).stdout?.includes('ok installed')
  return runExclusively('apt', install, () => packages.every(isInstalled))
}

export interface RunningBrowser {
  readonly driver: WebDriver
  /** Returns a PNG of the viewport as it is on the display. WebKit's driver can hang in a screenshot of its own. */
  readonly screenshot: () => Promise<Buffer>
  /** Ends the browser, its WebDriver server and its display, and deletes its profile. */
  readonly stop: () => Promise<void>
}

/** Starts a browser with an empty profile on a virtual display of its own. If that fails, leaves nothing running. */
export async function startBrowser({ server, capabilities }: InstalledBrowser): Promise<RunningBrowser> {
  const home = mkdtempSync(join(tmpdir(), 'etcdscope-browser-'))
  const children: ChildProcess[] = []
  // The browser exits when its display does, even if it no longer responds to the driver.
  const stop = async (): Promise<void> => {
    await Promise.all(children.filter((child) => child.kill()).map((child) => once(child, 'exit')))
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  }
  try {
    const screen = [
      '-screen',
      '0',
      `${DISPLAY.width}x${DISPLAY.height}x24`,
      '-fbdir',
      home,
      '-nocursor',
      '-nolisten',
      'tcp',
    ]
    const xvfb = spawn('Xvfb', ['-displayfd', '1', ...screen], { stdio: ['ignore', 'pipe', 'ignore'] })
    children.push(xvfb)
    const [display] = (await once(xvfb.stdout, 'data', { signal: AbortSignal.timeout(60_000) })) as [Buffer]
    const [port] = await reserveTestPorts(1)
    const env = {
      PATH: process.env.PATH,
      HOME: home,
      TMPDIR: home,
      DISPLAY: `:${String(display).trim()}`,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      LIBGL_ALWAYS_SOFTWARE: '1',
    }
    children.push(spawn(server, ['--host=127.0.0.1', `--port=${port}`], { env, stdio: 'ignore' }))
    const url = `http://127.0.0.1:${port}`
    await vi.waitFor(() => fetch(`${url}/status`), 60_000)
    // Selenium's Builder is not used, because it may download drivers and browsers.
    const driver = WebDriver.createSession(new Executor(new HttpClient(url)), new Capabilities(capabilities))
    const viewport = await resizeViewport(driver)
    const screenshot = () => readDisplay(join(home, 'Xvfb_screen0'), viewport)
    return { driver, screenshot, stop: () => driver.quit().finally(stop) }
  } catch (error) {
    await stop()
    throw error
  }
}

/** Sizes the window so that the page has the size of `VIEWPORT`, and returns the page's area of the display. */
function resizeViewport(driver: WebDriver): Promise<Region> {
  const window = driver.manage().window()
  const resize = async (): Promise<Region | false> => {
    const [width, height] = await driver.executeScript<[number, number]>('return [innerWidth, innerHeight]')
    const outer = await window.getRect()
    // Without a window manager there are no borders, only toolbars at the top.
    if (width === VIEWPORT.width && height === VIEWPORT.height)
      return { left: outer.x, top: outer.y + outer.height - height, width, height }
    await window.setRect({
      width: outer.width + VIEWPORT.width - width,
      height: outer.height + VIEWPORT.height - height,
    })
    return false
  }
  return vi.waitUntil(resize, { timeout: 60_000, interval: 250 })
}

/** Returns a PNG of an area of Xvfb's framebuffer, an XWD file that ends with the pixels in BGRX order. */
function readDisplay(file: string, area: Region): Promise<Buffer> {
  const pixels = readFileSync(file).subarray(-4 * DISPLAY.width * DISPLAY.height)
  for (let i = 0; i < pixels.length; i += 4) [pixels[i], pixels[i + 2]] = [pixels[i + 2]!, pixels[i]!]
  return sharp(pixels, { raw: { ...DISPLAY, channels: 4 } })
    .extract(area)
    .removeAlpha()
    .png()
    .toBuffer()
}
