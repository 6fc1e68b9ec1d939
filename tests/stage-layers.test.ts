import { expect, test } from 'vitest'

import { loadTranslations } from '../src/web/i18n/translator.ts'
import type { StillFrame } from '../src/model/protocol/view/guide.ts'
import { FULL_DETAIL_LEVEL, STAGE_LAYERS, type StageLayer } from '../src/model/protocol/view/layers.ts'
import { inflateBox, overlapArea } from '../src/web/scene/geometry.ts'
import { textBox, type Mark } from '../src/web/scene/mark.ts'
import { findVisibleGlyphDetails } from '../src/web/scene/layers/annotation.ts'
import { isLeaderCutOff } from '../src/model/protocol/view/reachability.ts'
import { buildStillFrameScene } from '../src/web/scene/still-scene.ts'
import { entryIndexTermKey, LogEntryStore } from '../src/web/session/store/entry-store.ts'
import { parseStorySideView, SHOW_DIRECTIVE_EXAMPLES } from '../src/model/story/side-view.ts'
import type { PlayedStory } from '../src/model/story/story.ts'
import { buildHighlights } from '../src/web/ui/kit/build-highlights.ts'
import {
  getLessonDetailLevel,
  chooseCallout,
  STAGE_LAYERS_BY_LESSON,
} from '../src/web/ui/kit/lesson-layers.ts'
import { STORY_FIGURES } from '../src/web/ui/panels/subject/StoryFigure.tsx'
import { buildStoryStillFrames } from '../src/worker/guide/stills.ts'
import { playBuiltInStory } from './play-story.ts'

const STAGES = [
  { width: 1366, height: 531 },
  { width: 390, height: 399 },
]

/** Stage sizes on the smallest phone, with a short caption, a long caption and a question. */
const TINY = [253, 215, 157].map((height) => ({ width: 320, height }))

/** IDs of the marks that label a layer, for layers that do not use the shared `annotation:title`. */
const LABELS: Partial<Record<StageLayer, RegExp>> = {
  brace: /^brace:0:outcome$/,
  ballot: /^message:\d+:text$/,
}

const PLAYED = new Map<string, { story: PlayedStory; stills: readonly StillFrame[] }>()

function storyWithStills(page: string) {
  const story = PLAYED.get(page)?.story ?? playBuiltInStory(page)
  const known = PLAYED.get(page) ?? { story, stills: buildStoryStillFrames(story) }
  PLAYED.set(page, known)
  return known
}

test('a step that introduces a layer labels it, on a desktop and on a phone', async () => {
  await loadTranslations('zh')
  for (const [page, all] of Object.entries(STAGE_LAYERS_BY_LESSON)) {
    // The timeline is a control below the stage, so the scene has no mark for it.
    const rows = all.filter(({ introduces }) => introduces !== undefined && introduces !== 'time')
    if (rows.length === 0) continue
    const stills = storyWithStills(page).stills
    for (const { fromStep, introduces } of rows) {
      const [still, shown] = [stills[fromStep - 1]!, getLessonDetailLevel(page, fromStep - 1)!]
      for (const size of STAGES)
        for (const lang of ['en', 'zh'] as const) {
          const marks = buildStillFrameScene(still, lang, { size, detail: shown })
          const id = LABELS[introduces!] ?? /^annotation:title$/
          const label = marks.find((mark) => id.test(mark.id))
          expect(
            label?.kind === 'text' ? label.text : '',
            `${page} ${fromStep}, ${size.width}, ${lang}`,
          ).toMatch(/\p{L}/u)
        }
    }
  }
})

test('in a reduced-detail story, no labels overlap and every highlight has a label', async () => {
  await loadTranslations('zh')
  const problems = Object.keys(STAGE_LAYERS_BY_LESSON)
    .filter((page) => !page.startsWith('exercise-'))
    .flatMap((page) => {
      const { story, stills } = storyWithStills(page)
      return stills.flatMap((still, step) => {
        const [shown, highlights] = [
          getLessonDetailLevel(page, step)!,
          buildHighlights(story.steps[step]!.highlights, []),
        ]
        return [...STAGES, ...TINY].flatMap((size) =>
          (['en', 'zh'] as const).flatMap((lang) => {
            const marks = buildStillFrameScene(still, lang, { size, detail: shown, highlights })
            const found = [...findOverlappingLabels(marks), ...findUnlabeledMarks(marks)]
            return found.map(
              (problem) => `${page} ${step + 1}, ${size.width}x${size.height}, ${lang}: ${problem}`,
            )
          }),
        )
      })
    })
  expect(problems).toEqual([])
})

function findOverlappingLabels(marks: readonly Mark[]): readonly string[] {
  const labels = marks.flatMap((mark) => {
    if (mark.kind !== 'text' || mark.rotate !== 0 || mark.text === '') return []
    const box = textBox(mark)
    // A message's text has an opaque tag around it, which hides what is underneath.
    return [{ text: mark.text, box: mark.id.startsWith('message:') ? inflateBox(box, 0.3 * mark.size) : box }]
  })
  return labels.flatMap((one, i) =>
    labels
      .slice(i + 1)
      .flatMap(({ text, box }) => (overlapArea(one.box, box) > 0 ? `${one.text} on ${text}` : [])),
  )
}

/** Returns the IDs of marks that lack a label: highlights never have one, and a shaded background needs one. */
function findUnlabeledMarks(marks: readonly Mark[]): readonly string[] {
  const ids = marks.map(({ id }) => id)
  return ids.filter(
    (id) => /^(highlight|violation):/.test(id) || (id === 'minority' && !ids.includes('brace:0:outcome')),
  )
}

test('lessons draw no layer before introducing it', () => {
  // These layers are text, and need no introduction.
  const known = new Set<StageLayer>(['name', 'value', 'client'])
  for (const { layers, introduces } of Object.values(STAGE_LAYERS_BY_LESSON).flat()) {
    if (introduces !== undefined) known.add(introduces)
    expect(layers.filter((sign) => !known.has(sign))).toEqual([])
  }
})

/** The visual conventions that a new user has to learn, each with a test for the marks that use it. */
const CONVENTIONS: Readonly<Record<string, (mark: Mark, i: number, all: readonly Mark[]) => boolean>> = {
  list: ({ item }) => item?.kind === 'key',
  crown: ({ id }) => id.endsWith(':crown'),
  brace: ({ id }) => id.startsWith('brace:'),
  hatched: ({ id }) => id.endsWith(':hatch'),
  outlined: ({ item, fill }, i, all) =>
    item?.kind === 'entry' && fill === 'bg2' && !all[i + 1]!.id.endsWith(':hatch'),
  filled: ({ item, fill }) => item?.kind === 'entry' && fill !== 'bg2',
  token: ({ item }) => item?.kind === 'token',
  'vote request': ({ item }) => item?.text === 'vote?',
  timer: ({ id }) => id.endsWith(':timer'),
  votes: ({ item }) => item?.kind === 'quorum',
  color: ({ fill }) => /^[tf]\d$/.test(fill ?? ''),
}

test('no step of the first lessons shows two new visual conventions at once', () => {
  const seen = new Set<string>()
  const crowded = Object.keys(STAGE_LAYERS_BY_LESSON)
    .filter((page) => page.startsWith('lesson-'))
    .flatMap((page) =>
      storyWithStills(page).stills.flatMap((still, step) => {
        const shown = getLessonDetailLevel(page, step)!
        const marks = buildStillFrameScene(still, 'en', { size: STAGES[0]!, detail: shown })
        const fresh = Object.keys(CONVENTIONS).filter(
          (convention) => !seen.has(convention) && marks.some(CONVENTIONS[convention]!),
        )
        for (const convention of fresh) seen.add(convention)
        return fresh.length > 1 ? `${page} ${step + 1}: ${fresh.join(', ')}` : []
      }),
    )
  expect(crowded).toEqual([])
  expect([...seen].sort()).toEqual(Object.keys(CONVENTIONS).sort())
})

/** Returns the callouts shown over the steps of a story to a user who has already seen those in `met`. */
function calloutsShown(page: string, met: readonly string[]): readonly string[] {
  const { story, stills } = storyWithStills(page)
  const callouts: string[] = []
  for (const [step, { world, at }] of stills.entries()) {
    const explains = chooseCallout(story.steps[step]!, findVisibleGlyphDetails(world, at), [
      ...met,
      ...callouts,
    ])
    if (explains === undefined) continue
    const shown = { ...FULL_DETAIL_LEVEL, explains }
    const marks = buildStillFrameScene(stills[step]!, 'en', {
      size: { width: 872, height: 480 },
      detail: shown,
    })
    if (marks.some(({ id }) => id === 'annotation:title')) callouts.push(explains)
  }
  return callouts
}

test('a later story explains each layer once, and not at all to a user who has seen it', () => {
  const callouts = calloutsShown('lesson-the-life-of-a-write', [])
  expect(callouts).toEqual(['log', 'disk', 'commit'])
  expect(calloutsShown('lesson-the-life-of-a-write', callouts)).toEqual([])
})

test('the CheckQuorum arc and the snapshot row get callouts, and an arriving snapshot always does', () => {
  expect(calloutsShown('later-term', STAGE_LAYERS)).toEqual(['check'])
  expect(calloutsShown('away-too-long', STAGE_LAYERS)).toEqual(['snapshot', 'snapshot'])
})

test('every `show` argument has a figure, apart from three special cases', () => {
  const without = SHOW_DIRECTIVE_EXAMPLES.filter(
    (labels) => !(parseStorySideView(labels.split(' '))!.view in STORY_FIGURES),
  )
  expect(without).toEqual(['runs', 'logs n1', 'nothing'])
})

test('a leader with a majority in its own configuration is not labeled as cut off', () => {
  const { world } = buildStoryStillFrames(playBuiltInStory('two-majorities-at-once'))[1]!
  const leaders = world.members.filter(({ role }) => role === 'leader')
  expect(leaders.map((one) => isLeaderCutOff(one, world))).toEqual([false, false])
})

test('two different entries with the same index and term are distinguished by member', () => {
  const put = (member: string, value: string) =>
    ({ index: 9, term: 2, kind: 'put', key: 'color', value, subject: '', bytes: 9, member }) as const
  const known = LogEntryStore.EMPTY.with([put('n1', 'blue')])
    .with([put('n4', 'red'), put('n2', 'blue')])
    .with([put('n3', 'red')])
  const values = ['n1', 'n2', 'n3', 'n4'].map((member) => known.get(entryIndexTermKey(9, 2), member)?.value)
  expect(values).toEqual(['blue', 'blue', 'red', 'red'])
})
