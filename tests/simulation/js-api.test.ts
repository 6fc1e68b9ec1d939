import { afterEach, expect, test, vi, onTestFinished } from 'vitest'

import { createSession, type SessionOptions } from '../../src/web/session/create-session.ts'
import type { Session } from '../../src/web/session/session.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import { spawnInProcessWorker } from '../support/in-process-worker.ts'
import { createPublicApi, buildApiStateSnapshot } from '../../src/web/api/js-api.ts'
import type { Etcdscope } from '../../src/embed/api.d.ts'
import { until } from '../support/until.ts'
import { createTestRecording } from '../support/runs.ts'
import { driveSession } from '../support/session-driver.ts'
import { parseUrlHash } from '../../src/web/session/url/parse-url.ts'
import { findReplayMismatch } from '../../src/web/session/url/apply-url.ts'

let session: Session | null = null
afterEach(() => session?.dispose())

async function api(view: SessionOptions['view'] = {}): Promise<Etcdscope> {
  session = createSession({
    spawn: spawnInProcessWorker,
    recording: DEFAULT_RECORDING,
    at: null,
    view,
    play: false,
    pageUrl: 'https://example.org/',
  })
  const created = createPublicApi(session)
  await created.ready()
  return created
}

test('state() returns plain data that describes the displayed moment', async () => {
  const page = await api()
  await page.seek('2.5s')
  const state = page.state()
  expect(state).toMatchObject({ seed: 12, leader: 'n3', playing: false, speed: 'auto', violations: [] })
  expect(state.members.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5'])
  expect(state.traceHash).toBe(page.traceHash())
  expect(state.narration).toMatch(/\w/)
  expect(JSON.parse(JSON.stringify(state))).toEqual(state)
})

test('ready() waits for an action that the worker has yet to apply', async () => {
  const page = await api()
  void session?.act({ kind: 'crash', member: 'n1' })
  await page.ready()
  expect(page.state().members[0]).toMatchObject({ name: 'n1', alive: false })
})

test('act() runs each line to completion in virtual time and queues concurrent calls', async () => {
  const page = await api()
  const [leader, put, get] = await Promise.all([
    page.act('wait until leader'),
    page.act('etcdctl put a 1'),
    page.act('etcdctl get a'),
  ])
  expect([leader.exit, put.stdout, get.stdout]).toEqual([0, 'OK\n', 'a\n1\n'])
  // A later line does not change a state that was read before it.
  const { client } = page.state()
  expect((await page.act('frobnicate')).exit).toBe(2)
  expect(client.map(({ line }) => line)).toEqual(['wait until leader', 'etcdctl put a 1', 'etcdctl get a'])
})

test('on() reports election and step events until the listener is removed', async () => {
  const page = await api()
  const elections = vi.fn()
  const steps = vi.fn()
  page.on('election', elections)
  const stop = page.on('step', steps)
  await page.seek('next election')
  expect(elections).toHaveBeenCalledExactlyOnceWith(expect.objectContaining({ leader: 'n3' }))
  expect(steps).toHaveBeenCalled()
  stop()
  const before = steps.mock.calls.length
  await page.seek('0.2s')
  expect(elections).toHaveBeenCalledTimes(1)
  expect(steps).toHaveBeenCalledTimes(before)
})

test.each([
  ['seek', (page: Etcdscope) => page.seek('soon')],
  ['load', (page: Etcdscope) => page.load({})],
  ['a broken recording', (page: Etcdscope) => page.load({ recording: { seed: 1 } })],
  ['a lesson', (page: Etcdscope) => page.load({ lesson: 'x' })],
  ['a step', (page: Etcdscope) => page.load({ scene: 'majority-overlap', step: 0 })],
  ['step', (page: Etcdscope) => page.step(0.5)],
  ['undo', (page: Etcdscope) => page.undo()],
])('%s rejects invalid input with an error message and leaves the run unchanged', async (_what, call) => {
  const page = await api()
  const hash = page.traceHash()
  await expect(call(page)).rejects.toThrow(/\w+/)
  expect(page.traceHash()).toBe(hash)
})

test('a saved recording reloads to the same trace, and link() returns a single URL for it', async () => {
  const page = await api()
  await page.act('wait 2s')
  await page.act('crash leader')
  await page.act('wait 3s')
  const [hash, at] = [page.traceHash(), page.state().at]
  const recording = page.recording()
  expect(page.link()).toMatch(/^https:\/\/example\.org\/#v=1&inputs=1&t=/)
  await page.load({ seed: 3 })
  await page.load({ recording })
  await page.seek(at)
  expect(page.traceHash()).toBe(hash)
})

test.each([
  [{ scene: 'majority-overlap' }, '#scene=majority-overlap'],
  [{ scene: 'majority-overlap', step: 2 }, '#scene=majority-overlap&step=2'],
  [{ lesson: 'why-a-majority', step: 2 }, '#lesson=why-a-majority&step=2'],
])('load(%o) opens that step of the guide', async (source, address) => {
  const page = await api()
  const before = page.traceHash()
  await page.load(source)
  expect(page.link()).toBe(`https://example.org/${address}`)
  expect(page.traceHash()).not.toBe(before)
})

test('lessonStep fires for newly entered steps, not for the step that was open on subscribing', async () => {
  const page = await api({ motion: 'reduced' })
  await page.load({ lesson: 'why-a-majority' })
  const steps = vi.fn()
  page.on('lessonStep', steps)
  session?.sendToPlayer({ type: 'BACK' })
  expect(steps).not.toHaveBeenCalled()
  session?.sendToPlayer({ type: 'NEXT' })
  await until(() => steps.mock.calls.length > 0)
  expect(steps).toHaveBeenCalledExactlyOnceWith({
    event: 'lessonStep',
    lesson: 'why-a-majority',
    step: 2,
  })
  // Let the step's run load before the session is disposed of.
  await page.ready()
})

test('load({ exercise }) starts the exercise, and link() includes later actions', async () => {
  const page = await api()
  await page.load({ exercise: 'n3-leads' })
  await page.act('crash n1')
  expect(page.link()).toMatch(/#v=1&exercise=n3-leads&version=1&inputs=\d+&t=.*&r=/)
})

test('calls take effect in the order in which they were made, even if nothing awaits them', async () => {
  const page = await api()
  await page.seek('2.5s')
  await Promise.all([page.act('crash n1'), page.load({ seed: 3 })])
  expect(page.recording()).toMatchObject({ seed: 3, inputs: [] })
})

test('after a crash, the state shows the member as down, and an earlier link’s fingerprint no longer matches', async () => {
  const at = { at: 2_000_000, seq: 0 }
  const { session } = await driveSession({
    recording: createTestRecording([], 1),
    at,
    play: false,
    pageUrl: 'https://example.org/',
  })
  onTestFinished(() => session.dispose())
  const { state: link } = parseUrlHash(new URL(session.link()).hash)
  const observe = () => {
    return {
      ...buildApiStateSnapshot(session, []),
      error: findReplayMismatch(session.store.getState(), link)?.why,
    }
  }
  const n1 = { name: 'n1', term: 2, lastIndex: 4 }
  expect(observe()).toMatchObject({
    members: [{ ...n1, role: 'leader', alive: true }],
    step: null,
    error: undefined,
  })
  await session.act({ kind: 'crash', member: 'n1' })
  expect(observe()).toMatchObject({
    members: [{ ...n1, role: 'down', alive: false }],
    error: 'replay-mismatch',
  })
})

test('a listener that throws does not let a loaded run overwrite the one before it', async () => {
  const page = await api()
  await page.act('crash n1')
  const { id } = session!.store.getState().kept
  const { recording } = session!.store.getState().run
  const bug = new Error('a bug in the listener')
  page.on('step', () => {
    throw bug
  })
  const logged = vi.spyOn(console, 'error').mockImplementation(() => undefined)
  onTestFinished(() => logged.mockRestore())
  await page.load({ seed: 77 })
  expect(logged).toHaveBeenCalledWith(bug)
  session!.runs.save()
  expect(session!.runs.listRecent()).toMatchObject([{ id, value: { recording } }])
})
