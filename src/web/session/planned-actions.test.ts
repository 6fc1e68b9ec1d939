import { afterEach, expect, test } from 'vitest'

import { spawnInProcessWorker } from '../../../tests/support/in-process-worker.ts'
import type { TraceEvent } from '../../model/events/trace.ts'
import type { DemoId } from '../../model/steps/demos.ts'
import { parseRecording } from '../../model/recording/recording-parse.ts'
import {
  DEFAULT_RECORDING,
  PLAYGROUND_START_POS,
  TOUR_RECORDING,
  TOUR_START_POS,
} from '../../model/recording/default-recordings.ts'
import { createSession } from './create-session.ts'
import { selectPlaybackMode } from './machines/modes.ts'
import type { SessionOptions } from './session-options.ts'
import type { Session } from './session.ts'
import { selectIsTrafficOn } from './store/traffic.ts'
import { LEARN_ROUTE } from './route.ts'

const FRAME_MS = 40
let session: Session
let nowMs = 0
afterEach(() => session.dispose())

async function open(options: Partial<SessionOptions> = {}): Promise<void> {
  const defaults = { recording: DEFAULT_RECORDING, at: PLAYGROUND_START_POS, view: {}, play: true }
  session = createSession({ spawn: spawnInProcessWorker, ...defaults, ...options })
  await session.loaded()
  session.frame(nowMs)
}

/** Plays animation frames on a fake clock until `isDone` holds. Returns the milliseconds that took. */
async function playUntil(isDone: () => boolean): Promise<number> {
  const start = nowMs
  while (!isDone()) {
    if (nowMs - start > 60_000) throw new Error('it does not happen within a minute')
    // The in-process worker runs on microtasks.
    await new Promise((resolve) => setImmediate(resolve))
    session.frame((nowMs += FRAME_MS))
  }
  return nowMs - start
}

const state = () => session.store.getState()
const statusOf = (name: string) => state().moment?.world.members.find((one) => one.name === name)?.status

/** Returns a check for whether a matching event has been displayed since this call. */
function watchFor(matches: (event: TraceEvent) => boolean): () => boolean {
  const from = state().moment?.eventCount ?? 0
  return () => state().moment?.events.some((event) => event.id >= from && matches(event)) === true
}

const isStaleLogRejection = (event: TraceEvent): boolean =>
  event.kind === 'vote' && event.reason === 'stale-log'

test.each<[DemoId, (event: TraceEvent) => boolean]>([
  ['election', ({ kind }) => kind === 'campaign'],
  ['rejected-vote', isStaleLogRejection],
  ['commit', (event) => event.kind === 'committed' && event.leads],
])('Show me %s is on screen within 10 seconds, and is one undo step', async (topic, matches) => {
  await open({ play: false, speed: 10 })
  const hasHappened = watchFor(matches)
  await session.playDemo(topic)
  const ms = await playUntil(hasHappened)
  expect(ms).toBeGreaterThan(1000)
  expect(ms).toBeLessThan(10_000)
  expect(state().notice).toBeNull()
  expect(parseRecording(session.recording()).ok).toBe(true)
  await playUntil(() => session.clock().tempo === 1)
  await session.undo()
  expect(session.recording()).toEqual(DEFAULT_RECORDING)
})

test.each<[DemoId, (event: TraceEvent) => boolean]>([
  ['revision-history', (event) => event.kind === 'client-done' && event.what.verb === 'get'],
  ['wal-rotation', (event) => event.kind === 'wal-cut' && event.member === 'n3'],
  ['snapshot', (event) => event.kind === 'snapshot-saved' && event.member === 'n3'],
])(
  'Show me %s opens the leader, and plays its event at normal speed within 15 seconds',
  async (topic, matches) => {
    await open()
    const hasHappened = watchFor(matches)
    await session.playDemo(topic)
    expect(state().view.inside).toBe('n3')
    expect(await playUntil(hasHappened)).toBeLessThan(15_000)
    expect(session.clock().tempo).toBe(1)
    await session.playDemo('commit')
    expect(state().view.inside).toBeNull()
  },
)

test('the wait for a purge is fast-forwarded with a notice, and the purge itself is not', async () => {
  await open({ view: { inside: 'n1' } })
  const isPurged = watchFor((event) => event.kind === 'purged' && event.member === 'n1')
  await session.playDemo('snapshot')
  await playUntil(() => state().notice?.text.includes('30 seconds') === true)
  expect(await playUntil(isPurged)).toBeLessThan(6000)
  // The purge is on screen during its hold, and not in a later batch of steps.
  expect(session.playhead()).toBe(30_000_000)
  expect(session.clock().tempo).toBe(1)
  expect(state()).toMatchObject({ notice: null, view: { inside: 'n1' } })
})

test('the opened member gives way to the leader when its addition is undone, and another page closes it', async () => {
  await open()
  await session.addMember()
  await playUntil(() => statusOf('n6') === 'running')
  session.lookInside('n6')
  await session.undo()
  expect(state().view.inside).toBe('n3')
  session.navigate(LEARN_ROUTE)
  expect(state().view.inside).toBeNull()
  await session.step(0, 'event')
})

test('leaving the inside view does not move a run that is being loaded', async () => {
  await open({ view: { inside: 'n1' }, play: false })
  session.lookInside(null)
  await session.load(TOUR_RECORDING, TOUR_START_POS)
  await session.step(0, 'event')
  expect(session.playhead()).toBe(TOUR_START_POS.at)
})

test('Show me heartbeats slows playback down, and one Undo takes back its cut link', async () => {
  await open()
  await session.playDemo('heartbeats')
  expect(await playUntil(() => session.clock().tempo < 0.5)).toBeLessThan(3000)
  expect(state().view.demo).toBe('heartbeats')
  expect(await playUntil(() => state().view.demo === null)).toBeGreaterThan(10_000)
  expect(
    session
      .recording()
      .inputs.slice(-2)
      .map(({ input }) => input.kind),
  ).toEqual(['cut', 'restore-link'])
  await session.undo()
  expect(state().run).toMatchObject({ recording: DEFAULT_RECORDING, undoable: false })
})

test('a pause during a fast-forward does not end it', async () => {
  await open()
  await session.playDemo('purge')
  await playUntil(
    () => state().notice?.text.includes('Fast-forwarding') === true && session.playhead() > 12_000_000,
  )
  session.modes.send({ type: 'PAUSE' })
  await session.step(1, 'event')
  session.modes.send({ type: 'PLAY' })
  expect(await playUntil(() => session.playhead() >= 30_000_000)).toBeLessThan(8000)
})

test('a console line during Show me heartbeats does not leave the link cut', async () => {
  await open()
  await session.playDemo('heartbeats')
  await playUntil(() => state().moment?.world.links.cuts.length === 1)
  await session.runLine('etcdctl put a 1', false)
  expect(
    session
      .recording()
      .inputs.slice(-3)
      .map(({ input }) => input.kind),
  ).toEqual(['cut', 'client', 'restore-link'])
})

test('with reduced motion, Show me goes to the event and stays paused', async () => {
  await open({ view: { motion: 'reduced' } })
  await session.playDemo('rejected-vote')
  expect(state().moment?.events.slice(-5).some(isStaleLogRejection)).toBe(true)
  expect(selectPlaybackMode(session.modes.getSnapshot())).toBe('paused')
})

test('acting during a plan drops its remaining inputs, its notice and its speed', async () => {
  await open()
  await session.playDemo('rejected-vote')
  await playUntil(() => state().notice !== null)
  await session.act({ kind: 'heal' })
  await playUntil(() => state().notice === null)
  expect(session.clock().tempo).toBe(1)
  expect(session.recording().inputs.at(-1)?.input.kind).toBe('heal')
  expect(session.recording().inputs.some(({ input }) => input.kind === 'crash')).toBe(false)
})

test('a new member still starts if the user acts, or undoes that, before etcd has accepted it', async () => {
  await open()
  await session.addMember()
  await session.setTraffic(false)
  expect(selectIsTrafficOn(state())).toBe(false)
  expect(session.recording().inputs.at(-1)?.input).toEqual({ kind: 'start', member: 'n6' })
  await session.undo()
  expect(selectIsTrafficOn(state())).toBe(true)
  await playUntil(() => statusOf('n6') === 'running')
  await session.undo()
  expect(session.recording()).toEqual(DEFAULT_RECORDING)
})

test('in the tour’s young cluster, adding a member says why it waits and fast-forwards', async () => {
  await open({ recording: TOUR_RECORDING, at: TOUR_START_POS })
  await session.addMember()
  await playUntil(() => state().notice?.text.includes('5 seconds') === true)
  expect(await playUntil(watchFor(({ kind }) => kind === 'client-sent'))).toBeLessThan(4000)
  await playUntil(() => statusOf('n6') === 'running')
})

test('the traffic switch starts and stops background writes', async () => {
  await open({ recording: TOUR_RECORDING, at: TOUR_START_POS, play: false })
  const revisionAt = async (seconds: number) => {
    await session.seek({ at: seconds * 1_000_000, seq: 0 })
    return state().moment?.world.cluster.revision
  }
  await session.setTraffic(true)
  expect(await revisionAt(4.5)).toBe(5)
  await session.setTraffic(false)
  expect(await revisionAt(9)).toBe(5)
})

test('an action during a hold ends it, and can still come between a write and its fsync', async () => {
  await open({ view: { inside: 'n3' } })
  await session.act({
    kind: 'client',
    client: 'you',
    request: { verb: 'put', key: 'a', value: '1' },
    to: ['n3'],
  })
  await playUntil(watchFor((event) => event.kind === 'written' && event.member === 'n3' && event.mustSync))
  await playUntil(() => session.clock().at % 1 > 0.2)
  const heldAt = session.playhead()
  await session.act({ kind: 'crash', member: 'n3' })
  expect(state().moment?.events.findLast(({ kind }) => kind === 'crashed')).toMatchObject({
    at: heldAt + 1,
    lostEntries: 1,
  })
})

test('of two seeks in quick succession, the later one wins', async () => {
  await open({ play: false })
  await Promise.all([session.seek({ at: 20_000_000, seq: 0 }), session.seek(PLAYGROUND_START_POS)])
  expect(session.playhead()).toBe(PLAYGROUND_START_POS.at)
})
