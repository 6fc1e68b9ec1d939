import { expect, test } from 'vitest'

import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { overlapArea } from '../../src/renderer/graphics/geometry.ts'
import type { StageMoment, StageOptions } from '../../src/renderer/shared/input.ts'
import { textBox, type Mark } from '../../src/renderer/graphics/mark.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { coveringSeeds, fuzzSeeds } from '../support/seeds.ts'
import { drawTestStage } from '../support/worlds.ts'
import { minCloseUpHeight } from '../../src/renderer/layout/close-up-layout.ts'
import { comparePieces, findMotionProblems } from '../support/motion-problems.ts'
import { TABS } from '../support/close-up-drawing.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

/** Checks the motion inside a member frame by frame. tests/simulation/inside-true.test.ts checks what it shows. */

const MEMBER = 'n1'
const SIZES = [
  { width: 1256, height: 680 },
  { width: 1182, height: 548 },
  { width: 390, height: 500 },
  { width: 656, height: 450 },
  { width: 390, height: minCloseUpHeight(TABS, false) },
] as const
/** The main marks of the pieces that stand for something stored. */
const PIECE = /^(log:\d+:\d+:\d+|index:\d+:\d+|db:\d+:\d+|wal:[^:]+\.wal(:\d+:\w+:\d+:\d+)?)$/
/** The most that a piece may move in one frame at 60 Hz, in pixels. */
const MAX_MOVE = 40

function draw(sample: PlaybackSample, overrides: Partial<StageOptions & StageMoment> = {}): readonly Mark[] {
  const { world, events, at, viewMs, storage } = sample
  const inside = { member: MEMBER, kind: 'inside', entry: null, key: null, line: null } as const
  return drawTestStage(world, { events, at, viewMs, storage, inside, size: SIZES[0], ...overrides }).marks
}

/** One run in eight, including the first, has the playground's limits, so that segments rotate and snapshots are taken. */
function isDefaultRun(seed: number): boolean {
  return seed % 8 === 1
}

function randomRun(seed: number): Recording {
  return isDefaultRun(seed)
    ? { ...TRAFFIC_RECORDING, seed }
    : randomRecording(seed, 4_000_000, [], null, 600_000)
}

test('nothing inside a member pops or jumps, and a seek gives the same frame as playback', () => {
  const kinds = new Set<string>()
  for (const seed of coveringSeeds(2)) {
    const recording = randomRun(seed)
    const run = new SeekableRun(recording, [])
    let drawnCount = 0
    const samples = samplePlayback(recording, {
      from: isDefaultRun(seed) ? 9_000_000 : 1_000_000,
      to: isDefaultRun(seed) ? 13_000_000 : 3_500_000,
      stepMs: 1000 / 60,
      inside: MEMBER,
    })
    const problems = findMotionProblems(samples, {
      draw(sample) {
        const marks = draw(sample)
        for (const { item } of marks) if (item !== undefined) kinds.add(item.kind)
        if (drawnCount++ % 50 !== 0) return marks
        run.moveTo(posAtEndOfInstant(Math.floor(sample.at)))
        const storage = new StorageRecorder(run, { member: MEMBER, kind: 'inside' }).recent
        const sought = draw(sample, { storage })
        expect(JSON.stringify(sought), `seed ${seed} at ${sample.at}`).toBe(JSON.stringify(marks))
        return marks
      },
      compare: comparePieces(PIECE, MAX_MOVE),
      settleMs: 1600,
    })
    expect(problems, `seed ${seed}`).toEqual([])
  }
  expect([...kinds]).toEqual(
    expect.arrayContaining(['entry', 'token', 'wal-segment', 'wal-record', 'revision', 'db-row', 'snapshot']),
  )
})

test('no text covers another or leaves the stage once a member stands still', () => {
  const problems = new Set<string>()
  for (const seed of fuzzSeeds(4))
    for (const sample of samplePlayback(randomRun(seed), {
      to: isDefaultRun(seed) ? 130_000_000 : 4_500_000,
      stepMs: isDefaultRun(seed) ? 90_000 : 6000,
      inside: MEMBER,
    }))
      for (const size of SIZES) {
        // Only the last state, so that no outline or arrow of a transition is drawn.
        const texts = draw(sample, { size, isStill: true, storage: sample.storage.slice(-1) }).flatMap(
          (mark) =>
            mark.kind === 'text' && mark.opacity > 0.5 && mark.text !== ''
              ? { id: mark.id.replace(/[\da-f]{3,}|\d+/g, '#'), box: textBox(mark) }
              : [],
        )
        for (const [i, { id, box }] of texts.entries()) {
          if (overlapArea(box, { x: 0, y: 0, ...size }) < box.width * box.height - 1)
            problems.add(`${size.height}: ${id} is cut off`)
          for (const other of texts.slice(0, i))
            if (overlapArea(box, other.box) > 12) problems.add(`${size.height}: ${id} covers ${other.id}`)
        }
      }
  expect([...problems]).toEqual([])
})
