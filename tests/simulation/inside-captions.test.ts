import { expect, test } from 'vitest'

import { BURST_MICROS } from '../../src/model/input/burst.ts'
import { buildPlaybackPacing } from '../../src/playback/speed/pacing.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { isStorageEvent, STORAGE_TOPICS } from '../../src/model/events/storage-topics.ts'
import { isCaptionTrue, nameFacts } from '../support/captions/facts.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { fuzzSeeds } from '../support/seeds.ts'
import { recordStorageScript } from '../support/storage-script.ts'
import { defaultPatchRelease, MINOR_VERSIONS } from '../../src/model/releases/releases.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'
import { rotateColumns } from '../support/scale.ts'
import { CLOSE_UPS, type CloseUp } from '../../src/model/view.ts'

/**
 * Checks that an opened member's captions are true of the frame that they appear in. `tests/support/claims` verifies their
 * numbers at the moment of the event.
 */

/** Plays a recording with n1 open. Returns the captions that are false of their frame, and the kinds of facts that occurred. */
function check(
  recording: Recording,
  to: number,
  maxLength = Infinity,
  focus: CloseUp = 'inside',
): { readonly wrong: readonly string[]; readonly seen: ReadonlySet<string> } {
  const [wrong, seen] = [new Set<string>(), new Set<string>()]
  const samples = [...samplePlayback(recording, { to, stepMs: 500, inside: 'n1', focus })].flatMap(
    (sample) => [sample, { ...sample, caption: sample.captionIfPaused() }],
  )
  for (const sample of samples) {
    const { facts, text } = sample.caption
    seen.add(nameFacts(facts))
    const isInside = facts.kind === 'hint' || (facts.kind === 'milestone' && isStorageEvent(facts.event))
    if (!isCaptionTrue(sample) || (isInside && text.length > maxLength))
      wrong.add(`seed ${recording.seed}: ${text}`)
  }
  return { wrong: [...wrong], seen }
}

test('in every close-up and release, every motion has a true caption', () => {
  const views = MINOR_VERSIONS.flatMap((release, row) => {
    const { recording, end } = recordStorageScript(defaultPatchRelease(release))
    // The caption bar shrinks the font of anything longer than 150 characters.
    return rotateColumns(row, CLOSE_UPS).map((focus) => check(recording, end, 150, focus))
  })
  expect(views.flatMap(({ wrong }) => wrong)).toEqual([])
  expect(Object.keys(STORAGE_TOPICS).filter((kind) => !views.some(({ seen }) => seen.has(kind)))).toEqual([])
})

test('over random runs, the inside caption is true of every sampled frame', () => {
  const recordings = fuzzSeeds(8).map((seed) => randomRecording(seed, 3_000_000, [], null, 500_000))
  expect(recordings.flatMap((recording) => check(recording, 4_000_000).wrong)).toEqual([])
})

/** Sends puts to the default cluster's leader, as far apart as a plan's. Returns the cued events inside `member`, and the playback seconds. */
function playWrites(
  count: number,
  member: string,
  firstGap = BURST_MICROS,
  client = 'you',
): { readonly kinds: readonly string[]; readonly seconds: number } {
  const START = 3_000_000
  const inputs = Array.from({ length: count }, (_, i) => ({
    pos: {
      at: START + (i === 0 ? 0 : firstGap + (i - 1) * BURST_MICROS),
      seq: Number(i === 1 && firstGap === 0),
    },
    input: {
      kind: 'client',
      client,
      request: { verb: 'put', key: `k${i}`, value: '1' },
      to: ['n3'],
    } as const,
  }))
  const recording = {
    ...TRAFFIC_RECORDING,
    config: { ...TRAFFIC_RECORDING.config, snapshotCount: 1000, walSegmentBytes: 64_000 },
    inputs,
  }
  const run = new SeekableRun(recording, [])
  run.advance(posAtEndOfInstant(START + 3_000_000), () => undefined)
  const pacing = buildPlaybackPacing(run.listActivities(), { opened: { member, kind: 'inside' } })
  const events = pacing.cues
    .filter(({ from, rank }) => from >= START && rank !== 'background')
    .map(({ milestone }) => milestone)
  const end = Math.max(START + count * BURST_MICROS, events.at(-1)!.event.at + 1)
  return {
    kinds: events.map(({ event }) => event.kind),
    seconds: (pacing.viewMs(end) - pacing.viewMs(START)) / 1000,
  }
}

test.each(['n3', 'n1'])('inside %s, a write has four holds and takes about twelve seconds', (member) => {
  const { kinds, seconds } = playWrites(1, member)
  expect(kinds).toEqual(['client-sent', 'written', 'synced', 'applied', 'db-committed'])
  expect(seconds).toBeGreaterThan(9)
  expect(seconds).toBeLessThan(12.5)
})

test('a burst that starts with two writes at once follows none of them', () => {
  expect(new Set(playWrites(10, 'n3', 0).kinds)).toEqual(new Set(['client-sent', 'client-done']))
})

test('the writes of such a burst take half a second each', () => {
  const [ten, twenty] = [10, 20].map((count) => playWrites(count, 'n3', 0))
  expect((twenty!.seconds - ten!.seconds) / 10).toBeCloseTo(0.5, 1)
})

test('of a script’s quick writes, only the first is followed through the member, and the others take under two seconds each', () => {
  const [one, ten, twenty] = [1, 10, 20].map((count) => playWrites(count, 'n3', BURST_MICROS, 'c1'))
  const listStages = (kinds: readonly string[]) => kinds.filter((kind) => !kind.startsWith('client-'))
  expect(listStages(ten!.kinds)).toEqual(listStages(one!.kinds))
  expect((twenty!.seconds - ten!.seconds) / 10).toBeLessThan(2)
})
