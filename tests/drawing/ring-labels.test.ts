import { expect, test } from 'vitest'

import { randomRecording } from '../support/fuzz/random-run.ts'
import { overlapArea, type Box } from '../../src/renderer/graphics/geometry.ts'
import { textBox, type Mark } from '../../src/renderer/graphics/mark.ts'
import { entryIndexTermKey } from '../../src/web/session/store/entry-store.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { createTestRecording, randomFaultsAndRequests } from '../support/runs.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { drawTestStage } from '../support/worlds.ts'

/** The playground's stage on a laptop, a tablet and a phone, with the controls that float over it. */
const STAGES = [
  {
    size: { width: 1166, height: 545 },
    reserved: [
      { x: 16, y: 16, width: 290, height: 48 },
      { x: 1062, y: 8, width: 96, height: 44 },
      { x: 1046, y: 433, width: 104, height: 96 },
    ],
  },
  { size: { width: 720, height: 400 }, reserved: [] },
  {
    size: { width: 390, height: 460 },
    reserved: [
      { x: 8, y: 8, width: 374, height: 44 },
      { x: 12, y: 56, width: 150, height: 58 },
    ],
  },
]

/** Text that is fainter than this is not legible. */
const MIN_OPACITY = 0.15

/** Returns the pairs of texts that print over each other. An opaque token or truncated row hides the resting text under it. */
function findOverprints(marks: readonly Mark[]): readonly string[] {
  const texts = marks.flatMap((mark) =>
    mark.kind === 'text' && mark.opacity > MIN_OPACITY && mark.rotate === 0
      ? { ...mark, box: textBox(mark) }
      : [],
  )
  const covers = marks.filter(
    ({ id, item, opacity }) =>
      (item?.kind === 'token' || (item !== undefined && id.startsWith('truncated:'))) && opacity > 0.7,
  )
  const overlaps = (a: Box, b: Box): boolean => overlapArea(a, b) > 2
  return texts.flatMap((upper, i) =>
    texts
      .slice(0, i)
      .filter(({ box }) => overlaps(box, upper.box))
      .filter(
        ({ id }) =>
          id.startsWith('message:') || covers.every((cover) => !upper.id.startsWith(`${cover.id}:`)),
      )
      .map(({ id }) => `${upper.id} over ${id}`),
  )
}

test('over random runs, no label in the ring prints over another', () => {
  const problems = new Map<string, string>()
  const sizes = new Set<number>()
  for (const seed of fuzzSeeds(8)) {
    const recording =
      seed % 4 === 0
        ? createTestRecording(randomFaultsAndRequests(seed, 9, 3), 9, seed, { workload: 3 })
        : randomRecording(seed, 3_000_000, [], null, 1_000_000)
    for (const sample of samplePlayback(recording, { to: 3_300_000, stepMs: 310 })) {
      const { world, flights, events, entries, at, viewMs } = sample
      const { marks, layout } = drawTestStage(world, {
        ...STAGES[seed % STAGES.length],
        isFreePlay: true,
        flights: flights.values(),
        entryAt: (index, term, member) => entries.get(entryIndexTermKey(index, term), member),
        events,
        at,
        viewMs,
      })
      // Members that change seats pass over each other.
      if (layout.presence !== undefined) continue
      sizes.add(layout.positions.size)
      for (const problem of findOverprints(marks))
        problems.set(problem.replace(/\d+/g, '#'), `seed ${seed} at ${at}: ${problem}`)
    }
  }
  expect([...problems.values()]).toEqual([])
  expect([...sizes]).toEqual(expect.arrayContaining([3, 5, 9]))
})
