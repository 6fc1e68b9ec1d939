import { expect, test } from 'vitest'

import { INVARIANT_CHECKERS } from '../sim/cluster/checkers/index.ts'
import type {
  WorkerRequests,
  SimFrameBatch,
  MessageFromWorker,
  WorkerRequest,
  RunResetMessage,
} from '../model/protocol/messages.ts'
import { patchWorld } from '../web/session/store/reducers.ts'
import { defaultClusterConfig } from '../model/recording/config.ts'
import type { Input } from '../model/input/input.ts'
import { TRAFFIC_RECORDING, YOUNG_RECORDING } from '../../tests/support/runs.ts'
import { posAtEndOfInstant, START_POS, type Pos } from '../model/position.ts'
import { RECORDING_VERSION, type Recording } from '../model/recording/recording.ts'
import { WorkerHost, type WorkerHostOptions } from './host.ts'
import * as runLine from './actions/run-line.ts'
import { StorageRecorder } from './frames/storage-steps.ts'
import { handlePanel } from './panels/handle-panel-query.ts'

const PARTS: WorkerHostOptions['chunks'] = {
  line: () => Promise.resolve(runLine),
  plan: () => import('./plan/planner.ts'),
  panel: () => Promise.resolve(handlePanel),
  storage: () => Promise.resolve(StorageRecorder),
}

/** A worker host that runs its slices synchronously and records all its reports. */
class TestHost {
  private readonly lines
  readonly reports: MessageFromWorker[] = []
  private waiting: (() => void)[] = []
  private request = 0
  private readonly host = new WorkerHost({
    post: (report) => this.reports.push(report),
    defer: (go) => this.waiting.push(go),
    chunks: { ...PARTS, line: () => this.lines },
  })

  constructor(lines = Promise.resolve(runLine)) {
    this.lines = lines
  }

  send(message: WorkerRequest): Extract<MessageFromWorker, { readonly kind: 'done' | 'failed' }> {
    const request = ++this.request
    this.host.handleMessage({ kind: 'request', id: request, request: message })
    return this.answer()
  }

  /** Runs a line. Async, because the chunk that runs lines may have to load first. */
  async line(line: string): Promise<Extract<MessageFromWorker, { readonly kind: 'done' | 'failed' }>> {
    const before = this.reports.length
    this.host.handleMessage({
      kind: 'request',
      id: ++this.request,
      request: {
        kind: 'run-line',
        at: this.reset.pos,
        line,
        watch: false,
      },
    })
    const isAnswered = (): boolean => this.reports.slice(before).some((report) => 'id' in report)
    for (let i = 0; i < 10 && !isAnswered(); i++) await Promise.resolve()
    return this.answer()
  }

  async queryDisk(at: Pos): Promise<Extract<MessageFromWorker, { readonly kind: 'done' | 'failed' }>> {
    const before = this.reports.length
    const query = {
      about: 'disk',
      member: 'n1',
      selected: null,
    } as const
    this.host.handleMessage({ kind: 'request', id: ++this.request, request: { kind: 'panel', at, query } })
    const isAnswered = (): boolean => this.reports.slice(before).some((report) => 'id' in report)
    for (let i = 0; i < 10 && !isAnswered(); i++) await Promise.resolve()
    return this.answer()
  }

  private answer(): Extract<MessageFromWorker, { readonly kind: 'done' | 'failed' }> {
    const last = this.reports.at(-1)
    if (last?.kind !== 'done' && last?.kind !== 'failed')
      throw new Error(`no response: ${JSON.stringify(last)}`)
    return last
  }

  watch(until: number, grain = 0): void {
    this.host.handleMessage({ kind: 'simulate-ahead', playhead: START_POS, until, grain })
    for (let go = this.waiting.shift(); go !== undefined; go = this.waiting.shift()) {
      go()
      if (this.reports.at(-1)?.kind === 'frames') this.host.handleMessage({ kind: 'ack' })
    }
  }

  get reset(): RunResetMessage {
    return this.reports.findLast((report) => report.kind === 'reset') as RunResetMessage
  }

  frames(): SimFrameBatch[] {
    const { epoch } = this.reset
    return this.reports
      .filter((report) => report.kind === 'frames')
      .filter((report) => report.epoch === epoch)
  }

  /** Seeks to `pos` and returns the resulting reset. */
  at(pos: Pos): RunResetMessage {
    this.send({ kind: 'seek', to: { kind: 'pos', pos }, grain: 0 })
    return this.reset
  }
}

function loaded(recording: Recording, at: Pos | null = null): TestHost {
  const worker = new TestHost()
  expect(worker.send({ kind: 'load', recording, at }).kind).toBe('done')
  return worker
}

const quiet: Recording = { version: RECORDING_VERSION, seed: 3, config: defaultClusterConfig(3), inputs: [] }
const seconds = (n: number): Pos => posAtEndOfInstant(n * 1_000_000)

test('a loaded run shows its initial state and elects a leader when played', () => {
  const worker = loaded(quiet)
  expect(worker.reset.pos.at).toBe(0)
  expect(worker.reset.world.members.map(({ status }) => status)).toEqual(['running', 'running', 'running'])
  worker.watch(3_000_000)
  const milestones = worker.frames().flatMap(({ activities }) => activities.milestones)
  expect(milestones.some(({ name }) => name === 'won')).toBe(true)
  expect(worker.frames().at(-1)?.simulatedTo).toBe(3_000_000)
})

test('applying frames to a reset gives the same world and hash as seeking', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  worker.watch(2_500_000)
  let world = worker.reset.world
  const frames = worker.frames().flatMap((report) => report.frames)
  for (const frame of frames) world = patchWorld(world, frame.patch)
  const last = frames.at(-1)!
  const sought = loaded(TRAFFIC_RECORDING, last.pos)
  expect(sought.reset.hash).toBe(last.hash)
  expect(sought.reset.world).toEqual(world)
})

test('seeking back and forward again gives the same hash, world and messages', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  const there = worker.at(seconds(3))
  worker.at(seconds(1))
  const again = worker.at(seconds(3))
  expect(again.hash).toBe(there.hash)
  expect(again.world).toEqual(there.world)
  expect(again.flights).toEqual(there.flights)
  expect(again.recent).toEqual(there.recent)
  expect(again.markers).toEqual(there.markers)
  expect(again.epoch).toBeGreaterThan(there.epoch)
})

test('an action in the past forks the run and discards the later inputs', () => {
  const worker = loaded(YOUNG_RECORDING)
  worker.at(seconds(4))
  const at = { at: 1_350_000, seq: 0x7fff_ffff }
  expect(worker.send({ kind: 'act', at, inputs: [{ kind: 'crash', member: 'n3' }] }).kind).toBe('done')
  const { reset } = worker
  expect(reset.reason).toBe('act')
  expect(reset.recording.inputs.map(({ input }) => input.kind)).toEqual(['client', 'crash'])
  expect(reset.world.members[2]?.status).toBe('down')
  expect(reset.undoable).toBe(true)
  const later = worker.at(seconds(5))
  expect(later.world.cluster.leader).not.toBe('n3')
  expect(loaded(later.recording, seconds(5)).reset.hash).toBe(later.hash)
})

test('undo moves to just before the action and redo to just after it, with the original hashes', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  worker.watch(2_500_000)
  worker.send({ kind: 'act', at: seconds(2), inputs: [{ kind: 'crash', member: 'n3' }] })
  const acted = worker.reset
  const after = worker.at(seconds(6))
  expect(worker.send({ kind: 'undo', at: worker.reset.pos, input: null }).kind).toBe('done')
  expect(worker.reset.world.members[2]?.status).toBe('running')
  expect(worker.reset.undoable).toBe(false)
  expect(worker.reset.redoable).toBe(true)
  expect(worker.reset.undone).toEqual({ kind: 'crash', member: 'n3' })
  expect(worker.at(seconds(6)).world.cluster.leader).toBe('n3')
  expect(worker.send({ kind: 'redo' }).kind).toBe('done')
  expect(worker.reset.undone).toBeNull()
  expect(worker.reset.hash).toBe(acted.hash)
  expect(worker.at(seconds(6)).hash).toBe(after.hash)
})

test('a new action clears the whole redo stack', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  worker.send({ kind: 'act', at: seconds(1), inputs: [{ kind: 'crash', member: 'n1' }] })
  worker.send({ kind: 'act', at: seconds(2), inputs: [{ kind: 'crash', member: 'n2' }] })
  for (let i = 0; i < 2; i++) worker.send({ kind: 'undo', at: worker.reset.pos, input: null })
  expect(worker.reset.redoable).toBe(true)
  worker.send({ kind: 'act', at: seconds(2), inputs: [{ kind: 'crash', member: 'n3' }] })
  const { recording, redoable } = worker.reset
  expect(redoable).toBe(false)
  worker.send({ kind: 'redo' })
  expect(worker.reset.recording).toEqual(recording)
})

test('undo leaves the playhead in place if it is already before the action', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  worker.send({ kind: 'act', at: seconds(2), inputs: [{ kind: 'crash', member: 'n3' }] })
  const back = worker.at(seconds(1))
  expect(worker.send({ kind: 'undo', at: back.pos, input: null }).kind).toBe('done')
  expect(worker.reset.pos).toEqual(back.pos)
  expect(worker.reset.hash).toBe(back.hash)
  expect(worker.at(seconds(6)).world.cluster.leader).toBe('n3')
})

test('undo is rejected if the user has done nothing', () => {
  expect(loaded(TRAFFIC_RECORDING).send({ kind: 'undo', at: START_POS, input: null }).kind).toBe('failed')
})

test('a position beyond the maximum run length is rejected, and the current run continues', () => {
  const worker = loaded(quiet)
  const answer = worker.send({ kind: 'load', recording: TRAFFIC_RECORDING, at: seconds(4000) })
  expect(answer).toMatchObject({ kind: 'failed', error: { why: 'too-late' } })
  worker.watch(1_000_000)
  expect(worker.frames().at(-1)?.simulatedTo).toBe(1_000_000)
})

test('an invalid input is rejected and changes nothing', () => {
  const worker = loaded(quiet, seconds(1))
  const { epoch } = worker.reset
  expect(worker.send({ kind: 'act', at: seconds(1), inputs: [{ kind: 'crash', member: 'n9' }] }).kind).toBe(
    'failed',
  )
  expect(worker.reset.epoch).toBe(epoch)
})

test('stepping forward and back visits the same positions', () => {
  const worker = loaded(quiet, seconds(2))
  const step = (n: number): Pos => {
    worker.send({ kind: 'seek', to: { kind: 'step', from: worker.reset.pos, n, unit: 'message' }, grain: 0 })
    return worker.reset.pos
  }
  const [first, second, third] = [step(1), step(1), step(1)]
  expect([step(-1), step(-1)]).toEqual([second, first])
  expect(step(2)).toEqual(third)
})

test('landmarks are found in both directions', () => {
  const worker = loaded(TRAFFIC_RECORDING)
  const seek = (direction: 'next' | 'previous', what: 'election' | 'commit') =>
    worker.send({
      kind: 'seek',
      to: { kind: 'landmark', from: worker.reset.pos, direction, what },
      grain: 0,
    })
  seek('next', 'election')
  expect(worker.reset.world.members.some(({ role }) => role === 'leader')).toBe(true)
  const elected = worker.reset.pos
  seek('next', 'commit')
  seek('previous', 'election')
  expect(worker.reset.pos).toEqual(elected)
  expect(seek('previous', 'election').kind).toBe('failed')
})

test('a rejected vote or pre-vote is a landmark', async () => {
  const worker = loaded(quiet)
  await worker.line('wait until leader')
  await worker.line('wait 1s')
  const before = worker.reset.pos
  // A member that campaigns while the others have a live leader is rejected.
  const other = worker.reset.world.members.find(({ role }) => role === 'follower')?.name ?? ''
  await worker.line(`campaign ${other}`)
  await worker.line('wait 100ms')
  const seek = (direction: 'next' | 'previous') =>
    worker.send({
      kind: 'seek',
      to: { kind: 'landmark', from: worker.reset.pos, direction, what: 'refusal' },
      grain: 0,
    })
  expect(seek('previous').kind).toBe('done')
  expect(worker.reset.recent.at(-1)).toMatchObject({ kind: 'vote', candidate: other, granted: false })
  const refused = worker.reset.pos
  worker.send({ kind: 'seek', to: { kind: 'pos', pos: before }, grain: 0 })
  expect(seek('next').kind).toBe('done')
  expect(worker.reset.pos.at).toBeLessThanOrEqual(refused.at)
  expect(worker.reset.recent.at(-1)).toMatchObject({ kind: 'vote', granted: false })
})

test('a line runs to completion in simulated time and adds its input to the recording', async () => {
  const worker = loaded(quiet)
  const answerOf = async (line: string): Promise<WorkerRequests['run-line']['response']> => {
    const answer = await worker.line(line)
    if (answer.kind !== 'done') throw new Error(JSON.stringify(answer))
    return answer.response as WorkerRequests['run-line']['response']
  }
  expect((await answerOf('wait until leader')).exit).toBe(0)
  expect(await answerOf('etcdctl put a 1')).toMatchObject({ stdout: 'OK\n', exit: 0 })
  expect(await answerOf('etcdctl get a')).toMatchObject({ stdout: 'a\n1\n', exit: 0 })
  const { reset } = worker
  expect(reset.recording.inputs).toHaveLength(2)
  expect(loaded(reset.recording, reset.pos).reset.hash).toBe(reset.hash)
  expect((await worker.line('frobnicate n1')).kind).toBe('failed')
  expect((await worker.line(`etcdctl put a ${'x'.repeat(65_536)}`)).kind).toBe('failed')
})

test('lines are rejected if their chunk fails to load, and the run continues', async () => {
  const worker = new TestHost(Promise.reject(new Error('offline')))
  worker.send({ kind: 'load', recording: quiet, at: null })
  expect(await worker.line('crash n1')).toMatchObject({
    kind: 'failed',
    error: { why: 'not-loaded' },
  })
  expect(worker.reports).toContainEqual({ kind: 'chunk-failed' })
  expect(worker.at(seconds(1)).pos.at).toBe(1_000_000)
})

test('coarse frames skip steps, but each matches a fine frame’s state', () => {
  const fine = loaded(TRAFFIC_RECORDING)
  fine.watch(3_000_000)
  const coarse = loaded(TRAFFIC_RECORDING)
  coarse.watch(3_000_000, 50_000)
  const fineFrames = fine.frames().flatMap(({ frames }) => frames)
  const coarseFrames = coarse.frames().flatMap(({ frames }) => frames)
  expect(coarseFrames.length).toBeLessThan(fineFrames.length / 2)
  const hashes = new Set(fineFrames.map(({ hash }) => hash))
  expect(coarseFrames.filter(({ hash }) => !hashes.has(hash))).toEqual([])
})

test('an internal error produces one crash report with the recording, and no further responses', () => {
  const reports: MessageFromWorker[] = []
  const host = new WorkerHost({
    post: (report) => reports.push(report),
    defer: () => undefined,
    chunks: PARTS,
  })
  host.handleMessage({ kind: 'request', id: 1, request: { kind: 'load', recording: quiet, at: null } })
  reports.length = 0
  const melt = { kind: 'melt', member: 'n1' } as unknown as Input
  host.handleMessage({ kind: 'request', id: 2, request: { kind: 'act', at: START_POS, inputs: [melt] } })
  host.handleMessage({ kind: 'request', id: 3, request: { kind: 'redo' } })
  expect(reports).toEqual([
    { kind: 'crashed', message: expect.any(String) as string, at: 0, recording: quiet },
  ])
})

test('the activities depend only on the recording, not on what was played', () => {
  const acted = loaded(TRAFFIC_RECORDING)
  acted.watch(6_000_000)
  acted.send({ kind: 'act', at: seconds(3), inputs: [{ kind: 'crash', member: 'n3' }] })
  const one = acted.at(seconds(6))
  const other = loaded(one.recording, seconds(6)).reset
  expect(other.activities).toEqual(one.activities)
  expect(other.markers).toEqual(one.markers)
})

test('a panel query is answered for its own position without moving the run', async () => {
  const worker = loaded(TRAFFIC_RECORDING)
  worker.watch(6_000_000)
  const hash = worker.reset.hash
  const bytes = async (at: Pos): Promise<number> => {
    const answer = await worker.queryDisk(at)
    if (answer.kind !== 'done') throw new Error(JSON.stringify(answer))
    const view = answer.response as WorkerRequests['panel']['response']
    const files = view.about === 'disk' ? view.disk.files : []
    return files.reduce((sum, file) => sum + file.bytes, 0)
  }
  const late = await bytes(seconds(5))
  const early = await bytes(seconds(1))
  expect(early).toBeGreaterThan(0)
  expect(late).toBeGreaterThan(early)
  expect(await bytes(seconds(5))).toBe(late)
  expect(worker.reset.hash).toBe(hash)
})

test('a run is checked from its first frame', () => {
  expect(loaded(TRAFFIC_RECORDING).reset.world.cluster.checkers).toBe(INVARIANT_CHECKERS.length)
})
