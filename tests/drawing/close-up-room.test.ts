import { beforeAll, expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import { Rng } from '../../src/base/rng.ts'
import { createEmphasis, type FeaturedPart } from '../../src/model/frames/emphasis.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { CLOSE_UPS, type CloseUp } from '../../src/model/view.ts'
import { drawCloseUp, findTextProblems, STAGES } from '../support/close-up-drawing.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { findRoomProblems } from '../support/room-problems.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'

const SECOND = 1_000_000
/** The playground's stages, the same at 844x390, a figure's, and a projector's. */
const SIZES = [
  ...Object.values(STAGES),
  { width: 570, height: 284 },
  { width: 720, height: 340 },
  { width: 1280, height: 520, isPresenting: true },
]
/** The parts that a story can add to each view. */
const PARTS: Readonly<Record<CloseUp, readonly FeaturedPart[]>> = {
  wal: ['replay', 'purge', 'db-marker'],
  revisions: ['db-rows'],
  db: ['db-tree'],
  inside: [],
}

function sampleAt(recording: Recording, inside: string, from: number): readonly PlaybackSample[] {
  return [...samplePlayback(recording, { from, to: from + 1, stepMs: 1e6, inside })].slice(0, 1)
}

/** Moments of random runs, of the playground with traffic, and of a script in which everything happens to storage. */
let samples: readonly PlaybackSample[]
beforeAll(() => {
  const { recording, end } = recordStorageScript()
  const scripted = [...samplePlayback(recording, { to: end, stepMs: 2500, inside: 'n1' })]
  samples = [
    ...scripted.filter(({ storage }, i) => storage.at(-1) !== scripted[i - 1]?.storage.at(-1)),
    ...[8, 22, 29.9, 130].flatMap((seconds) => sampleAt(TRAFFIC_RECORDING, 'n3', seconds * SECOND)),
    ...fuzzSeeds(20).flatMap((seed) => {
      const rng = Rng.fromSeed(seed).fork('room')
      const random = randomRecording(seed, 4 * SECOND, [], null, 150_000)
      const walSegmentBytes = rng.pick([64_000_000, 300, 700, 1024, 4096])
      const config = { ...random.config, walSegmentBytes, snapshotCount: rng.between(6, 30) }
      const { name } = rng.pick(config.initialCluster)
      return [2, 3].flatMap((seconds) =>
        sampleAt({ ...random, config }, name, seconds * SECOND + rng.below(SECOND)),
      )
    }),
  ]
})

test.each(CLOSE_UPS)('the text of the %s close-up has room, and at most three sizes', (view) => {
  const rng = Rng.fromSeed(fuzzSeeds(1)[0]!).fork(view)
  const problems = new Map<string, string>()
  for (const [i, sample] of samples.entries())
    for (const size of SIZES)
      for (const lang of LANGS) {
        const rows = sample.storage.at(-1)?.view.db?.rows ?? []
        const row = rows.length > 0 && rng.chance(1, 3) ? rng.pick(rows) : undefined
        const options = {
          canAct: rng.chance(1, 2),
          isFreePlay: view === 'wal' && rng.chance(1, 2),
          key: row?.key ?? null,
          entry: row !== undefined && rng.chance(1, 2) ? row.index : null,
        }
        const parts = PARTS[view].filter(() => rng.chance(1, 4))
        const emphasis = createEmphasis({ parts })
        const marks = drawCloseUp(sample, view, { ...options, size, lang, emphasis, isResting: true })
        for (const problem of [
          ...findRoomProblems(marks),
          ...findTextProblems(marks, { x: 0, y: 0, ...size }),
        ])
          problems.set(
            problem,
            `sample ${i}, ${size.width} px, ${lang}, ${JSON.stringify({ ...options, parts })}`,
          )
      }
  expect([...problems].map(([problem, where]) => `${problem} (${where})`)).toEqual([])
})
