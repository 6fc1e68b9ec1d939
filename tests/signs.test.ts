import { expect, test } from 'vitest'

import { loadTexts, texts } from '../src/web/i18n/texts.ts'
import type { Still } from '../src/model/protocol/view/guide.ts'
import { EVERYTHING, SIGNS, type Sign } from '../src/model/protocol/view/signs.ts'
import { grown, overlap } from '../src/web/scene/geometry.ts'
import type { Mark } from '../src/web/scene/mark.ts'
import { detailsOf } from '../src/web/scene/meanings.ts'
import { isCutOff } from '../src/web/scene/stage-scene.ts'
import { stillScene } from '../src/web/scene/still-scene.ts'
import { textWidth } from '../src/web/scene/text-width.ts'
import { entryKey, EntryTexts } from '../src/web/session/store/entry-texts.ts'
import { parseShown, SHOWN_WORDS } from '../src/model/story/shown.ts'
import type { PlayedStory } from '../src/model/story/story.ts'
import { lightOf } from '../src/web/ui/kit/light-of.ts'
import { calmAt, explainedAt, SIGN_TABLE } from '../src/web/ui/kit/sign-table.ts'
import { FIGURES } from '../src/web/ui/panels/subject/Subject.tsx'
import { sceneTexts } from '../src/web/ui/stage/scene-words.ts'
import { stillsOf } from '../src/worker/guide/stills.ts'
import { ourStory } from './played.ts'

const STAGES = [
  { width: 1366, height: 531 },
  { width: 390, height: 399 },
]

/** The smallest phone: under a sentence, a long one, and a question. */
const TINY = [253, 215, 157].map((height) => ({ width: 320, height }))

/** IDs of the marks that label a sign, where that is not the shared `meaning:word`. */
const LABELS: Partial<Record<Sign, RegExp>> = {
  brace: /^brace:0:does$/,
  ballot: /^message:\d+:word$/,
  heartbeat: /^message:\d+:named$/,
}

const PLAYED = new Map<string, { story: PlayedStory; stills: readonly Still[] }>()

function played(page: string) {
  const story = PLAYED.get(page)?.story ?? ourStory(page)
  const known = PLAYED.get(page) ?? { story, stills: stillsOf(story) }
  PLAYED.set(page, known)
  return known
}

test('where the table brings a sign, the picture has its word, on a desk and on a phone', async () => {
  await loadTexts('zh')
  for (const [page, all] of Object.entries(SIGN_TABLE)) {
    // The timeline is a control below the stage, so the scene has no mark for it.
    const rows = all.filter(({ brings }) => brings !== undefined && brings !== 'time')
    if (rows.length === 0) continue
    const stills = played(page).stills
    for (const { stop, brings } of rows) {
      const [still, shown] = [stills[stop - 1]!, calmAt(page, stop - 1)!]
      for (const size of STAGES)
        for (const lang of ['en', 'zh'] as const) {
          const marks = stillScene(still, null, size, sceneTexts(texts(lang), [], shown), shown)
          const id = LABELS[brings!] ?? /^meaning:word$/
          const label = marks.find((mark) => id.test(mark.id))
          expect(label?.kind === 'text' ? label.text : '', `${page} ${stop}, ${size.width}, ${lang}`).toMatch(
            /\p{L}/u,
          )
        }
    }
  }
})

test('in a calm story no word lies on another, and nothing is marked without a word', async () => {
  await loadTexts('zh')
  const problems = Object.keys(SIGN_TABLE)
    .filter((page) => !page.startsWith('exercise-'))
    .flatMap((page) => {
      const { story, stills } = played(page)
      return stills.flatMap((still, step) => {
        const [shown, light] = [calmAt(page, step)!, lightOf(story.stops[step]!.lit, [])]
        return [...STAGES, ...TINY].flatMap((size) =>
          (['en', 'zh'] as const).flatMap((lang) => {
            const marks = stillScene(still, light, size, sceneTexts(texts(lang), [], shown), shown)
            const found = [...wordsThatMeet(marks), ...wordless(marks)]
            return found.map(
              (problem) => `${page} ${step + 1}, ${size.width}x${size.height}, ${lang}: ${problem}`,
            )
          }),
        )
      })
    })
  expect(problems).toEqual([])
})

function wordsThatMeet(marks: readonly Mark[]): readonly string[] {
  const words = marks.flatMap((mark) => {
    if (mark.kind !== 'text' || mark.rotate !== 0 || mark.text === '') return []
    const size = mark.size * mark.scale
    const width = textWidth(mark.text, size, mark.weight, mark.mono)
    const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor]
    const box = { x, y: mark.y - 0.7 * size, width, height: 0.7 * size }
    // What flies has a tag round its word, which hides what lies under it.
    return [{ text: mark.text, box: /^message:\d+:word$/.test(mark.id) ? grown(box, 0.3 * size) : box }]
  })
  return words.flatMap((one, i) =>
    words
      .slice(i + 1)
      .flatMap(({ text, box }) => (overlap(one.box, box) > 0 ? `${one.text} on ${text}` : [])),
  )
}

/** Corners have no word; the cuts of a server that is down and the grey ground have one, which must be there. */
function wordless(marks: readonly Mark[]): readonly string[] {
  const ids = marks.map(({ id }) => id)
  return ids.filter(
    (id) =>
      /^(lit|violation):/.test(id) ||
      (id.endsWith(':cross') && !ids.includes(id.replace(/cross$/, 'down'))) ||
      (id.startsWith('ground:') && !ids.includes('brace:0:does')),
  )
}

test('the lessons draw no sign that they have not brought', () => {
  // These are words themselves.
  const known = new Set<Sign>(['name', 'value', 'client'])
  for (const { draws, brings } of Object.values(SIGN_TABLE).flat()) {
    if (brings !== undefined) known.add(brings)
    expect(draws.filter((sign) => !known.has(sign))).toEqual([])
  }
})

/** What a newcomer has to learn to read, by the marks that draw it. */
const LOOKS: Readonly<Record<string, (mark: Mark) => boolean>> = {
  list: ({ id }) => id.includes(':list'),
  crown: ({ id }) => id.endsWith(':crown'),
  brace: ({ id }) => id.startsWith('brace:'),
  log: ({ id }) => id.endsWith(':slots'),
  hatched: ({ id }) => id.endsWith(':hatch'),
  outlined: (mark) =>
    /:write:\d+$/.test(mark.id) && mark.kind !== 'text' && mark.width > 1 && mark.stroke !== null,
  filled: ({ id, fill }) => /:write:\d+$/.test(id) && fill !== 'bg1',
  'flying word': ({ id, fill }) => /^message:\d+$/.test(id) && fill === 'i1',
  'flying question or answer': (mark) =>
    /^message:\d+:word$/.test(mark.id) && mark.kind === 'text' && mark.text === 'vote?',
  timer: ({ id }) => id.endsWith(':timer'),
  votes: ({ id }) => id.includes(':ballot:'),
  colour: ({ fill }) => /^[tf]\d$/.test(fill ?? ''),
}

test('no stop of the first lessons draws two things that are new, whatever the table says', () => {
  const seen = new Set<string>()
  const crowded = Object.keys(SIGN_TABLE)
    .filter((page) => page.startsWith('lesson-'))
    .flatMap((page) =>
      played(page).stills.flatMap((still, step) => {
        const shown = calmAt(page, step)!
        const marks = stillScene(still, null, STAGES[0]!, sceneTexts(texts('en'), [], shown), shown)
        const fresh = Object.keys(LOOKS).filter((look) => !seen.has(look) && marks.some(LOOKS[look]!))
        for (const look of fresh) seen.add(look)
        return fresh.length > 1 ? `${page} ${step + 1}: ${fresh.join(', ')}` : []
      }),
    )
  expect(crowded).toEqual([])
  expect([...seen].sort()).toEqual(Object.keys(LOOKS).sort())
})

/** What a reader is told at each stop, who has `met` some signs before. */
function explained(page: string, met: readonly string[]): readonly string[] {
  const { story, stills } = played(page)
  const told: string[] = []
  for (const [step, { world, at, flights }] of stills.entries()) {
    const explains = explainedAt(story.stops[step]!, detailsOf(world, at, flights), [...met, ...told])
    if (explains === undefined) continue
    const shown = { ...EVERYTHING, explains }
    const marks = stillScene(stills[step]!, null, { width: 872, height: 480 }, sceneTexts(texts('en')), shown)
    if (marks.some(({ id }) => id === 'meaning:word')) told.push(explains)
  }
  return told
}

test('a later story explains each sign once, and none to whoever knows them', () => {
  const signs = explained('lesson-the-life-of-a-write', [])
  expect(signs).toEqual(['log', 'founding', 'disk', 'commit'])
  expect(explained('lesson-the-life-of-a-write', signs)).toEqual([])
})

test('the arc of a lonely leader and the band of a snapshot get their words; a snapshot that arrives always does', () => {
  expect(explained('later-term', SIGNS)).toEqual(['check'])
  expect(explained('away-too-long', [...SIGNS, 'founding'])).toEqual(['snapshot', 'snapshot'])
})

test('all that a story may show has a figure, or is a lens', () => {
  const without = SHOWN_WORDS.filter((words) => !(parseShown(words.split(' '))!.what in FIGURES))
  expect(without).toEqual(['runs', 'logs n1', 'nothing'])
})

test('a leader with a majority of its own list of members is not called cut off', () => {
  const { world } = stillsOf(ourStory('two-majorities-at-once'))[1]!
  const leaders = world.members.filter(({ role }) => role === 'leader')
  expect(leaders.map((one) => isCutOff(one, world))).toEqual([false, false])
})

test('two entries of one index and term are told apart by who has them', () => {
  const put = (member: string, value: string) =>
    ({ index: 9, term: 2, kind: 'put', key: 'color', value, subject: '', bytes: 9, member }) as const
  const known = EntryTexts.NONE.with([put('n1', 'blue')])
    .with([put('n4', 'red'), put('n2', 'blue')])
    .with([put('n3', 'red')])
  const values = ['n1', 'n2', 'n3', 'n4'].map((member) => known.get(entryKey(9, 2), member)?.value)
  expect(values).toEqual(['blue', 'blue', 'red', 'red'])
})
