import { expect, test } from 'vitest'

import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import type { Mark } from '../../src/renderer/graphics/mark.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { drawCloseUp, STAGES } from '../support/close-up-drawing.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { drawTestStage } from '../support/worlds.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

/** Compares captions with the labels that are drawn beside them, through every phase of a hold. */

const MEMBER = 'n1'

/** Returns the times of the member's events of one kind in the default run. */
function timesOf(kind: 'snapshot-saved' | 'wal-cut'): readonly number[] {
  const run = new SeekableRun(TRAFFIC_RECORDING, [])
  run.advance(posAtEndOfInstant(90_000_000), () => undefined)
  return run
    .segmentsFor({ member: MEMBER, focus: 'inside' })
    .flatMap(({ keyEvents }) => keyEvents)
    .flatMap(({ event }) => (event.kind === kind ? event.at : []))
}

function playHold(recording: Recording, at: number, focus: 'wal' | 'inside'): readonly PlaybackSample[] {
  const samples = samplePlayback(recording, {
    from: at - 1,
    to: at + 2_000_000,
    stepMs: 200,
    inside: MEMBER,
    focus,
  })
  const held: PlaybackSample[] = []
  for (const sample of samples) {
    if (sample.at >= at + 1) break
    if (sample.at >= at) held.push(sample)
  }
  return held
}

function textsOf(marks: readonly Mark[], id: RegExp): readonly string[] {
  return marks.flatMap((mark) => (mark.kind === 'text' && id.test(mark.id) ? mark.text : []))
}

test('the log never shows another number of dropped entries than a snapshot’s caption', () => {
  const inside = { member: MEMBER, focus: 'inside', entry: null, key: null, line: null } as const
  const pairs = playHold(TRAFFIC_RECORDING, timesOf('snapshot-saved')[1]!, 'inside').flatMap(
    ({ caption, world, events, at, viewMs, storage }) => {
      const { marks } = drawTestStage(world, { events, at, viewMs, storage, inside, size: STAGES.desktop })
      const said = /(\d+) leave memory/.exec(caption.text)?.[1]
      return textsOf(marks, /^log:dropped/).map((text) => [/\d+/.exec(text)?.[0], said])
    },
  )
  expect(pairs).not.toEqual([])
  expect(pairs.filter(([drawn, said]) => drawn !== said)).toEqual([])
})

test('a segment that the caption calls no longer needed is never labeled as needed', () => {
  const labels = playHold(TRAFFIC_RECORDING, timesOf('snapshot-saved')[1]!, 'wal').flatMap((sample) => {
    expect(sample.caption.text).toContain('no longer needed')
    const marks = drawCloseUp(sample, 'wal', { size: STAGES.desktop })
    const released = sample.storage.at(-1)!.view.wal.segments.filter(({ state }) => state === 'released')
    return released.flatMap(({ name }) => textsOf(marks, new RegExp(`${name}:status`)))
  })
  expect(labels.filter((text) => text.startsWith('needed'))).toEqual([])
  expect(labels.at(-1)).toContain('not needed')
})

test('a crash that takes a new segment away does not say that the disk remains', () => {
  const at = timesOf('wal-cut')[0]! + 1
  const inputs = [{ pos: { at, seq: 0 }, input: { kind: 'crash', member: MEMBER } } as const]
  const { caption, storage } = playHold({ ...TRAFFIC_RECORDING, inputs }, at, 'wal').at(-1)!
  const [before, after] = storage.slice(-2).map(({ view }) => view.wal.segments.length)
  expect(after).toBe(before! - 1)
  expect(caption.text).toMatch(/and so is its last write\. No fsync had covered the new segment/)
})
