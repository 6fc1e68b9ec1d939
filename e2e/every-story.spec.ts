import type { Page } from '@playwright/test'

import { readGuide } from '../src/cli/our-pages.ts'
import { sourceOf } from '../src/story/source.ts'
import { expect, sharedPageTest as test } from './shared-page.ts'

/** Every scene and lesson, step by step, on a projector of 1366 × 768. */

const HERE = '[data-story=here]'

/** Returns the captions and buttons that overflow their strip or contain an unfilled placeholder. */
function overflow(page: Page): Promise<readonly string[]> {
  return page.locator(HERE).evaluate((strip) => {
    const { bottom } = strip.getBoundingClientRect()
    const steps = strip.querySelector(':scope > ol')?.getBoundingClientRect().top ?? bottom
    return [...strip.querySelectorAll('p, [role=group] > button')].flatMap((part) => {
      const text = part.textContent ?? ''
      const over = part.getBoundingClientRect().bottom - Math.min(steps, innerHeight)
      return over > 1 || /[{}]/.test(text) ? [`${Math.round(over)} px: ${text}`] : []
    })
  })
}

for (const { name, links, title } of readGuide('en').cards.values()) {
  const { kind, id } = sourceOf(name)
  if (links !== null || (kind !== 'scene' && kind !== 'lesson')) continue
  test(`every step of ${name} is shown, and its caption fits`, async ({ shared }) => {
    const page = await shared.page('stories')
    await page.setViewportSize({ width: 1366, height: 768 })
    await page.goto(`${shared.site}#${kind}=${id}&motion=reduced`)
    await expect(page.locator('header').first()).toContainText(title)
    await page.locator(HERE).waitFor()
    const steps = await page.locator(`${HERE} > ol > li`).count()
    for (let step = 1; step <= Math.max(1, steps); step++) {
      if (step > 1) {
        await page.keyboard.press('ArrowRight')
        await page.locator(`${HERE} > ol > li:nth-child(${step}) > [aria-current]`).waitFor()
      }
      expect.soft(await overflow(page), `step ${step}`).toEqual([])
    }
  })
}
