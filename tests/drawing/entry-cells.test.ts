/** Checks the ring and the Logs view: entries have one encoding, numbers are true, what is counted is shown, and hiding never lies. */
import { expect, test } from 'vitest'

import { createEmphasis } from '../../src/model/frames/emphasis.ts'
import { STAGE_LAYERS } from '../../src/model/frames/layers.ts'
import { termAtIndex, type MemberView, type World } from '../../src/model/frames/world.ts'
import { readGuide } from '../../src/node/read-guide.ts'
import { buildCaptionEmphasis } from '../../src/renderer/caption-emphasis.ts'
import { termFillColor, termLineColor, type Mark } from '../../src/renderer/graphics/mark.ts'
import { buildStillFrameDrawing } from '../../src/renderer/still-drawing.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import { drawAllLabels, listFalseLabels } from '../support/captions/stage-claims.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { playBuiltInStory } from '../support/play-story.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { getStoryStills } from '../support/story-stills.ts'
import { drawTestStage } from '../support/worlds.ts'

const SIZES = [
  { width: 1182, height: 490 },
  { width: 390, height: 440 },
]
/** In pixels. */
const MIN_CELL_SIDE = 10

const VIEWS: Readonly<Record<string, { notation?: boolean; isWritesOnly?: true }>> = {
  ring: {},
  logs: { notation: false },
  terms: { notation: true },
  writes: { notation: false, isWritesOnly: true },
}

/** Returns how the look of an entry's cell differs from its member's state. Without `colorsTerms`, any color will do. */
function findEncodingProblems(
  cell: Mark,
  marks: readonly Mark[],
  member: MemberView,
  colorsTerms: boolean,
): readonly string[] {
  if (cell.kind !== 'shape') return [`${cell.id} is not a shape`]
  const { index } = cell.item!.entry!
  const term = termAtIndex(member, index)
  const text = marks.find(({ id, kind }) => kind === 'text' && id.startsWith(`${cell.id}:`))
  const isFilled = cell.fill !== 'bg2' && cell.fill !== null
  // A disc with a WAL shows that a crash has emptied the member's memory.
  const isTrace = member.status === 'down' && cell.dash.length > 0
  const drawn = {
    hatched: marks.some(({ id }) => id === `${cell.id}:hatch`),
    filled: isFilled,
    // A whole row may be dimmed, but only a faded cell is paler than its text.
    faded: cell.opacity < (text?.opacity ?? 0),
    colored:
      !colorsTerms || (isFilled ? cell.fill === termFillColor(term) : cell.stroke === termLineColor(term)),
  }
  const wanted = {
    hatched: index > member.durable,
    filled: index <= (member.lastKnownCommit ?? member.commit) && !isTrace,
    faded: index <= member.snapshotIndex,
    colored: true,
  }
  return (['hatched', 'filled', 'faded', 'colored'] as const)
    .filter((look) => drawn[look] !== wanted[look])
    .map((look) => `${cell.id} is ${drawn[look] ? '' : 'not '}${look}`)
}

function findProblems(marks: readonly Mark[], world: World, colorsTerms: boolean): readonly string[] {
  const texts = marks.filter((mark) => mark.kind === 'text').filter(({ text }) => text !== '')
  const count = texts.find(
    ({ id, text }) =>
      /^index:|^entry:.*:index$/.test(id) || /^(\d+ .*behind|\d+ entries|entry \d+.*)$/.test(text),
  )
  const problems = [...listFalseLabels(marks, world)]
  for (const member of world.members) {
    const own = marks.filter(({ item }) => item?.member === member.name)
    for (const cell of own) {
      const { id, item } = cell
      if (item?.kind !== 'entry') continue
      if (Math.min(item.box.width, item.box.height) < MIN_CELL_SIDE) problems.push(`${id} is a hairline`)
      if (!texts.some((text) => text.id.startsWith(`${id}:`))) problems.push(`${id} is blank`)
      problems.push(...findEncodingProblems(cell, marks, member, colorsTerms))
    }
    const ends = own.flatMap(({ item }) => item!.range?.last ?? item!.entry?.index ?? [])
    // A small disc has only its latest write.
    const isBrief = ends.length === 1 && !texts.some(({ id }) => /^index:|^entry:.*:index$/.test(id))
    if (count !== undefined && ends.length > 0 && !isBrief && Math.max(...ends) < member.last.index)
      problems.push(`${member.name}'s last entry is counted by ${count.id}, but hidden`)
  }
  return problems
}

test('over random runs, entries, bands and the quorum are drawn truthfully, with any one layer hidden', () => {
  const problems = new Set<string>()
  let count = 0
  for (const seed of coveringSeeds(12)) {
    const recording = randomRecording(seed, 3_000_000, [], null, 700_000)
    for (const { world, entries, at } of samplePlayback(recording, { to: 3_300_000, stepMs: 4000 })) {
      const hidden = STAGE_LAYERS[count++ % STAGE_LAYERS.length]
      for (const [name, { notation, ...view }] of Object.entries(VIEWS)) {
        const { marks } = drawTestStage(world, {
          size: SIZES[seed % SIZES.length]!,
          logs: notation === undefined ? undefined : { notation, end: null, entry: null },
          emphasis: createEmphasis(view, { layers: STAGE_LAYERS.filter((layer) => layer !== hidden) }),
          entryAt: (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
          isStill: true,
          at,
        })
        for (const problem of findProblems(marks, world, hidden !== 'term'))
          problems.add(`seed ${seed} without ${hidden}, in ${name}: ${problem}`)
      }
    }
  }
  expect([...problems]).toEqual([])
  expect(count).toBeGreaterThan(STAGE_LAYERS.length)
})

test('after a restore, the committed log is that of the restored cluster', () => {
  const { members, cluster } = getStoryStills('lesson-disaster-recovery')[8]!.world
  expect(cluster.committed).toMatchObject({
    last: Math.max(...members.map(({ commit }) => commit)),
    lost: [],
  })
})

const STORIES = [...readGuide('en').cards.values()]
  .filter(({ links }) => links === null)
  .map(({ name }) => name)

test.each(STORIES)('at every step of %s, entries, bands and the quorum are drawn truthfully', (name) => {
  const { steps } = playBuiltInStory(name)
  const problems = getStoryStills(name).flatMap((still, i) => [
    ...(still.inside === undefined ? SIZES : []).flatMap((size) => {
      const emphasis = buildCaptionEmphasis(steps[i]!, [])
      const marks = buildStillFrameDrawing(still, 'en', { size, emphasis })
      return findProblems(marks, still.world, emphasis.layers.includes('term')).map(
        (problem) => `step ${i + 1} at ${size.width}: ${problem}`,
      )
    }),
    // The reader can switch to the ring at any step, or take over.
    ...listFalseLabels(drawAllLabels(still.world), still.world).map((problem) => `step ${i + 1}: ${problem}`),
  ])
  expect(problems).toEqual([])
})
