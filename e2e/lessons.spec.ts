import type { Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { expect, test } from './site.ts'
import { locateNextButton, waitForStep } from './story-steps.ts'

const summary = (page: Page) => page.getByRole('dialog', { name: 'Summary' })
const choices = (page: Page) => page.getByRole('group', { name: 'Answers' }).getByRole('button')

for (const parts of rotateColumns(1, ['stage+narration', 'stage+log+narration']))
  test(`every answer is fully visible in an embed as wide as a text column: ${parts}`, async ({
    page,
    site,
  }) => {
    await page.setViewportSize({ width: 688, height: 459 })
    await page.goto(`${site}#lesson=heartbeats&step=5&embed=${parts}&controls=play`)
    await expect(choices(page)).toHaveCount(3)
    for (const choice of await choices(page).all()) {
      await expect(choice).toBeInViewport({ ratio: 1 })
      expect((await choice.boundingBox())?.width).toBeGreaterThan(100)
    }
  })

/** Steps through the open lesson to its summary, and returns the caption shown after each step and each answer. */
async function completeLesson(
  page: Page,
  goNext: () => Promise<void>,
  choose: (index: number) => Promise<void>,
) {
  await waitForStep(page)
  const steps = await page.getByRole('list', { name: 'Steps' }).getByRole('button').count()
  const captions: string[] = []
  const recordCaption = async () => captions.push((await page.locator('[data-caption]').textContent()) ?? '')
  for (let step = 1; step <= steps; step += 1) {
    await waitForStep(page)
    await expect(page.getByRole('banner')).toContainText(`${step} of ${steps}`)
    await recordCaption()
    if ((await choices(page).count()) > 0) {
      await choose(0)
      await waitForStep(page)
      // A wrong answer shows its own feedback, whereas a right answer has already advanced to the next step.
      if ((await page.getByRole('banner').textContent())?.includes(`${step} of ${steps}`) !== true) continue
      await recordCaption()
    }
    await goNext()
  }
  await expect(summary(page).getByRole('listitem').first()).toBeVisible()
  return captions
}

const LESSONS = [
  ['why-a-majority', 'heartbeats'],
  ['heartbeats', 'votes'],
  ['partitions', 'client-guarantees'],
] as const

for (const [lesson, after] of rotateColumns(0, LESSONS)) {
  test(`${lesson} can be completed by pointer and leads to the next lesson`, async ({ page, site }) => {
    await page.goto(`${site}#lesson=${lesson}&motion=reduced`)
    const captions = await completeLesson(
      page,
      () => locateNextButton(page).click(),
      (index) => choices(page).nth(index).click(),
    )
    expect(new Set(captions).size).toBe(captions.length)
    await summary(page)
      .getByRole('button', { name: /^Next: / })
      .click()
    await waitForStep(page)
    await expect(page).toHaveURL(new RegExp(`#lesson=${after}&motion=reduced$`))
  })
}

test('votes can be completed by keyboard, and earlier, current and later dots differ in color', async ({
  page,
  site,
}) => {
  await page.goto(`${site}#lesson=votes&step=2&motion=reduced`)
  await waitForStep(page)
  const colors = await page
    .getByRole('list', { name: 'Steps' })
    .getByRole('button')
    .evaluateAll((steps) => steps.map((step) => getComputedStyle(step, '::before').borderTopColor))
  expect(new Set(colors.slice(0, 3)).size).toBe(3)
  await page.keyboard.press('ArrowLeft')
  const captions = await completeLesson(
    page,
    () => page.keyboard.press('ArrowRight'),
    (index) => page.keyboard.press(String(index + 1)),
  )
  expect(new Set(captions).size).toBe(captions.length)
  await page.keyboard.press('ArrowRight')
  await waitForStep(page)
  await expect(page).toHaveURL(/#lesson=log-replication&motion=reduced$/)
})
