import type { Locator, Page } from '@playwright/test'

import { expect, test, traceHashOf } from './site.ts'

/** What has room, and what a click leaves behind: things that no single part of the page can know. */

const STILL = 'v=1&t=12s&play=0'

test('after a click on a tab Space plays, and popovers stay on the screen', async ({ page, site }) => {
  await page.goto(`${site}#${STILL}&lens=members&lang=zh`)
  const table = page.getByRole('region', { name: '成员及其状态' })
  await expect(table.getByRole('cell', { name: /^3\.\d+\.\d+$/ })).toHaveCount(5)
  expect(await table.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0)

  await page.getByRole('button', { name: 'English' }).click()
  await page.getByRole('tab', { name: 'Disk' }).click()
  await page.keyboard.press('Space')
  const plays = page
    .getByRole('group', { name: 'Playback' })
    .getByRole('button', { name: 'Pause', exact: true })
  await expect(plays).toBeVisible()
  await page.keyboard.press('Space')
  await expect(plays).toHaveCount(0)

  await page.setViewportSize({ width: 940, height: 620 })
  for (const name of ['Jump to', 'Save picture']) {
    await page.getByRole('button', { name }).click()
    await expectOnScreen(page.locator('[popover]:popover-open'))
    await page.keyboard.press('Escape')
  }
})

test.describe('in a lecture hall', () => {
  test.use({ viewport: { width: 1366, height: 768 } })
  const words = (page: Page) => page.locator('[data-room] [data-said]')

  for (const name of ['learner', 'later-term', 'quorum-lost'])
    test(`the picture of ${name} is as wide at every stop`, async ({ page, site }) => {
      const widths = new Set<number | undefined>()
      for (const step of [1, 2, 3, 4]) {
        await page.goto('about:blank')
        await page.goto(`${site}#scene=${name}&step=${step}&present=1&motion=reduced`)
        await expect(page.locator('[data-story=here]')).toBeVisible()
        widths.add((await page.getByTestId('stage').boundingBox())?.width)
      }
      expect(widths.size).toBe(1)
    })

  test('a scene goes on by a remote control, and nothing that is read is small', async ({ page, site }) => {
    await page.goto(`${site}#scene=later-term&step=3&motion=reduced`)
    await expect(page.locator('[data-story=here]')).toBeVisible()
    await page.getByRole('button', { name: 'Full screen' }).click()
    await expect(words(page)).toContainText('for its vote')
    expect(await smallLetters(page)).toEqual([])

    await words(page).getByRole('button', { name: 'vote' }).click()
    await expectOnScreen(page.locator('[popover]:popover-open'))
    await page.keyboard.press('Escape')
    const asked = (await words(page).textContent()) ?? ''
    await page.keyboard.press('PageDown')
    await expect(words(page)).not.toHaveText(asked)
    await expect(page).toHaveURL(/#scene=later-term&step=4&motion=reduced&present=1$/)
    expect(await smallLetters(page)).toEqual([])
    await page.keyboard.press('PageUp')
    await expect(words(page)).toHaveText(asked)

    await page.keyboard.press('h')
    await expect(words(page)).toHaveCount(0)
    await page.keyboard.press('h')
    await page.keyboard.press('b')
    await expect(page.getByRole('button', { name: /^The screen is black/ })).toBeVisible()
    await page.keyboard.press('PageDown')
    await expect(words(page)).toHaveText(asked)
    await page.keyboard.press('l')
    await expect(page.getByRole('tab', { name: 'Log' })).toBeVisible()
  })

  test('a lecture by a remote control: no sentence is skipped, a broken promise holds nothing up, and the way leads back', async ({
    page,
    site,
  }) => {
    const here = page.locator('[data-room] [data-story=here]')
    const coming = page.locator('[data-room] [data-story=coming]')
    await page.goto(`${site}#lens=guide`)
    await page
      .getByRole('listitem')
      .filter({ hasText: 'One lecture' })
      .getByRole('button', { name: 'Present' })
      .click()
    await expect(words(page)).toContainText('A single server stores')

    await test.step('on the way only the author speaks, and a press shows the next stop at once', async () => {
      await page.keyboard.press('PageDown')
      await expect(coming.locator('[data-said]')).toContainText('A single server stores')
      await page.keyboard.press('PageDown')
      await expect(words(page)).toContainText('The server loses its power')
      await expect(page).toHaveURL(/scene=one-server&step=2&present=1$/)
    })
    await test.step('a reload stays in the hall, and the way back leads into the story before', async () => {
      await page.evaluate(() => (location.hash = '#playlist=one-lecture&scene=two-copies&present=1'))
      await page.reload()
      await expect(words(page)).toContainText('Two servers store the same data')
      await page.keyboard.press('PageUp')
      await expect(words(page)).toContainText('no such key')
      await expect(here).toContainText('we need a second one')
    })
    await test.step('the lecturer breaks something; Escape puts the tools away, and no more', async () => {
      await page.keyboard.press('x')
      await page.getByRole('toolbar').getByRole('button', { name: 'Crash' }).click()
      await page.locator('button[data-member=n1]').click()
      await expect(page.getByText('PageDown leads back')).toBeVisible()
      await page.keyboard.press('Escape')
      await expect(page.getByRole('toolbar')).toHaveCount(0)
      await page.keyboard.press('PageDown')
      await expect(here).toBeVisible()
      await page.keyboard.press('q')
      await expect(
        page.getByRole('img', { name: /#playlist=one-lecture&scene=one-server&step=4$/ }),
      ).toBeVisible()
      await page.keyboard.press('q')
    })
    await test.step('every scene can be gone to by name', async () => {
      await page.keyboard.press('j')
      await page.keyboard.press('ArrowDown')
      await page.keyboard.press('Enter')
      await expect(page).toHaveURL(/scene=two-copies&present=1$/)
    })
  })

  test('a run of one’s own goes on sentence by sentence, and waits at each', async ({ page, site }) => {
    await page.goto(`${site}#seed=12&t=1.2s&play=0&present=1`)
    const said: string[] = []
    for (let i = 0; i < 3; i++) {
      said.push((await words(page).textContent()) ?? '')
      await page.keyboard.press('PageDown')
      await expect(words(page)).not.toHaveText(said[i] ?? '')
    }
    expect(new Set(said).size).toBe(3)
    const here = await traceHashOf(page)
    await page.waitForTimeout(400)
    expect(await traceHashOf(page)).toBe(here)
    await page.keyboard.press('PageUp')
    await expect(words(page)).toHaveText(said[2] ?? '')
  })
})

/** Words under 26 px of the screen; numbers in a message or on a ballot are signs, and may be smaller. */
function smallLetters(page: Page): Promise<readonly string[]> {
  return page.locator('[data-room]').evaluate((room) => {
    const zoom = (element: Element): number =>
      (element as unknown as { currentCSSZoom: number }).currentCSSZoom
    return [...room.querySelectorAll<HTMLElement | SVGTextElement>('*')].flatMap((element) => {
      const own = [...element.childNodes].some(
        (node) => node.nodeType === 3 && node.textContent?.trim() !== '',
      )
      const isSign = element instanceof SVGTextElement && /^\d?$/.test(element.textContent ?? '')
      if (!own || isSign || element.getBoundingClientRect().width < 2) return []
      const drawn = element instanceof SVGTextElement ? (element.getCTM()?.a ?? 1) : 1
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom(element) * Math.abs(drawn)
      return size < 25.5 ? [`${element.textContent ?? ''}: ${size.toFixed(1)} px`] : []
    })
  })
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('Keys and Members show three rows under their controls', async ({ page, site }) => {
    await page.goto(`${site}#${STILL}&lens=members`)
    const tape = await page.getByRole('contentinfo').boundingBox()
    const third = async (row: Locator): Promise<number> => {
      const box = await row.boundingBox()
      return (tape?.y ?? 0) - (box?.y ?? Infinity) - (box?.height ?? 0)
    }
    await expect.poll(() => third(page.getByRole('rowheader', { name: 'n3' }))).toBeGreaterThanOrEqual(0)
    await page.getByRole('tab', { name: 'Keys' }).tap()
    await expect
      .poll(() => third(page.getByRole('button', { name: /^cherry/ }).first()))
      .toBeGreaterThanOrEqual(0)
  })
})

async function expectOnScreen(box: Locator): Promise<void> {
  const place = await box.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect()
    return { left, top, right: innerWidth - right, bottom: innerHeight - bottom }
  })
  for (const room of Object.values(place)) expect(room).toBeGreaterThanOrEqual(0)
}
