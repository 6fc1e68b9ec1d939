import { expect, test } from 'vitest'

import { SMALL } from '../support/evicting-run.ts'
import { inputAt, liveExtensions, remoteSession, steadyPuts } from '../support/remote-session.ts'
import { startSyncWorker } from '../support/sync-worker.ts'
import { posAtEndOfInstant, START_POS, type Pos } from '../../src/model/position.ts'
import type { WorkerRequest } from '../../src/model/protocol/messages.ts'
import { LiveFeed } from '../../src/worker/run/live-feed.ts'
import type { RunLimits } from '../../src/worker/run/run-limits.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'

const SECOND = 1_000_000
const at = (seconds: number): Pos => posAtEndOfInstant(seconds * SECOND)
const CRASH = inputAt(6.5 * SECOND, { kind: 'crash', member: 'n2' })
const SESSION = remoteSession([...steadyPuts(60, 20), CRASH])
const WATCH_ALL = { kind: 'simulate-ahead', playhead: START_POS, until: Infinity, grain: 0 } as const

function startLiveWorker(limits?: RunLimits) {
  const worker = startSyncWorker(limits)
  worker.move({ kind: 'load', recording: { ...SESSION, inputs: [] }, at: null, isLive: true })
  return worker
}

test('a live run follows its extensions, with the frames of the saved recording', () => {
  const [live, saved] = [startLiveWorker(), startSyncWorker()]
  live.play(WATCH_ALL)
  const batches = [...liveExtensions(SESSION, 10 * SECOND, SECOND / 10)].flatMap((extension) => {
    const caused = live.play(extension)
    expect(caused.at(-1)?.simulatedTo).toBe(extension.until)
    return caused
  })
  saved.move({ kind: 'load', recording: SESSION, at: null })
  const expected = saved.play({ ...WATCH_ALL, until: 10 * SECOND })
  expect(batches.flatMap(({ frames }) => frames)).toEqual(expected.flatMap(({ frames }) => frames))
  for (const { markers, activities } of [live.seek(at(10)), saved.seek(at(10))]) {
    expect(markers.filter(({ kind }) => kind === 'action')).toMatchObject([{ input: CRASH.input }])
    expect(activities.milestones.filter(({ name }) => name === 'crashed')).toHaveLength(1)
  }
  expect(live.seek(at(10))).toMatchObject({ recording: { inputs: [CRASH] }, done: 1 })
  expect(live.seek(at(5)).done).toBe(0)
})

test('seeks, searches and queries stop at the end of a live run', () => {
  const { send, seek, move } = startLiveWorker()
  for (const extension of liveExtensions(SESSION, 8 * SECOND, SECOND)) {
    send(extension)
    const { pos, hash } = seek(at(7200))
    expect([pos.at, hash]).toEqual([extension.until, extension.hash])
    for (const what of ['fault', 'violation'] as const) {
      const to = { kind: 'landmark', from: pos, direction: 'next', what } as const
      expect(send({ kind: 'seek', to, grain: 0 })).toMatchObject([{ error: { why: 'none-ahead' } }])
    }
  }
  const to = { kind: 'landmark', from: at(1), direction: 'next', what: 'fault' } as const
  expect(move({ kind: 'seek', to, grain: 0 }).pos.at).toBe(CRASH.pos.at)
})

test('a live run cannot be changed', () => {
  const { send } = startLiveWorker()
  const requests: readonly WorkerRequest[] = [
    { kind: 'act', at: START_POS, inputs: [CRASH.input] },
    { kind: 'undo', at: START_POS, input: null },
    { kind: 'redo' },
  ]
  for (const request of requests) expect(send(request)).toMatchObject([{ error: { why: 'live-run' } }])
})

test('a wrong hash crashes the worker when the replay reaches it', () => {
  const { send, seek } = startLiveWorker()
  for (const extension of liveExtensions(SESSION, 6 * SECOND, SECOND))
    send(extension.until === 5 * SECOND ? { ...extension, inputs: extension.inputs.slice(1) } : extension)
  seek(at(4))
  expect(() => seek(at(6))).toThrow('the replay differs from the live cluster at 5000000 µs')
})

test('a reloaded page catches up in slices, from inputs that arrive in batches', () => {
  const { send, seek } = startLiveWorker()
  const [whole] = liveExtensions(SESSION, 60 * SECOND, 60 * SECOND)
  if (whole === undefined) throw new Error('no extension')
  send({ ...whole, inputs: whole.inputs.slice(0, 100), hash: null })
  expect(seek(at(60)).pos.at).toBeLessThan(whole.inputs[99]?.pos.at ?? 0)
  send({ ...whole, inputs: whole.inputs.slice(100) })
  const progress: unknown[] = []
  while (progress.at(-1) !== whole.until) {
    const [report] = send({ kind: 'catch-up', to: whole.until })
    if (report?.kind !== 'done') throw new Error('the request failed')
    progress.push(report.response)
  }
  expect(progress.length).toBeGreaterThan(1)
  expect(seek(at(60)).hash).toBe(whole.hash)
})

test.each([{ liveMicros: 40 * SECOND }, { liveInputBytes: 400_000 }])(
  'a live run forgets its start at %o',
  (limit) => {
    const long = remoteSession(steadyPuts(150, 20))
    const live = new LiveFeed({ ...long, inputs: [] })
    const run = new SeekableRun(live.recording, [], { limits: { ...SMALL, ...limit }, live })
    const hashes = new Map<number, string | null>()
    for (const extension of liveExtensions(long, 150 * SECOND, SECOND)) {
      live.extend(extension)
      run.moveTo(posAtEndOfInstant(extension.until))
      hashes.set(extension.until, extension.hash)
    }
    expect(run.earliestAt).toBeGreaterThan(30 * SECOND)
    for (const kept of [run.recording.inputs.length, run.history.requestTimes.size])
      expect(kept).toBeLessThan(0.8 * long.inputs.length)
    run.moveTo(START_POS)
    expect(run.sim.pos.at).toBe(run.earliestAt)
    const early = Math.ceil(run.earliestAt / SECOND)
    for (const seconds of [early, 150]) {
      run.moveTo(at(seconds))
      expect(run.sim.hash()).toBe(hashes.get(seconds * SECOND))
    }
  },
)
