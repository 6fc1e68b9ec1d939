import type { Browser, CDPSession, Page } from '@playwright/test'

import { recordingToJson } from '../src/model/recording/recording.ts'
import { keepNoticesOpen } from './brief-state.ts'
import { trackActivity, waitForQuiet } from './quiet-page.ts'
import type { ResolvedVisualScenario } from './resolve-scenario.ts'
import type { VisualScenario } from './visual-scenarios.ts'

/** The display settings for a visual test: screen size, input type, theme and language. */
export interface DisplaySettings {
  readonly width: number
  readonly height: number
  /** Whether to emulate a mobile browser with a touchscreen. */
  readonly touch: boolean
  /** Whether to use presentation mode. */
  readonly present?: boolean
  readonly theme: 'light' | 'dark'
  readonly lang: 'en' | 'zh'
}

/** Every theme in every language. Neighbors differ in language. */
export const THEMES_AND_LANGS: readonly Pick<DisplaySettings, 'theme' | 'lang'>[] = [
  { theme: 'dark', lang: 'en' },
  { theme: 'light', lang: 'zh' },
  { theme: 'light', lang: 'en' },
  { theme: 'dark', lang: 'zh' },
]

const cdpSessions = new WeakMap<Page, CDPSession>()

/** Opens a page whose screen size and input type `applyDisplaySettings` and `showVisualScenario` can change later. */
export async function openVisualTestPage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ locale: 'en-US', viewport: null })
  await context.addInitScript(keepNoticesOpen)
  await trackActivity(context)
  const page = await context.newPage()
  cdpSessions.set(page, await context.newCDPSession(page))
  return page
}

/** Resizes the page. One from `openVisualTestPage` also switches between mouse and touch. */
export async function setScreen(
  page: Page,
  { width, height, touch }: Pick<DisplaySettings, 'width' | 'height' | 'touch'>,
): Promise<void> {
  const screen = cdpSessions.get(page)
  if (screen === undefined) return page.setViewportSize({ width, height })
  await screen.send('Emulation.setTouchEmulationEnabled', { enabled: touch, maxTouchPoints: touch ? 5 : 1 })
  await screen.send('Emulation.setDeviceMetricsOverride', {
    width,
    height,
    deviceScaleFactor: 1,
    mobile: touch,
  })
}

/**
 * Opens a scenario in the page and waits until it is drawn. If the site is already loaded, only the URL hash changes.
 * `extraParams` is appended to the hash, for example to make it an embed.
 */
export async function showVisualScenario(
  page: Page,
  site: string,
  scenario: VisualScenario,
  resolved: ResolvedVisualScenario,
  display: DisplaySettings,
  extraParams = '',
): Promise<void> {
  await setScreen(page, display)
  const { theme, lang } = display
  const run = resolved.hash || 'v=1&seed=7&play=0'
  const panel = scenario.hidesDetails === true ? '' : `panel=${scenario.panel ?? 'console'}&`
  const hash = `${panel}${run}&theme=${theme}&lang=${lang}&motion=reduced${extraParams}`
  if (page.url().startsWith(site))
    await page.evaluate((next) => {
      location.hash = next
    }, hash)
  else await page.goto(`${site}#${hash}`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  // The previous scenario may have left the page in presentation mode, which has no panels.
  await page.evaluate((present) => window.etcdscope!.show({ present }), display.present ?? false)
  if (scenario.recording !== undefined) await openRecording(page, scenario, resolved)
  await page.waitForFunction(
    ([traceHash, selection]) => {
      const etcdscope = window.etcdscope!
      return etcdscope.traceHash() === traceHash && etcdscope.state().selection === selection
    },
    [resolved.traceHash, scenario.select ?? null] as const,
  )
  if (scenario.view === 'logs') await page.locator('[data-logs] table').waitFor({ state: 'attached' })
  if (scenario.press !== undefined) await openWhyCard(page)
  if (scenario.crashesWorker === true) await killWorker(page)
  await waitForLanguage(page, lang)
  await waitForQuiet(page)
}

/** Applies a screen size, theme and language to an open page, and waits for the redraw. */
export async function applyDisplaySettings(page: Page, display: DisplaySettings): Promise<void> {
  await setScreen(page, display)
  await page.evaluate(({ theme, lang, present = false }) => {
    window.etcdscope!.show({ theme, lang, present })
  }, display)
  await waitForLanguage(page, display.lang)
  await waitForQuiet(page)
}

async function openRecording(
  page: Page,
  scenario: VisualScenario,
  resolved: ResolvedVisualScenario,
): Promise<void> {
  await page.evaluate(
    async ({ recording, at, panel, view }) => {
      const etcdscope = window.etcdscope!
      await etcdscope.load({ recording })
      await etcdscope.seek(at)
      if (panel !== undefined) etcdscope.show({ panel })
      if (view !== undefined) etcdscope.show({ view })
    },
    {
      recording: recordingToJson(resolved.recording),
      at: resolved.at,
      panel: scenario.panel,
      view: scenario.view,
    },
  )
}

/** Opens the first why-card, if the screen has room for its button. */
async function openWhyCard(page: Page): Promise<void> {
  const whyButton = page.getByRole('button', { name: /why|为什么/i }).first()
  if (!(await whyButton.isVisible())) return
  await whyButton.click()
  await page.locator('article').first().waitFor()
}

async function killWorker(page: Page): Promise<void> {
  await page.workers()[0]?.evaluate(() => {
    setTimeout(() => {
      throw new Error('out of memory')
    })
  })
  await page.waitForSelector('html[data-etcdscope=halted]')
}

async function waitForLanguage(page: Page, lang: DisplaySettings['lang']): Promise<void> {
  await page.waitForFunction((tag) => document.documentElement.lang.startsWith(tag), lang)
}
