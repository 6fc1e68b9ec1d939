/** Each run has its own session, and whatever follows the screen moves on with it. */
import { expect, onTestFinished, test } from 'vitest'

import { createPublicApi } from '../../src/web/api/js-api.ts'
import { spawnInProcessWorker } from '../support/in-process-worker.ts'
import { configFromFiles, readFixtureArchive } from '../support/real-files.ts'
import { createTestRecording } from '../support/runs.ts'
import { driveSession } from '../support/session-driver.ts'

/** Opens the playground, and counts the connections to the worker. */
async function openCounted() {
  const count = { made: 0, open: 0 }
  const connect = async (): Promise<Worker> => {
    const worker = await spawnInProcessWorker()
    const terminate = worker.terminate.bind(worker)
    count.made++
    count.open++
    return Object.assign(worker, { terminate: () => (count.open--, terminate()) })
  }
  const driver = await driveSession({ connect, play: false })
  onTestFinished(() => driver.session.dispose())
  return { ...driver, count }
}

test('the reader’s run waits without being replayed, and a demo’s connection ends with it', async () => {
  const { session, openDemo, count } = await openCounted()
  await session.act({ kind: 'crash', member: 'n1' })
  const { run } = session.store.getState()
  for (const id of ['commit', 'election', 'commit']) {
    await openDemo(id)
    // The second demo is left while it loads.
    session.openStory({ kind: 'demo', id: 'heartbeats' })
    await session.dispatch({ type: 'closeStory', to: undefined })
    expect(session.store.getState().run.epoch).toBe(run.epoch)
    expect(session.recording()).toBe(run.recording)
  }
  await session.settled()
  expect(count).toEqual({ made: 7, open: 1 })
})

test('only a few sessions wait, and an older run comes back with its history', async () => {
  const { session, count } = await openCounted()
  await session.act({ kind: 'crash', member: 'n1' })
  for (let seed = 1; seed <= 4; seed++) await session.startRun(createTestRecording([], 1, seed))
  expect(count.open).toBe(4)
  await session.dispatch({ type: 'returnToRun', run: session.runs.listRecent().at(-1) })
  expect(session.recording().inputs.at(-1)?.input).toEqual({ kind: 'crash', member: 'n1' })
  expect([session.store.getState().run.undoable, count.open]).toEqual([true, 4])
})

test('a demo that is taken over stays a run of its own among the recent ones', async () => {
  const { session, openDemo } = await openCounted()
  await session.act({ kind: 'crash', member: 'n1' })
  await openDemo('commit')
  await session.act({ kind: 'crash', member: 'n2' })
  await session.dispatch({ type: 'returnToRun', run: undefined })
  expect(session.store.getState().kept.owner).toBe('mine')
  expect(session.runs.listRecent().map(({ value }) => value.owner)).toEqual(['other'])
})

test('the API’s subscriptions survive a change of session, which is no second `ready`', async () => {
  const { session } = await openCounted()
  const api = createPublicApi(session)
  const heard: string[] = []
  for (const name of ['ready', 'election', 'lessonStep'] as const)
    api.on(name, ({ event }) => heard.push(event))
  await api.load({ seed: 3 })
  await api.act('wait until leader')
  await api.load({ lesson: 'votes' })
  expect([...new Set(heard)]).toEqual(['election', 'lessonStep'])
})

test('a private run is private while it loads', async () => {
  const { session } = await openCounted()
  const config = configFromFiles(readFixtureArchive('datadir/a-single'))
  const loaded = session.startRun({ ...createTestRecording([]), config })
  expect(session.store.getState().run.recording).toBeNull()
  expect(() => session.link()).toThrow('private data open')
  await loaded
})

test('a query outlasts the session that it was sent to', async () => {
  const { session, openDemo } = await openCounted()
  await openDemo('commit')
  const text = '# Wait\n\n~~~lab\nwait 1s\n~~~\n\nDone.\n'
  const response = session.query({ kind: 'play-story', text, seed: 1, settings: {}, untrusted: true })
  session.closeStory()
  expect(await response).toMatchObject({ ok: true, value: { title: 'Wait' } })
})

test('a story stays on screen if the worker rejects a new run', async () => {
  const { session } = await openCounted()
  await session.dispatch({ type: 'openStory', source: { kind: 'lesson', id: 'votes' }, step: 1 })
  await session.startRun(createTestRecording([]), { at: 10 ** 12, seq: 0 })
  expect(session.store.getState()).toMatchObject({
    route: { page: 'story', step: 1 },
    notice: { error: { why: 'too-late' } },
  })
})
