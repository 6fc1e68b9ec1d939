import type { Locator, Page } from '@playwright/test'

import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { VIEW_NAMES } from '../../../model/view.ts'
import { holdHttpRequests } from '../../../../e2e/hold-requests.ts'
import { chooseFromMenu, locatePowerButton, waitForIdle } from '../../../../e2e/user-actions.ts'
import { waitForQuiet } from '../../../../e2e/quiet-page.ts'
import { expect, test } from '../../../../e2e/site.ts'
import { goToStep, waitForStep } from '../../../../e2e/story-steps.ts'

/** Tests the layout of presentation mode. `../tests/component/presentation.test.ts` tests its controls. */

const PAUSED_HASH = 'v=1&t=12s&play=0'

test('Space toggles playback after a tab is clicked, and popovers stay on screen', async ({ page, site }) => {
  await page.goto(`${site}#${PAUSED_HASH}&panel=server-log`)
  await waitForIdle(page)
  await page.getByRole('tab', { name: 'Disk' }).click()
  await page.keyboard.press('Space')
  const pauseButton = page
    .getByRole('group', { name: 'Playback' })
    .getByRole('button', { name: 'Pause', exact: true })
  await expect(pauseButton).toBeVisible()
  await page.keyboard.press('Space')
  await expect(pauseButton).toHaveCount(0)

  await page.setViewportSize({ width: 940, height: 620 })
  for (const name of ['Speed: auto', 'More', 'More actions', 'More views']) {
    await page.getByRole('button', { name, exact: true }).click()
    await expectOnScreen(page.locator('[data-radix-popper-content-wrapper] > *'))
    await page.keyboard.press('Escape')
  }
})

test.describe('in presentation mode', () => {
  test.use({ viewport: { width: 1366, height: 768 } })
  const caption = (page: Page) => page.locator('[data-presentation] [data-caption]')

  test('the stage keeps its width in a story whose figure appears only at the last step', async ({
    page,
    site,
  }) => {
    const blocks = [
      'set members=3\nwait until everybody is up',
      'etcdctl put color red',
      'crash n3',
      'show keys',
    ]
    const steps = blocks.map((lines, i) => `\`\`\`lab\n${lines}\n\`\`\`\n\nStep ${i + 1}.`)
    const story = compressTextForUrl(['# A late figure', ...steps].join('\n\n'))
    const widths = new Set<number | undefined>()
    const figureCounts: number[] = []
    await page.goto(`${site}#story=${story}&present=1&motion=reduced`)
    await waitForStep(page)
    for (const step of [1, 2, 3, 4]) {
      await goToStep(page, step)
      const figure = page.locator('[data-presentation] [data-drawn=figure]')
      if (step === 4) await figure.waitFor()
      widths.add((await page.getByTestId('stage').boundingBox())?.width)
      figureCounts.push(await figure.count())
    }
    expect([figureCounts[0], figureCounts.at(-1)]).toEqual([0, 1])
    expect(widths.size).toBe(1)
  })

  test('the stage keeps its size under every caption, and a question is larger than its answers', async ({
    page,
    site,
  }) => {
    const heights = new Set<number | undefined>()
    await page.goto(`${site}#scene=figure-8&present=1&motion=reduced`)
    await waitForStep(page)
    for (const step of [1, 12, 17, 8]) {
      await goToStep(page, step)
      heights.add((await page.getByRole('main').boundingBox())?.height)
    }
    expect(heights.size).toBe(1)
    const [question = 0, answer = 0] = await Promise.all(
      ['Is it safe?', 'Yes: S1 should'].map((text) =>
        page.getByText(text).evaluate((element) => parseFloat(getComputedStyle(element).fontSize)),
      ),
    )
    expect(question).toBeGreaterThan(1.2 * answer)
  })

  test('a story reserves the height of its tallest caption, which then needs no scrolling', async ({
    page,
    site,
  }) => {
    const box = page.locator('[data-story]')
    const measure = () => box.evaluate((one) => ({ room: one.clientHeight, needed: one.scrollHeight }))
    await page.goto(`${site}#scene=joint-consensus&present=1&motion=reduced`)
    await waitForStep(page)
    await waitForQuiet(page)
    const tall = await measure()
    expect(tall.needed).toBe(tall.room)
    expect(await findSmallText(page, '[data-presentation]', 26)).toEqual([])
    await page.goto(`${site}#scene=single-server&present=1&motion=reduced`)
    await expect.poll(async () => (await measure()).room).toBeLessThan(Math.min(200, tall.room))
  })

  test('all text of a scene is large enough to read', async ({ page, site }) => {
    await page.goto(`${site}#scene=up-to-date-log&step=5&motion=reduced`)
    await expect(page.locator('[data-story=here]')).toBeVisible()
    await chooseFromMenu(page, 'More', 'Present')
    await expect(caption(page)).toContainText('for its vote')
    await waitForQuiet(page)
    expect(await findSmallText(page, '[data-presentation]', 26)).toEqual([])

    await caption(page).getByRole('button', { name: 'vote', exact: true }).click()
    await expectOnScreen(page.locator('[data-radix-popper-content-wrapper] > *'))
    await page.keyboard.press('Escape')
    const previousCaption = (await caption(page).textContent()) ?? ''
    await page.keyboard.press('PageDown')
    await expect(caption(page)).not.toHaveText(previousCaption)
    await waitForQuiet(page)
    expect(await findSmallText(page, '[data-presentation]', 26)).toEqual([])
  })

  for (const lang of ['en', 'zh'])
    test(`the lecture's outline and recap fit the screen in large text (${lang})`, async ({ page, site }) => {
      const slide = page.getByRole('main').filter({ has: page.getByRole('table') })
      await page.goto(`${site}#playlist=raft-lecture&present=1&lang=${lang}`)
      for (const keys of [[], ['j', 'ArrowUp', 'Enter'], ['PageDown'], ['PageDown']]) {
        const before = keys.length === 0 ? '' : ((await slide.textContent()) ?? '')
        for (const key of keys) await page.keyboard.press(key)
        await expect(slide).not.toHaveText(before)
        await waitForQuiet(page)
        expect(await slide.evaluate((one) => one.scrollHeight - one.clientHeight)).toBe(0)
        expect(await findSmallText(page, 'main:has(table)', 26)).toEqual([])
      }
    })

  test('stepping back enters the previous story even before the guide has loaded, and a power button breaks in', async ({
    page,
    site,
  }) => {
    const releaseGuide = await holdHttpRequests(page, /build-guide/)
    await page.goto(`${site}#playlist=raft-lecture&scene=two-replicas&present=1`)
    await expect(caption(page)).toContainText('Two servers store the same data')
    await page.keyboard.press('PageUp')
    releaseGuide()
    await expect(page.locator('[data-story=here]')).toContainText('we need a second one')
    await locatePowerButton(page, 'n1').click()
    await expect(page.getByRole('button', { name: 'Back to the story' })).toBeVisible()
  })
})

test('on a projector, every view, card, menu and dialog of the playground is large, and a click lands on its member', async ({
  page,
  site,
}) => {
  const expectLargeText = async (what: string): Promise<void> => {
    await waitForQuiet(page)
    const least = page.viewportSize()!.height / 40
    expect.soft(await findSmallText(page, 'body', least), what).toEqual([])
    await page.screenshot({ path: test.info().outputPath(`${what}-${least * 40}.png`) })
  }
  await page.goto(`${site}#${PAUSED_HASH}&present=1&motion=reduced`)
  await waitForIdle(page)
  for (const view of VIEW_NAMES.toReversed()) {
    await page.evaluate((one) => window.etcdscope!.show({ view: one }), view)
    for (const height of [1080, 720]) {
      await page.setViewportSize({ width: (height * 16) / 9, height })
      await expectLargeText(view)
    }
    const listsDisks = await page.evaluate(() =>
      window.etcdscope!.drawn().marks.some(({ kind, member }) => kind === 'file' && member === 'n5'),
    )
    expect(listsDisks, view).toBe(view === 'wal')
  }
  await expect(page.getByTestId('stage').getByText(/^follower · /)).toHaveCount(4)
  await expect(page.getByTestId('stage').getByText('city=rome', { exact: true })).toHaveCount(5)

  await page.getByRole('button', { name: 'Hide the column' }).click()
  await page.getByRole('tab', { name: 'Logs' }).click()
  await waitForQuiet(page)
  const [x, y, width, height] = await page.evaluate(
    () =>
      window.etcdscope!.drawn().marks.find(({ kind, member }) => kind === 'member' && member === 'n4')!.box,
  )
  await page.mouse.click(x + width / 2, y + height / 2)
  await expect(page.locator('button[data-member=n4]')).toHaveAttribute('aria-pressed', 'true')
  await expectOnScreen(page.locator(':popover-open'))
  await expectLargeText('card')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'More actions' }).click()
  await expectOnScreen(page.getByRole('menu'))
  await expectLargeText('menu')
  await page.getByRole('menuitem', { name: 'New cluster…' }).click()
  await expectOnScreen(page.getByRole('dialog'))
  await expectLargeText('dialog')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'Show the column' }).click()
  await page
    .getByRole('button', { name: /is elected leader/ })
    .first()
    .click()
  await page.getByRole('button', { name: 'Why?' }).first().click()
  await expectLargeText('why')
  await page.keyboard.press('Escape')
  await page.getByRole('button', { name: 'An election' }).click()
  await expectLargeText('demo')
  await page.keyboard.press('Escape')
  await expect(page.getByRole('tab', { name: 'Logs', selected: true })).toBeVisible()
  await waitForQuiet(page)
  await page.keyboard.press('/')
  await expect(page.getByRole('textbox', { name: 'Command line' })).toBeVisible()
  await expectLargeText('details')
})

/** Returns the texts under `least` pixels on screen. Single digits in messages and votes count as icons and are exempt. */
function findSmallText(page: Page, within: string, least: number): Promise<readonly string[]> {
  return page.locator(`:is(${within}) *`).evaluateAll((elements, limit) => {
    const measureScale = (element: Element): number => {
      if (element instanceof SVGGraphicsElement) {
        const { a = 1, b = 0 } = element.getScreenCTM() ?? {}
        return Math.hypot(a, b)
      }
      const box = element.closest<HTMLElement>('[data-scaled], dialog, [popover]')
      return box === null ? 1 : box.getBoundingClientRect().width / box.offsetWidth
    }
    return elements.flatMap((element) => {
      const hasOwnText = [...element.childNodes].some(
        (node) => node.nodeType === 3 && node.textContent?.trim() !== '',
      )
      const isIcon = element instanceof SVGTextElement && /^\d?$/.test(element.textContent)
      if (!hasOwnText || isIcon || element.getBoundingClientRect().width < 4) return []
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * measureScale(element)
      return size < limit - 0.1 ? [`${element.textContent}: ${size.toFixed(1)} px`] : []
    })
  }, least)
}

/** Radix renders a popover off screen, and positions it afterward. */
async function expectOnScreen(box: Locator): Promise<void> {
  const measureLeastMargin = () =>
    box.evaluate((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      return Math.min(left, top, innerWidth - right, innerHeight - bottom)
    })
  await waitForQuiet(box.page())
  expect(await measureLeastMargin()).toBeGreaterThanOrEqual(0)
}
