import { expect, test } from 'vitest'

import { LAYER_PRESETS } from '../../src/model/frames/layers.ts'
import {
  boxCenter,
  circleOverlapDepth,
  inflateBox,
  overlapArea,
} from '../../src/renderer/graphics/geometry.ts'
import {
  listDrawnItems,
  termFillColor,
  termLineColor,
  textBox,
  type Mark,
} from '../../src/renderer/graphics/mark.ts'
import { isLeaderCutOff } from '../../src/model/frames/reachability.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { entryIndexTermKey, LogEntryStore } from '../../src/web/session/store/entry-store.ts'
import {
  hasStoryFigure,
  parseStorySideView,
  SHOW_DIRECTIVE_EXAMPLES,
} from '../../src/story/page/side-view.ts'
import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
import { getCaptionDetailLevel } from '../../src/story/page/story-layers.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { listStoryVariants, type PlayedStory } from '../../src/story/story.ts'
import { STORY_FIGURES } from '../../src/renderer/figures/build-figure.ts'
import { buildStoryStillFrames } from '../../src/worker/story/stills.ts'
import { playBuiltInStory, playStoryOrThrow } from '../support/play-story.ts'
import { getStoryStills } from '../support/story-stills.ts'
import { branch, page as storyPage, plainSteps } from '../support/story-text.ts'
import { rotateColumns } from '../support/scale.ts'
import { createEmphasis } from '../../src/model/frames/emphasis.ts'

const STAGES = [
  { width: 1366, height: 531 },
  { width: 390, height: 399 },
]

/** Stage sizes on the smallest phone, with a short caption, a long caption and a question. */
const TINY = [253, 215, 157].map((height) => ({ width: 320, height }))

/** The parts of a file name touch, and rounding errors can make them overlap by this many square pixels. */
const ROUNDING_AREA = 1e-6

/** The first lessons, in the order in which they are read. */
const LESSONS = ['why-a-majority', 'heartbeats', 'votes', 'log-replication'].map((id) => `lesson-${id}`)

function pagesMatching(pattern: RegExp): readonly string[] {
  return [...readGuide('en').cards.values()].filter(({ text }) => pattern.test(text)).map(({ name }) => name)
}

function storyWithStills(page: string) {
  return { story: playBuiltInStory(page), stills: getStoryStills(page) }
}

test.each(pagesMatching(/^explain /m))(
  '%s labels each part that it introduces, on a desktop and on a phone',
  (page) => {
    const { story, stills } = storyWithStills(page)
    const problems = story.steps.flatMap((step, i) => {
      const ids = step.explains === null ? [] : [/^(annotation:title|row-key:main:name)$/]
      return ids.flatMap((id) =>
        STAGES.flatMap((size) =>
          (['en', 'zh'] as const).flatMap((lang) => {
            const marks = buildStillFrameDrawing(stills[i]!, lang, {
              size,
              emphasis: createEmphasis(getCaptionDetailLevel(step)),
            })
            const label = marks.find((mark) => id.test(mark.id))
            return label?.kind === 'text' && /\p{L}/u.test(label.text)
              ? []
              : `step ${i + 1}, ${size.width}, ${lang}: no ${id.source}`
          }),
        ),
      )
    })
    expect(problems).toEqual([])
  },
)

test('in a reduced-detail story, no labels overlap and every highlight has a label', () => {
  const problems = pagesMatching(/^layers (?!all)/m)
    .filter((page) => !page.startsWith('exercise-'))
    .flatMap((page) => {
      const { story, stills } = storyWithStills(page)
      return stills.flatMap((still, step) => {
        const emphasis = buildCaptionEmphasis(story.steps[step]!, [])
        return [...STAGES, ...TINY].flatMap((size, i) =>
          rotateColumns(step + i, ['en', 'zh'] as const).flatMap((lang) => {
            const marks = buildStillFrameDrawing(still, lang, { size, emphasis })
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

test.each(pagesMatching(/^layers replicas/m))("in %s, a brace's label fits a stage of any size", (page) => {
  const { story, stills } = storyWithStills(page)
  const sizes = [320, 390, 560, 740, 1366].flatMap((width) =>
    [200, 240, 280, 320, 400, 480, 560, 640].flatMap((height) =>
      (width < 560 ? [false] : [false, true]).map((isPresenting) => ({ width, height, isPresenting })),
    ),
  )
  const clipped = story.steps.flatMap((step, i) =>
    (step.layers === LAYER_PRESETS.replicas ? sizes : []).flatMap((size, j) =>
      rotateColumns(i + j, ['en', 'zh'] as const).flatMap((lang) =>
        buildStillFrameDrawing(stills[i]!, lang, {
          size,
          emphasis: createEmphasis(getCaptionDetailLevel(step)),
        }).flatMap((mark) => {
          if (mark.kind !== 'text' || !mark.id.startsWith('brace:')) return []
          const { x, y, width, height } = textBox(mark)
          const fits = x >= 0 && y >= 0 && x + width <= size.width && y + height <= size.height
          return fits ? [] : `step ${i + 1}, ${size.width}x${size.height}: ${mark.text}`
        }),
      ),
    ),
  )
  expect(clipped).toEqual([])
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
      .flatMap(({ text, box }) =>
        overlapArea(one.box, box) > ROUNDING_AREA ? `${one.text} on ${text}` : [],
      ),
  )
}

/** Returns the IDs of marks that lack a label: highlights never have one, and a shaded background needs one. */
function findUnlabeledMarks(marks: readonly Mark[]): readonly string[] {
  const ids = marks.map(({ id }) => id)
  return ids.filter(
    (id) => /^(highlight|violation):/.test(id) || (id.endsWith(':tint') && !ids.includes('brace:0:outcome')),
  )
}

test('the first lessons explain each convention at the step that first draws it', () => {
  const steps = LESSONS.flatMap((page) => {
    const { story, stills } = storyWithStills(page)
    return story.steps.map((step, i) => ({
      explains: step.explains,
      marks: buildStillFrameDrawing(stills[i]!, 'en', {
        size: STAGES[0]!,
        emphasis: createEmphasis(getCaptionDetailLevel(step)),
      }),
    }))
  })
  const parts = ['list', 'timer', 'crown', 'votes', 'term']
  expect(parts.map((part) => steps.find(({ marks }) => marks.some(CONVENTIONS[part]!))?.explains)).toEqual(
    parts,
  )
})

/** The visual conventions that a new user has to learn, each with a test for the marks that use it. */
const CONVENTIONS: Readonly<Record<string, (mark: Mark, i: number, all: readonly Mark[]) => boolean>> = {
  list: ({ item }) => item?.kind === 'key',
  crown: ({ id }) => id.endsWith(':crown'),
  brace: ({ id }) => id.startsWith('brace:'),
  hatched: ({ id }) => id.endsWith(':hatch') && !id.startsWith('legend:'),
  outlined: ({ item, fill }, i, all) =>
    item?.kind === 'entry' && fill === 'bg2' && !all[i + 1]!.id.endsWith(':hatch'),
  filled: ({ item, fill }) => item?.kind === 'entry' && fill !== 'bg2',
  token: ({ item }) => item?.kind === 'token',
  'vote request': ({ item }) => item?.text === 'vote?',
  timer: ({ id }) => id.endsWith(':timer'),
  votes: ({ item }) => item?.kind === 'quorum',
  // Until terms are introduced, everything has the color of term 2.
  term: (mark) =>
    (mark.kind === 'text' && /term \d/.test(mark.text)) ||
    (/^[tf]\d$/.test(mark.fill ?? '') && mark.fill !== termLineColor(2) && mark.fill !== termFillColor(2)),
}

test('no step of the first lessons shows two new visual conventions at once', () => {
  const seen = new Set<string>()
  const crowded = LESSONS.flatMap((page) =>
    storyWithStills(page).stills.flatMap((still, step) => {
      const shown = getCaptionDetailLevel(storyWithStills(page).story.steps[step]!)
      const marks = buildStillFrameDrawing(still, 'en', { size: STAGES[0]!, emphasis: createEmphasis(shown) })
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

test('every `show` argument has a figure, is drawn on the stage, or is the server log', () => {
  const without = SHOW_DIRECTIVE_EXAMPLES.filter((words) => {
    const shown = parseStorySideView(words.split(' '))!
    return hasStoryFigure(shown) && !(shown.view in STORY_FIGURES)
  })
  expect(without).toEqual(['server-log n1'])
})

test('`with` takes only the parts of its view', () => {
  const parse = (line: string) => parseStorySideView(line.split(' '))
  expect(parse('wal n1 with replay purge')).toEqual({
    view: 'wal',
    args: ['n1'],
    parts: ['purge', 'replay'],
  })
  expect(parse('revisions n1 with')).toEqual({ view: 'revisions', args: ['n1', 'with'] })
  expect(['wal with', 'wal with db-rows', 'log with purge', 'with purge'].map(parse)).toEqual([
    null,
    null,
    null,
    null,
  ])
})

test.each([
  ['revisions n1 tea', ['read at 2', '→ tea=cold', 'tombstone', 'iced'], ['db', 'Key index']],
  ['revisions n1 with db-rows', ['Key index', 'db', 'rev 2', 'rev 6'], ['version 1', 'v1']],
  ['wal n1', ['limit 1,200 B'], ['MEMORY: Raft log', 'a restart replays 13 entries']],
  ['wal n1 with replay', ['MEMORY: Raft log', 'a restart replays 13 entries'], []],
  ['inside n1', ['Raft log', 'Key index', 'WAL', 'db'], []],
])('`show %s` draws only what it names, on a desktop and on a phone', (view, wanted, unwanted) => {
  const commands = [
    'put tea cold',
    'put tea warm',
    'put tea hot',
    'del tea',
    'put tea iced',
    'get tea --rev=2',
  ]
  const lines = [
    'set members=3\nset walSegmentBytes=1200\ncampaign n1\nwait until everybody is up',
    `layers replicas\nshow ${view}`,
    ...commands.map((command) => `etcdctl ${command}`),
  ]
  const story = playStoryOrThrow(`# Bare\n\n\`\`\`lab\n${lines.join('\n')}\n\`\`\`\n\nSo it is.\n`)
  const [still, emphasis] = [buildStoryStillFrames(story)[0]!, buildCaptionEmphasis(story.steps[0]!, [])]
  for (const width of [688, 390]) {
    const marks = buildStillFrameDrawing(still, 'en', { size: { width, height: 400 }, emphasis })
    const texts = marks.flatMap((mark) => (mark.kind === 'text' ? mark.text : []))
    expect([...wanted, ...unwanted, 'n2'].filter((text) => texts.includes(text))).toEqual(wanted)
    expect(findOverlappingLabels(marks)).toEqual([])
  }
})

/** Draws a step of a story as a still of the given width. */
function drawStep(story: PlayedStory, step: number, width: number): readonly Mark[] {
  return buildStillFrameDrawing(buildStoryStillFrames(story).at(step)!, 'en', {
    size: { width, height: 325 },
    emphasis: buildCaptionEmphasis(story.steps.at(step)!, []),
  })
}

const listTexts = (marks: readonly Mark[], id: RegExp): readonly string[] =>
  marks.flatMap((mark) => (mark.kind === 'text' && id.test(mark.id) ? mark.text : []))

test.each([688, 358])('at %i px, the quorum has a seat for each voter, clear of the members', (width) => {
  const draw = (count: number) => {
    const lab = `set members=${count}\nwait until everybody is up\nlayers replicas\nspotlight quorum`
    return drawStep(playStoryOrThrow(`# Rows\n\n\`\`\`lab\n${lab}\n\`\`\`\n\nRows.`), 0, width)
  }
  for (const [count, texts] of [
    [4, ['3 needed', '1 may fail']],
    [7, ['4 needed', '3 may fail']],
  ] as const) {
    const marks = draw(count)
    expect(listTexts(marks, /^seats:(needed|verdict)/)).toEqual(texts)
    expect(listTexts(marks, /^seats:\d:name/)).toHaveLength(count)
    const items = listDrawnItems(marks)
    const card = items.find(({ id }) => id === 'seats')!
    expect(items.filter(({ kind, box }) => kind === 'member' && overlapArea(box, card.box) > 0)).toEqual([])
  }
})

test('the quorum’s seats are hidden at a question', () => {
  const story = playStoryOrThrow(
    storyPage(
      ...plainSteps('crash n1\ncrash n2\ncrash n4\nwait 3s', 'restart n1'),
      'And now?',
      branch('[x] It works'),
    ),
  )
  const countSeats = story.steps.map(
    (step, i) =>
      buildStillFrameDrawing(buildStoryStillFrames(story)[i]!, 'en', {
        size: STAGES[0]!,
        emphasis: buildCaptionEmphasis(step, []),
        hidesHints: step.answers.length > 0,
      }).filter(({ id }) => /^seats:\d:name/.test(id)).length,
  )
  expect(countSeats).toEqual([5, 0])
})

test.each([688, 358])(
  'at %i px, the article shows a large tally, and adds the rows below the same history',
  (width) => {
    const election = drawStep(playBuiltInStory('article-election'), 3, width)
    const items = listDrawnItems(election)
    const count = items.find(({ kind }) => kind === 'quorum')!
    const disc = items.find(({ kind, member }) => kind === 'member' && member === count.member)!.box
    // It has a ballot for each voter, larger than the text, and leaves the timer in view.
    const ballots = election.filter(({ id }) => /^quorum:n\d:0:\d:face$/.test(id))
    expect(ballots.map((mark) => mark.kind === 'shape' && 16 * mark.scale > 12)).toEqual([true, true, true])
    expect(circleOverlapDepth(count.box, boxCenter(disc), disc.width / 2)).toBeLessThanOrEqual(1.01)
    const [history = [], withRows = []] = [0, 1].map((step) =>
      drawStep(playBuiltInStory('article-compaction'), step, width),
    )
    expect(listTexts(history, /^(index:\d.*:value|db:\d.*)$/)).toEqual(['cold', 'warm', 'hot', 'iced'])
    expect(withRows.filter(({ item }) => item?.kind === 'db-row')).toHaveLength(6)
    expect(withRows.find(({ id }) => id === 'lane:tea')!.y).toBe(
      history.find(({ id }) => id === 'lane:tea')!.y,
    )
  },
)

test.each([688, 358])('at %i px, a history shows what a watch has received', (width) => {
  const story = playStoryOrThrow(`# A watch

\`\`\`lab
set members=3
campaign n1
wait until n1 leads and everybody is up
show revisions n1 tea
layers replicas
etcdctl put tea cold
etcdctl put tea warm
etcdctl put tea hot
etcdctl del tea
etcdctl put tea iced
as c2 etcdctl watch tea --rev=4 &
wait until "watch tea" says iced
wait 1ms
\`\`\`

It gets three changes.`)
  expect(listTexts(drawStep(story, -1, width), /^note:/)).toEqual([
    'c2 watches tea',
    '4: tea=hot · 5: del tea · 6: tea=iced',
  ])
})

test.each([688, 358])('at %i px, the article’s lost write stays in its row, struck out', (width) => {
  const countStrikes = (story: PlayedStory) =>
    drawStep(story, -1, width).filter(({ id }) => /^lost:n3:.*strike$/.test(id)).length
  expect(listStoryVariants(playBuiltInStory('article-stale-log')).map(countStrikes)).toEqual([1, 0])
})

test('the article’s power failure loses the entry, only its row, or neither', () => {
  const describeEnd = (marks: readonly Mark[]) => [
    marks.filter(({ item }) => item?.kind === 'wal-record').length,
    ...listTexts(marks, /^wal:db:label$/),
  ]
  const variants = listStoryVariants(playBuiltInStory('article-recovery'))
  expect(variants.map((story) => describeEnd(drawStep(story, -1, 688)))).toEqual([
    [2, 'the db is this far'],
    [3, 'not in the db yet'],
    [3, 'the db is this far'],
  ])
})

test.each([
  ['article-recovery', ['', 'memory bracket', 'memory bracket db']],
  ['article-snapshot', ['', '', 'bracket purge', 'bracket']],
])('%s adds the parts of its WAL one step at a time', (id, parts) => {
  const ids = { memory: 'wal:memory', bracket: 'wal:replay', purge: 'wal:bin', db: 'wal:db' }
  const story = playBuiltInStory(id)
  const listParts = (marks: readonly Mark[]): string =>
    Object.entries(ids)
      .flatMap(([part, wanted]) => (marks.some((mark) => mark.id === wanted) ? part : []))
      .join(' ')
  expect(story.steps.map((_, i) => listParts(drawStep(story, i, 688)))).toEqual(parts)
})

test('a simple picture draws the question of a read to the leader and its answer', () => {
  const [asked, answered] = [3, 4].map((step) =>
    listTexts(drawStep(playBuiltInStory('article-reads'), step, 688), /^message:/),
  )
  expect(asked).toContain('what is committed?')
  expect(answered).toContain('up to tea=hot')
})

test('a leader with a majority in its own configuration is not labeled as cut off', () => {
  const { world } = getStoryStills('joint-consensus')[1]!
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

test.each([
  ['does not count a member that is down', '', false, ['1 of 3', 'no majority']],
  ['is left out at an open question', '', true, []],
  ['is left out if a quorum is no majority', 'set rulesOff=majority-quorum', false, []],
])('a brace %s', (_, setting, hidesHints, expected) => {
  const story = playStoryOrThrow(
    `# A split\n\n~~~lab\n${setting}\nwait until everybody is up\npartition n1 n2 | n3\ncrash n2\nlayers replicas\n~~~\n\nSplit.`,
  )
  const marks = buildStillFrameDrawing(buildStoryStillFrames(story)[0]!, 'en', {
    size: STAGES[0]!,
    emphasis: createEmphasis(getCaptionDetailLevel(story.steps[0]!)),
    hidesHints,
  })
  const labels = marks.flatMap((mark) =>
    mark.kind === 'text' && mark.id.startsWith('brace:0') ? mark.text : [],
  )
  expect(labels).toEqual(expected)
})
