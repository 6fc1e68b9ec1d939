import type { Page } from '@playwright/test'

import { LANGS } from '../src/base/lang.ts'
import { EMBED_HEIGHT } from '../src/embed/element/frame-url.ts'
import { getPlaylistLinks } from '../src/model/story/guide.ts'
import { isFaqEntry, pageNameToStoryRef } from '../src/model/story/source.ts'
import { readGuide } from '../src/node/cli/read-guide.ts'
import { rotateColumns } from '../tests/support/scale.ts'
import { expect, test } from './site.ts'
import { findStoryLayoutProblems, findUndrawnSubjects } from './story-checks.ts'
import { findGeometryProblems } from './visual-checks.ts'
import { setScreen } from './visual-page.ts'

/**
 * Plays every step of every story, and checks that the picture shows what the caption names, and that it all fits.
 *
 * Each story is opened once, and the stories take turns with the layouts and languages. `tests/drawing/drawing-matrix.test.ts`
 * checks the marks of every combination in Node, and `TEST_SCALE=2` opens every combination here.
 */

/** A story is resized to its layout's screens at every step. */
const LAYOUTS = [
  {
    isEmbed: false,
    screens: [
      { width: 1366, height: 768, touch: false },
      { width: 390, height: 844, touch: true },
    ],
  },
  {
    isEmbed: true,
    // The frame is inside the element's border.
    screens: [
      { width: 718, height: EMBED_HEIGHT - 2, touch: false },
      { width: 318, height: EMBED_HEIGHT - 2, touch: true },
    ],
  },
]
const CURRENT_STEP = '[data-story=here]'
const LATER_STEPS = `${CURRENT_STEP} > ol > li:has(> [aria-current]) ~ li`

/** Returns whether the last step is shown, going by the step bar or, in an embed, by the counter. */
async function isLastStep(page: Page, isEmbed: boolean): Promise<boolean> {
  if (!isEmbed) return (await page.locator(LATER_STEPS).count()) === 0
  const [counter = '1/1'] = await page.locator(`${CURRENT_STEP} [data-counter]`).allTextContents()
  return /^(\d+)\/\1$/.test(counter)
}

/** `source` is the story's Markdown, or null while its caption is out of view. */
async function findProblems(page: Page, source: string | null, touch: boolean): Promise<readonly string[]> {
  const find = async (): Promise<readonly string[]> => [
    ...(source === null ? [] : await findUndrawnSubjects(page, source)),
    ...(await findStoryLayoutProblems(page)),
    ...(await findGeometryProblems(page, touch)),
  ]
  await page.evaluate(
    () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
  )
  let problems = await find()
  // A figure or a second run may still be loading.
  for (const delayMs of [100, 200, 700, 2000, 4000, 8000]) {
    if (problems.length === 0) break
    await page.waitForTimeout(delayMs)
    problems = await find()
  }
  return problems
}

/** Checks the current step, and then its answers if they take turns with the caption. */
async function findStepProblems(page: Page, source: string, touch: boolean): Promise<readonly string[]> {
  const problems = await findProblems(page, source, touch)
  if ((await page.locator('[data-turn=caption]').count()) === 0) return problems
  await page.keyboard.press('ArrowRight')
  await page.locator('[data-turn=answers]').waitFor()
  return [...problems, ...(await findProblems(page, null, touch)).map((problem) => `answers: ${problem}`)]
}

/** Resizes the page and waits until it is idle. The old drawing would pass the checks on a larger screen. */
async function resize(page: Page, screen: Parameters<typeof setScreen>[1]): Promise<void> {
  await setScreen(page, screen)
  await page.evaluate(async () => {
    await new Promise(requestAnimationFrame)
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 1000 }))
  })
}

async function goToNextStep(page: Page): Promise<void> {
  const caption = await page.locator(CURRENT_STEP).textContent()
  await page.keyboard.press('ArrowRight')
  await page.waitForFunction(
    ([here, before]) => (document.querySelector(here)?.textContent ?? before) !== before,
    [CURRENT_STEP, caption] as const,
  )
}

const STORIES = [...readGuide('en').cards.values()].filter(({ links }) => links === null)
const DISPLAYS = LAYOUTS.flatMap((layout) => LANGS.map((lang) => ({ ...layout, lang })))

for (const [row, { name }] of STORIES.entries()) {
  const { kind, id } = pageNameToStoryRef(name)
  const isAssignment = kind === 'exercise'
  for (const { isEmbed, screens, lang } of rotateColumns(row, DISPLAYS)) {
    const { title, text } = readGuide(lang).cards.get(name)!
    const layout = isEmbed ? 'embed' : 'full page'
    test(`${name} shows its subject and fits (${lang}, ${layout})`, async ({ sharedPages, site }) => {
      const page = await sharedPages.get(`stories: ${layout}`)
      // The stories of a layout and language take turns with the screen on which they start.
      let order = Math.floor(row / DISPLAYS.length) % 2 === 0 ? screens : screens.toReversed()
      await setScreen(page, order[0]!)
      const embed = isEmbed ? '&embed=stage+narration&controls=play' : ''
      await page.goto(`${site}#${kind}=${id}&lang=${lang}&motion=reduced${embed}`)
      if (isEmbed) await expect(page.locator('h1')).toHaveText(title)
      else await expect(page.locator('header').first()).toContainText(title)
      const start = `${CURRENT_STEP}, [data-exercise=attempting]`
      await page.locator(start).first().waitFor()
      const source = isAssignment ? '' : text
      for (let step = 1; ; step++) {
        for (const [i, screen] of order.entries()) {
          if (i > 0) await resize(page, screen)
          const problems = await findStepProblems(page, source, screen.touch)
          expect.soft(problems, `step ${step} at ${screen.width} px`).toEqual([])
        }
        if (isAssignment || (await isLastStep(page, isEmbed))) break
        await goToNextStep(page)
        // The next step starts on the current screen, which saves a resize.
        order = order.toReversed()
      }
      // A FAQ entry has one step, and so no step bar.
      if (!isEmbed && !isAssignment)
        await expect(page.locator(`${CURRENT_STEP} > ol > li:last-child > [aria-current]`)).toHaveCount(
          isFaqEntry(name) ? 0 : 1,
        )
    })
  }
}

const LECTURE = getPlaylistLinks(readGuide('en'), 'raft-lecture').map(({ name }) => name)

// The lecture is made for a projector, so its stories are opened there too.
for (const [row, name] of LECTURE.entries())
  for (const lang of rotateColumns(row, LANGS))
    test(`${name} shows its subject and fits (${lang}, presentation)`, async ({ sharedPages, site }) => {
      const page = await sharedPages.get('stories: presentation')
      const { kind, id } = pageNameToStoryRef(name)
      const { title, text } = readGuide(lang).cards.get(name)!
      await setScreen(page, { width: 1366, height: 768, touch: false })
      await page.goto(`${site}#${kind}=${id}&lang=${lang}&motion=reduced&present=1`)
      await expect(page.locator(CURRENT_STEP)).toContainText(title)
      const laterSteps = page.locator('[data-presentation] > ol > [data-position=here] ~ li')
      for (let caption = 1; ; caption++) {
        expect.soft(await findProblems(page, text, false), `caption ${caption}`).toEqual([])
        if ((await laterSteps.count()) === 0) break
        await goToNextStep(page)
      }
    })
