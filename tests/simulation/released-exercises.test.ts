/** Guards the texts that submissions are graded against. See "A change to an exercise" in `docs/recipes.md`. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { LANGS, type Lang } from '../../src/base/lang.ts'
import { ARCHIVED_EXERCISES } from '../../src/migrations/exercise-texts.ts'
import { getExerciseVersion } from '../../src/migrations/exercise-version.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { parseStory } from '../../src/sim/story/play-story.ts'
import { formatStoryError } from '../../src/story/page/page.ts'
import type { StoryLineAction } from '../../src/story/page/script-line.ts'
import { pageNameToStoryRef } from '../../src/story/story-ref.ts'

/** For each exercise, the digest of every version from 1. Only ever add to this file. */
const RELEASED = JSON.parse(
  readFileSync(new URL('../fixtures/released/exercise-versions.json', import.meta.url), 'utf8'),
) as Readonly<Record<string, readonly string[]>>

/** The lines that only choose what is shown or offered. */
const STAGING: readonly StoryLineAction['kind'][] = [
  'show',
  'layers',
  'explain',
  'spotlight',
  'messages',
  'why',
  'fast-forward',
  'button',
]

/** Returns a digest of the lines that decide a grade: the setup, the seed, and the `goal`, `free` and `after` lines. */
function digestGradedLines(text: string): string {
  const parsed = parseStory(text)
  if (!parsed.ok) throw new Error(formatStoryError(parsed.error))
  const { playthroughs, seed, goals, freeSettings, scheduledActions } = parsed.value.outline
  const setup = (playthroughs.findLast(({ role }) => role === 'main')?.items ?? []).flatMap((item) => {
    // The grader accepts a run that was made without this setting.
    if (item.kind === 'line' && item.text === 'set manualElections=true') return []
    if (item.kind === 'line') return STAGING.includes(item.action.kind) ? [] : item.text
    return item.kind === 'playground' ? item.kind : []
  })
  const lines = [...setup, ...[...goals, ...scheduledActions].map((line) => line.text)]
  const graded = JSON.stringify([
    lines.map((line) => line.split(/\s#/, 1).join('').trim()),
    seed,
    freeSettings,
  ])
  return createHash('sha256').update(graded).digest('hex').slice(0, 12)
}

/** Returns the digests of an exercise's archived versions, and then that of its page in the guide, if it has one. */
function digestVersions(id: string, lang: Lang): readonly string[] {
  const archived = Array.from(
    { length: getExerciseVersion(id) - 1 },
    (_, i) => ARCHIVED_EXERCISES[id]?.[i + 1]?.[lang],
  )
  const page = readGuide(lang).cards.get(`exercise-${id}`)
  return [...archived, ...(page === undefined ? [] : [page.text])].map((text) =>
    text === undefined ? 'not archived' : digestGradedLines(text),
  )
}

const IN_GUIDE = [...readGuide('en').cards.keys()]
  .map(pageNameToStoryRef)
  .flatMap(({ kind, id }) => (kind === 'exercise' ? id : []))

test.each([...new Set([...Object.keys(RELEASED), ...IN_GUIDE])])(
  'every version of %s grades as it was released',
  (id) => {
    const advice =
      'Archive the released text and raise the version: see "A change to an exercise" in docs/recipes.md'
    for (const lang of LANGS) expect(digestVersions(id, lang), advice).toEqual(RELEASED[id] ?? [])
  },
)

test('the digest ignores prose, comments and staging, but not the setup or the goal', () => {
  const page = (lines: string, task = 'Do it.'): string =>
    digestGradedLines(`# T\n\n~~~lab\n${lines}\n~~~\n\n${task}\n`)
  const lines = 'wait 1s\ngoal n1 leads'
  expect(page('wait 1s   # why\nlayers log\nshow logs\ngoal n1 leads', 'Elect n1.')).toBe(page(lines))
  const changed = [
    'wait 2s\ngoal n1 leads',
    'wait 1s\ngoal n2 leads',
    `set members=5\n${lines}`,
    `set seed=4\n${lines}`,
    `free preVote\n${lines}`,
    `after 1s crash n2\n${lines}`,
  ]
  expect(new Set([lines, ...changed].map((one) => page(one))).size).toBe(changed.length + 1)
})
