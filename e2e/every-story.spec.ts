import type { Page } from '@playwright/test'

import { readGuide } from '../src/node/cli/read-guide.ts'
import { LANGS } from '../src/base/lang.ts'
import { pageNameToStoryRef } from '../src/model/story/source.ts'
import { expect, sharedPageTest as test } from './shared-page.ts'

/** Steps through every scene and lesson at a projector resolution of 1366 × 768. */

const CURRENT_STEP = '[data-story=here]'

/** Returns the captions and buttons that overflow their strip or contain an unfilled placeholder. */
function findOverflows(page: Page): Promise<readonly string[]> {
  return page.locator(CURRENT_STEP).evaluate((strip) => {
    const { bottom } = strip.getBoundingClientRect()
    const steps = strip.querySelector(':scope > ol')?.getBoundingClientRect().top ?? bottom
    return [...strip.querySelectorAll('p, [role=group] > button')].flatMap((part) => {
      const text = part.textContent ?? ''
      const over = part.getBoundingClientRect().bottom - Math.min(steps, innerHeight)
      return over > 1 || /[{}]/.test(text) ? [`${Math.round(over)} px: ${text}`] : []
    })
  })
}

for (const lang of LANGS)
  for (const { name, links, title } of readGuide(lang).cards.values()) {
    const { kind, id } = pageNameToStoryRef(name)
    if (links !== null || (kind !== 'scene' && kind !== 'lesson')) continue
    test(`every step of ${name} is shown, and its caption fits (${lang})`, async ({ shared }) => {
      const page = await shared.page('stories')
      await page.setViewportSize({ width: 1366, height: 768 })
      await page.goto(`${shared.site}#${kind}=${id}&lang=${lang}&motion=reduced`)
      await expect(page.locator('header').first()).toContainText(title)
      for (;;) {
        // Wait until the step is shown. A question may reveal its answer before the next step starts.
        const caption = await page.locator(CURRENT_STEP).textContent()
        expect.soft(await findOverflows(page)).toEqual([])
        if ((await page.locator(`${CURRENT_STEP} > ol > li:not(:last-child) > [aria-current]`).count()) === 0)
          break
        await page.keyboard.press('ArrowRight')
        await page.waitForFunction(
          ([here, before]) => (document.querySelector(here)?.textContent ?? before) !== before,
          [CURRENT_STEP, caption] as const,
        )
      }
      await expect(page.locator(`${CURRENT_STEP} > ol > li:last-child > :not([aria-current])`)).toHaveCount(0)
    })
  }
