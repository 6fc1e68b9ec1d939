import { expect, test } from 'vitest'

import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { sequence as en } from '../../src/i18n/en/views.ts'
import { sequence as zh } from '../../src/i18n/zh/views.ts'
import { overlapArea } from '../../src/renderer/graphics/geometry.ts'
import { textBox } from '../../src/renderer/graphics/mark.ts'
import { defaultSequenceScale, layoutSequence } from '../../src/renderer/sequence/sequence-frame.ts'
import { buildSequenceModel, mergeSequenceData } from '../../src/renderer/sequence/sequence-model.ts'
import { buildSequenceDrawing, listSequenceArrows } from '../../src/renderer/sequence/sequence-drawing.ts'
import { buildSequenceData } from '../../src/worker/panels/sequence.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { fuzzSeeds } from '../support/seeds.ts'

const END = 6_000_000
const EN = { ...en, lang: 'en' } as const
const PLAIN = { messages: [], stretch: null }
const DESKTOP = { width: 1250, height: 620 }

function play(recording: Recording, hasHeartbeats = false) {
  const run = new SeekableRun(recording, [])
  const query = (since: number, to: number) =>
    buildSequenceData(run.peek(posAtEndOfInstant(to)), { about: 'sequence', since, hasHeartbeats }, to)
  run.moveTo(posAtEndOfInstant(END))
  const data = query(0, END)
  return { run, query, data, model: buildSequenceModel(data, run.history.markers, recording.config, EN) }
}

function playInputs(...inputs: readonly Input[]) {
  const timed = inputs.map((input, seq) => ({ pos: { at: 3_000_000, seq }, input }))
  return play({ ...DEFAULT_RECORDING, inputs: timed })
}

test.each(fuzzSeeds(4))('every message of random run %i is folded, or drawn with the right ends', (seed) => {
  const hasHeartbeats = seed % 4 === 0
  const { run, data, model } = play(randomRecording(seed, END), hasHeartbeats)
  const frame = layoutSequence(model, { width: 1e7, height: 800 }, END, { scale: 50, from: null }, 'en')
  const arrows = new Map(listSequenceArrows(model, frame).map((arrow) => [arrow.flight.id, arrow]))
  const events = run.sim.trace.since(0)
  const ends = new Map(
    events.flatMap((one) => (one.kind === 'received' || one.kind === 'dropped' ? [[one.msg, one]] : [])),
  )
  for (const sent of events) {
    if (sent.kind !== 'sent' || sent.at < data.from) continue
    const [arrow, end] = [arrows.get(sent.msg), ends.get(sent.msg)]
    if (arrow === undefined) {
      expect(hasHeartbeats).toBe(false)
      expect(sent).toMatchObject({ entries: 0, reject: false, reads: false })
      expect(sent.type).toMatch(/^Msg(Heartbeat|App)(Resp)?$/)
      continue
    }
    const { x1, y1, x2, y2 } = arrow.line
    expect([x1, y1]).toEqual([frame.x(sent.at), frame.laneY(sent.from)])
    expect(x2).toBeCloseTo(frame.x(end?.at ?? END))
    expect(arrow.end).toBe(end === undefined ? 'traveling' : end.kind === 'dropped' ? 'lost' : 'arrived')
    if (end?.kind === 'received') expect(y2).toBeCloseTo(frame.laneY(sent.to) ?? NaN)
    expect(frame.timeAt(x1)).toBeCloseTo(sent.at, -1)
  }
})

test.each(fuzzSeeds(8))('in random run %i, no texts overlap and no mark ID repeats', (seed) => {
  const recording = randomRecording(seed, END)
  const { run, data } = play(recording, seed % 4 === 0)
  const t = seed % 2 === 0 ? EN : ({ ...zh, lang: 'zh' } as const)
  const model = buildSequenceModel(data, run.history.markers, recording.config, t)
  for (const size of [DESKTOP, { width: 390, height: 400 }])
    for (let at = 0; at <= END; at += END / 12) {
      const frame = layoutSequence(
        model,
        size,
        at,
        { scale: defaultSequenceScale(size.width), from: null },
        t.lang,
      )
      const marks = buildSequenceDrawing(model, frame, PLAIN, t)
      expect(new Set(marks.map(({ id }) => id)).size).toBe(marks.length)
      expect(
        marks.filter((mark) =>
          /NaN|Infinity/.test(`${mark.x} ${mark.y} ${mark.kind === 'shape' ? mark.d : mark.text}`),
        ),
      ).toEqual([])
      const texts = marks.filter((mark) => mark.kind === 'text')
      const overlaps = texts.flatMap((a, i) =>
        texts
          .slice(0, i)
          .flatMap((b) => (overlapArea(textBox(a), textBox(b)) > 0 ? [`${a.id} ${b.id}`] : [])),
      )
      expect(overlaps).toEqual([])
    }
})

test.each(fuzzSeeds(4))('loading random run %i piece by piece gives the same data', (seed) => {
  const { query, data } = play(randomRecording(seed, END))
  let merged = query(0, 0)
  for (let at = 0; at < END; at += END / 8)
    merged = mergeSequenceData(merged, query(at + 1, at + END / 8), 1e6)
  const summarize = ({ flights, events }: typeof data) => [
    flights.map(({ id, arrivesAt, dropped }) => [id, arrivesAt, dropped]),
    events,
  ]
  expect(summarize(merged)).toEqual(summarize(data))
})

test('a crash and the election after it fit one picture', () => {
  const { model } = playInputs({ kind: 'crash', member: 'n3' })
  const frame = layoutSequence(
    model,
    DESKTOP,
    END,
    { scale: defaultSequenceScale(DESKTOP.width), from: null },
    'en',
  )
  const texts = buildSequenceDrawing(model, frame, PLAIN, EN).flatMap((mark) =>
    mark.kind === 'text' ? [mark.text] : [],
  )
  expect(texts).toEqual(
    expect.arrayContaining(['crash', 'PreVote', 'RequestVote', 'candidate, term 3', '3 votes: leader']),
  )
  expect(texts.join('\n')).toMatch(/AppendEntries \[\d+\]/)
  expect(texts.join('\n')).toMatch(/^[\d.]+ s folded$/m)
})
