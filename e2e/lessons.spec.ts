import type { Page } from '@playwright/test'

import { rotateColumns } from '../tests/support/scale.ts'
import { expect, test } from './site.ts'
import { waitForStep } from './story-steps.ts'

const choices = (page: Page) => page.getByRole('group', { name: 'Answers' }).getByRole('button')

for (const parts of rotateColumns(1, ['stage+narration', 'stage+server-log+narration']))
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

test('earlier, current and later dots differ in color', async ({ page, site }) => {
  await page.goto(`${site}#lesson=votes&step=2&motion=reduced`)
  await waitForStep(page)
  const colors = await page
    .getByRole('list', { name: 'Steps' })
    .getByRole('button')
    .evaluateAll((steps) => steps.map((step) => getComputedStyle(step, '::before').borderTopColor))
  expect(new Set(colors.slice(0, 3)).size).toBe(3)
})
