import { afterEach, expect, test } from 'vitest'

import { driveSession, type SessionDriver } from '../support/session-driver.ts'
import type { TraceEvent } from '../../src/model/events/trace.ts'
import { DEFAULT_RECORDING, PLAYGROUND_START_POS } from '../../src/model/recording/default-recordings.ts'
import type { SessionOptions } from '../../src/web/session/create-session.ts'
import type { Session } from '../../src/web/session/session.ts'
import { selectIsTrafficOn } from '../../src/web/session/store/app-state.ts'
import { LEARN_ROUTE } from '../../src/web/session/pages/route.ts'
import { YOUNG_RECORDING, YOUNG_POS, TRAFFIC_RECORDING } from '../support/runs.ts'
import { createView } from '../../src/model/view.ts'

let session: Session
let driver: SessionDriver
afterEach(() => session.dispose())

async function open(options: Partial<SessionOptions> = {}): Promise<void> {
  driver = await driveSession(options)
  session = driver.session
}

const playUntil = (isDone: () => boolean): Promise<number> => driver.playUntil(isDone)

const state = () => session.store.getState()
const statusOf = (name: string) => state().moment?.world.members.find((one) => one.name === name)?.status

/** Returns a check for whether a matching event has been displayed since this call. */
function watchFor(matches: (event: TraceEvent) => boolean): () => boolean {
  const from = state().moment?.eventCount ?? 0
  return () => state().moment?.events.some((event) => event.id >= from && matches(event)) === true
}

test('the opened member gives way to the leader when its addition is undone, and another page closes it', async () => {
  await open()
  await session.addMember()
  await playUntil(() => statusOf('n6') === 'running')
  session.lookInside('n6')
  await session.undo()
  expect(state().view.stage.member).toBe('n3')
  session.navigate(LEARN_ROUTE)
  expect(state().view.stage.member).toBeNull()
  await session.step(0, 'event')
})

test('leaving the inside view does not move a run that is being loaded', async () => {
  await open({ view: { stage: createView('inside', 'n1') }, play: false })
  session.lookInside(null)
  await session.load(YOUNG_RECORDING, YOUNG_POS)
  await session.step(0, 'event')
  expect(session.playhead()).toBe(YOUNG_POS.at)
})

test('a pause during a fast-forward does not end it', async () => {
  // Without traffic, the next event would be the expiry itself.
  await open({ recording: TRAFFIC_RECORDING, view: { stage: createView('inside', 'n1') } })
  const hasExpired = watchFor(({ kind }) => kind === 'lease-expired')
  await session.actOnStorage('lease', 'n1')
  await playUntil(() => state().notice?.text.includes('Fast-forwarding') === true)
  session.pause()
  await session.step(1, 'event')
  session.play()
  expect(await playUntil(hasExpired)).toBeLessThan(8000)
  expect(state().notice).toBeNull()
})

test.each([0, 8, 40])('a member is still replaced if the user acts %i ms after asking, twice', async (ms) => {
  await open()
  await session.act({ kind: 'crash', member: 'n1' })
  await session.removeMember('n1', { replace: true })
  const start = session.playhead()
  await playUntil(() => session.playhead() >= start + 1000 * ms)
  await session.setTraffic(false)
  await session.runLine('slow-disk n2 3ms', false)
  await playUntil(() => statusOf('n6') === 'running')
  expect(state().moment?.world.cluster).toMatchObject({ voters: 5, running: 5 })
})

test('acting in the past leaves a branch, and one Undo returns to it with its actions', async () => {
  await open({ play: false })
  const seek = (seconds: number) => session.seek({ at: seconds * 1_000_000, seq: 0 })
  await seek(7)
  await session.act({ kind: 'crash', member: 'n1' })
  await seek(8)
  await session.act({ kind: 'crash', member: 'n2' })
  const branch = session.recording()
  expect(state().run.hasLeftBranch).toBe(false)
  await seek(6)
  await session.act({ kind: 'pause', member: 'n4' })
  const other = session.recording()
  expect(state().run.hasLeftBranch).toBe(true)
  await session.undo()
  expect(state().run).toMatchObject({ recording: branch, hasLeftBranch: false, seenTo: 8_000_000 })
  await session.redo()
  expect(state().run).toMatchObject({ recording: other, hasLeftBranch: true })
  await session.undo()
  await session.undo()
  await session.undo()
  expect(state().run).toMatchObject({ recording: DEFAULT_RECORDING, undoable: false })
})

test('quick additions leave no branch', async () => {
  await open()
  for (let i = 0; i < 3; i++) await session.addMember()
  expect(state().run.hasLeftBranch).toBe(false)
  expect(session.recording().inputs.at(-1)?.input).toEqual({ kind: 'start', member: 'n8' })
})

test('a mistyped line leaves a demo’s inputs as they are', async () => {
  await open({ play: false })
  session.openStory({ kind: 'demo', id: 'rejected-vote' })
  await playUntil(() => state().moment?.world.links.cuts.length !== 0)
  const recording = session.recording()
  await session.runLine('no-such-line', false)
  await session.step(0, 'event')
  await session.seek({ at: 30_000_000, seq: 0 })
  expect(session.recording()).toEqual(recording)
})

test('a new member still starts if the user acts, or undoes that, before etcd has accepted it', async () => {
  await open()
  await session.addMember()
  await session.setTraffic(true)
  expect(selectIsTrafficOn(state())).toBe(true)
  expect(session.recording().inputs.at(-1)?.input).toEqual({ kind: 'start', member: 'n6' })
  await session.undo()
  expect(selectIsTrafficOn(state())).toBe(false)
  await playUntil(() => statusOf('n6') === 'running')
  await session.undo()
  expect(session.recording()).toEqual(DEFAULT_RECORDING)
})

test('in a young cluster, adding a member says why it waits and fast-forwards', async () => {
  await open({ recording: YOUNG_RECORDING, at: YOUNG_POS })
  await session.addMember()
  await playUntil(() => state().notice?.text.includes('must be up for 5 s') === true)
  expect(await playUntil(watchFor(({ kind }) => kind === 'client-sent'))).toBeLessThan(2500)
  await playUntil(() => statusOf('n6') === 'running')
})

test('the traffic switch starts and stops background writes', async () => {
  await open({ recording: YOUNG_RECORDING, at: YOUNG_POS, play: false })
  const revisionAt = async (seconds: number) => {
    await session.seek({ at: seconds * 1_000_000, seq: 0 })
    return state().moment?.world.cluster.revision
  }
  await session.setTraffic(true)
  expect(await revisionAt(4.5)).toBe(8)
  await session.setTraffic(false)
  expect(await revisionAt(9)).toBe(8)
})

test('an action during a hold ends it, and can still come between a write and its fsync', async () => {
  await open({ view: { stage: createView('inside', 'n3') } })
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
