import { afterEach, expect, test } from 'vitest'

import { createTestRecording } from '../../../../tests/support/runs.ts'
import { driveSession, type SessionDriver } from '../../../../tests/support/session-driver.ts'
import { createPlaygroundRecording } from '../../../model/recording/default-recordings.ts'
import { isSameHistoryEntry } from './navigation.ts'
import { parseRoute, routeToStoryPage } from './pages.ts'
import { selectIsTrafficOn } from '../store/app-state.ts'
import { createView } from '../../../model/view.ts'

const SMALL = { recording: createTestRecording([], 1, 7), at: { at: 2_000_000, seq: 0 }, play: false }

let driver: SessionDriver | undefined
afterEach(() => driver?.session.dispose())
const state = () => driver!.session.store.getState()

test('the steps of a story share a history entry, but stories and playlists do not', () => {
  const route = routeToStoryPage({ kind: 'scene', id: 'a' })
  const urls = [{ scene: 'a', step: 3 }, { scene: 'b' }, { lesson: 'a' }, { scene: 'a', playlist: 'p' }, {}]
  expect(urls.filter((url) => isSameHistoryEntry(route, parseRoute(url)))).toEqual([urls[0]])
  expect(parseRoute(urls[0]!)).toEqual({ ...route, step: 2 })
})

test('another page closes the opened member, and Reset keeps only the seed and the settings', async () => {
  driver = await driveSession({ ...SMALL, view: { stage: createView('inside', 'n1') } })
  const { session } = driver
  await session.setTraffic(true)
  await session.seek({ at: 2_001_000, seq: 0 })
  expect(selectIsTrafficOn(state())).toBe(true)
  for (const page of ['learn', 'learn', 'playground'] as const) session.navigate({ page })
  await session.settled()
  expect([state().visit, state().view.stage.member]).toEqual([2, null])
  await session.resetRun()
  expect([state().visit, selectIsTrafficOn(state()), driver.session.canStartTour()]).toEqual([
    3,
    false,
    false,
  ])
  expect(session.recording()).toEqual(createPlaygroundRecording(SMALL.recording.seed, SMALL.recording.config))
})

test('the form reads and deletes keys, and reports when no member is running', async () => {
  driver = await driveSession(SMALL)
  const { session } = driver
  const send = async (verb: 'get' | 'del') => {
    session.updateForm({ verb, key: 'a' })
    await session.sendForm()
    return session.recording().inputs.at(-1)?.input
  }
  expect(await send('get')).toMatchObject({ request: { verb: 'get', key: 'a', serializable: false } })
  expect(await send('del')).toMatchObject({ request: { verb: 'del', key: 'a' }, to: ['n1'] })
  await session.act({ kind: 'crash', member: 'n1' })
  await send('get')
  expect(state().notice).toMatchObject({ tone: 'error', error: { why: 'nobody-runs' } })
})

test('adding a learner is undone as one action', async () => {
  driver = await driveSession(SMALL)
  const members = () => state().moment?.world.members.map(({ isLearner }) => isLearner)
  await driver.session.addMember({ learner: true })
  await driver.session.seek({ at: driver.session.playhead() + 200_000, seq: 0 })
  expect(members()).toEqual([false, true])
  await driver.session.undo()
  expect([members(), driver.session.recording().inputs]).toEqual([[false], []])
})

test('the speed factor is clamped, and releasing a hold twice does not release another', async () => {
  driver = await driveSession({ ...SMALL, play: true })
  const { session } = driver
  const factors = [0.1, 2, 9].map(
    (speedFactor) => (session.setSpeedFactor(speedFactor), session.clock().speedFactor),
  )
  expect(factors).toEqual([0.25, 2, 4])
  const [release] = [session.hold(), session.hold()]
  release()
  release()
  expect(session.clock().isAdvancing).toBe(false)
})

test('a step pauses playback', async () => {
  driver = await driveSession({ ...SMALL, play: true })
  expect(driver.session.clock().isAdvancing).toBe(true)
  await driver.session.step(1, 'event')
  expect(driver.session.clock().isAdvancing).toBe(false)
})
