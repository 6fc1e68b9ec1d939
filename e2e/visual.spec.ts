import type { Page } from '@playwright/test'

import { IS_NIGHTLY_SCALE, rotateColumns } from '../tests/support/scale.ts'
import { resolveVisualScenario } from './resolve-scenario.ts'
import { VISUAL_SCENARIOS, type VisualScenario } from './visual-scenarios.ts'
import { findPictureProblems, findVisualProblems } from './visual-checks.ts'
import { findSvgExportProblems } from './export-checks.ts'
import { findUntranslatedText } from './translation-checks.ts'
import {
  openVisualTestPage,
  showVisualScenario,
  applyDisplaySettings,
  type DisplaySettings,
  THEMES_AND_LANGS,
} from './visual-page.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'

type Screen = Pick<DisplaySettings, 'width' | 'height' | 'touch' | 'present'>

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

/** Whether the scenario in `row` gets a check that CI makes for every fourth scenario, starting with number `first`. */
const isSampled = (row: number, first: number): boolean => IS_NIGHTLY_SCALE || row % 4 === first

/** A crashed worker and an open why-card outlast a change of the URL, so their page is not reused. */
const spoilsPage = ({ crashesWorker, press }: VisualScenario): boolean =>
  crashesWorker === true || press !== undefined

/** Gives the screens alternating languages. The rows take turns with the themes. */
function toDisplays(row: number, screens: readonly Screen[]): readonly DisplaySettings[] {
  // The second term makes the languages alternate also among every fourth row.
  const first = Math.floor(row / 2) + Math.floor(row / 4)
  return screens.map((screen, i) => ({
    ...screen,
    ...THEMES_AND_LANGS[(first + i) % THEMES_AND_LANGS.length]!,
  }))
}

test.describe('the full page', () => {
  // One worker runs these in order, on one page.
  test.describe.configure({ mode: 'default' })
  test.afterAll(({ sharedPages }) => sharedPages.closeAll())

  for (const [row, scenario] of VISUAL_SCENARIOS.entries())
    test(`the "${scenario.name}" scenario passes the visual checks on desktop and touch screens`, async ({
      sharedPages,
      site,
    }) => {
      // A large recording is simulated twice, in Node and in the page.
      test.slow(scenario.recording !== undefined)
      // A recording that is too large for a URL cannot be presented.
      const isPresented = isSampled(row, 1) && scenario.recording === undefined
      const [first, ...others] = toDisplays(row, [
        ...rotateColumns(row, DESKTOP_SCREENS),
        ...rotateColumns(row, TOUCH_SCREENS),
        ...(isPresented ? [PROJECTOR] : []),
      ])
      const page = await sharedPages.get('full page')
      await showVisualScenario(page, site, scenario, await resolveVisualScenario(scenario), first!)
      await expectNoProblems(page, scenario, first!)
      // The Logs view outlines a selected entry itself, and not its member.
      const outlined = scenario.view === 'logs' ? '' : scenario.select
      if (isSampled(row, 2))
        expect.soft(await findSvgExportProblems(page, outlined), 'the saved picture').toEqual([])
      await expectNoProblemsOnAll(page, scenario, others)
      if (spoilsPage(scenario)) await sharedPages.closeAll()
    })
})

test.describe('an embed', () => {
  test.describe.configure({ mode: 'default' })
  test.afterAll(({ sharedPages }) => sharedPages.closeAll())

  // A recording that is too large for a URL cannot be embedded.
  const scenarios = VISUAL_SCENARIOS.filter(
    ({ recording }, row) => isSampled(row, 3) && recording === undefined,
  )
  for (const [row, scenario] of scenarios.entries())
    test(`the "${scenario.name}" scenario passes the visual checks`, async ({ sharedPages, site }) => {
      const [first, ...others] = toDisplays(row, rotateColumns(row, EMBED_SCREENS))
      const page = await sharedPages.get('embed')
      await showVisualScenario(page, site, scenario, await resolveVisualScenario(scenario), first!, EMBED)
      await expectNoProblems(page, scenario, first!)
      await expectNoProblemsOnAll(page, scenario, others)
      if (spoilsPage(scenario)) await sharedPages.closeAll()
    })
})

async function expectNoProblemsOnAll(
  page: Page,
  scenario: VisualScenario,
  displays: readonly DisplaySettings[],
): Promise<void> {
  for (const display of displays) {
    await applyDisplaySettings(page, display)
    await expectNoProblems(page, scenario, display)
  }
}

async function expectNoProblems(
  page: Page,
  { lines }: VisualScenario,
  { width, height, touch, present = false, theme, lang }: DisplaySettings,
): Promise<void> {
  // `demos.spec.ts` opens the menus on a laptop.
  const opensMenus = touch || present || IS_NIGHTLY_SCALE
  const problems = [
    ...(await (opensMenus ? findVisualProblems : findPictureProblems)(page, touch)),
    ...(await findUntranslatedText(page, lines)),
  ]
  const message = `${width}×${height} ${theme} ${lang}${present ? ' on a projector' : ''}`
  expect(problems, message).toEqual([])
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
    expect(await findVisualProblems(page, false), `${width} px`).toEqual([])
  }
  await page.context().close()
})

test('the visual checks detect a covered entry, an unlisted one and an off-screen menu', async ({
  site,
  browser,
}) => {
  const page = await openVisualTestPage(browser)
  // A new window can inherit its size from an earlier test.
  await page.setViewportSize({ width: 780, height: 720 })
  await page.goto(`${site}#v=1&seed=7&t=3s&play=0&panel=console&view=logs`)
  await page.locator('[data-row=n1][data-index="13"]').waitFor()
  await waitForQuiet(page)
  expect(await findVisualProblems(page, false)).toEqual([])
  await page.evaluate(() => {
    document.querySelector('[data-row=n1][data-index="13"]')!.remove()
    document.querySelector<HTMLElement>('main [role=tablist]')!.style.translate = '0 110px'
  })
  await page.addStyleTag({
    content: '[data-radix-popper-content-wrapper] { transform: translateX(-40px) !important }',
  })
  const found = (await findVisualProblems(page, false)).join('\n')
  for (const fault of ['a control covers entry', 'the table lacks entry 13', 'a popover outside the screen'])
    expect(found).toContain(fault)
  await page.context().close()
})
