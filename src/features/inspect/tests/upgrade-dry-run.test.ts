import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

import { byteSourceFromArray } from '../../../base/byte-source.ts'
import { RecordingPlayer } from '../../../sim/cluster/player.ts'
import { posAtEndOfInstant } from '../../../model/position.ts'
import { RECORDING_VERSION } from '../../../model/recording/recording.ts'
import { getDryRunProgress, type DryRunProgress } from '../web/dry-run.ts'
import { WriteOutcomeIndex } from '../../../model/explain/write-outcomes.ts'
import { DataDirInspector } from '../worker/inspector.ts'
import { buildWorldFromSim } from '../../../worker/views/world.ts'

/**
 * Simulates upgrading the fixture to 3.7, and returns the dry run's progress at each given offset from its last action.
 */
function progressAfter(snapshotFirst: boolean, ...after: readonly number[]): readonly DryRunProgress[] {
  const archive = readFileSync(
    new URL('../../../../tests/fixtures/upgrade/g-35-to-36.tar.gz', import.meta.url),
  )
  const inspector = new DataDirInspector()
  inspector.open([{ path: 'g-35-to-36.tar.gz', source: byteSourceFromArray(archive) }])
  const plan = { member: null, release: null, upgradeTo: '3.7.3', snapshotFirst } as const
  const response = inspector.query({ about: 'replay', ...plan })
  if (!response.ok || response.value.about !== 'replay') throw new Error('the files can be played')
  const { config, inputs } = response.value
  const until = inputs.at(-1)?.pos.at ?? 0
  const player = RecordingPlayer.start({ version: RECORDING_VERSION, seed: 1, config, inputs })
  return after.map((micros) => {
    const pos = posAtEndOfInstant(until + micros)
    player.runTo(pos)
    const { sim } = player
    const world = buildWorldFromSim(sim, {
      violations: [],
      checkers: null,
      outcomes: new WriteOutcomeIndex(),
    })
    const events = sim.trace.range(0, sim.trace.length)
    return getDryRunProgress({ pos, world, events }, { to: '3.7', recovers: false, until })
  })
}

test('an upgrade dry run succeeds only once the member runs the new release and is leader', () => {
  const [before, after] = progressAfter(true, -1000, 8_000_000)
  expect(before).toMatchObject({ stage: 'running', members: 1, done: 0 })
  expect(after).toMatchObject({ stage: 'done', name: 'm1', release: '3.7.3', running: 1, done: 1 })
})

test('if the new release exits with a fatal error, the dry run reports its message', () => {
  const [after] = progressAfter(false, 8_000_000)
  expect(after).toMatchObject({ stage: 'died', name: 'm1', release: '3.7.3' })
  expect(after?.fatalError).toContain('unmarshal should never fail')
})
