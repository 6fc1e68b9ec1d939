import { describe, expect, test } from 'vitest'

import { LANGS } from '../../src/base/lang.ts'
import type { Input } from '../../src/model/input/input.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { readingMs } from '../../src/i18n/captions.ts'
import { findNews } from '../support/captions/news.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { rotateColumns } from '../support/scale.ts'

/** Checks that free play never flashes a caption (docs/pacing.md), from the text of each frame alone. */

const SECOND = 1_000_000
const FRAME_MS = 50
const START = 3 * SECOND
/** The leader of the default run at `START`. */
const LEADER = 'n3'

type Options = Omit<Parameters<typeof samplePlayback>[1], 'stepMs'>

interface Showing {
  readonly text: string
  readonly news: string
  readonly kind: string
  /** Real ms from the start of playback. */
  readonly startMs: number
  readonly ms: number
  /** Whether a user action or the end of playback ended it. */
  readonly isCutOff: boolean
}

/** Returns each text in the caption bar with the time for which it stays. */
function listShowings(recording: Recording, options: Options): readonly Showing[] {
  const showings: Showing[] = []
  let [ms, before] = [0, 0]
  for (const { caption, at } of samplePlayback(recording, { ...options, stepMs: FRAME_MS })) {
    const last = showings.pop()
    const hasActed = recording.inputs.some(({ pos }) => pos.at >= Math.floor(before) && pos.at <= at)
    const isSame = last?.text === caption.text
    if (last !== undefined) showings.push({ ...last, ms: ms - last.startMs, isCutOff: isSame || hasActed })
    if (!isSame)
      showings.push({
        text: caption.text,
        news: findNews(caption),
        kind: caption.event?.kind ?? 'state',
        startMs: ms,
        ms: 0,
        isCutOff: true,
      })
    ms += FRAME_MS
    before = Math.floor(at) + 1
  }
  return showings
}

function listFlashes(recording: Recording, options: Options): readonly string[] {
  // The first caption may have begun before playback did.
  return listShowings(recording, options)
    .slice(1)
    .filter(({ news, ms, isCutOff }) => !isCutOff && ms + FRAME_MS < readingMs(news))
    .map(({ text, ms }) => `seed ${recording.seed}, ${ms} ms: ${text}`)
}

/** Returns the default run with each input at its number of seconds after `START`. */
function runWith(...inputs: readonly (readonly [number, Input])[]): Recording {
  return {
    ...DEFAULT_RECORDING,
    inputs: inputs.map(([seconds, input]) => ({ pos: { at: START + seconds * SECOND, seq: 0 }, input })),
  }
}

const PUT: Input = {
  kind: 'client',
  client: 'you',
  request: { verb: 'put', key: 'color', value: 'red' },
  to: [LEADER],
}
const WRITE = runWith([0, PUT])
const FAILOVER = runWith([0, { kind: 'crash', member: LEADER }])
const TYPICAL_RUNS = [
  WRITE,
  FAILOVER,
  runWith(
    [
      0,
      {
        kind: 'partition',
        groups: [
          ['n1', LEADER],
          ['n2', 'n4', 'n5'],
        ],
      },
    ],
    [0.2, PUT],
    [4, { kind: 'heal' }],
  ),
  runWith([0, { kind: 'partition', groups: [['n1', LEADER], ['n2', 'n4'], ['n5']] }]),
]

const VIEWS = [null, 'n1'].flatMap((inside, row) =>
  rotateColumns(row, LANGS).map((lang) => ({ lang, inside })),
)

describe.each(VIEWS)('in $lang, with $inside open', ({ lang, inside }) => {
  test('typical runs flash no caption', () => {
    const options = { from: START - 1, to: 10 * SECOND, lang, inside }
    expect(TYPICAL_RUNS.flatMap((recording) => listFlashes(recording, options))).toEqual([])
  })

  test('snapshots, restarts and truncations flash no caption', () => {
    const { recording, end } = recordStorageScript()
    expect(listFlashes(recording, { to: end, lang, inside })).toEqual([])
  })

  test('random runs flash no caption', () => {
    const flashes = fuzzSeeds(3).flatMap((seed) =>
      listFlashes(randomRecording(seed, 3 * SECOND, [], null, SECOND), { to: 6 * SECOND, lang, inside }),
    )
    expect(flashes).toEqual([])
  })
})

test('a real client’s traffic is no action, so it neither ends a caption nor is named in one', () => {
  const puts = Array.from(
    { length: 25 },
    (_, i) => [0.1 * (i + 1), { ...PUT, client: '@app', to: ['n1'] }] as const,
  )
  const recording = runWith([0, { kind: 'crash', member: LEADER }], ...puts)
  const options = { from: START, to: START + 2.5 * SECOND, lang: 'en' } as const
  expect(listFlashes(recording, options)).toEqual([])
  expect(listShowings(recording, options).filter(({ text }) => text.startsWith('Your '))).toEqual([])
})

describe.each(LANGS)('in %s', (lang) => {
  test.each([
    ['a write', WRITE, null, ['client-sent', 'appended', 'committed', 'client-done']],
    ['a write inside', WRITE, LEADER, ['client-sent', 'written', 'synced', 'applied', 'db-committed']],
    ['a failover', FAILOVER, null, ['crashed', 'campaign', 'campaign', 'election']],
  ] as const)(
    '%s keeps all of its captions, without a gap, and then the state’s',
    (_, recording, inside, kinds) => {
      const showings = listShowings(recording, { from: START, to: START + 3 * SECOND, lang, inside })
      expect(showings.map(({ kind }) => kind)).toEqual([...kinds, 'state'])
    },
  )
})
