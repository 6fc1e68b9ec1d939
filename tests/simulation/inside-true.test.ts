import { describe, expect, test } from 'vitest'

import { Rng } from '../../src/base/rng.ts'
import type { ClientRequest } from '../../src/model/input/client-request.ts'
import type { Input } from '../../src/model/input/input.ts'
import { comparePos, posAtEndOfInstant } from '../../src/model/position.ts'
import { DB_PAGE_LIMITS, STORAGE_LIMITS, type StorageStep } from '../../src/model/frames/storage.ts'
import type { ClusterConfig } from '../../src/model/recording/config.ts'
import { defaultPatchRelease, MINOR_VERSIONS } from '../../src/model/releases/releases.ts'
import { randomRecording } from '../support/fuzz/random-run.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { StorageRecorder } from '../../src/worker/frames/storage-steps.ts'
import { expectPictureToMatchFiles } from '../support/inside-truth.ts'
import { createTestRecording } from '../support/runs.ts'
import { coveringSeeds } from '../support/seeds.ts'

const SECOND = 1_000_000

/** Plays on to `at` with a member open, as the worker does. Returns all its steps, starting with the recent ones. */
function playOpened(run: SeekableRun, member: string, at: number): readonly StorageStep[] {
  const recorder = new StorageRecorder(run, { member, kind: 'inside' })
  const steps = [...recorder.recent]
  let traced = run.sim.trace.length
  run.advance(posAtEndOfInstant(at), (sim) => {
    const step = recorder.observe(sim, sim.trace.since(traced))
    if (step !== null) steps.push(step)
    traced = sim.trace.length
  })
  return steps
}

describe('the inside view of random runs with faults', () => {
  test('on every release, sampled moments match the exported files, whether played or sought', () => {
    const seen = new Set<string>()
    for (const seed of coveringSeeds(24)) {
      const minor = MINOR_VERSIONS[seed % MINOR_VERSIONS.length]!
      const rng = Rng.fromSeed(seed).fork('moments')
      const recording = randomRecording(seed, 5 * SECOND, [], defaultPatchRelease(minor), 150_000)
      // Small segments, so that a short run rotates.
      const config = { ...recording.config, walSegmentBytes: rng.between(600, 3000) }
      const run = new SeekableRun({ ...recording, config }, [])
      for (let moment = 1; moment <= 5; moment++) {
        const member = rng.pick(run.sim.members).name
        const from = (1 + 0.7 * moment) * SECOND
        // Most changes are over within milliseconds, so stop shortly after an input.
        const input = recording.inputs.find(({ pos }) => pos.at > from)
        const steps = playOpened(run, member, (input?.pos.at ?? from) + rng.below(60_000))
        const last = steps.at(-1)!
        const [first, ...recent] = new StorageRecorder(run, { member, kind: 'inside' }).recent
        const split = steps.findLastIndex(({ pos }) => comparePos(pos, first!.pos) <= 0)
        const played = [steps[split]!.view, ...steps.slice(split + 1)]
        expect(JSON.stringify([first!.view, ...recent]), `seed ${seed}`).toBe(JSON.stringify(played))
        expectPictureToMatchFiles(run, last)
        const { memory, wal, db } = last.view
        if (memory === null) seen.add('down')
        if (wal.segments.length > 1) seen.add('rotated')
        if (db?.rows.some(({ isCommitted }) => !isCommitted)) seen.add('uncommitted')
        if (wal.segments.some(({ records }) => records.some(({ isSynced }) => !isSynced)))
          seen.add('unsynced')
      }
    }
    expect([...seen].sort()).toEqual(['down', 'rotated', 'uncommitted', 'unsynced'])
  })
})

describe('the inside view of one member', () => {
  const send = (request: ClientRequest): Input => ({ kind: 'client', client: 'c1', request, to: ['n1'] })
  const put = (key: string, value = 'v'): Input => send({ verb: 'put', key, value })
  const crash: Input = { kind: 'crash', member: 'n1' }

  /** Plays one input every `gap` µs on a single member, and returns its steps from the first input on. */
  function play(inputs: readonly Input[], changes: Partial<ClusterConfig> = {}, gap = 200_000) {
    const recorded = inputs.map((input, i) => ({ pos: posAtEndOfInstant(3 * SECOND + i * gap), input }))
    const run = new SeekableRun(createTestRecording(recorded, 1, 1, changes), [])
    const steps = playOpened(run, 'n1', 3.2 * SECOND + inputs.length * gap)
    return { run, steps, last: steps.at(-1)!, ...steps.at(-1)!.view }
  }

  test('1,000 long keys in 50 segments and three levels fold to a fixed size', () => {
    const keys = Array.from({ length: 1000 }, (_, i) => `/registry/pods/kube-system/${'x'.repeat(150)}-${i}`)
    const puts = keys.map((key) => put(key, 'v'.repeat(500)))
    const { run, last, wal, db, memory } = play(puts, { walSegmentBytes: 14_000 }, 6000)
    expectPictureToMatchFiles(run, last)
    expect(wal.olderSegments + wal.segments.length).toBeGreaterThanOrEqual(50)
    expect([memory?.keys, db?.depth]).toEqual([1000, 3])
    expect(db?.pages.cells.length).toBeLessThanOrEqual(DB_PAGE_LIMITS.cells)
    expect(db?.rows.map(({ key }) => key)).toEqual(keys.slice(-STORAGE_LIMITS.rows))
    expect(JSON.stringify(last).length).toBeLessThan(40_000)
  })

  test('keys that are too long or unprintable stay different', () => {
    const keys = [`${'k'.repeat(2000)}a`, `${'k'.repeat(2000)}b`, 'a\u0001', 'a\u0002', '键']
    const shown = play(keys.map((key) => put(key))).db!.rows.map(({ key }) => key)
    expect(new Set(shown).size).toBe(keys.length)
    expect(shown.filter((key) => key.length > STORAGE_LIMITS.key || /\p{Cc}/u.test(key))).toEqual([])
    expect(shown.at(-1)).toBe('键')
  })

  test('a read lists the old row that it found, until it is no longer recent', () => {
    const puts = Array.from({ length: 30 }, (_, i) => put(i % 10 === 0 ? 'a' : 'b', String(i)))
    const { run, last, memory, db } = play([
      ...puts,
      send({ verb: 'get', key: 'a', serializable: true, revision: 9 }),
    ])
    expect(memory?.read).toMatchObject({ key: 'a', revision: 9, found: { main: 2, sub: 0 } })
    expect(db?.rows[0]).toMatchObject({ main: 2, value: '0', position: 0, isIndexed: true })
    expectPictureToMatchFiles(run, last)
    expect(playOpened(run, 'n1', run.sim.pos.at + 5 * SECOND).at(-1)?.view.memory?.read).toBeNull()
  })

  test('compaction takes a revision out of the key index first, and out of the file with the next commit', () => {
    const { steps } = play([put('a'), put('a'), send({ verb: 'compaction', revision: 3, physical: false })])
    const stages = steps
      .filter(({ view }) => view.db?.compacted === 3)
      .map(({ view }) => String(view.db?.rows.map(({ isIndexed }) => isIndexed)))
    expect([...new Set(stages)].slice(-2)).toEqual(['false,true', 'true'])
  })

  test('a member that is down shows its files, with the same segments released', () => {
    const puts = Array.from({ length: 22 }, (_, i) => put(`k${i}`))
    const { steps, memory, wal, db } = play([...puts, crash], { walSegmentBytes: 1000, snapshotCount: 15 })
    expect(memory).toBeNull()
    expect(new Set(wal.segments.map(({ state }) => state))).toEqual(new Set(['released', 'closed', 'open']))
    expect(wal.segments.map(({ state }) => state)).toEqual(
      steps.at(-2)?.view.wal.segments.map(({ state }) => state),
    )
    expect(db?.rows.map(({ isIndexed }) => isIndexed)).toEqual(Array(STORAGE_LIMITS.rows).fill(false))
  })

  test('a wiped member is empty, and one that does not exist has no steps', () => {
    const { run, last } = play([crash, { kind: 'wipe', member: 'n1' }])
    expect(last.view).toMatchObject({ memory: null, wal: { segments: [] }, db: null, snapshot: null })
    expect(new StorageRecorder(run, { member: 'n9', kind: 'inside' }).recent).toEqual([])
  })

  test('damaged files are shown as far as they can be read', () => {
    const puts = Array.from({ length: 20 }, (_, i) => put(`k${i}`, 'v'.repeat(300)))
    const flip = (file: string, offset: number): Input => ({ kind: 'flip-byte', member: 'n1', file, offset })
    // The second flip of a byte restores it. A page's header and first elements decide the shape of the tree.
    const flips = Array.from({ length: 8 * 3 }, (_, i) =>
      flip('db', (i % 8) * 4096 + [8, 10, 16][i >> 3]!),
    ).flatMap((one) => [one, one])
    const { steps, wal, db } = play([...puts, crash, ...flips, flip('wal', 2000)], {}, 20_000)
    expect(steps.some(({ view }) => view.db === null && view.wal.segments.length > 0)).toBe(true)
    expect(db).not.toBeNull()
    expect(wal.segments[0]?.records.at(-1)?.type).toBe('corrupt')
  })
})
