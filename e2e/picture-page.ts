import type { Browser, CDPSession, Page } from '@playwright/test'

import { recordingJson } from '../src/model/recording/recording-json.ts'
import type { MomentAddress } from './moment-address.ts'
import type { PictureMoment } from './moments.ts'

/** How a moment is looked at: by which screen, in which theme and language. */
export interface Look {
  readonly width: number
  readonly height: number
  /** Fingers instead of a mouse, and a browser that lays out as telephones do. */
  readonly touch: boolean
  /** On a projector. */
  readonly present?: boolean
  readonly theme: 'paper' | 'night'
  readonly lang: 'en' | 'zh'
}

interface PageApi {
  ready(): Promise<void>
  state(): { readonly selection: string | null }
  traceHash(): string
  load(source: { recording: unknown }): Promise<void>
  act(line: string): Promise<{ readonly exit: number; readonly stderr: string }>
  seek(at: string): Promise<void>
  show(view: Readonly<Record<string, string | boolean>>): void
  pause(): void
}
type PageWindow = Window & { readonly etcdscope: PageApi }

const screens = new WeakMap<Page, CDPSession>()

/** A page whose screen can become any other, as `turnTo` and `showMoment` ask. */
export async function openPicturePage(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ locale: 'en-US', viewport: null })
  const page = await context.newPage()
  if (browser.browserType().name() === 'chromium') screens.set(page, await context.newCDPSession(page))
  return page
}

/** Only Chromium can switch between mouse and touch on an open page. Other browsers keep the mouse. */
async function setScreen(page: Page, { width, height, touch }: Look): Promise<void> {
  const screen = screens.get(page)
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
 * Brings the page to the moment and waits until it is drawn. A page that has the site open only changes its address, as a reader does
 * who pastes another link. `more` joins the address, as an embed's.
 */
export async function showMoment(
  page: Page,
  site: string,
  moment: PictureMoment,
  address: MomentAddress,
  look: Look,
  more = '',
): Promise<void> {
  await setScreen(page, look)
  const { theme, lang } = look
  const run = address.hash || 'v=1&seed=7&play=0'
  const hash = `lens=log&${run}&theme=${theme}&lang=${lang}&motion=reduced${more}`
  if (page.url().startsWith(site))
    await page.evaluate((next) => {
      location.hash = next
    }, hash)
  else await page.goto(`${site}#${hash}`)
  await page.waitForSelector('html[data-etcdscope=ready]')
  // The moment before may have left it in the lecture hall, where there is no lens.
  await page.evaluate(
    (present) => (window as unknown as PageWindow).etcdscope.show({ present }),
    look.present ?? false,
  )
  if (moment.recording !== undefined) await openRecording(page, moment, address)
  await page.waitForFunction(
    ([traceHash, selection]) => {
      const { etcdscope } = window as unknown as PageWindow
      return etcdscope.traceHash() === traceHash && etcdscope.state().selection === selection
    },
    [address.traceHash, moment.select ?? null] as const,
  )
  // What a terminal has printed comes with its own question.
  if (moment.lens === 'console' && more === '') await page.locator('[role=log] li').first().waitFor()
  if (moment.back !== undefined) await goBack(page, moment.back)
  if (moment.press !== undefined) await press(page)
  if (moment.dies === true) await killWorker(page)
  await drawn(page, look)
}

/** The page that is open, in another look: as a reader turns the screen or changes theme and language. */
export async function turnTo(page: Page, look: Look): Promise<void> {
  await setScreen(page, look)
  await page.evaluate(({ theme, lang, present = false }) => {
    ;(window as unknown as PageWindow).etcdscope.show({ theme, lang, present })
  }, look)
  await drawn(page, look)
}

async function openRecording(page: Page, moment: PictureMoment, address: MomentAddress): Promise<void> {
  await page.evaluate(
    async ({ recording, at, lens }) => {
      const { etcdscope } = window as unknown as PageWindow
      await etcdscope.load({ recording })
      await etcdscope.seek(at)
      if (lens !== undefined) etcdscope.show({ lens })
    },
    { recording: recordingJson(address.recording), at: address.at, lens: moment.lens },
  )
}

async function goBack(page: Page, back: NonNullable<PictureMoment['back']>): Promise<void> {
  await page.evaluate(async (steps) => {
    const { etcdscope } = window as unknown as PageWindow
    for (const { seek, lines } of steps) {
      await etcdscope.seek(seek)
      for (const line of lines) {
        const { exit, stderr } = await etcdscope.act(line)
        if (exit !== 0) throw new Error(`${line}: ${stderr}`)
      }
    }
    etcdscope.pause()
  }, back)
}

/** The question of the why-card, where the screen has room for it. */
async function press(page: Page): Promise<void> {
  const question = page.getByRole('button', { name: /why|为什么/i }).first()
  if (!(await question.isVisible())) return
  await question.click()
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

/** The language and the fonts are there, the narration has looked (every 120 ms), and what they and the size change is laid out. */
async function drawn(page: Page, { lang }: Look): Promise<void> {
  await page.waitForSelector(`html[lang^=${lang}]`)
  await page.evaluate(async () => {
    await document.fonts.ready
    await new Promise((resolve) => setTimeout(resolve, 160))
    for (let i = 0; i < 3; i++) await new Promise((resolve) => requestAnimationFrame(resolve))
  })
}
