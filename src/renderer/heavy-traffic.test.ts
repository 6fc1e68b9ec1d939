import { expect, test } from 'vitest'

import {
  createHealthyTestWorld,
  createTestFlight,
  drawTestStage,
  FIXTURE_TIME,
} from '../../tests/support/worlds.ts'
import type { TraceEvent } from '../model/events/trace.ts'
import type { EntryLookup } from '../model/frames/world.ts'
import { listDrawnItems } from './graphics/mark.ts'

/** Simulated microseconds per playback millisecond in `drawTestStage`. */
const MICROS_PER_MS = 10
const LAST_INDEX = 19

const entryAt: EntryLookup = (index, term) => ({
  index,
  term,
  kind: 'put',
  key: 'k',
  value: String(index),
  subject: '',
  bytes: 9,
})

/** Returns the opacities of n1's rows just after the last of its appends, which are `gapMs` of playback apart. */
function rowOpacities(count: number, size: number, gapMs: number): readonly number[] {
  const events = Array.from({ length: count }, (_, back): TraceEvent => {
    const last = LAST_INDEX - back * size
    const pos = { id: count - back, at: FIXTURE_TIME - back * gapMs * MICROS_PER_MS, seq: 1, cause: -1 }
    return {
      ...pos,
      kind: 'appended',
      member: 'n1',
      first: last - size + 1,
      last,
      term: 3,
      own: false,
      entries: [],
    }
  }).reverse()
  const { marks } = drawTestStage(createHealthyTestWorld(3), {
    entryAt,
    events,
    at: FIXTURE_TIME + MICROS_PER_MS,
  })
  return [17, 18, 19].map((index) => marks.find(({ id }) => id === `entry:n1:${index}`)?.opacity ?? 0)
}

test.each([
  [16, 1, 20],
  [16, 1, 1],
  [3, 6, 70],
])('a log is readable after %i appends of %i entries, %i ms apart', (count, size, gapMs) => {
  expect(rowOpacities(count, size, gapMs)).toEqual([1, 1, 1])
})

test('the row of a single write waits for its token', () => {
  expect(rowOpacities(1, 1, 0)).toEqual([1, 1, 0])
})

test('only the messages of a picked request are tokens', () => {
  const healthy = createHealthyTestWorld(3)
  const picked = { request: 7, index: 18, messages: [1] }
  const flights = [17, 18].map((index, i) =>
    createTestFlight(i + 1, { type: 'MsgApp', index, entries: 1, entriesTerm: 3 }),
  )
  const { marks } = drawTestStage(
    { ...healthy, cluster: { ...healthy.cluster, picked } },
    { entryAt, flights },
  )
  const items = listDrawnItems(marks)
  expect(items.filter(({ kind }) => kind === 'token').map(({ text }) => text)).toEqual(['k=18'])
})
