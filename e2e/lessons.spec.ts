import type { Page } from '@playwright/test'

import { expect, test } from './site.ts'

const next = (page: Page) => page.locator('[aria-keyshortcuts=ArrowRight]')
const told = (page: Page) => expect(page.locator('[data-story=here]')).toBeVisible()
const choices = (page: Page) => page.getByRole('group', { name: 'Answers' }).getByRole('button')

for (const parts of ['stage+narration', 'stage+log+narration'])
  test(`in the column of a text every answer can be read: ${parts}`, async ({ page, site }) => {
    await page.setViewportSize({ width: 688, height: 459 })
    await page.goto(`${site}#lesson=the-leader-dies&step=4&embed=${parts}&controls=play`)
    await expect(choices(page)).toHaveCount(3)
    for (const choice of await choices(page).all()) {
      await expect(choice).toBeInViewport({ ratio: 1 })
      expect((await choice.boundingBox())?.width).toBeGreaterThan(100)
    }
  })

/** Walks through the lesson that is open, to its end; returns what was said after each step and each answer. */
async function walk(page: Page, on: () => Promise<void>, choose: (place: number) => Promise<void>) {
  await told(page)
  const steps = await page.getByRole('list', { name: 'Steps' }).getByRole('button').count()
  const said: string[] = []
  const hear = async () => said.push((await page.locator('[data-said]').textContent()) ?? '')
  for (let step = 1; step <= steps; step += 1) {
    await told(page)
    await expect(page.getByRole('banner')).toContainText(`${step} of ${steps}`)
    await hear()
    if ((await choices(page).count()) > 0) {
      await choose(0)
      await told(page)
      // A wrong answer says something of its own; a right one has led on already.
      if ((await page.getByRole('banner').textContent())?.includes(`${step} of ${steps}`) !== true) continue
      await hear()
    }
    await on()
  }
  return said
}

const LESSONS = [
  ['why-a-majority', 'the-life-of-a-write'],
  ['the-leader-dies', 'who-may-lead'],
  ['the-network-breaks', 'what-a-client-may-believe'],
] as const

for (const [lesson, after] of LESSONS) {
  test(`all of ${lesson} by pointer, to the lesson behind it`, async ({ page, site }) => {
    await page.goto(`${site}#lesson=${lesson}&motion=reduced`)
    const said = await walk(
      page,
      () => next(page).click(),
      (place) => choices(page).nth(place).click(),
    )
    expect(new Set(said).size).toBe(said.length)
    await told(page)
    await expect(page).toHaveURL(new RegExp(`#lesson=${after}&motion=reduced$`))
  })
}

test('all of who-may-lead by keyboard alone', async ({ page, site }) => {
  await page.goto(`${site}#lesson=who-may-lead&motion=reduced`)
  const said = await walk(
    page,
    () => page.keyboard.press('ArrowRight'),
    (place) => page.keyboard.press(String(place + 1)),
  )
  expect(new Set(said).size).toBe(said.length)
  await told(page)
  await expect(page).toHaveURL(/#lesson=the-network-breaks&motion=reduced$/)
})

test('a question is asked of other runs until three answers in a row are right', async ({ page, site }) => {
  await page.goto(`${site}#lesson=the-life-of-a-write&step=11&motion=reduced`)
  await told(page)
  await page.getByRole('button', { name: 'Ask me another' }).click()
  for (let right = 1; right <= 3; right += 1) {
    await expect(choices(page)).toHaveCount(2)
    await told(page)
    const asked = (await page.locator('[data-said]').textContent()) ?? ''
    // A reader who has understood: the leader has to know of a majority.
    await choices(page)
      .nth(/knows of (three|four|five)/.test(asked) ? 0 : 1)
      .click()
    await told(page)
    await expect(page.getByRole('banner')).toContainText(`${right} of 3 in a row`)
    await next(page).click()
  }
  await expect(page.getByRole('banner')).toContainText('11 of 11')
})
