import type { Page } from '@playwright/test'

import { addressOf } from './moment-address.ts'
import { MOMENTS, type PictureMoment } from './moments.ts'
import { problemsOf } from './picture-checks.ts'
import { exportProblems } from './picture-export.ts'
import { languageProblems } from './picture-language.ts'
import { openPicturePage, showMoment, turnTo, type Look } from './picture-page.ts'
import { expect, sharedPageTest as test } from './shared-page.ts'

type Screen = Pick<Look, 'width' | 'height' | 'touch' | 'present'>

/** The whole page is opened once and turned into every screen; an embed has a page of its own. */
const DESKS: readonly Screen[] = [
  { width: 1440, height: 900, touch: false },
  { width: 1366, height: 768, touch: false },
]
const HANDS: readonly Screen[] = [
  { width: 820, height: 1180, touch: true },
  { width: 390, height: 844, touch: true },
  { width: 844, height: 390, touch: true },
]
const PROJECTOR: Screen = { width: 1366, height: 768, touch: false, present: true }
const EMBED = '&embed=stage+narration+tape&controls=play'
const EMBEDDED: readonly Screen[] = [
  { width: 320, height: 280, touch: true },
  { width: 720, height: 480, touch: true },
]

type Colours = Pick<Look, 'theme' | 'lang'>

const LOOKS: readonly Colours[] = [
  { theme: 'night', lang: 'en' },
  { theme: 'paper', lang: 'zh' },
  { theme: 'paper', lang: 'en' },
  { theme: 'night', lang: 'zh' },
]

for (const [i, moment] of MOMENTS.entries())
  test(`the picture of "${moment.name}" fits every screen, and can be read and hit`, async ({ shared }) => {
    const address = await addressOf(moment)
    const allOf = (screens: readonly Screen[]): readonly Look[] =>
      screens.map((screen, j) => ({ ...screen, ...LOOKS[(i + j) % LOOKS.length]! }))
    const first = LOOKS[i % LOOKS.length]!
    const page = await shared.page('')
    await showMoment(page, shared.site, moment, address, { ...DESKS[0]!, ...first })
    await expectAllGood(page, moment, allOf(DESKS))
    expect.soft(await exportProblems(page), 'the saved picture').toEqual([])
    await expectAllGood(page, moment, allOf(HANDS))
    // A recording that is too large for a URL cannot be embedded or presented.
    if (moment.recording === undefined) {
      await expectAllGood(page, moment, allOf([PROJECTOR]))
      const frame = await shared.page(EMBED)
      await showMoment(frame, shared.site, moment, address, { ...EMBEDDED[0]!, ...first }, EMBED)
      await expectAllGood(frame, moment, allOf(EMBEDDED))
    }
    // A worker that died takes its page with it.
    if (moment.dies === true) await shared.close()
  })

async function expectAllGood(page: Page, moment: PictureMoment, looks: readonly Look[]): Promise<void> {
  for (const look of looks) {
    await turnTo(page, look)
    await expectGood(page, moment, look)
  }
}

async function expectGood(page: Page, { lines, back = [] }: PictureMoment, look: Look): Promise<void> {
  const { width, height, touch, present = false, theme, lang } = look
  const typed = [...lines, ...back.flatMap((step) => step.lines)]
  const lookForProblems = async (): Promise<readonly string[]> => [
    ...(await problemsOf(page, touch)),
    ...(await languageProblems(page, typed)),
  ]
  let problems = await lookForProblems()
  // A busy machine may still be drawing what the new screen asks for.
  if (problems.length > 0) {
    await page.waitForTimeout(500)
    problems = await lookForProblems()
  }
  const name = `${width}×${height} ${theme} ${lang}${present ? ' on a projector' : ''}`
  expect.soft(problems, name).toEqual([])
}

test('beside the picture of an embed stand the logs of all five members', async ({ shared, browser }) => {
  const page = await openPicturePage(browser)
  await page.goto(`${shared.site}#v=1&seed=7&t=3s&play=0&embed=stage+narration+log&controls=play`)
  await page.locator('[data-log-cell="n5:13"]').waitFor()
  for (const width of [640, 690, 1160]) {
    await turnTo(page, { width, height: Math.round(width / 1.5), touch: false, theme: 'paper', lang: 'en' })
    expect.soft(await problemsOf(page, false), `${width} px`).toEqual([])
  }
  await page.context().close()
})

test('a folded difference, a hidden value and a menu outside the screen are seen', async ({
  shared,
  browser,
}) => {
  const page = await openPicturePage(browser)
  await page.goto(`${shared.site}#v=1&seed=7&t=3s&play=0&lens=log`)
  await page.locator('[data-log-cell="n1:13"]').waitFor()
  expect(await problemsOf(page, false)).toEqual([])
  await page.evaluate(() => {
    document.querySelector('[data-log-fold]')!.textContent = 'boot · 3'
    document.querySelector('[data-log-cell="n1:13"] [data-words]')!.textContent = 'k1…'
  })
  await page.addStyleTag({ content: '[popover] { left: -40px !important; right: auto !important }' })
  const found = (await problemsOf(page, false)).join('\n')
  for (const fault of ['a difference is folded', 'a cell hides its value', 'a popover outside the screen'])
    expect(found).toContain(fault)
  await page.context().close()
})
