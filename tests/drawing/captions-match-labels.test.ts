import { expect, test } from 'vitest'

import { posAtEndOfInstant } from '../../src/model/position.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { listDrawnItems } from '../../src/renderer/graphics/mark.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { drawCloseUp, STAGES } from '../support/close-up-drawing.ts'
import { samplePlayback, type PlaybackSample } from '../support/playback-samples.ts'
import { TRAFFIC_RECORDING } from '../support/runs.ts'

/** Compares captions with the labels that are drawn beside them, through every phase of a hold. */

const MEMBER = 'n1'

/** Returns the times of the member's events of one kind in the default run. */
function timesOf(kind: 'snapshot-saved' | 'wal-cut'): readonly number[] {
  const run = new SeekableRun(TRAFFIC_RECORDING, [])
  run.advance(posAtEndOfInstant(90_000_000), () => undefined)
  return run
    .listActivities()
    .milestones.flatMap(({ event }) => (event.kind === kind && event.member === MEMBER ? event.at : []))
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

test('the log begins after the entries that a snapshot’s caption says have left', () => {
  const end = playHold(TRAFFIC_RECORDING, timesOf('snapshot-saved')[1]!, 'inside').at(-1)!
  const marks = drawCloseUp(end, 'inside', { size: STAGES.desktop, isResting: true })
  const indexes = marks.flatMap(({ roles, item }) =>
    roles.includes('log') ? (item?.range?.first ?? item?.entry?.index ?? []) : [],
  )
  expect(end.caption.text).toContain(`${Math.min(...indexes) - 1} leave memory`)
})

test('a segment that the caption calls no longer needed lies before the snapshot’s flag', () => {
  const end = playHold(TRAFFIC_RECORDING, timesOf('snapshot-saved')[1]!, 'wal').at(-1)!
  expect(end.caption.text).toContain('no longer needed')
  const items = listDrawnItems(drawCloseUp(end, 'wal', { size: STAGES.desktop }))
  const flag = items.find(({ kind }) => kind === 'snapshot')!.box
  const released = end.storage.at(-1)!.view.wal.segments.filter(({ state }) => state === 'released')
  const files = items.filter(
    ({ kind, text }) => kind === 'wal-segment' && released.some(({ name }) => name === text),
  )
  expect(files).not.toEqual([])
  const rowTop = Math.max(
    ...items.flatMap(({ kind, box }) => (kind === 'wal-segment' && box.y < flag.y ? box.y : [])),
  )
  // A file in an earlier row is before the flag, wherever it ends.
  for (const { box } of files) expect(box.y < rowTop || box.x + box.width < flag.x + flag.width).toBe(true)
})

test('a crash that takes a new segment away does not say that the disk remains', () => {
  const at = timesOf('wal-cut')[0]! + 1
  const inputs = [{ pos: { at, seq: 0 }, input: { kind: 'crash', member: MEMBER } } as const]
  const { caption, storage } = playHold({ ...TRAFFIC_RECORDING, inputs }, at, 'wal').at(-1)!
  const [before, after] = storage.slice(-2).map(({ view }) => view.wal.segments.length)
  expect(after).toBe(before! - 1)
  expect(caption.text).toMatch(/and so is its newest WAL file\. No fsync had covered the new segment/)
})
