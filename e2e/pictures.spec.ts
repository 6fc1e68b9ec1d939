import { expect, test as base, type Browser, type Page } from '@playwright/test'

import { serve } from '../scripts/serve.mjs'
import { addressOf } from './moment-address.ts'
import { MOMENTS, type PictureMoment } from './moments.ts'
import { problemsOf } from './picture-checks.ts'
import { exportProblems } from './picture-export.ts'
import { languageProblems } from './picture-language.ts'
import { openPicturePage, showMoment, turnTo, type Look } from './picture-page.ts'
import { DIST } from './site.ts'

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
/** `npm run test:browsers` looks at every moment and size in all four. `npm test` takes one, another for the next size and moment. */
const EVERY_LOOK = process.env.EVERY_LOOK === '1'

/** The two pages of a test worker go from moment to moment. Errors that they throw fail the moment that is shown. */
class Pages {
  readonly errors: string[] = []
  private readonly pages = new Map<string, Page>()

  constructor(
    private readonly browser: Browser,
    readonly site: string,
  ) {}

  async of(more: string): Promise<Page> {
    const known = this.pages.get(more)
    if (known !== undefined) return known
    const page = await openPicturePage(this.browser)
    page.on('pageerror', ({ message }) => this.errors.push(message))
    this.pages.set(more, page)
    return page
  }

  async close(): Promise<void> {
    for (const page of this.pages.values()) await page.context().close()
    this.pages.clear()
  }
}

const test = base.extend<object, { pages: Pages }>({
  pages: [
    async ({ browser }, use) => {
      const served = await serve({ root: DIST })
      const pages = new Pages(browser, served.url)
      await use(pages)
      await pages.close()
      await served.close()
    },
    { scope: 'worker' },
  ],
})

for (const [i, moment] of MOMENTS.entries())
  test(`the picture of "${moment.name}" fits every screen, and can be read and hit`, async ({ pages }) => {
    const address = await addressOf(moment)
    const allOf = (screens: readonly Screen[]): readonly Look[] =>
      screens.flatMap((screen, j) =>
        (EVERY_LOOK ? LOOKS : [LOOKS[(i + j) % LOOKS.length]!]).map((look) => ({ ...screen, ...look })),
      )
    const first = LOOKS[i % LOOKS.length]!
    pages.errors.length = 0
    const page = await pages.of('')
    await showMoment(page, pages.site, moment, address, { ...DESKS[0]!, ...first })
    await expectAllGood(page, moment, allOf(DESKS))
    expect.soft(await exportProblems(page), 'the saved picture').toEqual([])
    await expectAllGood(page, moment, allOf(HANDS))
    // What no address holds cannot be embedded, or opened on a projector.
    if (moment.recording === undefined) {
      await expectAllGood(page, moment, allOf([PROJECTOR]))
      const frame = await pages.of(EMBED)
      await showMoment(frame, pages.site, moment, address, { ...EMBEDDED[0]!, ...first }, EMBED)
      await expectAllGood(frame, moment, allOf(EMBEDDED))
    }
    // A worker that died takes its page with it.
    if (moment.dies === true) await pages.close()
    else expect(pages.errors).toEqual([])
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

test('beside the picture of an embed stand the logs of all five members', async ({ pages, browser }) => {
  const page = await openPicturePage(browser)
  await page.goto(`${pages.site}#v=1&seed=7&t=3s&play=0&embed=stage+narration+log&controls=play`)
  await page.locator('[data-log-cell="n5:13"]').waitFor()
  for (const width of [640, 690, 1160]) {
    await turnTo(page, { width, height: Math.round(width / 1.5), touch: false, theme: 'paper', lang: 'en' })
    expect.soft(await problemsOf(page, false), `${width} px`).toEqual([])
  }
  await page.context().close()
})

test('a folded difference, a hidden value and a menu outside the screen are seen', async ({
  pages,
  browser,
}) => {
  const page = await openPicturePage(browser)
  await page.goto(`${pages.site}#v=1&seed=7&t=3s&play=0&lens=log`)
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
