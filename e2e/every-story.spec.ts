import type { Page } from '@playwright/test'

import { LANGS, type Lang } from '../src/base/lang.ts'
import { DEFAULT_HEIGHT, EXERCISE_HEIGHT, WIDE_PAGE } from '../src/embed/heights.ts'
import { getPlaylistLinks } from '../src/story/guide/guide.ts'
import { findRecordingName } from '../src/story/recorded-session.ts'
import { isDemo, pageNameToStoryRef } from '../src/story/story-ref.ts'
import { readGuide } from '../src/node/read-guide.ts'
import { parseStory } from '../src/sim/story/play-story.ts'
import { IS_NIGHTLY_SCALE, rotateColumns } from '../tests/support/scale.ts'
import { waitForQuiet } from './quiet-page.ts'
import { expect, test } from './site.ts'
import { findStoryLayoutProblems, findUndrawnSubjects } from './story-checks.ts'
import { findGeometryProblems } from './visual-checks.ts'
import { setScreen } from './visual-page.ts'

/**
 * Plays every step of a story, and checks that the picture shows what the caption names, and that it all fits.
 *
 * CI opens one story of each kind, and they take turns with the screens and languages. The nightly job opens every story in
 * every combination. In Node, `tests/support/page/every-story.ts` steps through them all, and
 * `tests/drawing/drawing-matrix.test.ts` checks their marks.
 */

const SCREENS = [
  { layout: 'full page', width: 1366, height: 768, touch: false },
  { layout: 'full page', width: 390, height: 844, touch: true },
  { layout: 'embed', width: 720, height: DEFAULT_HEIGHT[0], touch: false },
  { layout: 'embed', width: 320, height: DEFAULT_HEIGHT[1], touch: true },
] as const
const PROJECTOR = { layout: 'presentation', width: 1366, height: 768, touch: false } as const

const CURRENT_STEP = '[data-story=here]'
const LAYOUTS = {
  'full page': { params: '', title: 'header' },
  embed: { params: '&embed=stage+narration&controls=play', title: 'h1' },
  presentation: { params: '&present=1', title: CURRENT_STEP },
}
type Layout = keyof typeof LAYOUTS

const ALL_STORIES = [...readGuide('en').cards.values()].filter(({ links }) => links === null)

/** One story for each layout of the page. */
const SAMPLE = Object.values({
  'a lesson with few layers and a question': 'lesson-why-a-majority',
  'a figure beside the stage': 'lease-keepalive',
  'a view inside a member': 'lesson-rotation-and-snapshots',
  'an exercise': 'exercise-pre-vote',
  'two runs side by side': 'bug-stale-read',
  'a recorded session, if a feature has one': ALL_STORIES.find(({ text }) => findRecordingName(text) !== null)
    ?.name,
  'a figure of the article, with a slider': 'article-compaction',
  'an entry of the FAQ': 'faq-lease-reads',
  'a demo': 'demo-commit',
}).filter((name) => name !== undefined)
const LECTURE_SAMPLE = Object.values({ 'the ring': 'leader-election', 'the logs': 'figure-7' })

const STORIES = IS_NIGHTLY_SCALE ? ALL_STORIES.map(({ name }) => name) : SAMPLE
const LECTURE = IS_NIGHTLY_SCALE
  ? getPlaylistLinks(readGuide('en'), 'raft-lecture').map(({ name }) => name)
  : LECTURE_SAMPLE

function listVisits<Screen>(names: readonly string[], screens: readonly Screen[]) {
  const displays = screens.flatMap((screen) => LANGS.map((lang) => ({ screen, lang })))
  // Consecutive visits share their screen and language, which saves redrawing the page.
  return displays.flatMap((display) =>
    names
      .filter((_, row) => rotateColumns(row, displays).includes(display))
      .map((name) => ({ name, ...display })),
  )
}

const VISITS = [
  ...listVisits(
    STORIES.filter((name) => !isDemo(name)),
    SCREENS,
  ),
  // `demos.spec.ts` checks the demos on the full page.
  ...listVisits(
    STORIES.filter(isDemo),
    SCREENS.filter(({ layout }) => layout === 'embed'),
  ),
  ...listVisits(LECTURE, [PROJECTOR]),
]

for (const layout of ['full page', 'embed', 'presentation'] as const)
  test.describe(layout, () => {
    // One worker runs these in order, on one page.
    test.describe.configure({ mode: 'default' })
    test.afterAll(({ sharedPages }) => sharedPages.closeAll())

    for (const { name, screen, lang } of VISITS.filter((visit) => visit.screen.layout === layout))
      test(`${name} shows its subject and fits (${lang}, ${screen.width} px)`, async ({
        sharedPages,
        site,
      }) => {
        const page = await sharedPages.get(layout)
        const isExercise = pageNameToStoryRef(name).kind === 'exercise'
        const taskHeight = EXERCISE_HEIGHT[screen.width >= WIDE_PAGE ? 0 : 1]
        await setScreen(page, isExercise && layout === 'embed' ? { ...screen, height: taskHeight } : screen)
        await openStory(page, site, name, lang, layout)
        if (isExercise) return expectNoProblems(page, '', screen.touch, 'the task')
        const { text } = readGuide(lang).cards.get(name)!
        for (let step = 1; ; step++) {
          await expectNoProblems(page, text, screen.touch, `step ${step}`)
          if (await page.evaluate(isAtLastStep, layout)) break
          await goToNextStep(page)
        }
        // A story with one step has no step bar.
        const parsed = parseStory(text)
        if (layout === 'full page')
          await expect(page.locator(`${CURRENT_STEP} > ol > li:last-child > [aria-current]`)).toHaveCount(
            parsed.ok && parsed.value.outline.steps.length === 1 ? 0 : 1,
          )
      })
  })

async function openStory(page: Page, site: string, name: string, lang: Lang, layout: Layout): Promise<void> {
  const { kind, id } = pageNameToStoryRef(name)
  const { params, title } = LAYOUTS[layout]
  await page.goto(`${site}#${kind}=${id}&lang=${lang}&motion=reduced${params}`)
  await page.waitForFunction(
    ([selector, text, start]) =>
      document.querySelector(selector)?.textContent.includes(text) === true &&
      document.querySelector(start) !== null,
    [title, readGuide(lang).cards.get(name)!.title, `${CURRENT_STEP}, [data-exercise=attempting]`] as const,
  )
}

/** Runs in the browser. Reads the step bar or, in an embed, the slider. */
function isAtLastStep(layout: Layout): boolean {
  if (layout === 'embed') {
    // A story that has only its own slider to move has no progress bar.
    if (document.querySelector('[data-embed-play]') === null) return true
    const [step, count] = document
      .querySelector('[role=group] input[type=range]')!
      .ariaValueText!.match(/\d+/g)!
    return step === count
  }
  const laterStep = document.querySelector(
    layout === 'presentation'
      ? '[data-lecture] > div > ol > [data-position=here] ~ li'
      : '[data-story] > ol > li:has(> [aria-current]) ~ li',
  )
  return laterStep === null
}

/** Asserts that the step shows its subjects and fits. `source` is the story's Markdown. */
async function expectNoProblems(page: Page, source: string, touch: boolean, message: string): Promise<void> {
  await waitForQuiet(page)
  const problems = [
    ...(await findUndrawnSubjects(page, source)),
    ...(await findStoryLayoutProblems(page)),
    ...(await findGeometryProblems(page, touch)),
  ]
  expect(problems, message).toEqual([])
}

async function goToNextStep(page: Page): Promise<void> {
  const caption = await page.evaluate((here) => document.querySelector(here)?.textContent, CURRENT_STEP)
  await page.keyboard.press('ArrowRight')
  await page.waitForFunction(
    ([here, before]) => (document.querySelector(here)?.textContent ?? before) !== before,
    [CURRENT_STEP, caption] as const,
  )
}
