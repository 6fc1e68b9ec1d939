import { afterEach, expect, test } from 'vitest'

import { createPublicApi } from '../api/js-api.ts'
import { resolveRunFromUrlHash, parseUrlHash } from './url/parse-url.ts'
import { defaultClusterConfig } from '../../model/recording/config.ts'
import { DEFAULT_RECORDING } from '../../model/recording/default-recordings.ts'
import { posAtEndOfInstant, MAX_RUN_MICROS, type Pos } from '../../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../../model/recording/recording.ts'
import {
  createInProcessWorker,
  spawnInProcessWorker,
  type InProcessWorker,
} from '../../../tests/support/in-process-worker.ts'
import { createSession, type SessionOptions } from './create-session.ts'
import { selectPlaybackMode } from './modes/modes.ts'
import type { Session } from './session.ts'
import { until } from '../../../tests/support/until.ts'

const ALONE = { ...DEFAULT_RECORDING, config: defaultClusterConfig(1), inputs: [] }

const open: Session[] = []
afterEach(() => {
  for (const session of open.splice(0)) session.dispose()
})

/** Starts a session. At a fixed speed, the worker simulates a third as far ahead as at the Auto speed. */
async function started(options: Partial<SessionOptions> = {}): Promise<Session> {
  const session = createSession({
    spawn: spawnInProcessWorker,
    recording: DEFAULT_RECORDING,
    at: null,
    view: {},
    play: false,
    speed: 1,
    pageUrl: 'https://example.org/',
    ...options,
  })
  open.push(session)
  await createPublicApi(session).ready()
  await settled()
  return session
}

/** Waits one macrotask, by which time the in-process worker, which runs on microtasks, has handled all requests. */
function settled(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve))
}

/** Plays animation frames of `everyMs` milliseconds each, letting the worker catch up in between. */
async function watch(session: Session, frames: number, everyMs = 16): Promise<void> {
  const from = lastMs.get(session) ?? 0
  for (let i = 1; i <= frames; i++) {
    session.frame(from + i * everyMs)
    if (i % 4 === 0) await settled()
  }
  lastMs.set(session, from + frames * everyMs)
}
const lastMs = new WeakMap<Session, number>()

const mode = (session: Session) => selectPlaybackMode(session.modes.getSnapshot())
const world = (session: Session) => session.store.getState().moment?.world
const seconds = (n: number): Pos => posAtEndOfInstant(Math.round(n * 1_000_000))

test('playback starts at once, and the first leader is elected after five to nine seconds of playback', async () => {
  const session = await started({ play: true, speed: 'auto' })
  let frames = 0
  while (world(session)?.cluster.leader === null && frames < 700) {
    await watch(session, 4)
    frames += 4
  }
  expect(world(session)?.cluster.leader).toBe('n3')
  expect(frames * 16).toBeGreaterThan(5000)
  expect(frames * 16).toBeLessThan(9000)
})

test('the playhead never passes the simulated time and does not move while paused', async () => {
  const session = await started({ play: true, speed: 20 })
  for (let i = 1; i < 24; i++) {
    session.frame(i * 16)
    expect(session.playhead()).toBeLessThanOrEqual(session.store.getState().run.simulatedTo)
    if (i % 8 === 0) await settled()
  }
  session.pause()
  await settled()
  const at = session.playhead()
  session.frame(10_000)
  session.frame(10_100)
  expect(session.playhead()).toBe(at)
})

test('a fixed speed is in simulated seconds per real second', async () => {
  const session = await started({ play: true, speed: 0.5 })
  await watch(session, 50, 20)
  expect(session.playhead() / 1_000_000).toBeCloseTo(0.5 * 0.98, 2)
})

test('an open form holds the playhead and reports the speed as held', async () => {
  const session = await started({ play: true, speed: 'auto' })
  await watch(session, 8)
  session.setFormOpen(true)
  const at = session.playhead()
  await watch(session, 20)
  expect(session.playhead()).toBe(at)
  expect(session.store.getState().playback.currentSpeed.reason).toBe('user-hold')
  session.setFormOpen(false)
  await watch(session, 20)
  expect(session.playhead()).toBeGreaterThan(at)
})

test('playback resumes only after every hold is released', async () => {
  const session = await started({ play: true })
  const [one, other] = [session.hold(), session.hold()]
  const at = session.playhead()
  await watch(session, 10)
  expect(session.playhead()).toBe(at)
  expect(session.store.getState().playback.currentSpeed.reason).toBe('user-hold')
  one()
  await watch(session, 10)
  expect(session.playhead()).toBe(at)
  other()
  await watch(session, 10)
  expect(session.playhead()).toBeGreaterThan(at)
})

test('seeking away and back restores the same trace hash and world', async () => {
  const session = await started()
  await session.seek(seconds(2))
  const hash = session.traceHash()
  const there = world(session)
  await session.seek(seconds(0.5))
  expect(session.traceHash()).not.toBe(hash)
  await session.seek(seconds(2))
  expect(session.traceHash()).toBe(hash)
  expect(world(session)).toEqual(there)
})

test('playing, seeking and stepping to a position give the same state', async () => {
  const watched = await started({ play: true })
  await watch(watched, 120)
  watched.pause()
  await settled()
  const pos = watched.store.getState().moment!.pos
  const sought = await started({ at: pos })
  expect(sought.traceHash()).toBe(watched.traceHash())
  expect(world(sought)).toEqual(world(watched))
  await sought.step(-3, 'message')
  await sought.step(3, 'message')
  expect(sought.playhead()).toBeLessThanOrEqual(pos.at)
})

test('fast playback batches steps, but pausing lands on an exact position', async () => {
  const session = await started({ play: true, speed: 10 })
  await watch(session, 20)
  session.pause()
  await settled()
  const { pos } = session.store.getState().moment!
  const exact = await started({ at: pos })
  expect(exact.traceHash()).toBe(session.traceHash())
})

test('an action changes the world at the playhead and can be undone and redone', async () => {
  const session = await started({ play: true })
  await session.seek(seconds(1.3))
  await session.act({ kind: 'crash', member: 'n3' })
  expect(world(session)?.members[2]?.status).toBe('down')
  expect(mode(session)).toBe('playing')
  expect(session.store.getState().run.lastAction?.input).toEqual({ kind: 'crash', member: 'n3' })
  expect(session.store.getState().view.showsFirstActionHint).toBe(false)
  const hash = session.traceHash()
  await session.undo()
  expect(world(session)?.members[2]?.status).toBe('running')
  await session.redo()
  expect(session.traceHash()).toBe(hash)
})

test('a link opens the same moment of the same run in another session', async () => {
  const session = await started({ at: seconds(0) })
  await session.seek(seconds(1.5))
  await session.act({
    kind: 'partition',
    groups: [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ],
  })
  await session.seek(seconds(2.2))
  session.select({ kind: 'member', member: 'n3' })
  const { state, errors } = parseUrlHash(new URL(session.link()).hash)
  expect(errors).toEqual([])
  const run = resolveRunFromUrlHash(state)
  const elsewhere = await started({ recording: run.recording, at: run.at })
  expect(elsewhere.traceHash()).toBe(session.traceHash())
  expect(elsewhere.playhead()).toBe(session.playhead())
  expect(world(elsewhere)).toEqual(world(session))
  expect(state.selection).toEqual({ kind: 'member', member: 'n3' })
})

test('the client form sends to the leader and reports a missing key', async () => {
  const session = await started({ at: seconds(1.4) })
  session.setFormOpen(true)
  await session.sendForm()
  expect(session.store.getState().notice?.tone).toBe('error')
  session.updateForm({ key: 'colour', value: 'blue' })
  await session.sendForm()
  expect(session.modes.getSnapshot().value.form).toBe('closed')
  const request = world(session)?.clients[0]?.requests.at(-1)
  expect(request).toMatchObject({
    to: 'n3',
    what: { verb: 'put', key: 'colour', value: 'blue' },
    isForeground: true,
  })
  expect(session.store.getState().view.clientForm).toMatchObject({ verb: 'put', key: '', value: '' })
})

test('a notice that there is no leader ends when one is elected', async () => {
  const session = await started({ at: seconds(3) })
  await session.runLine('crash leader', false)
  session.play()
  session.showNotice('error', 'there is no leader now', { lacks: 'leader' })
  for (let i = 0; i < 100 && world(session)?.cluster.leader === null; i++) {
    expect(session.store.getState().notice).not.toBeNull()
    await watch(session, 1, 50)
  }
  expect(session.store.getState().notice).toBeNull()
})

test('playback pauses with a notice at the maximum run length', async () => {
  const session = await started({
    recording: ALONE,
    at: { at: MAX_RUN_MICROS - 50_000, seq: 0 },
    play: true,
  })
  await watch(session, 12)
  expect(mode(session)).toBe('paused')
  expect(session.playhead()).toBe(MAX_RUN_MICROS)
  expect(session.store.getState().notice?.error).toEqual({ why: 'run-ends' })
})

test('two actions in quick succession are both recorded', async () => {
  const session = await started({ at: seconds(2) })
  await Promise.all([
    session.act({ kind: 'crash', member: 'n1' }),
    session.act({ kind: 'pause', member: 'n2' }),
  ])
  const { recording } = session.store.getState().run
  expect(recording?.inputs.slice(-2).map(({ input }) => input.kind)).toEqual(['crash', 'pause'])
})

test('loading an invalid recording shows an error and keeps the current run', async () => {
  const session = await started({ at: seconds(2) })
  const hash = session.traceHash()
  await session.load({ version: RECORDING_VERSION, seed: 'soup' }, null)
  expect(session.store.getState().notice?.tone).toBe('error')
  expect(session.store.getState().status.kind).toBe('ready')
  expect(session.traceHash()).toBe(hash)
})

test('an invalid initial recording sets the status to failed', async () => {
  const broken = { ...DEFAULT_RECORDING, config: { ...DEFAULT_RECORDING.config, electionMs: -1 } }
  const session = createSession({
    spawn: spawnInProcessWorker,
    recording: broken,
    at: null,
    view: {},
    play: false,
  })
  open.push(session)
  await expect(createPublicApi(session).ready()).rejects.toThrow(/\w/)
  expect(session.store.getState().status.kind).toBe('failed')
})

test('a worker crash halts the session, and a restart restores the same moment', async () => {
  const spawned: InProcessWorker[] = []
  const spawn = (): Promise<Worker> => {
    spawned.push(createInProcessWorker())
    return Promise.resolve(spawned.at(-1)!.worker)
  }
  const session = await started({ spawn, at: seconds(1.4), play: true })
  await session.act({ kind: 'crash', member: 'n3' })
  const hash = session.traceHash()
  spawned[0]!.crash('out of memory')
  expect(session.store.getState().status).toMatchObject({ kind: 'halted', message: 'out of memory' })
  expect(mode(session)).toBe('halted')
  await session.act({ kind: 'restart', member: 'n3' })
  expect(session.traceHash()).toBe(hash)
  await session.restart()
  expect(session.store.getState().status.kind).toBe('ready')
  expect(mode(session)).toBe('paused')
  expect(session.traceHash()).toBe(hash)
  expect(session.recording().inputs.at(-1)?.input.kind).toBe('crash')
})

test('a worker that fails to start sets the status to failed with the reason', async () => {
  const session = createSession({
    spawn: () => Promise.reject(new Error('no worker here')),
    recording: DEFAULT_RECORDING,
    at: null,
    view: {},
    play: true,
  })
  open.push(session)
  await until(() => session.store.getState().status.kind === 'failed')
  expect(session.store.getState().status).toMatchObject({ kind: 'failed', reason: 'no worker here' })
})

test('scrubbing beyond the loaded frames ends at the last requested position', async () => {
  const session = await started({ play: true })
  session.scrubStart()
  for (const at of [3_000_000, 5_000_000, 4_000_000]) session.scrub(at)
  await settled()
  session.scrubEnd()
  expect(session.playhead()).toBe(4_000_000)
  expect(mode(session)).toBe('playing')
})

const split: Recording = {
  version: RECORDING_VERSION,
  seed: 2,
  config: { ...defaultClusterConfig(3), rulesOff: ['majority-quorum'] },
  inputs: [{ pos: { at: 500_000, seq: 0 }, input: { kind: 'partition', groups: [['n1'], ['n2'], ['n3']] } }],
}

test('an invariant violation pauses playback where it occurred', async () => {
  const session = await started({ recording: split, play: true, at: seconds(1.1) })
  await watch(session, 30)
  const { moment } = session.store.getState()
  expect(mode(session)).toBe('paused')
  expect(moment?.world.violations[0]).toMatchObject({ invariant: 'election-safety', members: ['n3', 'n2'] })
  expect(moment?.events.at(-1)?.kind).toBe('violation')
  expect(session.playhead()).toBe(moment?.pos.at)
  session.play()
  await watch(session, 30)
  expect(mode(session)).toBe('playing')
})

test.each([
  ['next', 0.1],
  ['previous', 3],
] as const)('seekLandmark pauses playback at the %s landmark', async (direction, from) => {
  const session = await started({ play: true, at: seconds(from) })
  expect(mode(session)).toBe('playing')
  await session.seekLandmark(direction, 'election')
  const at = session.playhead()
  expect(Math.sign(at - seconds(from).at)).toBe(direction === 'next' ? 1 : -1)
  await watch(session, 8)
  expect(mode(session)).toBe('paused')
  expect(session.playhead()).toBe(at)
})

test('seekLandmark jumps to the next invariant violation', async () => {
  const session = await started({ recording: split })
  await session.seekLandmark('next', 'violation')
  expect(world(session)?.violations).toHaveLength(1)
  await session.seekLandmark('previous', 'violation')
  expect(session.store.getState().notice).toMatchObject({
    tone: 'info',
    text: expect.stringMatching(/no violation/) as string,
  })
})

test('viewMs and atViewMs are inverses', async () => {
  const quiet: Recording = {
    version: RECORDING_VERSION,
    seed: 3,
    config: defaultClusterConfig(3),
    inputs: [],
  }
  const session = await started({ recording: quiet, at: seconds(2), speed: 'auto' })
  await settled()
  for (const at of [0, 400_000, 1_050_000, 1_900_000]) {
    expect(session.atViewMs(session.viewMs(at))).toBeCloseTo(at, -1)
  }
})

/** Returns a box that holds the promise's value once it has resolved. */
function trackPromise<T>(promise: Promise<T>): { value: T | null } {
  const box: { value: T | null } = { value: null }
  void promise.then((value) => (box.value = value))
  return box
}

test('a watched line plays at normal speed and resolves when the playhead reaches its end', async () => {
  const session = await started({ speed: 'auto' })
  await session.runLine('wait until leader', false)
  const from = session.playhead()
  const put = trackPromise(session.runLine('etcdctl put a 1', true))
  await settled()
  expect(mode(session)).toBe('playing')
  expect(session.playhead()).toBe(from)
  await watch(session, 4)
  expect(put.value).toBeNull()
  while (put.value === null && session.playhead() < from + 5_000_000) await watch(session, 4)
  expect(put.value).toEqual({ stdout: 'OK\n', stderr: '', exit: 0 })
  expect(session.playhead()).toBeGreaterThan(from)
  expect(session.playhead()).toBeLessThan(from + 1_000_000)
  expect(mode(session)).toBe('paused')
})

test('a watched line is abandoned if the run changes, and times out if it never ends', async () => {
  const session = await started({ recording: ALONE })
  await session.runLine('wait until leader', false)
  const left = trackPromise(session.runLine('etcdctl put a 1', true))
  await settled()
  await session.undo()
  await settled()
  expect(left.value).toEqual({ stdout: '', stderr: '', exit: 130 })
  session.chooseSpeed(100)
  const from = session.playhead()
  const late = trackPromise(session.runLine('etcdctl watch a', true))
  await settled()
  while (late.value === null && session.playhead() < from + 70_000_000) await watch(session, 4)
  expect(late.value).toMatchObject({ exit: 124, stderr: expect.stringContaining('had not ended') as string })
  expect(session.playhead()).toBeGreaterThanOrEqual(from + 60_000_000)
})

test('a seek right after an action waits for it, and is not undone by it', async () => {
  const session = await started({ at: seconds(3) })
  // The session now has frames past the target, so it could seek without a request to the worker.
  await watch(session, 8)
  await Promise.all([session.act({ kind: 'crash', member: 'n1' }), session.seek(seconds(3.5))])
  await settled()
  expect(session.playhead()).toBe(3_500_000)
  expect(session.recording().inputs.find(({ input }) => input.kind === 'crash')?.pos.at).toBe(3_000_000)
})

test.each(['auto', 1] as const)(
  'at speed %s, an action within an instant lands on the next, even if no hold is known there',
  async (speed) => {
    const session = await started({ speed })
    void session.seek(posAtEndOfInstant(9_000_000.5))
    await session.act({ kind: 'crash', member: 'n1' })
    expect(session.recording().inputs.at(-1)?.pos.at).toBe(9_000_001)
  },
)
