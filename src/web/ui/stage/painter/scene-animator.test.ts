import { expect, test } from 'vitest'

import { getTranslator } from '../../../i18n/translator.ts'
import { Playhead } from '../../../session/playback/playhead.ts'
import type { ClientRequestView } from '../../../../model/protocol/view/world.ts'
import { defaultClusterConfig } from '../../../../model/recording/config.ts'
import { buildMovingMarks, planStageLayout } from '../../../scene/stage-scene.ts'
import {
  createTestFlight,
  createTestStageScene,
  FIXTURE_TIME,
  createHealthyTestWorld,
} from '../../../../../tests/support/worlds.ts'
import { getStageTexts } from '../scene-texts.ts'
import type { PaintWorkerScene } from './messages.ts'
import { SceneAnimator } from './scene-animator.ts'

const stage = createTestStageScene(createHealthyTestWorld(5))
const plan = planStageLayout(stage)
const recording = { version: 1, seed: 1, config: defaultClusterConfig(5), inputs: [] } as const
const flights = [createTestFlight(1), createTestFlight(2, { from: 'n1', to: 'n2' })]
const scene: PaintWorkerScene = {
  plan,
  members: stage.world.members,
  clients: stage.world.clients,
  clientsUntil: Infinity,
  electionMicros: 1_000_000,
  selection: null,
  hover: null,
  light: null,
  lang: 'en',
  ratio: 1,
  colors: { byToken: {}, ui: '', mono: '' },
  segments: [],
  recording,
}
const clock = {
  at: FIXTURE_TIME - 3500.25,
  frameMs: 1000,
  isAdvancing: true,
  speed: 0.01,
  tempo: 1,
  limit: FIXTURE_TIME + 1000,
  hasHolds: false,
  restedAt: null,
} as const

/** Returns the marks that the main thread would draw `ms` after the clock's frame. */
function mainThreadMarks(ms: number): ReturnType<typeof buildMovingMarks> {
  const head = new Playhead()
  head.setTime(clock.at)
  head.advance(ms, clock.speed, clock.tempo, clock.limit)
  const viewMs = (time: number): number => head.viewMs(time)
  const shown = { world: stage.world, flights, at: head.micros(), electionMicros: 1_000_000, viewMs }
  return buildMovingMarks(
    { ...shown, selection: null, hover: null, highlights: null, texts: getStageTexts(getTranslator('en')) },
    plan,
  )
}

function createAnimator(): SceneAnimator {
  const animator = new SceneAnimator(getTranslator)
  animator.receive({ scene, resetFlights: true, flights, clock })
  return animator
}

test('between updates, the worker draws the same marks as the main thread would', () => {
  const animator = createAnimator()
  for (const ms of [0, 16, 33, 120]) {
    const at = animator.at(1000 + ms)
    const marks = animator.marks(at, animator.visibleFlights(at))
    expect(marks.some(({ id }) => id.startsWith('message:1'))).toBe(true)
    expect(marks).toEqual(mainThreadMarks(ms))
  }
})

test('the animation stops when the main thread sends no update for too long', () => {
  expect(createAnimator().at(60_000)).toBe(createAnimator().at(1200))
})

test("during fast playback, a request's elapsed time does not run past the next known client change", () => {
  const put: ClientRequestView = {
    request: 1,
    what: { verb: 'put', key: 'k', value: 'v' },
    to: 'n1',
    byUser: false,
    sentAt: FIXTURE_TIME,
    deadline: FIXTURE_TIME + 5_000_000,
    state: 'waiting',
    doneAt: null,
    text: '',
    value: null,
    revision: 0,
    responseCount: 0,
    outcome: null,
  }
  const clients = [{ name: 'app', requests: [put] }]
  const busy = planStageLayout({ ...stage, world: { ...stage.world, clients } })
  const animator = createAnimator()
  const update = { plan: busy, clients, clientsUntil: FIXTURE_TIME + 300_000 }
  animator.receive({
    scene: update,
    clock: { ...clock, at: FIXTURE_TIME, speed: 26, limit: FIXTURE_TIME + 10_000_000 },
  })
  const waits = (ms: number) => {
    const marks = animator.marks(animator.at(1000 + ms), [])
    return marks.flatMap((mark) => (mark.kind === 'text' && mark.id.includes(':wait:') ? [mark.text] : []))
  }
  expect(waits(4)).toEqual(['waiting 0.1 / 5 s'])
  expect(waits(150)).toEqual(['waiting 0.3 / 5 s'])
})

test('a paused clock does not advance the playhead', () => {
  const animator = createAnimator()
  animator.receive({ clock: { ...clock, isAdvancing: false } })
  expect(animator.at(1100)).toBe(Math.floor(clock.at))
})

test('flights of a discarded history are dropped, and old flights are evicted', () => {
  const animator = createAnimator()
  animator.receive({ resetFlights: true, flights: [createTestFlight(7)] })
  expect(animator.visibleFlights(FIXTURE_TIME - 3500).map(({ id }) => id)).toEqual([7])
  const old = Array.from({ length: 4000 }, (_, i) =>
    createTestFlight(100 + i, { sent: { at: 10, seq: 0 }, arrivesAt: 20 }),
  )
  animator.receive({ flights: old })
  const near = (): readonly number[] => animator.visibleFlights(FIXTURE_TIME - 3500).map(({ id }) => id)
  expect(near()).toEqual([7])
  expect(near()).toEqual([7])
})
