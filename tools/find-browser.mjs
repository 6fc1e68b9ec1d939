import { execFile, spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { promisify } from 'node:util'

const run = promisify(execFile)
/** Full Chromium rebuilds these address bar popups for every browser context, at half a second each. */
const OMNIBOX_FEATURES = 'WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup'
export const BROWSER_ARGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-dev-shm-usage',
  `--disable-features=${OMNIBOX_FEATURES}`,
]
/** Debian's headless Chromium, which uses a fraction of the resources of the full browser. */
const BROWSER_PACKAGE = 'chromium-headless-shell'
const SYSTEM_BROWSERS = [
  BROWSER_PACKAGE,
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
]

/**
 * Returns the path of a Chromium that starts successfully, trying `CHROMIUM_PATH`, Playwright's copy and the system's.
 * Otherwise installs one, with apt as root on Debian or with Playwright. Throws if none can be found or installed.
 * @param {(text: string) => void} log Receives progress messages.
 * @returns {Promise<string>}
 */
export async function findBrowser(log = () => {}) {
  for (const path of candidates()) if (await canLaunch(path)) return path
  log('No browser found: installing one.')
  if (aptInstall([BROWSER_PACKAGE, 'fonts-noto-cjk']) && (await canLaunch(which(BROWSER_PACKAGE))))
    return which(BROWSER_PACKAGE)
  spawnSync(process.execPath, [playwrightCli(), 'install', 'chromium'], { stdio: 'ignore', timeout: 120_000 })
  if (await canLaunch(playwrightPath())) return playwrightPath()
  throw new Error('No Chromium could be found or installed: set CHROMIUM_PATH to one.')
}

/** Installs Debian packages, which requires root. Returns whether it succeeded. */
export function aptInstall(packages) {
  if (process.platform !== 'linux' || process.getuid?.() !== 0) return false
  const apt = (...args) => spawnSync('apt-get', args, { stdio: 'ignore', timeout: 600_000 }).status === 0
  const install = () => apt('install', '-y', '--no-install-recommends', ...packages)
  return install() || (apt('update') && install())
}

function candidates() {
  return [process.env.CHROMIUM_PATH, playwrightPath(), ...SYSTEM_BROWSERS]
    .filter(Boolean)
    .map(which)
    .filter(Boolean)
}

function which(name) {
  if (/[\\/]/.test(name)) return existsSync(name) ? name : null
  const found = spawnSync(process.platform === 'win32' ? 'where' : 'which', [name], { encoding: 'utf8' })
  return found.status === 0 ? found.stdout.split('\n')[0].trim() : null
}

async function canLaunch(path) {
  if (path === null || path === undefined) return false
  try {
    const { stdout } = await run(path, ['--headless', ...BROWSER_ARGS, '--dump-dom', 'about:blank'], {
      timeout: 30_000,
    })
    return stdout.includes('<html')
  } catch {
    return false
  }
}

function playwrightPath() {
  try {
    return createRequire(import.meta.url)('@playwright/test').chromium.executablePath()
  } catch {
    return null
  }
}

function playwrightCli() {
  return createRequire(import.meta.url).resolve('@playwright/test/cli')
}
