import type { Page } from '@playwright/test'

import { readGuide } from '../src/cli/our-pages.ts'
import { sourceOf } from '../src/story/source.ts'
import { expect, test } from './site.ts'

/** Every story on the stage, one after the other, as a projector of 1366 × 768 shows it. */

const HERE = '[data-story=here]'

/** What of the words does not fit into its place. */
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

for (const lang of ['en', 'zh'] as const)
  test(`every stop of every story is shown, and its words fit: ${lang}`, async ({ page, site }) => {
    test.setTimeout(1_200_000)
    await page.setViewportSize({ width: 1366, height: 768 })
    const problems: string[] = []
    for (const { name, links, title } of readGuide(lang).cards.values()) {
      const { kind, id } = sourceOf(name)
      if (links !== null || (kind !== 'scene' && kind !== 'lesson')) continue
      await page.goto(`${site}#${kind}=${id}&lang=${lang}&motion=reduced`)
      await expect(page.getByRole('banner')).toContainText(title)
      await page.locator(HERE).waitFor()
      const stops = await page.locator(`${HERE} > ol > li`).count()
      for (let stop = 1; ; stop++) {
        problems.push(...(await overflow(page)).map((problem) => `${name} ${stop}: ${problem}`))
        const current = page.locator(`${HERE} > ol > li:nth-child(${stops}) > [aria-current]`)
        if (stops === 0 || (await current.count()) > 0) break
        await page.locator('[aria-keyshortcuts=ArrowRight]').click()
        await page.locator(HERE).waitFor()
      }
    }
    expect(problems).toEqual([])
  })
