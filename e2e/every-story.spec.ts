import type { Page } from '@playwright/test'

import { LANGS } from '../src/base/lang.ts'
import { EMBED_HEIGHT } from '../src/embed/element/frame-url.ts'
import { pageNameToStoryRef } from '../src/model/story/source.ts'
import { readGuide } from '../src/node/cli/read-guide.ts'
import { listWrittenKeys } from '../tests/support/caption-subjects.ts'
import { sampleDiagonal, sampleEvery } from '../tests/support/scale.ts'
import { expect, test } from './site.ts'
import { findStoryLayoutProblems, findUndrawnSubjects } from './story-checks.ts'
import { findGeometryProblems } from './visual-checks.ts'
import { setScreen } from './visual-page.ts'

/** Plays every step of every story, and checks that the picture shows what the caption names, and that it all fits. */

const SCREENS = {
  projector: { width: 1366, height: 768, touch: false, isEmbed: false },
  phone: { width: 390, height: 844, touch: true, isEmbed: false },
  // The frame is inside the element's border.
  'wide embed': { width: 718, height: EMBED_HEIGHT - 2, touch: false, isEmbed: true },
  'narrow embed': { width: 318, height: EMBED_HEIGHT - 2, touch: true, isEmbed: true },
}
const CURRENT_STEP = '[data-story=here]'
const LATER_STEPS = `${CURRENT_STEP} > ol > li:has(> [aria-current]) ~ li`

/** Returns whether the last step is shown, going by the step bar or, in an embed, by the counter. */
async function isLastStep(page: Page, isEmbed: boolean): Promise<boolean> {
  if (!isEmbed) return (await page.locator(LATER_STEPS).count()) === 0
  const [counter = '1/1'] = await page.locator(`${CURRENT_STEP} [data-counter]`).allTextContents()
  return /^(\d+)\/\1$/.test(counter)
}

/** `keys` are the keys that the story writes, or null while its caption is out of view. */
async function findProblems(
  page: Page,
  keys: readonly string[] | null,
  touch: boolean,
): Promise<readonly string[]> {
  const find = async (): Promise<readonly string[]> => [
    ...(keys === null ? [] : await findUndrawnSubjects(page, keys)),
    ...(await findStoryLayoutProblems(page)),
    ...(await findGeometryProblems(page, touch)),
  ]
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
  let problems = await find()
  // A figure or a second run may still be loading.
  for (const delayMs of [300, 700, 2000, 4000, 8000]) {
    if (problems.length === 0) break
    await page.waitForTimeout(delayMs)
    problems = await find()
  }
  return problems
}

const STORIES = [...readGuide('en').cards.values()].filter(({ links }) => links === null)
const DISPLAYS = Object.entries(SCREENS).flatMap(([screenName, screen]) =>
  LANGS.map((lang) => ({ screenName, screen, lang })),
)

for (const [row, { name }] of sampleEvery(7, STORIES).entries()) {
  const { kind, id } = pageNameToStoryRef(name)
  // The element has no attribute for drills.
  const displays = DISPLAYS.filter(({ screen }) => !screen.isEmbed || kind !== 'drill')
  for (const { screenName, screen, lang } of sampleDiagonal(row, displays)) {
    const { title, text } = readGuide(lang).cards.get(name)!
    test(`${name} shows its subject and fits (${lang}, ${screenName})`, async ({ sharedPages, site }) => {
      const page = await sharedPages.get(`stories on a ${screenName}`)
      await setScreen(page, screen)
      const embed = screen.isEmbed ? '&embed=stage+narration&controls=play' : ''
      await page.goto(`${site}#${kind}=${id}&lang=${lang}&motion=reduced${embed}`)
      if (screen.isEmbed) await expect(page.locator('h1')).toHaveText(title)
      else await expect(page.locator('header').first()).toContainText(title)
      if (kind === 'exercise' || kind === 'drill') {
        const start = kind === 'drill' ? '[role=alert] code' : `${CURRENT_STEP}, [data-exercise=attempting]`
        await page.locator(start).first().waitFor()
        expect(await findProblems(page, [], screen.touch)).toEqual([])
        return
      }
      const found: string[] = []
      for (let step = 1; ; step++) {
        const problems = await findProblems(page, listWrittenKeys(text), screen.touch)
        found.push(...problems.map((problem) => `step ${step}: ${problem}`))
        if ((await page.locator('[data-turn=caption]').count()) > 0) {
          await page.keyboard.press('ArrowRight')
          await page.locator('[data-turn=answers]').waitFor()
          const hidden = await findProblems(page, null, screen.touch)
          found.push(...hidden.map((problem) => `answers of step ${step}: ${problem}`))
        }
        if (await isLastStep(page, screen.isEmbed)) break
        const caption = await page.locator(CURRENT_STEP).textContent()
        await page.keyboard.press('ArrowRight')
        await page.waitForFunction(
          ([here, before]) => (document.querySelector(here)?.textContent ?? before) !== before,
          [CURRENT_STEP, caption] as const,
        )
      }
      expect(found).toEqual([])
      if (!screen.isEmbed)
        await expect(page.locator(`${CURRENT_STEP} > ol > li:last-child > [aria-current]`)).toHaveCount(1)
    })
  }
}
