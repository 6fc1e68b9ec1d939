import { expect, test } from 'vitest'

import { posAtEndOfInstant, START_POS, type Pos } from '../../src/model/position.ts'
import type { RunResetMessage } from '../../src/model/protocol/messages.ts'
import type { PanelQuery } from '../../src/model/panels/panel.ts'
import { INVARIANT_CHECKERS } from '../../src/sim/cluster/checkers/index.ts'
import { RUN_LIMITS, type RunLimits } from '../../src/worker/run/run-limits.ts'
import { SeekableRun } from '../../src/worker/run/seekable-run.ts'
import { startSyncWorker } from '../support/sync-worker.ts'
import { BUSY, SMALL } from '../support/evicting-run.ts'

const SECOND = 1_000_000
const at = (seconds: number): Pos => posAtEndOfInstant(seconds * SECOND)

function startWorker(limits: RunLimits) {
  const worker = startSyncWorker(limits)
  worker.send({ kind: 'load', recording: BUSY, at: null })
  return worker
}

test('the trace that a run holds stops growing', () => {
  const run = new SeekableRun(BUSY, INVARIANT_CHECKERS, { limits: SMALL })
  for (const seconds of [60, 120, 30, 90]) {
    run.moveTo(at(seconds))
    const { length, firstRetainedId } = run.sim.trace
    expect(length - firstRetainedId).toBeLessThan(1.5 * SMALL.events)
  }
  expect(run.sim.trace.length).toBeGreaterThan(4 * SMALL.events)
  expect(run.violations).toEqual([])
})

test('seeking, querying, acting and undoing give the same results after eviction', () => {
  const results = [SMALL, { ...RUN_LIMITS, events: Infinity }].map((limits) => {
    const { send, move, seek } = startWorker(limits)
    const shown = ({ hash, world, flights, serverLogLines, activities }: RunResetMessage) => ({
      hash,
      world,
      flights,
      serverLogLines,
      activities,
    })
    const queries: readonly PanelQuery[] = [
      { about: 'why', event: 2000 },
      { about: 'disk', member: 'n1', selected: null },
    ]
    const seeks = [120, 11, 70, 21, 119].map((seconds) => ({
      ...shown(seek(at(seconds))),
      panels: queries.map((query) => send({ kind: 'panel', at: at(seconds), query })),
    }))
    const acted = shown(move({ kind: 'act', at: at(45), inputs: [{ kind: 'crash', member: 'n2' }] }))
    const later = shown(seek(at(100)))
    const undone = shown(move({ kind: 'undo', at: at(100), input: null }))
    return { seeks, acted, later, undone }
  })
  expect(results[0]).toEqual(results[1])
})

test('the worker waits until the page acknowledges its frames', () => {
  const { send } = startWorker(RUN_LIMITS)
  expect(send({ kind: 'simulate-ahead', playhead: START_POS, until: 600 * SECOND, grain: 0 })).toHaveLength(4)
  expect(send({ kind: 'ack' }).map(({ kind }) => kind)).toEqual(['frames'])
})

test('a run stops when its memory is full, and can still be rewound, saved and continued from earlier', () => {
  const { send, seek } = startWorker({ ...SMALL, clusterBytes: 1_000_000 })
  const { pos, recording } = seek(at(3000))
  expect(pos.at).toBeLessThan(300 * SECOND)
  expect(recording).toEqual(BUSY)
  expect(send({ kind: 'simulate-ahead', playhead: pos, until: 3000 * SECOND, grain: 0 })).toMatchObject([
    { memoryFullAt: pos.at },
  ])
  const input = { kind: 'crash', member: 'n2' } as const
  expect(send({ kind: 'act', at: pos, inputs: [input] })).toMatchObject([{ error: { why: 'memory-full' } }])
  expect(send({ kind: 'act', at: seek(at(5)).pos, inputs: [input] }).at(-1)?.kind).toBe('done')
})
