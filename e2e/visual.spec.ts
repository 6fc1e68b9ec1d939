import type { Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { resolveVisualScenario } from './resolve-scenario.ts'
import { VISUAL_SCENARIOS, type VisualScenario } from './visual-scenarios.ts'
import { findVisualProblems } from './visual-checks.ts'
import { findSvgExportProblems } from './export-checks.ts'
import { findUntranslatedText } from './translation-checks.ts'
import {
  openVisualTestPage,
  showVisualScenario,
  applyDisplaySettings,
  type DisplaySettings,
} from './visual-page.ts'
import { expect, test } from './site.ts'

type Screen = Pick<DisplaySettings, 'width' | 'height' | 'touch' | 'present'>

/** Desktop screen sizes. The full page is loaded once and resized to each screen, while embeds use a separate page. */
const DESKTOP_SCREENS: readonly Screen[] = [
  { width: 1440, height: 900, touch: false },
  { width: 1366, height: 768, touch: false },
]
const TOUCH_SCREENS: readonly Screen[] = [
  { width: 820, height: 1180, touch: true },
  { width: 390, height: 844, touch: true },
  { width: 844, height: 390, touch: true },
]
const PROJECTOR: Screen = { width: 1366, height: 768, touch: false, present: true }
const EMBED = '&embed=stage+narration+timeline&controls=play'
const EMBED_SCREENS: readonly Screen[] = [
  { width: 320, height: 280, touch: true },
  { width: 720, height: 480, touch: true },
]

type ThemeAndLang = Pick<DisplaySettings, 'theme' | 'lang'>

const THEMES_AND_LANGS: readonly ThemeAndLang[] = [
  { theme: 'dark', lang: 'en' },
  { theme: 'light', lang: 'zh' },
  { theme: 'light', lang: 'en' },
  { theme: 'dark', lang: 'zh' },
]

for (const [i, moment] of VISUAL_SCENARIOS.entries())
  test(`the "${moment.name}" scenario passes the visual checks on desktop and touch screens`, async ({
    sharedPages,
    site,
  }) => {
    // A large recording is simulated twice, in Node and in the page.
    test.slow(moment.recording !== undefined)
    const resolved = await resolveVisualScenario(moment)
    const toDisplays = (screens: readonly Screen[]): readonly DisplaySettings[] =>
      screens.map((screen, j) => ({ ...screen, ...THEMES_AND_LANGS[(i + j) % THEMES_AND_LANGS.length]! }))
    const first = THEMES_AND_LANGS[i % THEMES_AND_LANGS.length]!
    const page = await sharedPages.get('')
    await showVisualScenario(page, site, moment, resolved, { ...DESKTOP_SCREENS[0]!, ...first })
    await expectNoProblemsOnAll(page, moment, rotateColumns(i, toDisplays(DESKTOP_SCREENS)))
    // The Logs view outlines a selected entry itself, and not its member.
    const outlined = moment.view === 'logs' ? '' : moment.select
    expect.soft(await findSvgExportProblems(page, outlined), 'the saved picture').toEqual([])
    await expectNoProblemsOnAll(page, moment, rotateColumns(i, toDisplays(TOUCH_SCREENS)))
    // A recording that is too large for a URL cannot be embedded or presented.
    if (moment.recording === undefined) {
      await expectNoProblemsOnAll(page, moment, toDisplays([PROJECTOR]))
      const frame = await sharedPages.get(EMBED)
      await showVisualScenario(frame, site, moment, resolved, { ...EMBED_SCREENS[0]!, ...first }, EMBED)
      await expectNoProblemsOnAll(frame, moment, toDisplays(EMBED_SCREENS))
    }
    // A page whose worker has crashed or holds a large run is not reused.
    if (moment.crashesWorker === true || moment.recording !== undefined) await sharedPages.closeAll()
  })

async function expectNoProblemsOnAll(
  page: Page,
  moment: VisualScenario,
  displays: readonly DisplaySettings[],
): Promise<void> {
  for (const display of displays) {
    await applyDisplaySettings(page, display)
    await expectNoProblems(page, moment, display)
  }
}

async function expectNoProblems(
  page: Page,
  { lines }: VisualScenario,
  display: DisplaySettings,
): Promise<void> {
  const { width, height, touch, present = false, theme, lang } = display
  const findProblems = async (): Promise<readonly string[]> => [
    ...(await findVisualProblems(page, touch)),
    ...(await findUntranslatedText(page, lines)),
  ]
  const name = `${width}×${height} ${theme} ${lang}${present ? ' on a projector' : ''}`
  // Polled, because a busy machine may still be redrawing after the resize.
  await expect
    .configure({ soft: true })
    .poll(findProblems, { message: name, intervals: [500] })
    .toEqual([])
}

test('an embed shows the logs of all five members', async ({ site, browser }) => {
  const page = await openVisualTestPage(browser)
  await page.goto(`${site}#v=1&seed=7&t=3s&play=0&view=logs&embed=stage+narration&controls=play`)
  await page.locator('[data-row=n5][data-index="13"]').waitFor()
  for (const width of [640, 690, 1160]) {
    await applyDisplaySettings(page, {
      width,
      height: Math.round(width / 1.5),
      touch: false,
      theme: 'light',
      lang: 'en',
    })
    expect.soft(await findVisualProblems(page, false), `${width} px`).toEqual([])
  }
  await page.context().close()
})

test('the visual checks detect a covered entry, an unlisted one and an off-screen menu', async ({
  site,
  browser,
}) => {
  const page = await openVisualTestPage(browser)
  await page.goto(`${site}#v=1&seed=7&t=3s&play=0&panel=members&view=logs`)
  await page.locator('[data-row=n1][data-index="13"]').waitFor()
  expect(await findVisualProblems(page, false)).toEqual([])
  await page.evaluate(() => {
    document.querySelector('[data-row=n1][data-index="13"]')!.remove()
    document.querySelector<HTMLElement>('main [role=tablist]')!.style.translate = '160px 90px'
  })
  await page.addStyleTag({
    content: '[data-radix-popper-content-wrapper] { transform: translateX(-40px) !important }',
  })
  const found = (await findVisualProblems(page, false)).join('\n')
  for (const fault of ['a control covers entry', 'the table lacks entry 13', 'a popover outside the screen'])
    expect(found).toContain(fault)
  await page.context().close()
})
