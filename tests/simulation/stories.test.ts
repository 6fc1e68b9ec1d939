import { readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { listGuidePages } from '../../src/node/list-guide-pages.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { RecordingPlayer } from '../../src/sim/cluster/player.ts'
import { parseStory } from '../../src/sim/story/play-story.ts'
import { proseToText, type StoryMarkdownBlock, type ParsedStoryPage } from '../../src/story/page/page.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { findSceneForEvent } from '../../src/model/events/event-display.ts'
import { parseStoryPage } from '../../src/story/page/parse-page.ts'
import { pageNameToStoryRef, storyRefToPageName } from '../../src/story/story-ref.ts'
import { GLOSSARY_TERMS } from '../../src/story/guide/terms.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const pages = listGuidePages(`${root}guide/en`)
const names = [...pages.keys()]
const textOf = (lang: 'en' | 'zh', name: string): string =>
  readFileSync(`${root}guide/${lang}/${pages.get(name)}`, 'utf8')

function pageOf(lang: 'en' | 'zh', name: string): ParsedStoryPage {
  const opened = parseStoryPage(textOf(lang, name))
  if (!opened.ok)
    throw new Error(`guide/${lang}/${pages.get(name)}, line ${opened.error.line}: ${opened.error.text}`)
  return opened.value
}

function withoutLabel(line: string): string {
  return line.replace(/^(slider .*?): .*/, '$1').replace(/^button .*?: /, 'button ')
}

/** Returns the language-independent parts of a page in order: its lab-script lines and which answers are correct. */
function scriptOutline(blocks: readonly StoryMarkdownBlock[]): readonly string[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'lab')
      return [
        `lab ${block.modifier ?? block.onlyFor?.join(' ') ?? ''}`,
        ...block.lines.map(({ text }) => withoutLabel(text).replace(/\s+#.*$/, '')),
      ]
    return block.kind === 'list'
      ? block.items.flatMap(({ isCorrect, blocks: inner }) => [
          ...(isCorrect === null ? [] : [String(isCorrect)]),
          ...scriptOutline(inner),
        ])
      : []
  })
}

test('every story exists in both languages, with the same scripts and answers', () => {
  expect(names.length).toBeGreaterThan(80)
  expect(listGuidePages(`${root}guide/zh`)).toEqual(pages)
  for (const name of names) {
    const [en, zh] = [pageOf('en', name), pageOf('zh', name)]
    expect([en.lang, zh.lang]).toEqual(['en', 'zh'])
    expect({ name, played: scriptOutline(zh.blocks) }).toEqual({ name, played: scriptOutline(en.blocks) })
    expect({ name, next: zh.next }).toEqual({ name, next: en.next })
  }
})

test('every page that a story links to exists, at that relative path', () => {
  const missing = names.flatMap((name) => pageOf('en', name).next.filter((next) => !pages.has(next)))
  const paths = new Set(pages.values())
  const lost = (['en', 'zh'] as const).flatMap((lang) =>
    [...pages].flatMap(([name, path]) =>
      [...textOf(lang, name).matchAll(/\]\(([\w./-]+\.md)/g)]
        .filter(([, href = '']) => !paths.has(posix.join(posix.dirname(path), href)))
        .map(([, href]) => `${lang}/${path}: ${href}`),
    ),
  )
  expect([...missing, ...lost]).toEqual([])
})

test('both languages have the same steps, so the user can switch language anywhere', () => {
  const stepOutline = (lang: 'en' | 'zh', name: string): unknown => {
    const opened = parseStory(textOf(lang, name))
    if (!opened.ok)
      throw new Error(`guide/${lang}/${pages.get(name)}, line ${opened.error.line}: ${opened.error.text}`)
    const { steps, hints } = opened.value.outline
    return [
      hints.length,
      opened.value.slider?.variants.map(({ outline }) => outline.steps.length),
      ...steps.map(({ answers, followUps }) =>
        [...answers, ...followUps].map(({ captions }) => captions.length),
      ),
    ]
  }
  for (const name of names) expect([name, stepOutline('zh', name)]).toEqual([name, stepOutline('en', name)])
})

const stories = [...readGuide('en').cards.values()].filter(({ links }) => links === null)

test.each(stories.map(({ name }) => name))('%s has at least one step', (name) => {
  expect(playBuiltInStory(name).steps).not.toEqual([])
})

test('a caption that says "only n3" comes with a check that says so', () => {
  const unchecked = stories.flatMap(({ name }) =>
    playBuiltInStory(name).steps.flatMap(({ headline, line, checks }) =>
      /\bonly n\d/i.test(proseToText(headline)) && !checks.some((one) => /\bonly\b/.test(one))
        ? `${name}:${line}`
        : [],
    ),
  )
  expect(unchecked).toEqual([])
})

/** A headline shows from the start of its step, so a win in its first sentence would stand above an unfinished count. */
test('no headline opens with a win that its step has yet to show', () => {
  const win =
    /^[^.]*\b(?:wins|does win|is (?:re)?elected|(?:they|and) elect|takes over|becomes? the leader)\b/
  const early = stories.flatMap(({ name }) => {
    const { runs, steps } = playBuiltInStory(name)
    // The first step opens at its end.
    const played = steps.flatMap((step, i) => [
      ...(i === 0 ? [] : [{ caption: step, from: steps[i - 1]!.pos }]),
      ...[...step.answers, ...step.followUps].flatMap(({ captions }) =>
        captions.map((caption, j) => ({ caption, from: (captions[j - 1] ?? step).pos })),
      ),
    ])
    return played.flatMap(({ caption: { headline, line, run, pos }, from }) => {
      if (!win.test(proseToText(headline))) return []
      const player = RecordingPlayer.start(runs[run]!.recording)
      player.runTo(pos)
      const isWonLater = player.sim.trace
        .since(player.sim.trace.firstRetainedId)
        .some((one) => one.kind === 'election' && one.result === 'won' && !one.pre && one.at > from.at + 1000)
      return isWonLater ? `${name}:${line} ${proseToText(headline)}` : []
    })
  })
  expect(early).toEqual([])
})

test("a playlist's durations allow 20 seconds for every step and every question", () => {
  const { cards } = readGuide('en')
  const links = [...cards.values()].flatMap((card) => card.links?.filter(({ minutes }) => minutes > 0) ?? [])
  const secondsOf = (name: string): number =>
    playBuiltInStory(name).steps.reduce((sum, { answers }) => sum + (answers.length > 0 ? 40 : 20), 0)
  expect(
    links
      .filter(({ name, minutes }) => secondsOf(name) > minutes * 60)
      .map(({ name }) => [name, secondsOf(name)]),
  ).toEqual([])
})

test.each(['en', 'zh'] as const)(
  'the lecture takes 45 minutes, with one for each slide of its recap (%s)',
  (lang) => {
    const { sections = [] } = readGuide(lang).cards.get('raft-lecture') ?? {}
    const minutes = sections.flatMap(({ links, table }) => (table ? 1 : links.map((link) => link.minutes)))
    expect(minutes.reduce((sum, one) => sum + one, 0)).toBe(45)
  },
)

// CommonMark does not close `**` between Chinese punctuation and a letter.
test.each(['en', 'zh'] as const)('no prose shows the asterisks of its Markdown (%s)', (lang) => {
  expect(names.filter((name) => /"text":"[^"]*\*\*/.test(JSON.stringify(pageOf(lang, name).blocks)))).toEqual(
    [],
  )
})

test('every side-by-side comparison shows at least one difference', () => {
  const paired = [...readGuide('en').cards.values()].filter(({ text }) => text.includes('```lab beside'))
  const stops = paired.flatMap(({ name }) =>
    playBuiltInStory(name).steps.map(({ line, beside }) => ({ name, line, beside })),
  )
  expect(paired.length).toBeGreaterThanOrEqual(20)
  expect(stops.filter(({ beside }) => beside?.differences.length === 0)).toEqual([])
})

test('correct answers are spread across the answer positions', () => {
  const places = names
    .flatMap((name) =>
      pageOf('en', name).blocks.flatMap((block) =>
        block.kind === 'list' ? [block.items.findIndex(({ isCorrect }) => isCorrect === true)] : [],
      ),
    )
    .filter((index) => index >= 0)
  for (const index of [0, 1, 2])
    expect(places.filter((one) => one === index).length).toBeGreaterThan(places.length / 5)
})

test('every story linked from a why-card contains an event that links back to it', () => {
  const scenes = [...readGuide('en').cards.keys()].filter(
    (name) => ['scene', 'lesson'].includes(pageNameToStoryRef(name).kind) && !/^(bug|rule)/.test(name),
  )
  const shown = new Map<string, ReadonlySet<string>>(scenes.map((id) => [id, linkedScenes(id)] as const))
  const wanted = new Set([...shown.values()].flatMap((targets) => [...targets]))
  expect(wanted.size).toBeGreaterThan(15)
  expect([...wanted].filter((id) => shown.get(id)?.has(id) !== true)).toEqual([])
})

/** Returns the page names of the stories linked from the events of the given story. */
function linkedScenes(name: string): ReadonlySet<string> {
  const { runs, steps } = playBuiltInStory(name)
  const events = runs.flatMap(({ recording }, run) => {
    const last = steps.findLast((stop) => stop.run === run)
    if (last === undefined) return []
    const player = RecordingPlayer.start(recording)
    player.runTo(last.pos)
    return player.sim.trace.since(player.sim.trace.firstRetainedId)
  })
  return new Set(events.flatMap((event) => findSceneForEvent(event) ?? []))
}

test('every story step that a glossary term links to exists', () => {
  const lost = Object.entries(GLOSSARY_TERMS).filter(
    ([, target]) =>
      target !== null && playBuiltInStory(storyRefToPageName(target.source)).steps[target.step] === undefined,
  )
  expect(lost).toEqual([])
})
