import { expect, test } from 'vitest'

import { inFlightMessageMarks, isFlightSelectable, type FlightDrawParams } from './flights.ts'
import { circlePath } from './geometry.ts'
import { getMessageGlyph, messageColor } from './message-glyphs.ts'
import { flightPosition, getMessageTrack } from './tracks.ts'
import { toFlightDrawParams, planStageLayout } from './stage-scene.ts'
import {
  createTestFlight,
  createTestStageScene,
  FIXTURE_TIME,
  createHealthyTestWorld,
} from '../../../tests/support/worlds.ts'

const stage = createTestStageScene(
  createHealthyTestWorld(5, [
    ['n1', 'n2', 'n3'],
    ['n4', 'n5'],
  ]),
)
const plan = planStageLayout(stage)
const inputAt = (at: number): FlightDrawParams => toFlightDrawParams({ ...stage, at }, plan)

test('a message’s position is linear in simulated time', () => {
  const flight = createTestFlight(1)
  const track = getMessageTrack(flight, inputAt(FIXTURE_TIME))!
  const quarter = flightPosition(flight, inputAt(FIXTURE_TIME - 3500))!
  expect(quarter.x).toBeCloseTo(track.x1 + (track.x2 - track.x1) / 4)
  expect(quarter.y).toBeCloseTo(track.y1 + (track.y2 - track.y1) / 4)
})

test('messages in opposite directions use separate tracks', () => {
  const there = getMessageTrack(createTestFlight(1), inputAt(FIXTURE_TIME))!
  const back = getMessageTrack(createTestFlight(2, { from: 'n1', to: 'n2' }), inputAt(FIXTURE_TIME))!
  expect(Math.hypot(there.x1 - back.x2, there.y1 - back.y2)).toBeGreaterThan(7)
})

test('a message dropped by a partition stops at the partition line', () => {
  const flight = createTestFlight(3, { to: 'n5', dropped: { at: FIXTURE_TIME - 1000, why: 'cut' } })
  const point = flightPosition(flight, inputAt(FIXTURE_TIME))!
  const divider = plan.layout.partitionLines[0]!
  const side = (p: { x: number; y: number }): number =>
    (divider.x2 - divider.x1) * (p.y - divider.y1) - (divider.y2 - divider.y1) * (p.x - divider.x1)
  expect(Math.sign(side(point))).toBe(Math.sign(side(plan.layout.positions.get('n2')!)))
})

test('a dropped message falls and disappears after a short playback time', () => {
  const flight = createTestFlight(4, { dropped: { at: FIXTURE_TIME, why: 'loss' } })
  expect(
    inFlightMessageMarks([flight], inputAt(FIXTURE_TIME + 1000)).some((mark) => mark.id === 'message:4:died'),
  ).toBe(true)
  expect(inFlightMessageMarks([flight], inputAt(FIXTURE_TIME + 20_000))).toEqual([])
  expect(isFlightSelectable(flight, inputAt(FIXTURE_TIME + 1))).toBe(false)
})

test('a message in flight for under 120 ms of playback flashes its track instead of moving', () => {
  const flight = createTestFlight(5, {
    sent: { at: FIXTURE_TIME - 100, seq: 1 },
    arrivesAt: FIXTURE_TIME + 100,
  })
  expect(inFlightMessageMarks([flight], inputAt(FIXTURE_TIME)).map((mark) => mark.id)).toEqual([
    'message:5:flash',
  ])
})

test('an append takes the color of its entries’ term, other messages that of their own term', () => {
  expect(messageColor(createTestFlight(6, { type: 'MsgApp', term: 4, entries: 2, entriesTerm: 3 }))).toBe(
    't3',
  )
  expect(messageColor(createTestFlight(7, { type: 'MsgVote', term: 9, entriesTerm: 3 }))).toBe('t1')
})

test('a response is hollow, and a rejection is hollow with a cross', () => {
  const marks = inFlightMessageMarks(
    [createTestFlight(8, { type: 'MsgVoteResp', reject: true })],
    inputAt(FIXTURE_TIME),
  )
  expect(marks.find((mark) => mark.id === 'message:8')).toMatchObject({ fill: 'bg0', stroke: 't4' })
  expect(marks.some((mark) => mark.id === 'message:8:answer')).toBe(true)
})

test('a link with more than three flashes per second stays tinted instead', () => {
  const flash = (id: number): ReturnType<typeof createTestFlight> =>
    createTestFlight(id, { sent: { at: FIXTURE_TIME - 1500 - id, seq: 1 }, arrivesAt: FIXTURE_TIME - 1000 })
  const three = [1, 2, 3].map(flash)
  expect(inFlightMessageMarks(three, inputAt(FIXTURE_TIME)).some((mark) => mark.id.startsWith('tint:'))).toBe(
    false,
  )
  const marks = inFlightMessageMarks([...three, flash(4)], inputAt(FIXTURE_TIME))
  expect(marks.map((mark) => mark.id)).toEqual(['tint:n1:n2'])
})

test('a message that would overlap another is drawn as a stroke across the track', () => {
  const marks = inFlightMessageMarks([createTestFlight(1), createTestFlight(2)], inputAt(FIXTURE_TIME))
  expect(marks.filter((mark) => mark.id.startsWith('message:2')).map((mark) => mark.id)).toEqual([
    'message:2:stroke',
  ])
})

test('the heartbeat that confirms a read and its response are drawn as rings', () => {
  const request = inFlightMessageMarks(
    [createTestFlight(20, { type: 'MsgHeartbeat', reads: true })],
    inputAt(FIXTURE_TIME),
  )
  expect(request.find((mark) => mark.id === 'message:20')).toMatchObject({ d: circlePath(8), fill: 'bg0' })
  expect(request.some((mark) => mark.id === 'message:20:dot')).toBe(true)
  const response = inFlightMessageMarks(
    [createTestFlight(21, { type: 'MsgHeartbeatResp', reads: true })],
    inputAt(FIXTURE_TIME),
  )
  expect(response.find((mark) => mark.id === 'message:21')).toMatchObject({ d: circlePath(8) })
  expect(response.some((mark) => mark.id === 'message:21:dot')).toBe(false)
  const beat = inFlightMessageMarks([createTestFlight(22, { type: 'MsgHeartbeat' })], inputAt(FIXTURE_TIME))
  expect(beat.find((mark) => mark.id === 'message:22')).not.toMatchObject({ d: circlePath(8) })
})

test('a leadership transfer is drawn as a bolt', () => {
  const marks = inFlightMessageMarks([createTestFlight(23, { type: 'MsgTimeoutNow' })], inputAt(FIXTURE_TIME))
  expect(marks.find((mark) => mark.id === 'message:23')).toMatchObject({ fill: 't4', label: 'MsgTimeoutNow' })
  expect(getMessageGlyph({ type: 'MsgTimeoutNow', reads: false }).glyph).toBe('bolt')
})
