import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

import { readGuide } from '../src/node/cli/our-pages.ts'
import { Player } from '../src/sim/cluster/player.ts'
import { RunReader } from '../src/sim/story/run-reader.ts'
import { comparePos } from '../src/model/position.ts'
import type { StoryNow } from '../src/model/story/now.ts'
import { parsePlace } from '../src/model/story/places.ts'
import { openStory } from '../src/sim/story/play-story.ts'
import { halfWords } from '../src/web/i18n/beside-words.ts'
import { isAmong } from '../src/model/releases/bugs.ts'
import { allReleases, compareReleases } from '../src/model/releases/release-name.ts'
import { SHELVED } from '../src/model/releases/shelf.ts'
import { parseCondition } from '../src/model/story/condition.ts'
import { DOES } from '../src/model/story/does.ts'
import { FIGURES } from '../src/model/story/figures.ts'
import type { Block, Page } from '../src/model/story/page.ts'
import { QUESTION_IDS } from '../src/model/story/questions/names.ts'
import { writeQuestion } from '../src/model/story/questions/write-question.ts'
import { SAYINGS } from '../src/model/diagnose/sayings.ts'
import { ourStory, played } from './played.ts'
import { SENTENCES } from '../src/model/story/sentences.ts'
import { SHOWN_WORDS } from '../src/model/story/shown.ts'
import { seeds } from './support/seeds.ts'

const root = fileURLToPath(new URL('..', import.meta.url))
const names = readdirSync(`${root}guide/en`)
const textOf = (lang: 'en' | 'zh', name: string): string =>
  readFileSync(`${root}guide/${lang}/${name}`, 'utf8')

function pageOf(lang: 'en' | 'zh', name: string): Page {
  const opened = openStory(textOf(lang, name))
  if (!opened.ok) throw new Error(`guide/${lang}/${name}, line ${opened.error.line}: ${opened.error.text}`)
  return opened.value.page
}

/** What is done to the clusters of a page, in its order, and which answers are right. */
function playedIn(blocks: readonly Block[]): readonly string[] {
  return blocks.flatMap((block) => {
    if (block.kind === 'lab')
      return [`lab ${block.mark ?? ''}`, ...block.lines.map(({ text }) => text.replace(/\s+#.*$/, ''))]
    return block.kind === 'list'
      ? block.items.flatMap(({ right, blocks: inner }) => [
          ...(right === null ? [] : [String(right)]),
          ...playedIn(inner),
        ])
      : []
  })
}

test('every story is there in both languages, with the same blocks', () => {
  expect(names.length).toBeGreaterThan(100)
  expect(readdirSync(`${root}guide/zh`)).toEqual(names)
  for (const name of names) {
    const [en, zh] = [pageOf('en', name), pageOf('zh', name)]
    expect([en.lang, zh.lang]).toEqual(['en', 'zh'])
    expect({ name, played: playedIn(zh.blocks) }).toEqual({ name, played: playedIn(en.blocks) })
    expect({ name, next: zh.next, alert: zh.alert }).toEqual({ name, next: en.next, alert: en.alert })
  }
})

test('what a story leads on to is there', () => {
  const missing = names.flatMap((name) =>
    pageOf('en', name).next.filter(
      (next) => !names.includes(`${next}.md`) && !QUESTION_IDS.some((id) => id === next),
    ),
  )
  const linked = ['en', 'zh'].flatMap((lang) =>
    names.flatMap((name) => [
      ...readFileSync(`${root}guide/${lang}/${name}`, 'utf8').matchAll(/\]\(([\w-]+\.md)/g),
    ]),
  )
  const pasted = Object.values(SAYINGS).flatMap(({ scene }) => (scene === null ? [] : [`${scene}.md`]))
  const lost = [...linked.map(([, name = '']) => name), ...pasted].filter((name) => !names.includes(name))
  expect([...missing, ...lost]).toEqual([])
})

test('both languages stop at the same places, so a reader can change between them anywhere', () => {
  const stopsOf = (lang: 'en' | 'zh', name: string): unknown => {
    const opened = openStory(textOf(lang, name))
    const { stops = [], hints = [] } = opened.ok ? opened.value.outline : {}
    return [
      hints.length,
      ...stops.map(({ answers, asides }) => [...answers, ...asides].map(({ said }) => said.length)),
    ]
  }
  for (const name of names) expect([name, stopsOf('zh', name)]).toEqual([name, stopsOf('en', name)])
})

const stories = [...readGuide('en').cards.values()].filter(({ links }) => links === null)

test.each(stories.map(({ name }) => name))('%s has at least one step', (name) => {
  expect(ourStory(name).stops).not.toEqual([])
})

test('on the way to the next stop a sentence is true at every step, or pale', () => {
  let walked = 0
  for (const { name } of stories) {
    const { stops, runs } = ourStory(name)
    for (const [place, { recording }] of runs.entries()) {
      const player = Player.start(recording)
      const reader = new RunReader(player.sim)
      const read = (since: number): StoryNow => ({
        m: reader.read(player.sim),
        since,
        leaderless: reader.leaderless,
        began: () => null,
        typed: () => null,
      })
      for (const [i, stop] of stops.entries()) {
        const { fades = null, run } = stops[i + 1] ?? {}
        if (stop.run !== place || run !== place || fades === null) continue
        player.runTo(stop.pos, () => void read(-1))
        const here = read(player.sim.trace.length - 1)
        const conditions = stop.checks
          .filter((text) => !text.startsWith('beside: '))
          .map(parseCondition)
          .filter((one) => one.test(here))
        const places = stop.say.flatMap(({ kind, text }) =>
          kind === 'place' && !/^(seconds since|[a-z]+(=.*)?$)/.test(text) ? [parsePlace(text, [])] : [],
        )
        const said = places.map((one) => one(here))
        player.runTo(fades, ({ pos }) => {
          const now = read(here.since)
          if (comparePos(pos, fades) >= 0) return
          walked++
          const wrong = conditions.filter((one) => !one.test(now)).map(({ text }) => text)
          if (wrong.length > 0 || places.length > 0)
            expect([name, i, wrong, places.map((one) => one(now))]).toEqual([name, i, [], said])
        })
      }
    }
  }
  expect(walked).toBeGreaterThan(1000)
})

test('the minutes of a lecture leave twenty seconds for every stop and every question', () => {
  const { cards } = readGuide('en')
  const links = [...cards.values()].flatMap((card) => card.links?.filter(({ minutes }) => minutes > 0) ?? [])
  const secondsOf = (name: string): number =>
    ourStory(name).stops.reduce((sum, { answers }) => sum + (answers.length > 0 ? 40 : 20), 0)
  expect(
    links
      .filter(({ name, minutes }) => secondsOf(name) > minutes * 60)
      .map(({ name }) => [name, secondsOf(name)]),
  ).toEqual([])
  expect(cards.get('one-lecture')?.links?.reduce((sum, { minutes }) => sum + minutes, 0)).toBe(45)
})

test.each(Object.entries(SHELVED))(
  '%s: the last release with the bug breaks a promise, the first without it does not, and a reader sees how they differ',
  (name, { bug }) => {
    const { stops, runs } = ourStory(name)
    const { beside, run } = stops.at(-1) ?? {}
    const own = runs[run ?? 0]?.recording.config
    if (beside == null || own === undefined) throw new Error('it ends with two runs')
    const next = allReleases().find((one) => compareReleases(one, own.release) > 0)
    expect(beside.recording.config).toEqual({ ...own, release: next })
    expect([own.release, beside.recording.config.release].map((one) => isAmong(one, bug.releases))).toEqual([
      true,
      false,
    ])
    expect(beside.broken).toEqual([true, false])
    const [having, mended] = halfWords(own, beside, 'en')
    expect(having.rows).not.toEqual(mended.rows)
  },
)

test('wherever two runs stand side by side, something tells them apart', () => {
  const paired = [...readGuide('en').cards.values()].filter(({ text }) => text.includes('```lab beside'))
  const stops = paired.flatMap(({ name }) =>
    ourStory(name).stops.map(({ line, beside }) => ({ name, line, beside })),
  )
  expect(paired.length).toBeGreaterThanOrEqual(20)
  expect(stops.filter(({ beside }) => beside?.differences.length === 0)).toEqual([])
})

test('the place of an answer does not give it away', () => {
  const places = names
    .flatMap((name) =>
      pageOf('en', name).blocks.flatMap((block) =>
        block.kind === 'list' ? [block.items.findIndex(({ right }) => right === true)] : [],
      ),
    )
    .filter((place) => place >= 0)
  for (const place of [0, 1, 2])
    expect(places.filter((one) => one === place).length).toBeGreaterThan(places.length / 5)
})

test.each(QUESTION_IDS)(
  '%s is asked of run after run: the run confirms the right answer, which is not always the same',
  (id) => {
    const right = new Set<number>()
    for (const seed of seeds(6)) {
      const [asked, told] = played(writeQuestion(id, seed, seed % 2 === 0 ? 'zh' : 'en'), { seed }).stops
      expect(told?.checks.length).toBeGreaterThan(0)
      right.add(asked?.answers.findIndex((answer) => answer.right) ?? -1)
    }
    expect(right.size).toBeGreaterThan(1)
  },
)

test('the paper on stories has every word that they know', () => {
  const told = readFileSync(`${root}docs/stories.md`, 'utf8')
  const rows = [...DOES, ...SENTENCES]
    .filter(({ example }) => !/^MsgVote (?!from n2 to n3)/.test(example))
    .map(({ example, means = '' }) => `| \`${example}\` | ${means} | ${parseCondition(example).zh} |`)
  const places = FIGURES.map(({ example }) => `\`{${example}}\``)
  const shown = SHOWN_WORDS.map((words) => `\`${words}\``)
  expect([...rows, ...places, ...shown].filter((line) => !told.includes(line))).toEqual([])
})
