import { expect, test } from 'vitest'

import { defaultClusterConfig } from '../../src/model/recording/config.ts'
import { RECORDING_VERSION, type Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { isCaptionTrue, nameFacts } from '../support/captions/facts.ts'

/** Checks that the caption is true of the frame that it appears in. */

/** Members that stay cut off from each other, which random runs seldom do for long enough. */
const ISOLATED: Recording = {
  version: RECORDING_VERSION,
  seed: 0,
  config: defaultClusterConfig(3),
  inputs: [{ pos: { at: 100_000, seq: 0 }, input: { kind: 'partition', groups: [['n1'], ['n2'], ['n3']] } }],
}

/** An append that a later one overtakes, which random runs seldom have. */
const LATE_APPEND: Recording = {
  ...ISOLATED,
  inputs: [
    { pos: { at: 50_000, seq: 0 }, input: { kind: 'campaign', member: 'n1' } },
    {
      pos: { at: 1_000_000, seq: 0 },
      input: { kind: 'delay-next', type: 'MsgApp', from: 'n1', to: 'n2', micros: 500_000 },
    },
    ...[1_010_000, 1_200_000].map((at) => ({
      pos: { at, seq: 0 },
      input: {
        kind: 'client',
        client: 'c1',
        request: { verb: 'put', key: 'a', value: '1' },
        to: ['n1'],
      } as const,
    })),
  ],
}

/** Three survivors of seven, who use up their captioned campaigns so that the state is captioned. */
const MINORITY: Recording = {
  ...ISOLATED,
  config: defaultClusterConfig(7),
  inputs: ['n1', 'n2', 'n3', 'n4'].map((member, i) => ({
    pos: { at: 1000 + i, seq: 0 },
    input: { kind: 'crash', member },
  })),
}

/** A majority that uses up its captioned campaigns, because every message is lost. */
const UNHEARD: Recording = {
  ...MINORITY,
  inputs: [{ pos: { at: 1000, seq: 0 }, input: { kind: 'loss', permille: 1000 } }],
}

/** A follower that campaigns while the others hear their leader. */
const DISRUPTIVE: Recording = {
  ...ISOLATED,
  inputs: [
    { pos: { at: 50_000, seq: 0 }, input: { kind: 'campaign', member: 'n1' } },
    { pos: { at: 1_050_000, seq: 0 }, input: { kind: 'campaign', member: 'n2' } },
  ],
}

/** Random runs that between them have every other caption. */
const SEEDS_WITH_RARE_CAPTIONS = [2, 9, 10, 11, 17, 23, 24, 29, 31, 41, 50, 84]

test('over random runs, the caption is true of every sampled frame', () => {
  const falseCaptions = new Set<string>()
  const seen = new Set<string>()
  // Sparse inputs leave time for elections.
  const seeds = new Set([...SEEDS_WITH_RARE_CAPTIONS, ...fuzzSeeds(12)])
  const recordings = [...seeds].map((seed) => randomRecording(seed, 3_000_000, [], null, 1_000_000))
  for (const recording of [...recordings, ISOLATED, LATE_APPEND, MINORITY, UNHEARD, DISRUPTIVE]) {
    // At a fixed speed, every caption is the state's.
    const speeds = [MINORITY, UNHEARD].includes(recording) ? (['auto', 0.1] as const) : (['auto'] as const)
    for (const sample of speeds.flatMap((speed) => [
      ...samplePlayback(recording, { to: 4_000_000, stepMs: 300, speed }),
    ])) {
      for (const caption of [sample.caption, sample.captionIfPaused()]) {
        seen.add(nameFacts(caption.facts))
        if (!isCaptionTrue({ ...sample, caption }))
          falseCaptions.add(`seed ${recording.seed}: ${caption.text}`)
      }
    }
  }
  expect([...falseCaptions]).toEqual([])
  const kinds = `consequence rejections campaign vote election transfer appended committed append-rejected
    append-ignored snapshot-sent started configured healed client-sent electing no-leader too-few apart hint`
  expect(kinds.split(/\s+/).filter((kind) => !seen.has(kind))).toEqual([])
})
