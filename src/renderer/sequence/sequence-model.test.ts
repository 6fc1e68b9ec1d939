import { expect, test } from 'vitest'

import { createTestFlight } from '../../../tests/support/worlds.ts'
import type { SequenceEvent } from '../../model/panels/sequence.ts'
import type { Flight } from '../../model/frames/world.ts'
import { sequence as texts } from '../../i18n/en/views.ts'
import { listSequenceArrows } from './sequence-drawing.ts'
import { layoutSequence } from './sequence-frame.ts'
import { buildSequenceModel, mergeSequenceData } from './sequence-model.ts'

const flight = (id: number, at: number, changes: Partial<Flight> = {}) =>
  createTestFlight(id, { sent: { at, seq: 0 }, arrivesAt: at + 1000, ...changes })
const build = (flights: readonly Flight[], events: readonly object[] = []) => {
  const data = { from: 0, to: 1e6, flights, events: events as SequenceEvent[] }
  return buildSequenceModel(data, [], { latencyMs: 1, fsyncMs: 1 }, texts)
}

test.each<[Partial<Flight>, string]>([
  [{ type: 'MsgApp', index: 4 }, 'AppendEntries []'],
  [{ type: 'MsgApp', index: 4, entries: 1 }, 'AppendEntries [5]'],
  [{ type: 'MsgApp', index: 4, entries: 2 }, 'AppendEntries [5–6]'],
  [{ type: 'MsgAppResp', reject: true }, 'go back'],
  [{ type: 'MsgVoteResp' }, 'vote granted'],
  [{ type: 'MsgPreVoteResp', reject: true }, 'pre-vote rejected'],
  [{ type: 'ClientReply', request: 1 }, 'a=red'],
  [{ type: 'ClientReply', request: 1, reject: true }, 'error'],
])('a message with %j is named "%s"', (changes, name) => {
  const done = { kind: 'client-done', at: 0, request: 1, what: { verb: 'get', key: 'a' }, value: 'red' }
  expect(build([], [done]).nameMessage(flight(1, 0, changes))).toBe(name)
})

test('a campaign is labeled as a timeout unless it follows a pre-vote or a transfer', () => {
  const events = ['pre', 'election', 'election', 'transfer'].map((type) => ({
    kind: 'campaign',
    at: 0,
    type,
    term: 3,
  }))
  expect(build([], events).notes.map(({ text }) => text.startsWith('timeout'))).toEqual([
    true,
    false,
    true,
    false,
  ])
})

test('messages are drawn to scale between their lanes, and the idle time between them is folded', () => {
  const model = build([
    flight(1, 0),
    flight(2, 5e5, { dropped: { at: 500_500, why: 'cut' } }),
    flight(3, 999_500),
  ])
  const { axis } = model
  expect(axis.toHops(1000)).toBe(1)
  expect(axis.toHops(5e5)).toBeLessThan(3)
  for (const at of [500, 3000, 500_200]) expect(axis.toTime(axis.toHops(at))).toBeCloseTo(at)
  const frame = layoutSequence(model, { width: 1200, height: 600 }, 1e6, { scale: 50, from: null }, 'en')
  const arrows = listSequenceArrows(model, frame)
  expect(arrows.map(({ end }) => end)).toEqual(['arrived', 'lost', 'traveling'])
  expect(arrows[0]?.line).toEqual({
    x1: frame.x(0),
    y1: frame.laneY('n2'),
    x2: frame.x(1000),
    y2: frame.laneY('n1'),
  })
})

test('later data is appended up to a limit, unless there is a gap before it', () => {
  const old = { from: 0, to: 9999, flights: [flight(1, 0), flight(2, 9500)], events: [] }
  const more = { from: 10_000, to: 20_000, flights: [flight(2, 9500), flight(3, 15_000)], events: [] }
  expect(mergeSequenceData(old, more, 9)).toMatchObject({ from: 0, to: 20_000, flights: { length: 3 } })
  expect(mergeSequenceData(old, more, 2)).toEqual({ ...more, from: 9500 })
  expect(mergeSequenceData({ ...old, to: 9998 }, more, 9)).toEqual(more)
})
