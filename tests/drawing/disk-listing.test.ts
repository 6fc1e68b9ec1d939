import { expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import type { StorageStep } from '../../src/model/frames/storage.ts'
import type { Input } from '../../src/model/input/input.ts'
import { posAtEndOfInstant } from '../../src/model/position.ts'
import { DEFAULT_RECORDING } from '../../src/model/recording/default-recordings.ts'
import type { Recording } from '../../src/model/recording/recording.ts'
import { listDrawnItems, type Mark } from '../../src/renderer/graphics/mark.ts'
import { dataDirFiles } from '../../src/sim/cluster/export-data-dir.ts'
import { createInitialAppState } from '../../src/web/session/store/initial-state.ts'
import { appendSimFrames, applyPlayheadPos, applyRunReset } from '../../src/web/session/store/reducers.ts'
import { SimFrameBuilder } from '../../src/worker/frames/frame-builder.ts'
import { buildRunResetMessage } from '../../src/worker/frames/reset-message.ts'
import { buildStorageView } from '../../src/worker/frames/storage-steps.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { UndoHistory } from '../../src/worker/actions/undo-history.ts'
import { drawCloseUp, findTextProblems, STAGES } from '../support/close-up-drawing.ts'
import { samplePlayback } from '../support/playback-samples.ts'
import { playStoryOrThrow } from '../support/play-story.ts'
import { findRoomProblems } from '../support/room-problems.ts'
import { coveringSeeds } from '../support/seeds.ts'
import { Simulation } from '../../src/sim/cluster/simulation.ts'
import { burstWrite } from '../../src/model/input/burst.ts'
import { defaultAppClusterConfig } from '../../src/model/recording/config.ts'

const SECOND = 1_000_000
const LAPTOP = { width: 1062, height: 568 }
/** Just after the first purge. */
const END = 30.5 * SECOND
const BACKDROP = [...samplePlayback(DEFAULT_RECORDING, { from: SECOND, to: SECOND + 1, stepMs: 1e6 })][0]!

/** Returns a run of writes, crashes, torn writes, wipes and restarts, with small files. Its ticks are slow, to keep it cheap. */
function createRecording(seed: number): Recording {
  const rng = Rng.fromSeed(seed).fork('listing')
  const config = {
    ...defaultAppClusterConfig([3, 5, 1, 9][seed % 4]!),
    workload: 0,
    heartbeatMs: 300,
    electionMs: 1500,
    walSegmentBytes: rng.pick([256, 400, 1024]),
    maxWals: rng.between(1, 3),
    snapshotCount: rng.between(3, 12),
    snapshotCatchUpEntries: 1,
  }
  const sim = Simulation.create(seed, config)
  const inputs: Recording['inputs'][number][] = []
  for (let at = 3 * SECOND; at < END; at += rng.below(0.8 * SECOND)) {
    while ((sim.nextAt() ?? Infinity) <= at) sim.step()
    sim.advanceTo(at)
    const { name: member, server } = rng.pick(sim.members)
    const input: Input =
      server === null
        ? { kind: rng.chance(1, 6) ? 'wipe' : 'restart', member }
        : rng.chance(1, 7)
          ? { kind: rng.pick(['crash', 'torn-write'] as const), member }
          : {
              kind: 'client',
              client: `c${inputs.length % 4}`,
              request: burstWrite(inputs.length),
              to: [member],
            }
    if (sim.validate(input) !== null) continue
    inputs.push({ pos: sim.pos, input })
    sim.apply(input)
  }
  return { ...DEFAULT_RECORDING, seed, config, inputs }
}

/** Expects a member's row to have the newest of `paths` in each directory, and to count the rest. Returns whether it counts any. */
function expectRow(marks: readonly Mark[], member: string, paths: readonly string[]): boolean {
  const items = listDrawnItems(marks).filter((item) => item.member === member)
  const counted = ['wal', 'snap'].map((dir) => ({
    dir,
    n: Number.parseInt(items.find(({ id }) => id === `disks:${member}:${dir}:older`)?.text ?? '0'),
  }))
  const hidden = counted.flatMap(({ dir, n }) =>
    paths.filter((path) => path.startsWith(`member/${dir}/`) && !path.endsWith('/db')).slice(0, n),
  )
  const files = items.filter(({ kind }) => kind === 'file')
  expect([...hidden, ...files.map(({ path }) => path)].sort(), member).toEqual(paths)
  expect(files.map(({ text }) => text)).toEqual(files.map(({ path }) => path?.split('/').at(-1)))
  expect(hidden).toHaveLength(counted[0]!.n + counted[1]!.n)
  return hidden.length > 0
}

test('in random runs, the listing equals the exported data directories after every change of a name', () => {
  const seen = new Set<string>()
  for (const seed of coveringSeeds(6)) {
    const run = new SeekableRun(createRecording(seed), [])
    const reset = buildRunResetMessage(0, 'load', run, new UndoHistory(), null)
    const writer = new SimFrameBuilder(0, run, reset.world, null)
    const changes: { step: StorageStep; exported: readonly (readonly [string, readonly string[]])[] }[] = []
    let names = ''
    run.advance(posAtEndOfInstant(END), (sim) => {
      writer.writeChanges(sim, 0)
      const now = sim.members.map(({ disk }) => disk.paths()).join(' ')
      if (now === names) return
      names = now
      changes.push({
        step: { pos: sim.pos, causes: [], view: buildStorageView(sim, sim.members[0]!, run.history) },
        exported: sim.members.map((one) => [one.name, dataDirFiles(one).map(({ path }) => path)]),
      })
    })
    for (const event of run.sim.trace.since(0)) seen.add(event.kind)
    // The worlds reach the picture as they do in the page, through frames.
    let state = appendSimFrames(applyRunReset(createInitialAppState(), reset), writer.flush(END))
    for (const [i, { step, exported }] of changes.entries()) {
      state = applyPlayheadPos(state, step.pos)
      const sample = { ...BACKDROP, world: { ...state.moment!.world, clients: [] }, storage: [step] }
      const size = i % 2 === 0 ? LAPTOP : { width: 760, height: 600 }
      const marks = drawCloseUp(sample, 'wal', { size, isResting: true, isFreePlay: true })
      for (const [member, paths] of exported) {
        if (expectRow(marks, member, paths)) seen.add('counted')
        if (paths.length === 0 && step.pos.at > 0) seen.add('wiped')
        for (const path of paths) seen.add(path.replace(/^[^.]*/, ''))
      }
      if (i % 25 === 0)
        expect([...findRoomProblems(marks), ...findTextProblems(marks, { x: 0, y: 0, ...size })]).toEqual([])
    }
  }
  const states = ['crashed', 'wiped', 'snapshot-saved', 'snapshot-restored', 'purged', 'counted']
  expect([...seen]).toEqual(expect.arrayContaining([...states, '.snap', '.snap.db', '.wal.broken']))
})

/** Returns the playground's recording after these lines. */
function recordPlayground(...lines: readonly string[]): Recording {
  return playStoryOrThrow(['# Test', '', '```lab playground', ...lines, '```', '', 'Done.'].join('\n'))
    .runs[0]!.recording
}

test('another member’s new file fades in, and its purged one fades out before the rest close up', () => {
  const recording = recordPlayground('write 20', 'at 31s')
  const film = (from: number, to: number, id: RegExp) =>
    Array.from(samplePlayback(recording, { from, to, stepMs: 100, inside: 'n3', focus: 'wal' }), (sample) =>
      drawCloseUp(sample, 'wal', { size: LAPTOP, isFreePlay: true }).find((mark) => id.test(mark.id)),
    )
  const isFading = (mark: Mark | undefined): boolean =>
    mark !== undefined && mark.opacity > 0.1 && mark.opacity < 0.9
  const created = film(5.5 * SECOND, 6.2 * SECOND, /^disks:n1:0+2-[\da-f]+\.wal$/)
  expect([created[0], created.some(isFading), created.at(-1)?.opacity]).toEqual([undefined, true, 1])
  const purged = film(29.99 * SECOND, 30.4 * SECOND, /^disks:n1:0+-0+\.wal$/)
  expect([purged[0]?.item?.kind, purged.some(isFading), purged.at(-1)]).toEqual(['file', true, undefined])
})

test('as many writes as the picture says cause a snapshot, whose flag is its file', () => {
  const drawAfter = (writes: number, size = LAPTOP): readonly Mark[] => {
    const recording = recordPlayground(`write ${writes}`, 'at 9s')
    const [sample] = samplePlayback(recording, {
      from: 9 * SECOND,
      to: 9 * SECOND + 1,
      stepMs: 1e6,
      inside: 'n3',
    })
    return drawCloseUp(sample!, 'wal', { size, isResting: true, isFreePlay: true })
  }
  const find = (marks: readonly Mark[], id: string) => listDrawnItems(marks).find((item) => item.id === id)
  const due = 1 + Number.parseInt(find(drawAfter(1), 'wal:due')!.text!)
  expect(find(drawAfter(due - 1), 'wal:flag')).toBeUndefined()
  for (const size of [LAPTOP, STAGES.phone]) {
    const marks = drawAfter(due, size)
    expect(find(marks, 'wal:flag')?.path).toBe('member/snap/0000000000000002-000000000000001a.snap')
    expect(find(marks, 'wal:note:name')?.text).toBe('snapshot: term 2, entry 26 (hex 1a)')
  }
})
